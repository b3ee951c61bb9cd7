package client

import (
	"context"
	"net/http"
	"net/url"
	"strconv"

	"ticketing/domain"
)

// StartBacktest queues a backtest.
func (c *Client) StartBacktest(ctx context.Context, n NewBacktest) (Backtest, error) {
	var b Backtest
	_, err := c.send(ctx, request{method: http.MethodPost, path: "/api/backtests", keyed: true}, n, &b)
	return b, err
}

// Backtests lists the newest backtests, newest first, without their reports.
func (c *Client) Backtests(ctx context.Context, limit int) ([]Backtest, error) {
	l, err := list[Backtest](ctx, c, "/api/backtests", url.Values{"limit": {strconv.Itoa(limit)}}, Page{})
	return l.Items, err
}

func backtestPath(id domain.ID) string { return "/api/backtests/" + id.String() }

// Backtest returns a backtest with its report so far.
func (c *Client) Backtest(ctx context.Context, id domain.ID) (Backtest, error) {
	var b Backtest
	_, err := c.get(ctx, backtestPath(id), nil, &b)
	return b, err
}

// CancelBacktest cancels a backtest. It has no effect on a backtest that has already ended.
func (c *Client) CancelBacktest(ctx context.Context, id domain.ID) (Backtest, error) {
	var b Backtest
	_, err := c.call(ctx, request{method: http.MethodDelete, path: backtestPath(id), repeatable: true}, &b)
	return b, err
}

// FollowBacktest calls handle with each progress update until the backtest ends, ctx is done, or handle returns an
// error, which FollowBacktest then returns. It reconnects if the connection is lost.
func (c *Client) FollowBacktest(ctx context.Context, id domain.ID, handle func(BacktestProgress) error) error {
	over := false
	s := &stream{
		client: c,
		path:   backtestPath(id) + "/events",
		wait:   initialBackoff,
		handle: func(data []byte) error {
			p, err := decodeEvent[BacktestProgress](data)
			if err != nil || p.State == "" { // an event without a state ends the stream, not the backtest
				return err
			}
			if err := handle(p); err != nil {
				return err
			}
			over = p.State.Ended()
			if over {
				return errEndOfStream
			}
			return nil
		},
	}
	err := s.run(ctx)
	if over {
		return nil
	}
	return err
}

// Replay recomputes an automatic decision from the evidence that the server stored with it.
func (c *Client) Replay(ctx context.Context, decision domain.ID) (domain.Replay, error) {
	var r domain.Replay
	_, err := c.get(ctx, "/api/decisions/"+decision.String()+"/replay", nil, &r)
	return r, err
}

// DecisionTest returns a golden test with the input that a rule had in a decision. Unless keepIdentifiers is set, the
// server replaces the identifiers that the verdict does not depend on. An API key needs the rules and moderate scopes.
func (c *Client) DecisionTest(ctx context.Context, decision domain.ID, rule string,
	keepIdentifiers bool) (domain.DecisionTest, error) {
	query := url.Values{"rule": {rule}}
	if keepIdentifiers {
		query.Set("identifiers", "keep")
	}

	var t domain.DecisionTest
	_, err := c.get(ctx, "/api/decisions/"+decision.String()+"/test", query, &t)
	return t, err
}
