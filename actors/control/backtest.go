package control

import (
	"context"
	"math"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// Backtest tables. A backtest is split across them, so that listing is fast and saving progress does not rewrite
// immutable data.
const (
	tableBacktest = 'b' // backtest id → storedBacktest, without the data in the tables below
	tableTested   = 'y' // backtest id → the candidate's configuration
	tableProgress = 'w' // backtest id → storedProgress
	tableLabels   = 'l' // backtest id → domain.Labels, if it was given any
)

// Limits of the server's backtests, and separately of those of all spaces together.
const (
	keepBacktests = 100 // the oldest finished backtest is deleted first
	maxQueued     = 20
)

// Limits of one space's backtests.
const (
	keepSpaceBacktests = 10
	maxSpaceQueued     = 2
)

// CPU shares of a backtest.
const (
	defaultCPU = 0.25
	minCPU     = 0.01
)

// storedBacktest is a backtest with its current runner.
type storedBacktest struct {
	Backtest domain.Backtest `cbor:"1,keyasint"`
	// Runner is the last runner that claimed the backtest. Only it may save progress.
	Runner string `cbor:"2,keyasint,omitempty"`
	// Erased lists the external content that was erased during the run, and that the runner may still have samples of.
	Erased domain.Erasures `cbor:"170,keyasint,omitempty"`
}

// storedProgress holds a backtest's partial report and the checkpoint from which it resumes.
type storedProgress struct {
	Report   *domain.BacktestReport `cbor:"1,keyasint,omitempty"`
	Progress []byte                 `cbor:"2,keyasint,omitempty"`
}

type cancelBacktest struct {
	domain.Meta `cbor:"1,keyasint"`
	By          domain.Principal `cbor:"2,keyasint"`
	Backtest    domain.ID        `cbor:"3,keyasint"`
}

type claimBacktest struct {
	domain.Meta `cbor:"1,keyasint"`
	Runner      string `cbor:"2,keyasint"`
}

type whichBacktest struct {
	ID domain.ID `cbor:"1,keyasint"`
}

type whichBacktests struct {
	Limit int `cbor:"1,keyasint"`
}

// BacktestSave reports a runner's progress. If Report is nil, the stored report and checkpoint are kept.
type BacktestSave struct {
	domain.Meta `cbor:"1,keyasint"`
	Backtest    domain.ID              `cbor:"2,keyasint"`
	Runner      string                 `cbor:"3,keyasint"`
	State       domain.BacktestState   `cbor:"4,keyasint"` // running, or the final state
	Done        uint64                 `cbor:"5,keyasint,omitempty"`
	Total       uint64                 `cbor:"6,keyasint,omitempty"`
	Report      *domain.BacktestReport `cbor:"7,keyasint,omitempty"`
	Progress    []byte                 `cbor:"8,keyasint,omitempty"`
	Why         string                 `cbor:"9,keyasint,omitempty"`
}

func backtestKey(id domain.ID) shard.Key { return at(tableBacktest, id[:]) }
func testedKey(id domain.ID) shard.Key   { return at(tableTested, id[:]) }
func progressKey(id domain.ID) shard.Key { return at(tableProgress, id[:]) }
func labelsKey(id domain.ID) shard.Key   { return at(tableLabels, id[:]) }

// backtestHandlers returns the handlers of the backtest operations.
func (s *service) backtestHandlers() []shard.Handler {
	return []shard.Handler{
		shard.Command(opStartBacktest, s.startBacktest),
		shard.Query(opBacktests, s.backtests),
		shard.Query(opBacktest, s.backtest),
		shard.Command(opCancelBacktest, s.cancelBacktest),
		shard.Command(opClaimBacktest, s.claimBacktest),
		shard.Command(opSaveBacktest, s.saveBacktest),
		shard.Query(opLabels, s.labels),
	}
}

// withBacktestDetails adds the separately stored configuration, report and checkpoint to a backtest.
func withBacktestDetails(v *shard.View, b domain.Backtest) domain.Backtest {
	var p storedProgress
	v.Get(testedKey(b.ID), &b.Config)
	v.Get(progressKey(b.ID), &p)
	b.Report = p.Report
	b.Progress = p.Progress
	return b
}

// eachBacktest calls fn with every backtest, the oldest first.
func eachBacktest(v *shard.View, fn func(*storedBacktest)) {
	v.Scan(at(tableBacktest), func(_ shard.Key, decode func(any)) bool {
		var b storedBacktest
		decode(&b)
		fn(&b)
		return true
	})
}

// startBacktest queues a backtest.
func (s *service) startBacktest(tx *shard.Tx, c *domain.StartBacktest) (domain.Backtest, error) {
	if !c.By.Operates(c.Space) {
		return domain.Backtest{}, domain.Errorf(domain.Forbidden, "Only an operator can backtest a rule.")
	}
	if err := s.checkBacktestSpace(tx, c); err != nil {
		return domain.Backtest{}, err
	}
	if err := checkBacktest(c); err != nil {
		return domain.Backtest{}, err
	}

	v, err := s.testableVersion(tx, c)
	if err != nil {
		return domain.Backtest{}, err
	}

	after, err := makeRoom(tx, c.Space)
	if err != nil {
		return domain.Backtest{}, err
	}

	// IDs must sort in request order, even within one millisecond.
	began := tx.At()
	if !began.After(after) {
		began = after.Add(time.Millisecond)
	}
	b := domain.Backtest{
		ID:         domain.NewID(0, began, domain.Hash64(c.ID[:])),
		Rule:       c.Rule,
		Digest:     c.Digest,
		Version:    v.Version,
		Kinds:      c.Kinds,
		From:       c.From,
		To:         c.To,
		CPU:        c.CPU,
		State:      domain.BacktestQueued,
		By:         c.By.ID,
		At:         tx.At(),
		Labels:     c.Labels.Len(),
		ConfigFrom: c.ConfigFrom,
		Space:      c.Space,
		Limits:     c.Limits,
	}
	if b.CPU == 0 {
		b.CPU = defaultCPU
	}
	if b.To.IsZero() || b.To.After(tx.At()) {
		// A fixed end gives a resumed backtest the same input. It is exclusive, and a write that was just acknowledged
		// may have this millisecond.
		b.To = tx.At().Add(time.Millisecond)
	}

	tx.Put(backtestKey(b.ID), &storedBacktest{Backtest: b})
	tx.Put(testedKey(b.ID), c.Config)
	if b.Labels > 0 {
		tx.Put(labelsKey(b.ID), &c.Labels)
	}
	tx.Emit(&domain.BacktestChanged{Backtest: b})
	return b, nil
}

func (s *service) checkBacktestSpace(tx *shard.Tx, c *domain.StartBacktest) error {
	if c.Space == domain.FirstSpace {
		return nil
	}
	// One backtest runs at a time, so a lower share would only make everyone else wait longer.
	if c.CPU != 0 && c.CPU != defaultCPU && !c.By.Operates(domain.FirstSpace) {
		return domain.InvalidField("cpu", "The CPU share of a space's backtest must be %v.", defaultCPU)
	}

	_, err := s.space(&tx.View, &bySlug{c.Space})
	return err
}

func checkBacktest(c *domain.StartBacktest) error {
	var f domain.Fields
	if math.IsNaN(c.CPU) || (c.CPU != 0 && c.CPU < minCPU) || c.CPU > 1 {
		f.Add("cpu", "The CPU share must be between %v and 1 (one core).", minCPU)
	}
	if !c.From.IsZero() && !c.To.IsZero() && !c.From.Before(c.To) {
		f.Add("to", "The end of the time range must not be before its start.")
	}
	if len(c.Config) > domain.MaxRuleConfig {
		f.Add("config", "The rule configuration must be at most %d bytes.", domain.MaxRuleConfig)
	}
	if c.Limits != nil && c.Space != domain.FirstSpace {
		f.Add("limits", "A space's rules always have the default limits.")
	}
	for _, k := range c.Kinds {
		if k.String() == "" {
			f.Add("kinds", "The kind must be post or comment.")
		}
	}

	if err := f.Err(); err != nil {
		return err
	}
	return c.Labels.Validate()
}

// Testable returns Conflict if a version cannot be backtested because the server requires a signature that it lacks.
func (p Policy) Testable(v *domain.PluginVersion) error { return p.checkSignature(nil, v) }

// testableVersion returns the requested version if it has passed its checks. Records that predate version states count
// as having passed.
func (s *service) testableVersion(tx *shard.Tx, c *domain.StartBacktest) (domain.PluginVersion, error) {
	all, err := s.versions(&tx.View, &nothing{})
	if err != nil {
		return domain.PluginVersion{}, err
	}

	i := slices.IndexFunc(all, func(v domain.PluginVersion) bool { return v.Name == c.Rule && v.Digest == c.Digest })
	if i < 0 {
		return domain.PluginVersion{}, domain.Errorf(domain.NotFound,
			"Plugin %s has no version with this digest.", c.Rule)
	}
	if v := all[i]; v.State.Runnable() || (v.State == domain.VersionAdmitted && v.ChangedAt.IsZero()) {
		return v, s.policy.Testable(&v)
	}
	return domain.PluginVersion{}, domain.Errorf(domain.Conflict,
		"Version %s of %s is %s. Only a version that has passed its tests can be backtested.", all[i].Version, c.Rule,
		all[i].State)
}

func (s *service) backtests(v *shard.View, q *whichBacktests) ([]domain.Backtest, error) {
	all := []domain.Backtest{}
	eachBacktest(v, func(b *storedBacktest) { all = append(all, b.Backtest) })
	slices.Reverse(all)
	return all[:max(min(q.Limit, len(all)), 0)], nil
}

func (s *service) backtest(v *shard.View, q *whichBacktest) (domain.Backtest, error) {
	b, err := findBacktest(v, q.ID)
	return withBacktestDetails(v, b.Backtest), err
}

// labels returns a backtest's labels. They are empty if the backtest does not exist.
func (s *service) labels(v *shard.View, q *whichBacktest) (l domain.Labels, err error) {
	v.Get(labelsKey(q.ID), &l)
	return l, nil
}

var errNoBacktest = domain.Errorf(domain.NotFound, "Backtest not found.")

func findBacktest(v *shard.View, id domain.ID) (b storedBacktest, err error) {
	if !v.Get(backtestKey(id), &b) {
		err = errNoBacktest
	}
	return b, err
}

// cancelBacktest cancels a backtest. Its runner finds out when it next saves progress.
func (s *service) cancelBacktest(tx *shard.Tx, c *cancelBacktest) (domain.Backtest, error) {
	if !c.By.Roles.Has(domain.RoleOperator) {
		return domain.Backtest{}, domain.Errorf(domain.Forbidden, "Only an operator can cancel a backtest.")
	}
	b, err := findBacktest(&tx.View, c.Backtest)
	if err == nil && !c.By.Operates(b.Backtest.Space) {
		return domain.Backtest{}, errNoBacktest
	}
	if err != nil || b.Backtest.State.Ended() {
		return b.Backtest, err
	}
	b.Backtest.Why = "Cancelled by " + c.By.Name + "."
	finishBacktest(tx, &b, domain.BacktestCancelled)
	return b.Backtest, nil
}

// finishBacktest stores a backtest's final state and emits the change.
func finishBacktest(tx *shard.Tx, b *storedBacktest, state domain.BacktestState) {
	b.Backtest.State = state
	b.Backtest.EndedAt = tx.At()
	b.Runner = ""
	b.Erased = nil
	tx.Put(backtestKey(b.Backtest.ID), b)
	tx.Emit(&domain.BacktestChanged{Backtest: b.Backtest})
}

// claimBacktest assigns a backtest to a runner: the running one, whose runner may have stopped, or else the oldest
// queued one, with the server's ahead of those of spaces. It returns the zero value if there is none. The previous
// runner loses the right to save progress.
func (s *service) claimBacktest(tx *shard.Tx, c *claimBacktest) (domain.Backtest, error) {
	var next *storedBacktest
	eachBacktest(&tx.View, func(b *storedBacktest) {
		if !b.Backtest.State.Ended() && (next == nil || urgency(&b.Backtest) > urgency(&next.Backtest)) {
			next = b
		}
	})
	if next == nil {
		return domain.Backtest{}, nil
	}
	if next.Backtest.State == domain.BacktestRunning && next.Runner == c.Runner {
		return withBacktestDetails(&tx.View, next.Backtest), nil
	}

	begins := next.Backtest.State == domain.BacktestQueued
	next.Backtest.State = domain.BacktestRunning
	next.Runner = c.Runner
	tx.Put(backtestKey(next.Backtest.ID), next)
	if begins {
		tx.Emit(&domain.BacktestChanged{Backtest: next.Backtest})
	}
	return withBacktestDetails(&tx.View, next.Backtest), nil
}

func urgency(b *domain.Backtest) int {
	switch {
	case b.State == domain.BacktestRunning:
		return 2
	case b.Space == domain.FirstSpace:
		return 1
	}
	return 0
}

// saveBacktest stores a runner's progress and returns the backtest's state. The runner must stop if the backtest has
// ended.
func (s *service) saveBacktest(tx *shard.Tx, c *BacktestSave) (domain.BacktestState, error) {
	b, err := findBacktest(&tx.View, c.Backtest)
	if err != nil {
		return "", err
	}
	if b.Backtest.State.Ended() {
		return b.Backtest.State, nil
	}
	if b.Runner != c.Runner {
		return "", domain.Errorf(domain.Conflict, "Another node is running this backtest.")
	}

	b.Backtest.Done = c.Done
	b.Backtest.Total = c.Total
	b.Backtest.Why = c.Why
	if c.Report != nil {
		tx.Put(progressKey(c.Backtest), &storedProgress{withoutErased(b.Erased, c.Report), c.Progress})
	}
	if c.State.Ended() {
		finishBacktest(tx, &b, c.State)
		return c.State, nil
	}

	tx.Put(backtestKey(b.Backtest.ID), &b)
	return b.Backtest.State, nil
}

// StartBacktest queues a backtest.
func (c Client) StartBacktest(ctx context.Context, cmd domain.StartBacktest) (domain.Backtest, error) {
	b, _, err := system.Command[domain.Backtest](ctx, c.sys, Name, 0, opStartBacktest, &cmd)
	return b, err
}

// Backtests lists the newest backtests, newest first, without their reports.
func (c Client) Backtests(ctx context.Context, limit int) ([]domain.Backtest, error) {
	return system.Query[[]domain.Backtest](ctx, c.sys, Name, 0, opBacktests, &whichBacktests{limit})
}

// Backtest returns a backtest with its report so far.
func (c Client) Backtest(ctx context.Context, id domain.ID) (domain.Backtest, error) {
	return system.Query[domain.Backtest](ctx, c.sys, Name, 0, opBacktest, &whichBacktest{id})
}

// Labels returns the labels that a backtest was given.
func (c Client) Labels(ctx context.Context, id domain.ID) (domain.Labels, error) {
	return system.Query[domain.Labels](ctx, c.sys, Name, 0, opLabels, &whichBacktest{id})
}

// CancelBacktest cancels a queued or running backtest.
func (c Client) CancelBacktest(ctx context.Context, by domain.Principal,
	id domain.ID) (domain.Backtest, error) {
	b, _, err := system.Command[domain.Backtest](ctx, c.sys, Name, 0, opCancelBacktest,
		&cancelBacktest{By: by, Backtest: id})
	return b, err
}

// ClaimBacktest assigns a backtest to the runner, which then is the only one that can save its progress. ok is false if
// there is nothing to run. The runner's name must be unique across processes.
func (c Client) ClaimBacktest(ctx context.Context, runner string) (b domain.Backtest, ok bool, err error) {
	b, _, err = system.Command[domain.Backtest](ctx, c.sys, Name, 0, opClaimBacktest, &claimBacktest{Runner: runner})
	return b, !b.ID.IsZero(), err
}

// BacktestsWait reports whether this node's replica has a queued or running backtest.
func (c Client) BacktestsWait() bool {
	a := c.sys.Shard(Name, 0).Local()
	if a == nil {
		return false
	}
	all, err := a.Stale(opBacktests, &whichBacktests{math.MaxInt32})
	if err != nil {
		return false
	}
	return slices.ContainsFunc(all.([]domain.Backtest), func(b domain.Backtest) bool { return !b.State.Ended() })
}

// SaveBacktest stores a runner's progress and returns the backtest's state. It returns Conflict if another runner has
// taken over.
func (c Client) SaveBacktest(ctx context.Context, cmd BacktestSave) (domain.BacktestState, error) {
	state, _, err := system.Command[domain.BacktestState](ctx, c.sys, Name, 0, opSaveBacktest, &cmd)
	return state, err
}
