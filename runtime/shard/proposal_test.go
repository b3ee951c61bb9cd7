package shard

import (
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/runtime/replica"
)

// lateLog reports an unknown outcome for its first entry, and keeps it for the test to commit.
type lateLog struct {
	replica.Log
	entry []byte
}

func (l *lateLog) Propose(entry []byte) (any, uint64, error) {
	if l.entry == nil {
		l.entry = entry
		return nil, 0, replica.ErrUnknown
	}
	return l.Log.Propose(entry)
}

// A leader applies its own entry from the batch's buffer, which the next batch must not have overwritten.
func TestEntryCommitsWhileTheNextBatchIsEvaluated(t *testing.T) {
	const opCommitLate = 200
	log := &lateLog{}
	wrap := func(_ string, l replica.Log) replica.Log {
		log.Log = l
		return log
	}
	w := start(t, vfs.NewMem(), wrap, func() Spec {
		spec := notes()
		spec.Handlers = append(spec.Handlers, Command(opCommitLate, func(*Tx, *setNote) (int, error) {
			_, _, err := log.Log.Propose(log.entry)
			return 0, err
		}))
		return spec
	})

	first := strings.Repeat("first ", 200)
	if r := w.ask("notes", opSet, w.set(1, first)); !r.Retry {
		t.Fatalf("the first command: %+v, want an unknown outcome", r)
	}

	replies := w.together(&Request{Code: opSet, Cmd: w.set(2, "second")},
		&Request{Code: opCommitLate, Cmd: w.set(3, "")})
	if !replies[0].Retry {
		t.Errorf("the second command: %+v, want it fenced off", replies[0])
	}

	got, _ := w.ask("notes", opListNotes, &getNote{}).Value.([]string)
	if !slices.Equal(got, []string{first}) {
		t.Errorf("stored notes: %q", got)
	}
}
