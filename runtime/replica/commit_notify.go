package replica

import (
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// notifyDelay is how long the leader waits for the next AppendEntries before it sends the commit index on its own.
const notifyDelay = 2 * time.Millisecond

// commitNotifier sends the commit index to followers right away. Raft's leader would send it with the next entry or
// after CommitTimeout, which delays every service that reads events from a follower. The notification is an empty
// AppendEntries. It is safe because it is anchored at an entry that the follower has acknowledged to this term's
// leader, and commits only an entry of the same term up to that one. Entries committed in another term are never
// announced, because this node may have had different ones at those indexes.
type commitNotifier struct {
	send func(id raft.ServerID, target raft.ServerAddress, a *raft.AppendEntriesRequest,
		resp *raft.AppendEntriesResponse) error
	due  chan struct{} // capacity 1
	quit <-chan struct{}

	mu        sync.Mutex
	index     uint64                      // guarded by mu; index of the last command applied on this replica
	term      uint64                      // guarded by mu; that command's term
	followers map[raft.ServerID]*follower // guarded by mu
}

// follower is the replication progress of another replica, as seen by the leader of one term.
type follower struct {
	target     raft.ServerAddress
	header     raft.RPCHeader // request header, which identifies the leader
	term       uint64         // the leader's term
	matchIndex uint64         // index of the last entry that the follower has acknowledged
	matchTerm  uint64         // that entry's term
	sentCommit uint64         // highest commit index sent to the follower
	busy       bool           // a notification is in flight
}

func newCommitNotifier(quit <-chan struct{}) *commitNotifier {
	return &commitNotifier{due: make(chan struct{}, 1), quit: quit, followers: map[raft.ServerID]*follower{}}
}

// sending records the commit index of a request that is about to be sent.
func (t *commitNotifier) sending(id raft.ServerID, target raft.ServerAddress, a *raft.AppendEntriesRequest) {
	if isHeartbeat(a) {
		return // heartbeats carry no commit index
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	f := t.followers[id]
	if f == nil || f.term < a.Term {
		f = &follower{header: a.RPCHeader, term: a.Term}
		t.followers[id] = f
	}
	if f.term == a.Term {
		f.target, f.sentCommit = target, max(f.sentCommit, a.LeaderCommitIndex)
	}
}

// acknowledged records that a follower has accepted a request.
func (t *commitNotifier) acknowledged(id raft.ServerID, a *raft.AppendEntriesRequest) {
	index := a.PrevLogEntry
	term := a.PrevLogTerm
	if n := len(a.Entries); n > 0 {
		index = a.Entries[n-1].Index
		term = a.Entries[n-1].Term
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if f := t.followers[id]; f != nil && f.term == a.Term && index > f.matchIndex {
		f.matchIndex = index
		f.matchTerm = term
		t.wake()
	}
}

// committed records a command that was committed and applied on this replica.
func (t *commitNotifier) committed(index, term uint64) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.index = index
	t.term = term
	t.wake()
}

// wake signals run if any follower needs a notification. t.mu must be held.
func (t *commitNotifier) wake() {
	for _, f := range t.followers {
		if t.pendingCommit(f) == 0 {
			continue
		}
		select {
		case t.due <- struct{}{}:
		default:
		}
		return
	}
}

// pendingCommit returns the commit index that is safe and new to send to a follower, or 0. t.mu must be held.
func (t *commitNotifier) pendingCommit(f *follower) uint64 {
	if f.busy || f.term != t.term || f.matchIndex < t.index || f.sentCommit >= t.index {
		return 0
	}
	return t.index
}

// run sends notifications until quit is closed.
func (t *commitNotifier) run() {
	wait := time.NewTimer(notifyDelay)
	defer wait.Stop()
	for {
		select {
		case <-t.due:
		case <-t.quit:
			return
		}
		wait.Reset(notifyDelay)
		select {
		case <-wait.C:
		case <-t.quit:
			return
		}
		t.mu.Lock()
		for id, f := range t.followers {
			if commit := t.pendingCommit(f); commit > 0 {
				f.busy = true
				f.sentCommit = commit
				go t.notify(id, f, f.target, &raft.AppendEntriesRequest{
					RPCHeader:         f.header,
					Term:              f.term,
					PrevLogEntry:      f.matchIndex,
					PrevLogTerm:       f.matchTerm,
					LeaderCommitIndex: commit,
				})
			}
		}
		t.mu.Unlock()
	}
}

// notify sends one notification. Errors are ignored, because Raft sends the commit index later anyway.
func (t *commitNotifier) notify(id raft.ServerID, f *follower, target raft.ServerAddress,
	a *raft.AppendEntriesRequest) {
	_ = t.send(id, target, a, new(raft.AppendEntriesResponse))
	t.mu.Lock()
	defer t.mu.Unlock()
	f.busy = false
	t.wake()
}
