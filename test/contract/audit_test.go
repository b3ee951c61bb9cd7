package contract

import (
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/actors/moderation"
	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/store"
)

// serviceNumbers maps each service to its number in shard IDs. It must match package node.
var serviceNumbers = map[string]int{"users": 1, "posts": 2, "comments": 3, "moderation": 4, "tickets": 5}

// audit summarizes the event logs of a stopped node.
type audit struct {
	events    map[string]int
	created   map[domain.ID]int    // number of CommentCreated events by comment
	automatic map[string]int       // "subject/rev" → automatic decisions
	statuses  map[domain.ID]string // the last status that the comments service emitted
	// generation → rule → digests of the versions that ran
	generations map[uint64]map[string]map[domain.Digest]bool
}

// auditNode reads every event log of a stopped node, and fails the test on a gap.
func auditNode(t *testing.T, fs vfs.FS, dir string) *audit {
	t.Helper()
	shards := shardsOf(t, fs, dir)
	names := []string{"control"}
	for n := range serviceNumbers {
		names = append(names, n)
	}
	st, err := store.Open(store.Options{FS: fs, Dir: dir, Services: names,
		Logger: slog.New(slog.NewTextHandler(io.Discard, nil)),
		Fatal:  func(err error) { t.Fatal(err) }})
	if err != nil {
		t.Fatal(err)
	}
	defer st.Close()
	a := &audit{map[string]int{}, map[domain.ID]int{}, map[string]int{}, map[domain.ID]string{},
		map[uint64]map[string]map[domain.Digest]bool{}}
	for name, number := range serviceNumbers {
		for i := range shards {
			m, err := shard.NewMachine(store.ShardID(number<<8|i), st.State(name), func(err error) { t.Fatal(err) })
			if err != nil {
				t.Fatal(err)
			}
			a.read(t, name, i, m)
			if name == moderation.Name {
				a.readDecisions(t, shard.NewView(st.State(name), store.NewShardID(number, i), func(err error) { t.Fatal(err) }))
			}
		}
	}
	return a
}

// shardsOf reads how many shards a cluster was created with.
func shardsOf(t *testing.T, fs vfs.FS, dir string) int {
	t.Helper()
	f, err := fs.Open(fs.PathJoin(dir, "cluster.json"))
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	var record struct{ Shards int }
	if err := json.NewDecoder(f).Decode(&record); err != nil || record.Shards == 0 {
		t.Fatalf("%d shards, %v", record.Shards, err)
	}
	return record.Shards
}

// readDecisions reads a moderation shard's stored decisions: their events omit the rules' versions.
func (a *audit) readDecisions(t *testing.T, v *shard.View) {
	t.Helper()
	codec := moderation.New(nil, nil, 1, nil).Codec
	v.Scan(nil, func(k shard.Key, decode func(any)) bool {
		if k.Table() == 'd' {
			var d domain.Decision
			decode(&d)
			if err := codec.Expand(v, &d); err != nil {
				t.Fatal(err)
			}
			a.judged(&d)
		}
		return true
	})
}

func (a *audit) read(t *testing.T, name string, index int, m *shard.Machine) {
	t.Helper()
	at := shard.Cursor{Epoch: m.Meta().Epoch, Seq: m.Meta().First - 1}
	for at.Seq < m.Meta().Head {
		evs, upto, err := m.Feed().Poll(t.Context(), shard.Consumer{Service: "audit"}, at, 0, 0)
		if err != nil {
			t.Fatalf("%s/%02d after %d of %d: %v", name, index, at.Seq, m.Meta().Head, err)
		}
		for _, ev := range evs {
			if ev.Seq != at.Seq+1 {
				t.Fatalf("%s/%02d: event %d follows event %d", name, index, ev.Seq, at.Seq)
			}
			at.Seq = ev.Seq
			a.note(name, &ev)
		}
		at = upto
	}
}

func (a *audit) note(name string, ev *domain.Event) {
	a.events[name]++
	switch e := ev.Data.(type) {
	case *domain.CommentCreated:
		a.created[ev.Subject]++
	case *domain.Moderated:
		if e.Decision.By.IsZero() {
			a.automatic[fmt.Sprintf("%v/%d", ev.Subject, ev.Rev)]++
		}
	case *domain.CommentModerated:
		a.statuses[e.ID] = e.Status.String()
	}
}

// check fails the test unless every comment was created once, and every revision was evaluated once.
func (a *audit) check(t *testing.T) {
	t.Helper()
	for id, n := range a.created {
		if n != 1 {
			t.Errorf("comment %v was created %d times", id, n)
		}
		if got := a.automatic[fmt.Sprintf("%v/1", id)]; got != 1 {
			t.Errorf("comment %v has %d automatic decisions", id, got)
		}
		if a.statuses[id] == "" {
			t.Errorf("the decision about comment %v did not come back", id)
		}
	}
	for key, n := range a.automatic {
		if n != 1 {
			t.Errorf("revision %s has %d automatic decisions", key, n)
		}
	}
}

func (a *audit) judged(d *domain.Decision) {
	rules := a.generations[d.Generation]
	if rules == nil {
		rules = map[string]map[domain.Digest]bool{}
		a.generations[d.Generation] = rules
	}
	for _, o := range d.Rules {
		if rules[o.Rule] == nil {
			rules[o.Rule] = map[domain.Digest]bool{}
		}
		rules[o.Rule][o.Digest] = true
	}
}

// oneVersion fails the test if two versions of a rule ran in the same generation.
func (a *audit) oneVersion(t *testing.T) {
	t.Helper()
	for g, rules := range a.generations {
		for name, digests := range rules {
			if len(digests) != 1 {
				t.Errorf("under generation %d the rule %s judged with %d versions", g, name, len(digests))
			}
		}
	}
}
