package rollout_test

import (
	"context"
	"log/slog"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/config"
	"ticketing/node"
	"ticketing/node/rollout"
)

func TestMain(m *testing.M) {
	rollout.OpenController = func(t *testing.T) *rollout.Controller {
		t.Helper()
		cfg := config.Default()
		cfg.Dev, cfg.Data, cfg.Shards = true, "/data", 1
		n, err := node.Open(t.Context(), cfg,
			node.Options{FS: vfs.NewMem(), Log: slog.New(slog.DiscardHandler), Fatal: func(err error) { t.Error(err) }})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() {
			if err := n.Close(context.Background()); err != nil {
				t.Error(err)
			}
		})
		return n.Services().Plugins.(*rollout.Controller)
	}
	m.Run()
}
