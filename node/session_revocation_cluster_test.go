package node

import (
	"testing"

	"ticketing/actors/query"
	"ticketing/test/testutil/cleanup"
)

// TestStartsCaughtUp: a node that was away serves only when it shows what the others have acknowledged meanwhile, and hears of the ends of sessions.
func TestStartsCaughtUp(t *testing.T) {
	t.Parallel()
	nodes := three(t)
	w := newBackupFixture(t, nodes[0])
	away := nodes[2]
	closeNode(t, away)
	stop := w.busy(7)
	eventually(t, "people write", func() bool { acked, _ := w.written(); return len(acked) > 3000 })
	stop()
	heads := map[query.Source]query.Cursor{}
	for _, s := range nodes[0].sources() {
		b, err := nodes[0].boundsNow(t.Context(), s.Service, s.Shard)
		if err != nil {
			t.Fatal(err)
		}
		heads[s] = query.Cursor(b.Head)
	}
	back, err := Open(t.Context(), away.cfg, quietOptions(t, nil))
	if err != nil {
		t.Fatal(err)
	}
	cleanup.Add(t, func() { closeNode(t, back) })
	for s, head := range heads {
		if at, _ := back.query.Cursor(s); at.Seq < head.Seq {
			t.Errorf("%v: it serves at %d of %d", s, at.Seq, head.Seq)
		}
	}
	eventually(t, "it hears of the ends of sessions", func() bool { return back.HearsOf(w.users[0].ID) })
	closeNode(t, nodes[0])
	closeNode(t, nodes[1])
	eventually(t, "it knows that it does not, without the others", func() bool { return !back.HearsOf(w.users[0].ID) })
}
