package rules

import (
	"bufio"
	"context"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// BacktestEvents streams a backtest's progress as server-sent events, until it has ended.
func (g *Handlers) BacktestEvents(c *edge.Call) error {
	b, err := g.findBacktest(c)
	if err != nil {
		return err
	}
	return g.Follow(c, func(s *edge.Stream, w *bufio.Writer) { g.followBacktest(s, w, b) })
}

// followBacktest writes an event whenever the backtest's progress changes, and heartbeats in between. It polls at the
// stream's pause interval.
func (g *Handlers) followBacktest(s *edge.Stream, w *bufio.Writer, b domain.Backtest) {
	var said api.BacktestProgress
	wrote := time.Now()
	for {
		now := api.BacktestProgress{Type: "progress", State: b.State, Done: b.Done, Total: b.Total, Why: b.Why}
		if b.State.Ended() {
			now.Type = "end"
		}
		if now != said || time.Since(wrote) >= s.Timing.Heartbeat {
			name := now.Type
			if now == said {
				name = ""
			}
			if s.Deadline(s.Timing.Write) != nil {
				return
			}
			edge.WriteEvent(w, "", name, now)
			if w.Flush() != nil || b.State.Ended() {
				return
			}
			said = now
			wrote = time.Now()
		}
		if !g.ContinueStream(s, w) {
			return
		}
		ctx, cancel := context.WithTimeout(s.Ctx, g.Config.RequestTimeout)
		next, err := g.Services.Backtests.Backtest(ctx, b.ID)
		cancel()
		if err != nil {
			s.SendEnd(w) // the client reconnects
			return
		}
		b = next
	}
}
