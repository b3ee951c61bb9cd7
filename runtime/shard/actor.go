package shard

import (
	"context"
	"log/slog"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"ticketing/domain"
	"ticketing/runtime/replica"
	"ticketing/runtime/store"
)

// Limits on batching.
const (
	maxBatch   = 512 << 10             // bytes
	maxEval    = 50 * time.Millisecond // evaluation time per entry
	checkEvery = 8                     // commands between clock reads
	minGather  = 2 * time.Millisecond  // a small batch waits as long as the previous entry took, within these bounds
	maxGather  = 10 * time.Millisecond
)

// A Request is a command or query for a shard, together with the destination of its reply.
type Request struct {
	Code  uint16     // the operation; 0 for internal requests
	Cmd   any        // pointer to the command or query; immutable once sent
	Reply chan Reply // must be buffered; receives exactly one reply
	// Answer, if set, receives the reply instead of Reply. It runs on the actor's goroutine and must not block.
	Answer func(Reply)
	Again  bool // the command is a retry
}

// A Reply is the result of a Request. If Err is of kind Unavailable and Retry is set, the request was not evaluated or
// its outcome is unknown, and the same command may be sent again.
type Reply struct {
	Value    any
	Err      error
	Retry    bool
	Leader   string          // with Retry: the last known leader, or empty
	Position domain.Position // the position of the event log after the command committed
	Audited  bool            // the command committed its audit record
}

// Engine is the replicated log that an actor proposes to.
type Engine = replica.Log

// Sender puts a message into an actor's mailbox. It never blocks.
type Sender interface{ Send(msg any) }

// Config holds the parameters of an [Actor].
type Config struct {
	Shard   store.ShardID
	Index   int // index of the shard within its service
	Shards  int // number of shards in the service
	Log     Engine
	Machine *Machine
	Spec    func() Spec // called at the start of every leadership, so that no cached state outlives one
	Source  Source      // reads the event logs of other shards
	// Consumers maps each subscribing service to its number of shards. An event is retained until all of these shards
	// have consumed it.
	Consumers map[string]int
	// Absent, if set, reports whether a consumer service does not exist yet, as far as this node knows. An absent
	// consumer does not hold back log trimming until its first poll.
	Absent    func(service string) bool
	Retention time.Duration // minimum time for which events are retained
	MaxQueue  int           // backpressure: requests beyond this queue length are refused as Unavailable
	Now       func() time.Time
	Fatal     func(error)
	Logger    *slog.Logger
	// Leader, if set, is called with the leader's node (empty if unknown) whenever it may have changed. It must not
	// block.
	Leader func(node string)
	// Proposing, if set, is called before an entry with events is proposed. Its result, unless nil, is called once the
	// entry is committed. Neither may block.
	Proposing func(events []domain.Event) (committed func())
	// Format, if set, returns the cluster format as far as this node knows. The default is the floor. Every
	// member supports a format once it is active, so a stale result is safe.
	Format func() int
	// Full, if set, reports whether the disk is too full for new data. Commands that are not [Essential] are then
	// refused, but queries and event deliveries continue.
	Full func() bool
	// CommitDelay is how long a batch stays open for commands that allow an early reply (see [Tx.AllowEarlyReply]), and
	// thus the period whose writes a crash can lose. With 0, every reply waits for its commit.
	CommitDelay time.Duration
	// ManualTidy turns off the periodic cleanup, which runs in real time whatever Now returns. Only [Actor.Tidy] then
	// removes expired records, so that a test which sets the clock decides when they are deleted.
	ManualTidy bool
	// Counter, if set, counts the database reads of the actor's views.
	Counter *store.Counter
}

// Stats counts an actor's work since it started. Queue is a gauge, and all other fields are monotonic counters.
type Stats struct {
	Entries, Commands, Reads, Deliveries, Events, Stale, Refused atomic.Uint64
	Queue                                                        atomic.Int64
	// Lookups and Scans count the point reads and range scans for which batches had to go to the database.
	Lookups, Scans atomic.Uint64
}

// An Actor evaluates one shard's requests sequentially, and commits them in batches (group commit). It has at most one
// proposal or leadership check in flight. All methods except Receive are safe for concurrent use.
type Actor struct {
	cfg      Config
	shard    store.ShardID
	log      Engine
	fatal    func(error)
	self     Sender
	spec     Spec
	handlers map[uint16]*Handler
	pending  []*Request
	leading  bool
	inflight bool
	open     *batch // not yet proposed; holds only the writes of commands with early replies
	arena    arena
	batches  uint64
	recent   readCache
	expired  []byte          // the dedupe key at which the next batch resumes expiry; nil if there is no backlog
	lastSize int             // number of requests in the previous batch
	took     time.Duration   // time from the previous batch's evaluation to its commit
	linger   time.Duration   // minimum wait of the next small batch; see lingerAfter
	gather   bool            // the timer that ends the wait for more requests is running
	gathered bool            // that timer has fired
	running  context.Context // the actor's lifetime; a puller's context ends earlier, with the leadership
	stop     context.CancelFunc
	ledFrom  uint64              // head of the event log when this leadership began
	lag      atomic.Pointer[Lag] // nil if unknown
	parked   atomic.Int64        // number of dead letters
	pullers  sync.WaitGroup      // also tracks the actor's other goroutines
	Stats    Stats
	lead     atomic.Bool
	gainErr  atomic.Pointer[error] // why the shard does not lead although its replica does, or nil
	yielded  time.Time             // time of the last leadership transfer after Gain failed
	tidied   time.Time             // end of the last complete cleanup pass
	clock    clockWatch
	eventAge eventAge
	frozen   freezeTimer

	redactFrom []byte // the expiry key of the next reply to check for deleted data; nil is the first
	readers    func() map[uint16]*Handler
	codec      func() Codec // for readers
	leadOnce   sync.Once
	feeds      atomic.Pointer[[]*puller] // nil unless the shard leads
	led        chan struct{}             // closed when the shard leads for the first time
}

// Messages that the actor sends to itself.
type (
	flush      struct{}
	gatherDone struct{}
	tick       struct{}
	leads      struct{ leading bool }
	committed  struct {
		b     *batch
		res   any
		index uint64
		err   error

		checkOnly bool // the batch was not proposed, and err is the result of a leadership check
	}
)

// NewActor returns an actor. The owner of its mailbox must call Receive with one message at a time.
func NewActor(cfg Config) *Actor {
	a := &Actor{cfg: cfg, shard: cfg.Shard, log: cfg.Log, fatal: cfg.Fatal, led: make(chan struct{})}
	a.clock = newClockWatch(cfg.Machine.Meta(), cfg.Now())
	a.readers = sync.OnceValue(func() map[uint16]*Handler { return a.handlerTable(cfg.Spec()) })
	a.codec = sync.OnceValue(func() Codec { return cfg.Spec().Codec })
	return a
}

// Feed returns the shard's event log.
func (a *Actor) Feed() *Feed { return a.cfg.Machine.Feed() }

// Kept returns the number of retained events.
func (a *Actor) Kept() uint64 {
	m := a.cfg.Machine.Meta()
	return m.Head + 1 - m.First
}

// Tidy triggers the log trimming and cleanup that otherwise run every few seconds. It does not wait for them.
func (a *Actor) Tidy() { a.self.Send(tick{}) }

// Receive handles one message from the mailbox.
func (a *Actor) Receive(msg any) {
	switch m := msg.(type) {
	case *Request:
		a.enqueue(m)
	case flush:
		a.evaluate()
	case gatherDone:
		a.gather = false
		a.gathered = true
		a.evaluate()
	case commitDue:
		m.b.closed = true
		a.evaluate()
	case committed:
		a.settle(m)
		a.evaluate()
	case leads:
		a.setLeading(m.leading)
	case tick:
		a.checkClock()
		a.trim()
		a.tidy()
		a.countDeadLetters()
		a.thawExpired()
		a.Feed().releaseIfIdle()
	}
}

// enqueue adds a request to the queue, where it also waits while a newly elected replica takes over. The first request
// sends a flush message to the back of the mailbox, so that one batch covers everything that has already arrived.
func (a *Actor) enqueue(r *Request) {
	if !a.leading {
		if _, self := a.log.Leader(); !self {
			a.reply(r, a.redirect("This shard currently has no leader."))
			return
		}
	}
	if len(a.pending) >= a.cfg.MaxQueue && r.Code != 0 { // internal requests are few, and deliveries must not be shed
		a.Stats.Refused.Add(1)
		err := ErrBusy
		if r.Again {
			err = ErrUnknown
		}
		a.reply(r, Reply{Err: err})
		return
	}

	r.Again = r.Again || !a.leading // after a long wait, the caller also tries another replica
	a.pending = append(a.pending, r)
	a.Stats.Queue.Store(int64(len(a.pending)))
	if n := len(a.pending); a.leading && !a.inflight && (n == 1 || (a.gather && n == (a.lastSize+1)/2)) {
		if a.open != nil {
			// No commit makes these requests pile up. Yielding lets other connections add theirs, and rules that run
			// back to back find their tables in the CPU's caches.
			runtime.Gosched()
		}
		a.self.Send(flush{})
	}
}

// ErrBusy refuses a request because the shard's queue is full. It had no effect.
var ErrBusy error = &domain.Error{
	Kind:       domain.Unavailable,
	Code:       domain.CodeBusy,
	Msg:        "The service is busy. Try again in a moment.",
	RetryAfter: time.Second,
}

// ErrUnknown means that a request may have taken effect, or still may. A full queue returns it to a retry instead of
// [ErrBusy], because an earlier attempt may have succeeded.
var ErrUnknown error = &domain.Error{
	Kind:       domain.Unavailable,
	Code:       domain.CodeOutcomeUnknown,
	RetryAfter: time.Second,
	Msg: "The service did not respond in time, so the request may or may not have taken effect. It is safe to retry " +
		"with the same Idempotency-Key.",
}

// errFull refuses a command because the disk is full.
var errFull error = &domain.Error{
	Kind:       domain.Unavailable,
	Code:       domain.CodeFull,
	RetryAfter: 30 * time.Second,
	Msg:        "The server's disk is full. The server is read-only until disk space is freed.",
}

func retry(msg string) Reply {
	return Reply{Err: &domain.Error{Kind: domain.Unavailable, Msg: msg, RetryAfter: time.Second}, Retry: true}
}

// redirect returns a retryable reply with a leader hint.
func (a *Actor) redirect(msg string) Reply {
	r := retry(msg)
	r.Leader, _ = a.log.Leader()
	return r
}

func (a *Actor) reply(r *Request, reply Reply) {
	switch {
	case r.Answer != nil:
		r.Answer(reply)
	case r.Reply != nil:
		r.Reply <- reply
	}
}
