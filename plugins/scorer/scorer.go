// Package scorer runs a single rule on text that is not stored, at thousands of texts per second, while using only a
// small share of the CPU.
//
// The scorer has a few workers (seats), each with an instance that lives as long as the rule does. A worker pauses for
// three times as long as it has worked, which leaves CPU time for regular traffic and backs off further on a busy
// machine. Callers queue when all workers are busy, and are told to retry later when the queue is full.
package scorer

import (
	"context"
	"encoding/json"
	"log/slog"
	"runtime"
	"sync"
	"time"

	"ticketing/domain"
	"ticketing/plugins/memstate"
)

const (
	cpusPerWorker = 4                      // there is always at least one worker
	maxWaiting    = 64                     // requests that may wait for a worker
	retryDelay    = time.Second            // after a full queue, or a rule that failed to open
	pauseFactor   = 3                      // a worker pauses for this multiple of its working time
	minPause      = time.Millisecond       // shorter pauses accumulate
	rulesEvery    = 100 * time.Millisecond // how long the rule is cached
)

// English is the language of a rule whose configuration and manifest name none.
const English = "en"

// Source provides the rule and the other dependencies of a Scorer.
type Source struct {
	// Rule returns this node's current view of the rule.
	Rule func() (domain.Rule, error)
	// Manifest returns the manifest of a version. It may be nil.
	Manifest func(domain.Digest) (domain.Manifest, error)
	// Consult opens an instance of the rule; see [domain.RuleConsole].
	Consult func(ctx context.Context, rule domain.Rule) (domain.Judge, error)
	Log     *slog.Logger
	Now     func() time.Time
}

// Scorer evaluates text with the active version of a rule. Create it with [New].
type Scorer struct {
	source   Source
	workers  chan *worker  // the idle workers
	admitted chan struct{} // a semaphore with one element per waiting or running request

	mu        sync.Mutex
	rule      domain.Rule // held: mu
	languages []string    // held: mu; the rule's languages
	err       error       // held: mu; the error from loading the rule
	loadedAt  time.Time   // held: mu; when the rule was last loaded
}

// worker is an instance of the rule, which evaluates one text at a time.
type worker struct {
	judge   domain.Judge // nil before the first text
	changed uint64       // the rule's Changed value when the instance was opened
	retry   time.Time    // the earliest time to retry after the rule failed to open
	err     error        // why the rule failed to open
	state   *memstate.State
	owed    time.Duration // pause time that has accumulated
}

// workerCount returns the number of texts that are evaluated concurrently.
func workerCount() int { return max(1, runtime.GOMAXPROCS(0)/cpusPerWorker) }

// Room returns the maximum number of concurrent requests, including those that wait.
func Room() int { return workerCount() + maxWaiting }

// New returns a scorer. Instances of the rule are opened on first use.
func New(source Source) *Scorer {
	s := &Scorer{source: source, workers: make(chan *worker, workerCount()), admitted: make(chan struct{}, Room())}
	for range cap(s.workers) {
		s.workers <- &worker{state: memstate.New()}
	}
	return s
}

// currentRule returns the rule and the languages that it supports, from a short-lived cache.
func (s *Scorer) currentRule() (domain.Rule, []string, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if now := s.source.Now(); s.loadedAt.IsZero() || now.Sub(s.loadedAt) >= rulesEvery || now.Before(s.loadedAt) {
		changed := s.rule.Changed
		s.loadedAt = now
		if s.rule, s.err = s.source.Rule(); s.err == nil && (s.languages == nil || s.rule.Changed != changed) {
			s.languages, s.err = s.languagesOf(&s.rule)
		}
	}
	return s.rule, s.languages, s.err
}

// languagesOf returns the "languages" of a rule's configuration, or else the "x-languages" of its config schema.
func (s *Scorer) languagesOf(rule *domain.Rule) ([]string, error) {
	var listed struct {
		Config []string `json:"languages"`
		Schema []string `json:"x-languages"`
	}
	if json.Unmarshal(rule.Config, &listed) == nil && len(listed.Config) > 0 {
		return listed.Config, nil
	}
	if s.source.Manifest != nil {
		m, err := s.source.Manifest(rule.Active)
		if err != nil {
			return nil, err
		}
		if json.Unmarshal(m.Config, &listed) == nil && len(listed.Schema) > 0 {
			return listed.Schema, nil
		}
	}
	return []string{English}, nil
}

// Languages returns the languages that the rule supports, such as "en".
func (s *Scorer) Languages() ([]string, error) {
	_, all, err := s.currentRule()
	return all, err
}

// Score evaluates texts in the given language one by one, each with empty rule state. It returns a Limited error if
// there are too many concurrent requests.
func (s *Scorer) Score(ctx context.Context, language string, texts []string) ([]domain.RuleOutcome, error) {
	const op = "scorer.Score"
	rule, _, err := s.currentRule()
	if err != nil {
		return nil, domain.Wrap(op, err)
	}
	select {
	case s.admitted <- struct{}{}:
	default:
		return nil, &domain.Error{
			Kind:       domain.Limited,
			Msg:        "Too many scoring requests. Try again in a second.",
			RetryAfter: retryDelay,
		}
	}
	defer func() { <-s.admitted }()
	var at *worker
	select {
	case at = <-s.workers:
	case <-ctx.Done():
		return nil, domain.Errorf(domain.Unavailable, "Scoring timed out.")
	}
	defer s.release(at, s.source.Now())
	if err := s.prepare(ctx, at, &rule); err != nil {
		return nil, domain.Wrap(op, err)
	}
	out := make([]domain.RuleOutcome, len(texts))
	for i, text := range texts {
		if ctx.Err() != nil {
			return nil, domain.Errorf(domain.Unavailable, "Scoring timed out.")
		}
		out[i] = at.score(language, text, s.source.Now())
	}
	return out, nil
}

// release returns a worker to the pool, after a pause in proportion to the time since it was taken.
func (s *Scorer) release(at *worker, taken time.Time) {
	at.owed += pauseFactor * max(0, s.source.Now().Sub(taken))
	if at.owed < minPause {
		s.workers <- at
		return
	}
	pause := at.owed
	at.owed = 0
	time.AfterFunc(pause, func() { s.workers <- at })
}

// prepare loads the current rule into a worker. If the rule fails to open, the worker keeps its previous instance.
func (s *Scorer) prepare(ctx context.Context, at *worker, rule *domain.Rule) error {
	if at.judge != nil && at.changed == rule.Changed {
		return nil
	}
	if now := s.source.Now(); !now.Before(at.retry) {
		var next domain.Judge
		if next, at.err = s.source.Consult(ctx, *rule); at.err == nil {
			at.close()
			at.judge = next
			at.changed = rule.Changed
			return nil
		}
		at.retry = now.Add(retryDelay)
		s.source.Log.Warn("scoring does not use the active version of the rule yet", "rule", rule.Name, "version",
			rule.Version, "error", at.err)
	}
	if at.judge == nil {
		return &domain.Error{
			Kind:       domain.Unavailable,
			Msg:        "The scoring rule failed to start.",
			Err:        at.err,
			RetryAfter: retryDelay,
		}
	}
	return nil
}

func (at *worker) score(language, text string, now time.Time) domain.RuleOutcome {
	at.state.Reset()
	item := domain.Item{Kind: domain.KindComment, Rev: 1, Text: text, Locale: language, At: now}
	return at.judge.Judge(&item, at.state).Outcomes[0]
}

func (at *worker) close() {
	if at.judge != nil {
		at.judge.Close()
		at.judge = nil
	}
}

// Close waits for running requests, and frees the instances. The scorer must not be used afterward.
func (s *Scorer) Close() {
	for range cap(s.workers) {
		(<-s.workers).close()
	}
}
