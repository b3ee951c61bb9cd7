package rollout

import (
	"context"
	"time"

	"ticketing/actors/moderation"
	"ticketing/domain"
	"ticketing/internal/text/lists"
	"ticketing/node/workers"
)

// listMatchTimeout is short, because the search follows a backtest in the same request.
const listMatchTimeout = 8 * time.Second

// MatchList searches the recent published content of a space for the entries of a list, newest first. For
// [domain.FirstSpace], it searches all spaces. It covers fewer items if it runs out of time.
func (s *Deployments) MatchList(ctx context.Context, by domain.Principal, space, kind string,
	entries []string) (*lists.Matches, error) {
	const op = "rollout.MatchList"
	if !by.Moderates(space) {
		return nil, domain.Errorf(domain.Forbidden, "")
	}
	ctx, cancel := context.WithTimeout(ctx, 2*listMatchTimeout)
	defer cancel()

	turn := s.pageTurn(by)
	select {
	case turn <- struct{}{}:
		defer func() { <-turn }()
	case <-ctx.Done():
		return nil, domain.Wrap(op, workers.Interrupted(ctx, "backtest", ctx.Err()))
	}

	var tally *lists.Tally
	err := s.pool.Run(ctx, func(t *workers.Throttle) (err error) {
		if tally, err = lists.NewTally(kind, entries); err != nil {
			return domain.Errorf(domain.Invalid, "The list cannot be searched: %v.", err)
		}
		return s.tallyPublished(ctx, t, space, tally)
	})
	if err != nil {
		return nil, domain.Wrap(op, workers.Interrupted(ctx, "backtest", err))
	}
	return tally.Matches(), nil
}

func (s *Deployments) tallyPublished(ctx context.Context, t *workers.Throttle, space string, tally *lists.Tally) error {
	left := domain.PreviewDecisions
	stop := t.Time().Add(listMatchTimeout)
	for c, err := range s.spaces.rules.recentContent(ctx, moderation.RecentFilter{Space: space, Expected: left}) {
		if err != nil {
			return err
		}
		if err := t.Wait(ctx); err != nil {
			return err
		}

		if c != nil {
			left--
		}
		if c != nil && c.Status == domain.Approved {
			item := &c.Evidence.Item
			tally.Add(item.Title+"\n"+item.Text, lists.Source{Decision: c.Was.ID, Space: item.Space})
		}
		if left == 0 || tally.Full() || t.Time().After(stop) {
			break
		}
	}
	return nil
}
