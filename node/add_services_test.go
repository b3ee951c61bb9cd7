package node

import (
	"math/rand/v2"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/actors/posts"
	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
	"ticketing/test/testutil/shortrun"
)

// The program before and the one after it, which has a service more. Its format brings it.
var (
	before = program{newest: domain.FloorFormat}
	after  = program{newest: domain.Format12, further: ledger}
)

// ledgerName is the name of a service that notes every post that it hears of or is told of.
const ledgerName = "ledger"

type notePost struct {
	domain.Meta `cbor:"1,keyasint"`
	Post        domain.ID `cbor:"2,keyasint"`
}

type notedPost struct {
	Post domain.ID `cbor:"1,keyasint"`
}

func ledger(shards int) []serviceSpec {
	key := func(id domain.ID) shard.Key { return shard.KeyOf('p', id) }
	spec := func() shard.Spec {
		return shard.Spec{
			Service: ledgerName,
			Handlers: []shard.Handler{
				shard.Command(1, func(tx *shard.Tx, c *notePost) (struct{}, error) { tx.Put(key(c.Post), true); return struct{}{}, nil }),
				shard.Query(2, func(v *shard.View, q *notedPost) (bool, error) { return v.Has(key(q.Post)), nil }),
			},
			Subscriptions: []shard.Subscription{{Producer: posts.Name, Route: shard.BySubject, On: map[domain.EventType]shard.EventHandler{
				domain.EvPostCreated: shard.On(func(tx *shard.Tx, _ *domain.Event, e *domain.PostCreated) error {
					tx.Put(key(e.Post.ID), true)
					return nil
				}),
			}}},
		}
	}
	return []serviceSpec{{ledgerName, 60, domain.Format12, shards, spec}}
}

// noted waits until the ledger of a node has all posts, and checks that it takes commands.
func noted(t *testing.T, n *Node, all []domain.CreatePost) {
	t.Helper()
	has := func(id domain.ID) bool {
		ok, err := system.Query[bool](t.Context(), n.sys, ledgerName, id.Slot(), 2, &notedPost{id})
		if err != nil {
			t.Fatal(err)
		}
		return ok
	}
	for i := range all {
		eventually(t, "the ledger has a post", func() bool { return has(all[i].ID) })
	}
	r := rand.New(rand.NewPCG(4, uint64(len(all))))
	for i := range 8 { // in every shard
		m := meta(r)
		id := domain.NewID(domain.Slot(i*domain.Slots/8), m.At, r.Uint64())
		if _, _, err := system.Command[struct{}](t.Context(), n.sys, ledgerName, id.Slot(), 1, &notePost{m, id}); err != nil || !has(id) {
			t.Errorf("the ledger does not take what it is told: %v", err)
		}
	}
}

// shardsOf counts a service's shards that have a vote somewhere.
func shardsOf(t *testing.T, n *Node, service string) (voted int) {
	t.Helper()
	m, err := n.control.Map(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for i := range m.Placements {
		if p := &m.Placements[i]; p.Service == service && !p.Founding() {
			voted++
		}
	}
	return voted
}

// A program that has a service more than the data: it serves as the one before did, which may come back, and backs up and restores. When the format is
// raised the service is there, with all that was written before, and the old program is refused.
func TestNewServiceJoinsOldData(t *testing.T) {
	shortrun.Skip(t, "restarts a node eight times")
	fs := vfs.NewMem()
	w := newBackupFixture(t, before.open(t, fs))
	closeNode(t, w.Node)
	path := ""
	for round, p := range []program{after, before, after} {
		w.Node = p.open(t, fs)
		w.post(rand.New(rand.NewPCG(2, uint64(round))))
		if ready, why := w.Ready(); !ready || shardsOf(t, w.Node, ledgerName) != 0 {
			t.Errorf("ready %v %v, with %d shards of a service that the format does not have", ready, why, shardsOf(t, w.Node, ledgerName))
		}
		if _, err := w.DeadLetters(t.Context(), 10); err != nil {
			t.Error(err)
		}
		if p.further != nil {
			path = filepath.Join(t.TempDir(), "b")
			w.backup(path, "")
		}
		closeNode(t, w.Node)
	}
	acked, keyed := w.written()
	people := w.users
	w.Node = after.open(t, fs)
	raised(t, w.Node, after.newest)
	for range 2 {
		noted(t, w.Node, keyed)
		if got := shardsOf(t, w.Node, ledgerName); got != 2 {
			t.Errorf("%d shards have a vote", got)
		}
		closeNode(t, w.Node)
		w.Node = after.open(t, fs)
	}
	settled(t, w.Node, people, acked, keyed)
	closeNode(t, w.Node)
	_, err := Open(t.Context(), smallConfig(0), before.options(t, fs))
	if err == nil || !strings.Contains(err.Error(), "uses format 12; this binary supports formats 1 to 11") {
		t.Errorf("the old program: %v", err)
	}
	for _, shards := range []int{0, 4, 1} { // a backup of data without the service; a restore begins with the newest format
		fs := vfs.NewMem()
		if _, err := Restore(t.Context(), smallConfig(0), path, Restoration{Shards: shards}, after.options(t, fs)); err != nil {
			t.Fatal(err)
		}
		n, err := Open(t.Context(), smallConfig(0), after.options(t, fs))
		if err != nil {
			t.Fatal(err)
		}
		noted(t, n, keyed[:len(keyed)-1])
		settled(t, n, people, nil, nil)
		closeNode(t, n)
	}
}
