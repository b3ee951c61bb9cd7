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

// streamBatchSize is how many events are read at a time.
const streamBatchSize = 1000

// Stream sends a webhook's events as server-sent events, with their numbers as IDs. It resumes after Last-Event-ID, or
// else after the parameter "after". Without either, it sends only new events.
func (g *Handlers) Stream(c *edge.Call) error {
	hook, err := g.find(c)
	if err != nil {
		return err
	}
	from, err := g.streamFrom(c, &hook)
	if err != nil {
		return err
	}
	return g.Follow(c, func(s *edge.Stream, w *bufio.Writer) { g.follow(s, w, hook.ID, from) })
}

// streamFrom returns the number of the event after which a stream starts. The default is the newest.
func (g *Handlers) streamFrom(c *edge.Call, hook *domain.Webhook) (uint64, error) {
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
	if after != "" {
		return parseEventNumber(after)
	}

	// After a restore, the numbers are ahead of the spool's positions.
	newest, err := g.Services.Webhooks.WebhookEvents(c.Context(),
		domain.ListWebhookEvents{ID: hook.ID, Newest: true, Limit: 1})
	if len(newest) == 0 {
		return hook.Last, domain.Wrap("gateway.streamFrom", err)
	}
	return max(hook.Last, newest[0].Number), nil
}

// follow writes new events, with heartbeats in between. It first sends the starting position, so that a client that
// disconnects before the first event misses nothing.
func (g *Handlers) follow(s *edge.Stream, w *bufio.Writer, hook domain.ID, last uint64) {
	_, _ = w.WriteString("retry: 3000\n") // Flush reports a failure
	edge.WriteEvent(w, strconv.FormatUint(last, 10), "ready", api.Event{Type: "ready"})
	for wrote := (time.Time{}); ; {
		ctx, cancel := context.WithTimeout(s.Ctx, g.Config.RequestTimeout)
		entries, err := g.Services.Webhooks.WebhookEvents(ctx,
			domain.ListWebhookEvents{ID: hook, From: last, Limit: streamBatchSize})
		cancel()
		if err != nil {
			s.SendEnd(w) // the client reconnects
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
		if !g.ContinueStream(s, w) {
			return
		}
	}
}
