package replica

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/hashicorp/raft"

	"ticketing/runtime/store"
)

// Log is a durable, totally ordered log of commands. [Replica] implements it with Raft, and [Model] is a test double.
type Log interface {
	// Propose blocks until a command is committed and applied, and returns the local result of [StateMachine.Apply] and
	// the command's index. ErrNotLeader means that the command was definitely not committed. ErrUnknown means that it
	// may have been, or still may be. The log takes ownership of data, which must not be modified. Propose never hangs
	// after Close.
	Propose(data []byte) (result any, index uint64, err error)
	// Verify confirms leadership with a check that starts after the call, or returns ErrNotLeader. On success, the
	// state that Lead and Propose have made visible on this node is current.
	Verify() error
	// LeadsAlone is a non-blocking Verify for a group with no other voter. It returns false for other groups.
	LeadsAlone() bool
	// Lead returns nil once this node is the leader and has applied all previously committed commands. It returns
	// ErrNotLeader otherwise, or if ctx is done first. Use Verify to confirm that the node still leads.
	Lead(ctx context.Context) error
	// Leadership returns a channel that signals when the leader may have changed. Signals are coalesced, and are only
	// hints: call Lead to find out.
	Leadership() <-chan struct{}
	// Leader returns the last known leader's node ("" if none), and whether the leader is this replica.
	Leader() (node string, self bool)
	// Transfer hands leadership to the voter with the given ID, or to the most up-to-date voter if id is empty. It
	// fails if there is no such voter.
	Transfer(id string) error
	// Applied returns the index of the last command that is applied and visible here.
	Applied() uint64
	// DB returns the database that holds the state.
	DB() *pebble.DB
	// Close stops the replica. Calls in progress return.
	Close() error
}

var (
	// ErrNotLeader means that the call had no effect, because this replica is not the leader.
	ErrNotLeader = errors.New("replica: this node is not the leader")
	// ErrUnknown means that the command may have been committed, or still may be.
	ErrUnknown = errors.New("replica: the outcome is unknown")
	// ErrNoState means that the group has no data on this node, and that neither Bootstrap nor Join is set. This
	// prevents a cluster from being created twice.
	ErrNoState = errors.New("replica: the group has no data on this node, and creating it was not requested")
)

// A StateMachine applies committed commands to a shard's state. Its methods are never called concurrently.
type StateMachine interface {
	// Apply adds the effects of the command at index to b, which is committed atomically with the applied index.
	// Propose returns the result. Apply must be deterministic: it may read the database, which reflects exactly the
	// preceding commands, but no clock or randomness. It may retain data, but must not modify it.
	Apply(index uint64, data []byte, b *pebble.Batch) (result any)
	// Applied is called after the batch is visible.
	Applied(index uint64)
	// Restored is called after a snapshot replaced the state.
	Restored()
}

// Config holds the parameters of a [Replica].
type Config struct {
	Node    string        // this node's name, which is also its address, such as "n1"
	ID      string        // ID within the group, never reused after data loss; default Node
	Shard   store.ShardID // identifies the group in the node's databases
	Name    string        // for logs, such as "comments/03"
	Store   *store.Node   // the node's databases
	Service string        // selects the state database
	Machine StateMachine  // initialized from the state database
	Network Network       // connects to other replicas; nil for none
	// Transport replaces Network in tests. It must support pre-vote. Close closes it if it has a Close method.
	Transport raft.Transport
	Bootstrap bool     // create the group if it has no state
	Founders  []Member // with Bootstrap: the initial voters, identical on each; default this node
	Join      bool     // start empty, and wait for the leader to add this node
	Single    bool     // while the only member: lead at once, and retain less for followers
	Changed   func()   // optional; called from Raft with each Leadership signal; must not block
	// Fatal is called on storage errors and invariant violations. It must not return in production. The default is
	// Store.Fatal.
	Fatal  func(error)
	Logger *slog.Logger // default slog.Default()
	Pace   *Pace        // throttles outgoing snapshots; shared by a node's replicas; nil for no limit
	// Heir, if set, is called with the target node of a leadership transfer, while this replica still leads. The
	// transfer continues when Heir returns, so the target has time to call ReachOut.
	Heir func(node string)

	Heartbeat         time.Duration // heartbeat and election timeout; default 2 s
	CommitTimeout     time.Duration // idle time before the leader sends the commit index; default 250 ms
	SnapshotThreshold uint64        // entries that trigger compaction; default 8192 plus up to 25% by shard
	SnapshotBytes     uint64        // bytes of entries that trigger compaction; default 64 MiB
	TrailingLogs      uint64        // entries retained after compaction; default 1024, or 128 while Single applies

	hooks *hooks // tests only
}

// A Replica is one node's member of a shard's Raft group. It is safe for concurrent use.
type Replica struct {
	Traffic Traffic // counts received data

	cfg          Config
	db           *pebble.DB
	log          *logStore
	snaps        *snapStore
	fsm          *fsm
	transport    *transport
	raft         *raft.Raft
	observer     *raft.Observer
	trailing     atomic.Uint64 // entries to keep for followers when the log is compacted
	pulse        chan struct{}
	done         chan struct{} // closed when Raft has stopped
	closing      atomic.Bool
	closed       sync.Once
	closeErr     error
	led          atomic.Uint64 // term in which Lead has succeeded
	resigned     atomic.Uint64 // term in which the leader sends no more requests
	transferMu   sync.Mutex    // held during a leadership transfer
	transferring atomic.Bool   // appends are refused, so that the transfer target can catch up
	appending    atomic.Int64  // appends whose outcome is not known yet
	broken       atomic.Bool   // a fatal error was reported; observable only in tests, where Fatal returns
	streams      sync.WaitGroup
	compactor
}

var _ Log = (*Replica)(nil)

// fatal marks the replica as broken, and reports the first error to Config.Fatal.
func (r *Replica) fatal(err error) {
	if !r.broken.Swap(true) {
		r.cfg.Fatal(fmt.Errorf("replica %s: %w", r.cfg.Name, err))
	}
}

// Propose implements [Log].
func (r *Replica) Propose(data []byte) (any, uint64, error) {
	if r.closing.Load() || r.broken.Load() || !r.beginAppend() {
		return nil, 0, ErrNotLeader
	}
	defer r.endAppend()

	defer r.cfg.Pace.begin()()
	f := r.raft.Apply(data, 0)
	switch err := r.await(f); {
	case err == nil:
		if _, failed := f.Response().(failure); failed {
			return nil, 0, ErrUnknown
		}
		return f.Response(), f.Index(), nil
	case errors.Is(err, raft.ErrNotLeader), errors.Is(err, raft.ErrLeadershipTransferInProgress):
		return nil, 0, ErrNotLeader // rejected before the command was appended
	default:
		return nil, 0, fmt.Errorf("%w: %w", ErrUnknown, err)
	}
}

// await waits for a future. It gives up if the disk stalls, or if Raft stops, because futures that are still queued
// then never complete.
func (r *Replica) await(f raft.Future) error {
	answer := make(chan error, 1)
	go func() { answer <- f.Error() }()
	look := time.NewTicker(stallCheckInterval)
	defer look.Stop()
	for waiting := true; waiting; {
		select {
		case err := <-answer:
			return err
		case <-look.C:
			if r.diskStalled() {
				return errDiskStalled
			}
		case <-r.done:
			waiting = false
		}
	}

	select { // Raft has stopped, but the future may have completed first
	case err := <-answer:
		return err
	default:
		return raft.ErrRaftShutdown
	}
}

// Leadership implements [Log].
func (r *Replica) Leadership() <-chan struct{} { return r.pulse }

// Leader implements [Log].
func (r *Replica) Leader() (string, bool) {
	node, id := r.currentLeader()
	self := string(id) == r.cfg.ID
	if self && r.diskStalled() {
		return "", false
	}
	return string(node), self
}

// Applied implements [Log].
func (r *Replica) Applied() uint64 { return r.fsm.applied.Load() }

// DB implements [Log].
func (r *Replica) DB() *pebble.DB { return r.db }

// watch forwards Raft's leadership changes and starts due compactions, until Raft stops.
func (r *Replica) watch() {
	for {
		select {
		case <-r.raft.LeaderCh():
		case <-r.due:
			r.startCompaction()
			continue
		case <-r.done:
			r.signal()
			return
		}
		r.signal()
	}
}

// observe signals every leader change, including on followers. It does so in the observer's filter, which runs on
// Raft's goroutine.
func (r *Replica) observe() {
	r.observer = raft.NewObserver(nil, false, func(o *raft.Observation) bool {
		if _, ok := o.Data.(raft.LeaderObservation); ok {
			r.signal()
		}
		return false
	})
	r.raft.RegisterObserver(r.observer)
}

// signal reports a possible leadership change without blocking.
func (r *Replica) signal() {
	if r.cfg.Changed != nil {
		r.cfg.Changed()
	}
	select {
	case r.pulse <- struct{}{}:
	default:
	}
}
