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
	due  chan struct{} // has room for one
	quit <-chan struct{}

	mu        sync.Mutex
	index     uint64                      // held: mu; of the last command that was applied here
	term      uint64                      // held: mu; its term
	followers map[raft.ServerID]*follower // held: mu
}

// follower is what the leader of a term knows of another replica.
type follower struct {
	target raft.ServerAddress
	header raft.RPCHeader // of requests: it names the leader
	term   uint64         // of the leader
	has    uint64         // the last entry that it has shown to have
	hasOf  uint64         // that entry's term
	told   uint64         // what it was told to be committed
	busy   bool           // it is being told
}

func newCommitNotifier(quit <-chan struct{}) *commitNotifier {
	return &commitNotifier{due: make(chan struct{}, 1), quit: quit, followers: map[raft.ServerID]*follower{}}
}

// sending notes a request that is about to be sent.
func (t *commitNotifier) sending(id raft.ServerID, target raft.ServerAddress, a *raft.AppendEntriesRequest) {
	if isHeartbeat(a) {
		return // a heartbeat tells nothing
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	f := t.followers[id]
	if f == nil || f.term < a.Term {
		f = &follower{header: a.RPCHeader, term: a.Term}
		t.followers[id] = f
	}
	if f.term == a.Term {
		f.target, f.told = target, max(f.told, a.LeaderCommitIndex)
	}
}

// shown notes that a follower has accepted a request.
func (t *commitNotifier) shown(id raft.ServerID, a *raft.AppendEntriesRequest) {
	index, term := a.PrevLogEntry, a.PrevLogTerm
	if n := len(a.Entries); n > 0 {
		index, term = a.Entries[n-1].Index, a.Entries[n-1].Term
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if f := t.followers[id]; f != nil && f.term == a.Term && index > f.has {
		f.has, f.hasOf = index, term
		t.wake()
	}
}

// committed notes a command that was committed and applied here.
func (t *commitNotifier) committed(index, term uint64) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.index, t.term = index, term
	t.wake()
}

// wake makes run look, if there is something to tell. held: mu
func (t *commitNotifier) wake() {
	for _, f := range t.followers {
		if t.news(f) == 0 {
			continue
		}
		select {
		case t.due <- struct{}{}:
		default:
		}
		return
	}
}

// news returns what a follower may be told to be committed; 0: nothing new. held: mu
func (t *commitNotifier) news(f *follower) uint64 {
	if f.busy || f.term != t.term || f.has < t.index || f.told >= t.index {
		return 0
	}
	return t.index
}

// run tells followers until quit.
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
			if commit := t.news(f); commit > 0 {
				f.busy, f.told = true, commit
				go t.tell(id, f, f.target, &raft.AppendEntriesRequest{RPCHeader: f.header, Term: f.term, PrevLogEntry: f.has,
					PrevLogTerm: f.hasOf, LeaderCommitIndex: commit})
			}
		}
		t.mu.Unlock()
	}
}

// tell sends one request. If it is lost, raft's own will come.
func (t *commitNotifier) tell(id raft.ServerID, f *follower, target raft.ServerAddress, a *raft.AppendEntriesRequest) {
	_ = t.send(id, target, a, new(raft.AppendEntriesResponse))
	t.mu.Lock()
	defer t.mu.Unlock()
	f.busy = false
	t.wake()
}
