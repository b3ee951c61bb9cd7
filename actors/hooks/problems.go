package hooks

import (
	"context"
	"slices"
	"time"
	"unicode/utf8"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// problemRetryWindow is how soon after an announcement that reached no chat the next one for the same check counts as
// its retry. Ordinary webhooks get no event for a retry.
const problemRetryWindow = 2 * time.Hour

// AnnounceProblem queues a message for every server-wide chat webhook, and an event for the subscribers of
// [domain.HookServerProblem]. reached is the number of those chat webhooks that are enabled and not failing. If it is
// 0, no problem is queued for chats.
//
// A repeated command ID queues nothing and may return its first result, so use a new ID to try again after a 0.
func (c Client) AnnounceProblem(ctx context.Context, cmd domain.AnnounceProblem) (reached int, err error) {
	// The query saves a write on a server that has no such webhook.
	all, err := c.Webhooks(ctx)
	if err != nil || !slices.ContainsFunc(all, receivesProblems) {
		return 0, err
	}

	reached, _, err = system.Command[int](ctx, c.sys, Name, 0, opAnnounce, &cmd)
	return reached, err
}

// problemSearchDepth is the number of a chat's newest events in which ProblemDelivery looks for an announcement.
const problemSearchDepth = 200

// ProblemDelivery returns what has become of the message of an AnnounceProblem command: [domain.DeliveryDelivered] if
// any chat has accepted it, [domain.DeliveryWaiting] if a working chat has it queued, and otherwise "".
func (c Client) ProblemDelivery(ctx context.Context, command domain.CommandID) (state string, err error) {
	if c.sys.Shard(Name, 0) == nil {
		return "", nil
	}
	all, err := c.Webhooks(ctx)
	if err != nil {
		return "", err
	}

	for _, w := range all {
		if !w.IsChat() || !receivesProblems(w) {
			continue
		}
		entries, err := c.SpooledEvents(ctx, domain.ListWebhookEvents{
			ID:     w.ID,
			Newest: true,
			Limit:  problemSearchDepth,
		})
		if err != nil {
			return "", err
		}

		for i := range entries {
			switch e := &entries[i]; {
			case e.Event.ID != problemEventID(command, e.Event.At):
			case e.Delivery.State == domain.DeliveryDelivered:
				return domain.DeliveryDelivered, nil
			case e.Delivery.State == domain.DeliveryWaiting && isWorking(&w):
				state = domain.DeliveryWaiting
			}
		}
	}
	return state, nil
}

func problemEventID(command domain.CommandID, at time.Time) domain.ID {
	return domain.NewID(0, at, domain.Hash64([]byte(domain.HookServerProblem), command[:]))
}

func receivesProblems(w domain.Webhook) bool {
	return w.Space == "" && (w.IsChat() || slices.Contains(w.Events, domain.HookServerProblem))
}

func (s *service) announceProblem(tx *shard.Tx, c *domain.AnnounceProblem) (reached int, err error) {
	if c.Message == "" || utf8.RuneCountInString(c.Message) > domain.MaxProblemMessage {
		return 0, domain.InvalidField("message", "The message must have 1 to %d characters.", domain.MaxProblemMessage)
	}

	var subscribers []interest
	tx.Get(interestsKey(""), &subscribers)
	for _, i := range subscribers {
		if w, err := find(&tx.View, i.ID); err == nil && i.Chat && isWorking(&w) {
			reached++
		}
	}

	toChats := reached > 0
	toSubscribers := false
	if c.Solved {
		toChats = toChats || !c.Retry // a failing chat may still have the problem in its queue
		tx.Delete(at(tableUnreached, []byte(c.Check)))
	} else {
		retry := recordAnnouncement(tx, c.Check, reached)
		toSubscribers = !retry && !c.Retry
	}

	problem := domain.ServerProblem{Check: c.Check, Message: c.Message}
	problem.Solved = c.Solved
	e := domain.WebhookEvent{
		ID:      problemEventID(c.Meta.ID, tx.At()),
		Type:    domain.HookServerProblem,
		At:      tx.At(),
		Problem: &problem,
	}
	forChats := e
	if c.ChatMessage != "" {
		forChats.Problem = new(problem)
		forChats.Problem.Message = c.ChatMessage
	}

	for _, i := range subscribers {
		switch {
		case i.Chat && toChats:
			s.appendToSpool(tx, &i, &forChats)
		case !i.Chat && toSubscribers && i.in(e.Type):
			s.appendToSpool(tx, &i, &e)
		}
	}
	return reached, nil
}

// isWorking reports whether a webhook is enabled and not failing.
func isWorking(w *domain.Webhook) bool { return w.OffSince.IsZero() && w.FailingAt.IsZero() }

// recordAnnouncement stores whether a check's announcement reached a chat, and reports whether it is a retry.
func recordAnnouncement(tx *shard.Tx, check string, reached int) (retry bool) {
	key := at(tableUnreached, []byte(check))
	var last time.Time
	retry = tx.Get(key, &last) && tx.At().Sub(last).Abs() < problemRetryWindow

	if reached == 0 {
		tx.Put(key, tx.At())
	} else {
		tx.Delete(key)
	}
	return retry
}

// requeueProblem appends the oldest pending event of a chat webhook again if it is a problem, which must not be dropped
// with a backlog of tickets.
func requeueProblem(tx *shard.Tx, id domain.ID, spool *domain.WebhookSpool) {
	var e domain.WebhookEvent
	tx.Get(eventKey(id, spool.Done+1), &e)
	d := delivery(&tx.View, id, spool.Done+1, spool)
	if e.Problem == nil || settled(&d) {
		return
	}

	spool.Last++
	e.Spooled = tx.Now()
	tx.Put(eventKey(id, spool.Last), &e)
}
