// Package explanations finds out why the rules stopped an item, and which causes moderators overturn most often. It
// reconstructs a decision with the rule versions and the input of that time, and lets package explain replay variants
// of the item. Nothing is stored, and the work runs on the node that received the request.
package explanations

import (
	"context"
	"slices"
	"time"

	"ticketing/actors/moderation"
	"ticketing/domain"
	"ticketing/node/workers"
	"ticketing/plugins/explain"
)

// After these times, the work stops and reports what it has found.
const (
	explainTimeout           = 2 * time.Second
	explainOverturnedTimeout = 4 * time.Second
	overturnedTimeout        = 8 * time.Second // including the explanations
)

// Service explains decisions on one node.
type Service struct {
	moderation moderation.Client
	requests   *workers.Requests
	// Single explanations have workers of their own, so that a ticket's page never waits for a scan.
	single, scans *workers.Pool
}

var _ domain.ExplanationService = (*Service)(nil)

// New returns a node's explanation service. Reports on overturned decisions run in the given pool.
func New(m moderation.Client, scans *workers.Pool, requests *workers.Requests) *Service {
	return &Service{
		moderation: m,
		requests:   requests,
		scans:      scans,
		single:     workers.NewPool(scans.Clock, workers.Interactive()),
	}
}

// Explain implements domain.ExplanationService.
func (x *Service) Explain(ctx context.Context, q domain.ExplainRequest) (e domain.Explanation, _ error) {
	const op = "explanations.Explain"
	ctx, release := x.requests.Register(ctx, workers.Key("explanation", q.Key))
	defer release()
	err := x.single.Run(ctx, func(t *workers.Throttle) error {
		r, err := x.moderation.Reconstruct(ctx, q.Decision)
		if err != nil {
			return err
		}
		if q.Spaces != nil && !slices.Contains(q.Spaces, r.Decision.Space) {
			return domain.Errorf(domain.NotFound, "Decision not found.")
		}
		e, err = explainWithin(ctx, r, t)
		return err
	})
	return e, domain.Wrap(op, workers.Interrupted(ctx, "explanation", err))
}

// CancelExplanation implements domain.ExplanationService.
func (x *Service) CancelExplanation(key string) {
	x.requests.Cancel(workers.Key("explanation", key))
}

func explainWithin(ctx context.Context, r *moderation.Reconstruction,
	t *workers.Throttle) (e domain.Explanation, _ error) {
	d := &r.Decision
	switch {
	case r.Note != "":
		e.Note = r.Note
	case d.InTrial():
		e.Note = "Decisions in a trial are not explained, so that their reviews stay blind."
	case !d.StoppedByRules():
		e.Note = "No rule stopped this content."
		e.Reason = d.Reason
	default:
		defer r.Close()
		if err := r.Open(ctx); err != nil {
			return e, err
		}
		t.Account() // opening may have compiled a plugin, which must not use up the search's time
		deadline := t.Time().Add(explainTimeout)
		e = explain.Explain(explain.Subject{
			Item:     &r.Item,
			Evaluate: r.Evaluate,
			Continue: func() bool { return t.Wait(ctx) == nil && t.Time().Before(deadline) },
		})
		e.NotReplayed, e.StoredModel = r.NotReplayed, r.Item.ModelAnswer() != nil
	}
	e.Decision = d.ID
	e.Space = d.Space
	e.Status = d.Status
	e.Applied = d.Applied
	return e, ctx.Err()
}

// Overturned implements domain.ExplanationService.
func (x *Service) Overturned(ctx context.Context, space string) (report domain.OverturnedReport, _ error) {
	err := x.scans.Run(ctx, func(t *workers.Throttle) error {
		var tally explain.Tally
		err := x.tallyOverturned(ctx, space, &report, &tally, t)
		report.Causes = tally.Ranking()
		return err
	})
	return report, domain.Wrap("explanations.Overturned", workers.Interrupted(ctx, "report", err))
}

// tallyOverturned explains the newest overturned decisions, and counts the others by their rules.
func (x *Service) tallyOverturned(ctx context.Context, space string, report *domain.OverturnedReport,
	tally *explain.Tally, t *workers.Throttle) error {
	candidates, among, err := x.moderation.FindOverturned(ctx, space, func() error { return t.Wait(ctx) })
	if err != nil {
		return err
	}
	report.Examined = among.Count
	report.Since = among.Since

	began := t.Time()
	for c, err := range x.moderation.OverturnedCases(ctx, space, candidates) {
		if err == nil {
			err = t.Wait(ctx)
		}
		if err != nil {
			return err
		}

		spent := t.Time().Sub(began)
		counted := false
		switch {
		case spent > overturnedTimeout:
			report.Truncated = true
			return nil
		case c == nil:
		case report.Overturned < domain.MaxOverturned && spent < explainOverturnedTimeout:
			counted, err = x.tally(ctx, &c.Was, tally, t)
		default:
			counted = tally.AddOlder(&c.Was, &c.Evidence.Item)
		}
		if err != nil {
			return err
		}
		if counted {
			report.Overturned++
		}
	}
	return nil
}

// tally explains the decision that stopped a revision, and reports whether it was one of a rule.
func (x *Service) tally(ctx context.Context, rev *domain.Decision, tally *explain.Tally,
	t *workers.Throttle) (counted bool, _ error) {
	all, err := x.moderation.Decisions(ctx, rev.Author, rev.Subject)
	d := domain.LastStoppedByRules(all, rev.Rev)
	if err != nil || d == nil {
		return false, err
	}
	r, err := x.moderation.Reconstruct(ctx, d.ID)
	if domain.KindOf(err) == domain.NotFound { // erased since the scan
		return false, nil
	} else if err != nil {
		return false, err
	}
	e, err := explainWithin(ctx, r, t)
	tally.Add(&e, &r.Item)
	return len(e.Rules) > 0, err
}
