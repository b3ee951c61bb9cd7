package webhooks

import (
	"bufio"
	"context"
	"strconv"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// streamStep is how many events are read at a time.
const streamStep = 1000

// Stream sends the events of a webhook as they happen. Their numbers are the ids of the stream: whoever comes back with
// the last one goes on from there, and a new listener from ?after=, or from now.
func (g *Handlers) Stream(c *edge.Call) error {
	hook, err := g.find(c)
	if err != nil {
		return err
	}
	from, err := streamFrom(c, hook.Last)
	if err != nil {
		return err
	}
	return g.Follow(c, func(s *edge.Stream, w *bufio.Writer) { g.follow(s, w, hook.ID, from) })
}

// streamFrom reads on which event the stream follows.
func streamFrom(c *edge.Call, now uint64) (uint64, error) {
	after, err := c.Query("after")
	if err != nil {
		return 0, err
	}
	last, err := c.LastEventID()
	if err != nil {
		return 0, err
	}
	if last != "" {
		after = last
	}
	if after == "" {
		return now, nil
	}
	return number(after)
}

// follow writes what comes, and a heartbeat now and then. The first thing that it says is where it begins, so that
// nothing is missed by whoever loses the connection before the first event.
func (g *Handlers) follow(s *edge.Stream, w *bufio.Writer, hook domain.ID, last uint64) {
	_, _ = w.WriteString("retry: 3000\n") // Flush reports a failure
	edge.WriteEvent(w, strconv.FormatUint(last, 10), "ready", api.Event{Type: "ready"})
	for wrote := (time.Time{}); ; {
		ctx, cancel := context.WithTimeout(s.Ctx, g.Config.RequestTimeout)
		entries, err := g.Services.Webhooks.WebhookEvents(ctx,
			domain.ListWebhookEvents{ID: hook, From: last, Limit: streamStep})
		cancel()
		if err != nil {
			s.Goodbye(w) // the client comes back
			return
		}
		if len(entries) > 0 || time.Since(wrote) >= s.Timing.Heartbeat {
			if s.Deadline(s.Timing.Write) != nil {
				return
			}
			if len(entries) == 0 {
				edge.WriteEvent(w, "", "", nil)
			}
			for i := range entries {
				last = entries[i].Number
				edge.WriteEvent(w, strconv.FormatUint(last, 10), "event", g.entry(&entries[i]))
			}
			if w.Flush() != nil {
				return
			}
			wrote = time.Now()
		}
		if !g.GoesOn(s, w) {
			return
		}
	}
}
