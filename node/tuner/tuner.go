// Package tuner tunes rule thresholds to a review budget. It works out what the current rules would do with recent
// content, and hands that history to package tuning, which searches for the thresholds. A run changes nothing, and
// reads snapshots of the local replicas on the node that received the request.
package tuner

import (
	"context"
	"time"

	"ticketing/actors/control"
	"ticketing/actors/moderation"
	"ticketing/api"
	"ticketing/domain"
	"ticketing/internal/rules/tuning"
	"ticketing/node/replay"
	"ticketing/node/workers"
)

const (
	tuningTimeout  = 30 * time.Second // after this, a run uses the history that it has read so far
	maxTuningItems = 500_000          // of 24 bytes each
	// maxBackfill is the age beyond which content was backfilled, and is not part of the daily traffic.
	maxBackfill = time.Hour
)

// Options are what a [Tuner] needs from its node.
type Options struct {
	Control    control.Client
	Moderation moderation.Client
	Spaces     Spaces
	Console    domain.RuleConsole
	Accounts   replay.Accounts
	Requests   *workers.Requests
	// Pool should have the [Limits] and no other users, so that previews never wait for a run.
	Pool *workers.Pool
}

// Spaces lists all spaces.
type Spaces interface {
	Spaces(ctx context.Context) ([]domain.Space, error)
}

// Limits returns the size of a tuner's pool: one run at a time, on a quarter of a core.
func Limits() workers.Limits { return workers.Limits{Workers: 1, Share: 0.25, Queue: 4} }

// Tuner runs tuning requests on one node.
type Tuner struct{ opts Options }

// New returns a node's tuner.
func New(o Options) *Tuner { return &Tuner{o} }

func tuningKey(by domain.ID, space string) string { return workers.Key("tuning", by.String()+space) }

// CancelTuning cancels an account's runs in a space, on all nodes.
func (t *Tuner) CancelTuning(by domain.ID, space string) {
	t.opts.Requests.Cancel(tuningKey(by, space))
}

// Tune tunes a space's own rules on its content of the last days, or the server's rules on all content. It changes
// nothing, and cancels the account's previous run in that space.
func (t *Tuner) Tune(ctx context.Context, by domain.ID, space string, q api.TuningQuery) (api.Tuning, error) {
	ctx, release := t.opts.Requests.Supersede(ctx, tuningKey(by, space))
	defer release()
	result, err := t.schedule(ctx, space, q)
	return result, domain.Wrap("tuner.Tune", workers.Interrupted(ctx, "tuning run", err))
}

func (t *Tuner) schedule(ctx context.Context, space string, q api.TuningQuery) (result api.Tuning, err error) {
	deadline := t.opts.Pool.Now().Add(tuningTimeout)
	err = t.opts.Pool.Run(ctx, func(pace *workers.Throttle) (err error) {
		if least := pace.Time().Add(tuningTimeout / 2); deadline.Before(least) { // it has waited for another run
			deadline = least
		}
		result, err = t.run(ctx, space, q, pace, deadline)
		return err
	})
	if domain.KindOf(err) == domain.Limited {
		err = &domain.Error{
			Kind:       domain.Limited,
			RetryAfter: tuningTimeout,
			Msg:        "Too many tuning runs are waiting. Try again in a minute.",
		}
	}
	return result, err
}

func (t *Tuner) run(ctx context.Context, space string, q api.TuningQuery, pace *workers.Throttle,
	deadline time.Time) (none api.Tuning, _ error) {
	rules, err := t.loadCurrentRules(ctx, space)
	if err != nil {
		return none, err
	}
	defer rules.close()
	h := tuning.History{Dials: rules.dials, To: t.opts.Pool.Now().UTC().Truncate(time.Millisecond)}
	from := h.To.AddDate(0, 0, -q.Days)
	filter := moderation.RecentFilter{Space: space, Judgments: true, Since: from}
	for c, err := range t.opts.Moderation.RecentCases(ctx, filter) {
		if err != nil {
			return none, err
		}
		if c != nil && c.Was.ID.Time().Before(from) {
			h.From = from
			break
		}
		if c != nil && isTraffic(c) {
			item, err := rules.convert(ctx, c)
			if err != nil {
				return none, err
			}
			h.Items = append(h.Items, item)
		}
		if err := pace.Wait(ctx); err != nil {
			return none, err
		}
		if h.Truncated = len(h.Items) == maxTuningItems || pace.Time().After(deadline); h.Truncated {
			break
		}
	}
	rules.dropUnreliableDials(&h)
	result := tuning.Tune(&h, q.Budget)
	result.Untuned = rules.untuned()
	if !h.Truncated { // a rule may have acted in the part that was not read
		result.Ineffective = rules.ineffective()
	}
	return result, nil
}

// isTraffic reports whether a case is new content on which the rules were enforced.
func isTraffic(c *moderation.Case) bool {
	item := &c.Evidence.Item
	d := &c.Was
	imported := d.Kind != domain.KindText && item.ID.Timeless()
	backfilled := item.RuleRevision() <= 1 && d.ID.Time().Sub(item.At) > maxBackfill
	return !imported && !backfilled && !d.InTrial() && d.Editor == nil
}
