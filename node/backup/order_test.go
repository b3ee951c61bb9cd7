package backup_test

import (
	"context"
	"fmt"
	"io"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/node/backup"
)

// orderedSource records the order in which snapshots are opened.
type orderedSource struct {
	backup.Source
	opened []backup.Shard
}

func (*orderedSource) Shards() []backup.Shard {
	return []backup.Shard{{Service: "control"}, {Service: "moderation", Number: 4, Index: 1},
		{Service: "moderation", Number: 4}, {Service: "users", Number: 1}}
}
func (*orderedSource) Freeze(context.Context, backup.Shard, string, time.Time) error { return nil }
func (*orderedSource) Thaw(context.Context, backup.Shard, string) error              { return nil }
func (*orderedSource) Format(context.Context) (int, error)                           { return domain.FloorFormat, nil }
func (s *orderedSource) Snapshot(_ context.Context, shard backup.Shard, _ string) (io.ReadCloser, error) {
	s.opened = append(s.opened, shard)
	return io.NopCloser(nil), nil
}

// A recall's cursor in shard 0 must not be ahead of the other shards' snapshots.
func TestOrderOfSnapshots(t *testing.T) {
	src := new(orderedSource)
	r, err := backup.Begin(t.Context(), src, backup.Options{Now: time.Now})
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()
	if got := fmt.Sprint(src.opened); got != "[moderation/00 moderation/01 users/00 control/00]" {
		t.Errorf("the order is %s", got)
	}
}
