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

// Backtest reads a backtest with its report so far.
func (c *Client) Backtest(ctx context.Context, id domain.ID) (Backtest, error) {
	var b Backtest
	_, err := c.get(ctx, backtestPath(id), nil, &b)
	return b, err
}

// CancelBacktest ends a backtest; one that has ended stays as it is.
func (c *Client) CancelBacktest(ctx context.Context, id domain.ID) (Backtest, error) {
	var b Backtest
	_, err := c.call(ctx, request{method: http.MethodDelete, path: backtestPath(id), repeatable: true}, &b)
	return b, err
}

// FollowBacktest calls handle with a backtest's progress until it has ended, ctx ends, or handle returns an error, which it returns. A lost
// connection is made again.
func (c *Client) FollowBacktest(ctx context.Context, id domain.ID, handle func(BacktestProgress) error) error {
	over := false
	s := &stream{client: c, path: backtestPath(id) + "/events", wait: firstWait, take: func(data []byte) error {
		p, err := decodeEvent[BacktestProgress](data)
		if err != nil || p.State == "" { // without a state the stream ends, not the backtest
			return err
		}
		if err := handle(p); err != nil {
			return err
		}
		if over = p.State.Ended(); over {
			return errOver
		}
		return nil
	}}
	err := s.run(ctx)
	if over {
		return nil
	}
	return err
}

// Replay recomputes a decision of rules from what the server has kept of it.
func (c *Client) Replay(ctx context.Context, decision domain.ID) (domain.Replay, error) {
	var r domain.Replay
	_, err := c.get(ctx, "/api/decisions/"+decision.String()+"/replay", nil, &r)
	return r, err
}
