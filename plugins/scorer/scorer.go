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
	share      = 4                      // one of so many processors is for this, and one at least
	patience   = 64                     // how many wait for the seats
	comeBack   = time.Second            // for who finds more waiting
	rest       = 3                      // times what a seat has worked
	leastRest  = time.Millisecond       // a shorter one is saved up
	rulesEvery = 100 * time.Millisecond // how old the rule may be that texts are judged by
)

// English is the language of a rule whose configuration and manifest name none.
const English = "en"

// Source is where the rule comes from.
type Source struct {
	// Rule returns the rule as this node knows it at the moment.
	Rule func() (domain.Rule, error)
	// Manifest returns the manifest of a version. It may be nil.
	Manifest func(domain.Digest) (domain.Manifest, error)
	// Consult opens it, see [domain.RuleConsole].
	Consult func(ctx context.Context, rule domain.Rule) (domain.Judge, error)
	Log     *slog.Logger
	Now     func() time.Time
}

// Scorer judges texts by the active version of a rule. Make it with [New].
type Scorer struct {
	source Source
	seats  chan *seat    // that nobody uses
	line   chan struct{} // has an element for each who waits or is served

	mu        sync.Mutex
	rule      domain.Rule // held: mu
	languages []string    // held: mu; of the rule
	err       error       // held: mu; why there is no rule
	looked    time.Time   // held: mu; when
}

// seat is an instance of a rule, for one text at a time.
type seat struct {
	judge   domain.Judge // nil before the first text
	changed uint64       // the rule's, when it was opened
	retry   time.Time    // not before, after the rule could not be opened
	err     error        // why it could not
	state   *memstate.State
	owed    time.Duration // of rest
}

// seats is how many texts are judged at a time.
func seats() int { return max(1, runtime.GOMAXPROCS(0)/share) }

// Room is how many may ask at a time.
func Room() int { return seats() + patience }

// New returns a scorer. It opens nothing before the first text.
func New(source Source) *Scorer {
	s := &Scorer{source: source, seats: make(chan *seat, seats()), line: make(chan struct{}, Room())}
	for range cap(s.seats) {
		s.seats <- &seat{state: memstate.New()}
	}
	return s
}

// present returns the rule, and the languages that it reads.
func (s *Scorer) present() (domain.Rule, []string, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if now := s.source.Now(); s.looked.IsZero() || now.Sub(s.looked) >= rulesEvery || now.Before(s.looked) {
		changed := s.rule.Changed
		s.looked = now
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

// Languages returns the languages that the rule reads, such as "en".
func (s *Scorer) Languages() ([]string, error) {
	_, all, err := s.present()
	return all, err
}

// Score judges texts of a language one by one, each as if it were the only one ever. It is
// Limited if too many ask at once.
func (s *Scorer) Score(ctx context.Context, language string, texts []string) ([]domain.RuleOutcome, error) {
	const op = "scorer.Score"
	rule, _, err := s.present()
	if err != nil {
		return nil, domain.Wrap(op, err)
	}
	select {
	case s.line <- struct{}{}:
	default:
		return nil, &domain.Error{Kind: domain.Limited, Msg: "Too many scoring requests. Try again in a second.",
			RetryAfter: comeBack}
	}
	defer func() { <-s.line }()
	var at *seat
	select {
	case at = <-s.seats:
	case <-ctx.Done():
		return nil, domain.Errorf(domain.Unavailable, "Scoring timed out.")
	}
	defer s.leave(at, s.source.Now())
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

// leave makes room at a seat that was taken at some time, after its rest.
func (s *Scorer) leave(at *seat, taken time.Time) {
	at.owed += rest * max(0, s.source.Now().Sub(taken))
	if at.owed < leastRest {
		s.seats <- at
		return
	}
	pause := at.owed
	at.owed = 0
	time.AfterFunc(pause, func() { s.seats <- at })
}

// prepare gives a seat the present rule. If that cannot be opened, the one before goes on.
func (s *Scorer) prepare(ctx context.Context, at *seat, rule *domain.Rule) error {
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
		at.retry = now.Add(comeBack)
		s.source.Log.Warn("scoring does not use the active version of the rule yet", "rule", rule.Name, "version",
			rule.Version, "error", at.err)
	}
	if at.judge == nil {
		return &domain.Error{Kind: domain.Unavailable, Msg: "The scoring rule failed to start.",
			Err: at.err, RetryAfter: comeBack}
	}
	return nil
}

func (at *seat) score(language, text string, now time.Time) domain.RuleOutcome {
	at.state.Reset()
	item := domain.Item{Kind: domain.KindComment, Rev: 1, Text: text, Locale: language, At: now}
	return at.judge.Judge(&item, at.state).Outcomes[0]
}

func (at *seat) close() {
	if at.judge != nil {
		at.judge.Close()
		at.judge = nil
	}
}

// Close waits for those who are served, and frees the instances. Nobody may ask afterwards.
func (s *Scorer) Close() {
	for range cap(s.seats) {
		(<-s.seats).close()
	}
}
