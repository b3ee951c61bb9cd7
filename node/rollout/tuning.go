package rollout

import (
	"context"
	"time"

	"ticketing/actors/moderation"
	"ticketing/api"
	"ticketing/domain"
	"ticketing/internal/tuning"
)

const (
	tuningShare    = 0.25             // of one core, for all runs on a node together
	tuningQueue    = 4                // runs that may wait for the worker
	tuningTimeout  = 30 * time.Second // after this, a run uses the history that it has read so far
	maxTuningItems = 500_000          // of 24 bytes each
	// maxBackfill is the age beyond which content was backfilled, and is not part of the daily traffic.
	maxBackfill = time.Hour
)

// Tuner tunes thresholds to a review budget, on the node that received the request. It reads snapshots of the local
// replicas, as previews do, but has a worker of its own so that previews do not wait for it.
type Tuner struct {
	runs   *Previews
	spaces Spaces
}

// NewTuner returns a node's tuner. A run calls pause to stay within its share of the CPU.
func NewTuner(spaces Spaces, pause func(context.Context, time.Duration)) *Tuner {
	runs := NewPreviews(spaces.rules, pause)
	runs.queue, runs.workers = make(chan struct{}, 1+tuningQueue), make(chan *pace, 1)
	runs.workers <- &pace{share: tuningShare}
	return &Tuner{runs, spaces}
}

func tuningKey(by domain.ID, space string) string { return requestKey("tuning", by.String()+space) }

// CancelTuning cancels an account's runs in a space, on all nodes.
func (t *Tuner) CancelTuning(by domain.ID, space string) {
	t.spaces.rules.cancelEverywhere(tuningKey(by, space))
}

// Tune tunes a space's own rules on its content of the last days, or the server's rules on all content. It changes
// nothing, and cancels the account's previous run in that space.
func (t *Tuner) Tune(ctx context.Context, by domain.ID, space string, q api.TuningQuery) (api.Tuning, error) {
	ctx, release := t.spaces.rules.requests.supersede(ctx, tuningKey(by, space))
	defer release()
	result, err := t.schedule(ctx, space, q)
	return result, domain.Wrap("rollout.Tune", interrupted(ctx, "tuning run", err))
}

func (t *Tuner) schedule(ctx context.Context, space string, q api.TuningQuery) (result api.Tuning, err error) {
	if err := domain.NeedsFormat(t.runs.rules.format(), domain.Format7); err != nil {
		return result, err
	}
	deadline := t.runs.rules.now().Add(tuningTimeout)
	err = t.runs.withWorker(ctx, func(pace *throttle) (err error) {
		if least := pace.since.Add(tuningTimeout / 2); deadline.Before(least) { // it has waited for another run
			deadline = least
		}
		result, err = t.run(ctx, space, q, pace, deadline)
		return err
	})
	if domain.KindOf(err) == domain.Limited {
		err = &domain.Error{Kind: domain.Limited, RetryAfter: tuningTimeout,
			Msg: "Too many tuning runs are waiting. Try again in a minute."}
	}
	return result, err
}

func (t *Tuner) run(ctx context.Context, space string, q api.TuningQuery, pace *throttle,
	deadline time.Time) (none api.Tuning, _ error) {
	rules, err := loadCurrentRules(ctx, t.spaces, space)
	if err != nil {
		return none, err
	}
	defer rules.close()
	h := tuning.History{Dials: rules.dials, To: t.runs.rules.now().UTC().Truncate(time.Millisecond)}
	from := h.To.AddDate(0, 0, -q.Days)
	filter := moderation.RecentFilter{Space: space, Judgments: true, Since: from}
	for c, err := range t.runs.rules.moderation.RecentCases(ctx, filter) {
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
		if err := pace.wait(ctx); err != nil {
			return none, err
		}
		if h.Truncated = len(h.Items) == maxTuningItems || pace.since.After(deadline); h.Truncated {
			break
		}
	}
	rules.dropUnreliableDials(&h)
	result := tuning.Tune(&h, q.Budget)
	result.Untuned, result.Ineffective = rules.untuned(), rules.ineffective()
	return result, nil
}

// isTraffic reports whether a case is new content on which the rules were enforced.
func isTraffic(c *moderation.Case) bool {
	item, d := &c.Evidence.Item, &c.Was
	imported := d.Kind != domain.KindText && item.ID.Timeless()
	backfilled := item.RuleRevision() <= 1 && d.ID.Time().Sub(item.At) > maxBackfill
	return !imported && !backfilled && !d.InTrial() && d.Editor == nil
}
