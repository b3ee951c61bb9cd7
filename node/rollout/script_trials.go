package rollout

import (
	"context"
	"time"

	"ticketing/domain"
	"ticketing/plugins/host"
)

const (
	// Unsaved scripts run one at a time. After a burst of trialBurst, they get half of one core.
	trialBurst = 10 * time.Second
	trialQueue = 8 // trials that may run or wait
)

var errTooManyTrials = &domain.Error{
	Kind:       domain.Limited,
	RetryAfter: time.Second,
	Msg:        "Too many unsaved scripts are running. Try again in a moment.",
}

// trialLimiter keeps unsaved scripts from taking the CPU that moderation needs.
type trialLimiter struct {
	queue chan struct{}
	turn  chan struct{}
	paid  time.Time // held: turn; when the work so far, and a rest of the same length, will be over
}

func newTrialLimiter() *trialLimiter {
	return &trialLimiter{queue: make(chan struct{}, trialQueue), turn: make(chan struct{}, 1)}
}

// run waits for its turn and for its share of the CPU, and calls trial. It returns Limited if the queue is full or the
// context ends first.
func (l *trialLimiter) run(ctx context.Context, trial func() error) error {
	select {
	case l.queue <- struct{}{}:
		defer func() { <-l.queue }()
	default:
		return errTooManyTrials
	}
	select {
	case l.turn <- struct{}{}:
		defer func() { <-l.turn }()
	case <-ctx.Done():
		return errTooManyTrials
	}
	if now := time.Now(); l.paid.Before(now) {
		l.paid = now
	}
	select {
	case <-time.After(time.Until(l.paid) - trialBurst):
	case <-ctx.Done():
		return errTooManyTrials
	}
	start := time.Now()
	defer func() { l.paid = l.paid.Add(2 * time.Since(start)) }()
	return trial()
}

// inSandbox applies the admission rules of an upload to a module, and calls trial with a host that can run it.
func (s *Scripts) inSandbox(ctx context.Context, module []byte, trial func(*host.Host) error) error {
	if s.rules.policy.Signed {
		return domain.Errorf(domain.Forbidden, "This server runs only signed plugins (rules.signed), so it cannot run "+
			"an unsaved script. Download the project to test it, or save a version and sign it.")
	}
	if err := s.rules.checkSize(module); err != nil {
		return err
	}
	return s.limiter.run(ctx, func() error {
		sandbox := s.host.Sandbox(module)
		defer sandbox.Close()
		if _, err := sandbox.Check(module); err != nil {
			return err
		}
		return trial(sandbox)
	})
}

// Try implements domain.ScriptService.
func (s *Scripts) Try(ctx context.Context, module []byte, rule domain.Rule, item *domain.Item) (
	result domain.ScriptResult, _ error) {
	rule.Active = domain.DigestOf(module)
	err := s.inSandbox(ctx, module, func(sandbox *host.Host) (err error) {
		result.Outcome, result.Logs, err = sandbox.Try(ctx, rule, item)
		return err
	})
	return result, domain.Wrap("rollout.TryScript", err)
}

// Test implements domain.ScriptService.
func (s *Scripts) Test(ctx context.Context, module []byte) (results []domain.ScriptResult, _ error) {
	err := s.inSandbox(ctx, module, func(sandbox *host.Host) error {
		trials, err := sandbox.Golden(ctx, domain.DigestOf(module))
		for _, t := range trials {
			results = append(results, domain.ScriptResult{
				Test:    t.Case,
				Fault:   t.Fault,
				Outcome: t.Outcome,
				Logs:    t.Log,
			})
		}
		return err
	})
	return results, domain.Wrap("rollout.TestScript", err)
}
