package host

import (
	"context"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"ticketing/domain"
	"ticketing/internal/text/words"
	"ticketing/plugins/compile"
)

// Options are the settings of a host. The zero value of a field means its default.
type Options struct {
	Log      *slog.Logger      // for what rules log (debug) and for failures; nil: nothing is logged
	Now      func() time.Time  // for logs and breakers, never for rules; nil: the system's clock
	Node     string            // the name of this node, in usage and logs
	Usual    domain.RuleLimits // of a rule for which nobody sets any; zero fields: the server's own, see docs
	Most     domain.RuleLimits // that a rule can be allowed
	Compiler *compile.Compiler // compiles apart from this process; nil: modules are compiled here
	// CodeCache is a directory in which hosts without a Compiler share machine code. It may be empty.
	CodeCache string
	// GoldenCache lets the hosts of a test process share golden test results. It is nil in a server.
	GoldenCache *GoldenCache
	// told when a version fails too often, on the judge's goroutine: it must not wait; nil: nobody
	Tripped func(domain.RuleTrip)
	// Format returns the cluster format, which selects the version of text matching; nil: the newest
	Format func() int
}

func (o Options) withDefaults() Options {
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	if o.Now == nil {
		o.Now = time.Now
	}
	if o.Tripped == nil {
		o.Tripped = func(domain.RuleTrip) {}
	}
	o.Usual, o.Most = or(o.Usual, usual()), or(o.Most, most())
	return o
}

// Host is the rule engine of a node. It is safe for concurrent use.
type Host struct {
	source domain.ModuleSource
	opts   Options
	began  time.Time
	logs   *logs
	books  *usageTracker

	live    atomic.Int64 // instances that run
	loading sync.Mutex   // held while rules are loaded, so that nothing is compiled twice at a time
	proofs  proofs

	mu       sync.Mutex
	closed   bool                        // held: mu
	versions map[versionKey]*version     // held: mu
	rules    map[ruleKey]*loadedRule     // held: mu
	kept     [2]map[*loadedRule]struct{} // held: mu; what the latest and the previous prepared set use
	joints   [2]*sharedMatcher           // held: mu; of the kept sets
	latest   uint64                      // held: mu; the generation of kept[0]
	leading  map[*judge]struct{}         // held: mu; the newest judge of each shard
	spares   instancePool                // held: mu; of kept[0]
}

var (
	_ domain.RuleEngine  = (*Host)(nil)
	_ domain.RuleConsole = (*Host)(nil)
	_ domain.Replayer    = (*Host)(nil)
)

// New returns a host that takes modules from source, which must verify what it reads from storage against its digest.
func New(source domain.ModuleSource, opts Options) *Host {
	h := &Host{
		source:   source,
		opts:     opts.withDefaults(),
		began:    time.Now(),
		versions: map[versionKey]*version{},
		rules:    map[ruleKey]*loadedRule{},
		leading:  map[*judge]struct{}{},
		proofs:   proofs{done: map[domain.Digest]proof{}},
	}
	h.logs = newLogs(h.opts.Log)
	h.books = &usageTracker{host: h, accounts: map[accountKey]*account{}}
	return h
}

// clock is the time since the host was made, in ns, which never goes back. It is half as dear as [time.Now].
func (h *Host) clock() int64 { return int64(time.Since(h.began)) }

// Prepare implements domain.RuleEngine. The set becomes the latest one; the one before stays loaded as standby, and
// what only older ones and no judge uses is closed. Judges that lack an instance of it find one that has been started.
// A set that cannot be prepared changes nothing.
func (h *Host) Prepare(ctx context.Context, set domain.RuleSet) error {
	const op = "host.Prepare"
	if len(set.Rules) > domain.MaxRules {
		return domain.Wrap(op, invalid("A rule set can have at most %d rules.", domain.MaxRules))
	}
	if err := h.Prove(ctx, set); err != nil {
		return domain.Wrap(op, err)
	}

	v := h.wordsVersion()
	casts, err := h.acquire(ctx, set, v)
	if err != nil {
		return domain.Wrap(op, err)
	}

	trial := set
	trial.Generation = 0
	j, err := newJudge(h, trial, casts, v, nil) // to see that every configuration is accepted
	if err != nil {
		h.release(casts)
		return domain.Wrap(op, err)
	}

	made := h.makeSpares(ctx, j)
	j.stop()
	h.keep(set.Generation, casts, j, made)
	return nil
}

// named makes the error of one rule of a set say which.
func named(rule *domain.Rule, err error) error {
	msg := err.Error()
	if e, ok := err.(*domain.Error); ok {
		if e.Kind != domain.Invalid && e.Kind != domain.NotFound {
			return err
		}
		msg = e.Msg
	}
	return &domain.Error{Kind: domain.Invalid, Msg: "The rule " + rule.Name + " cannot be used: " + msg, Err: err}
}

// Open implements domain.RuleEngine. A set that was not prepared is loaded first. One of generation 0 is a trial:
// what its judge does is not counted in the usage and trips no breaker.
func (h *Host) Open(ctx context.Context, set domain.RuleSet) (domain.Judge, error) {
	j, err := h.open(ctx, set, h.wordsVersion(), nil)
	if err != nil {
		return nil, domain.Wrap("host.Open", err)
	}
	return upgrading(j, set), nil
}

// open opens a judge, which follows another unless that is nil.
func (h *Host) open(ctx context.Context, set domain.RuleSet, v words.Version, before *judge) (*judge, error) {
	casts, err := h.acquire(ctx, set, v)
	if err != nil {
		return nil, err
	}
	j, err := newJudge(h, set, casts, v, before)
	if err != nil {
		h.release(casts)
		return nil, err
	}
	if set.Generation != 0 {
		h.replace(before, j)
	}
	return j, nil
}

// Holds returns how many versions are loaded, and how many instances of them run.
func (h *Host) Holds() (versions, instances int) {
	h.mu.Lock()
	defer h.mu.Unlock()
	return len(h.versions), int(h.live.Load())
}

// Close frees everything that no judge uses; the rest is freed when the judges are closed. The host is not used again.
func (h *Host) Close() {
	h.mu.Lock()
	h.closed = true
	var unused []*version
	for i := range h.kept {
		unused = append(unused, h.drop(h.kept[i])...)
		h.kept[i], h.joints[i] = nil, nil
	}
	surplus := h.stock(nil, nil)
	h.mu.Unlock()
	closeInstances(surplus)
	closeAll(unused)
}
