package replica

import (
	"testing"

	"github.com/hashicorp/raft"
)

// A follower with uncommitted entries of an old term accepts the entries after a snapshot, wherever its own log ended.
func TestFollowerContinuesAfterSnapshot(t *testing.T) {
	stream, index := content(t, 5)
	for name, last := range map[string]uint64{"shorter log": index - 1, "same length": index, "longer log": index + 1} {
		t.Run(name, func(t *testing.T) {
			leader := newScriptedLeader()
			s := leader.openFollower(t)
			if !leader.append(raft.AppendEntriesRequest{Term: 1, Entries: noops(last, 1)})() {
				t.Fatal("the old entries were rejected")
			}
			if !leader.install(stream, index, 3)() {
				t.Fatal("the snapshot was rejected")
			}

			next := raft.AppendEntriesRequest{Term: 3, PrevLogEntry: index, PrevLogTerm: 2, LeaderCommitIndex: index + 1,
				Entries: []*raft.Log{{Index: index + 1, Term: 3, Data: command(6)}}}
			if leader.append(next)() {
				t.Fatal("a request that contradicts the snapshot was accepted")
			}

			next.PrevLogTerm = 3
			if !leader.append(next)() {
				t.Fatalf("the entry after the snapshot was rejected: %s", s.Describe())
			}
			eventually(t, "the entry is applied", func() bool { return s.Applied() == index+1 })
			s.expect(6)
		})
	}
}

// A leader that has missed responses sends a snapshot to a follower that is already past it. The follower must keep the
// later commands and membership changes, because Raft ignores them as duplicates when they are sent again.
func TestRedundantSnapshotUndoesNothing(t *testing.T) {
	stream, index := content(t, 5)
	later := []*raft.Log{
		{Index: index + 1, Term: 2, Type: raft.LogConfiguration, Data: encodeVoters("n9", "n0", "n1")},
		{Index: index + 2, Term: 2, Data: command(6)},
	}
	rest := raft.AppendEntriesRequest{Term: 2, PrevLogEntry: index, PrevLogTerm: 2, Entries: later,
		LeaderCommitIndex: index + 2}
	all := raft.AppendEntriesRequest{Term: 2, Entries: append(noops(index, 2), later...), LeaderCommitIndex: index + 2}

	for name, prepare := range map[string]func(*scriptedLeader){
		"entries stored":       func(l *scriptedLeader) { l.append(all)() },
		"entries being stored": func(l *scriptedLeader) { l.append(all) },
		"same snapshot again": func(l *scriptedLeader) {
			l.install(stream, index, 2)()
			l.append(rest)()
		},
	} {
		t.Run(name, func(t *testing.T) {
			leader := newScriptedLeader()
			s := leader.openFollower(t)
			prepare(leader)

			if !leader.install(stream, index, 2)() {
				t.Fatal("the snapshot was rejected")
			}
			if !leader.append(rest)() {
				t.Fatal("the entries after the snapshot were rejected")
			}
			if len(s.Members()) != 3 || s.raft.AppliedIndex() != index+2 {
				t.Errorf("want 3 members and entry %d applied: %s", index+2, s.Describe())
			}
		})
	}
}
