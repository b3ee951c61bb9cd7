package webhook

import (
	"context"
	"math/rand/v2"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/internal/delivery/chat"
)

const (
	chatGap      = time.Second // between two requests, which is about what Slack accepts
	summaryEvery = time.Minute // between two messages about tickets
	chatPage     = 500         // events in one request to the spool
)

// chatWorker delivers the events of one chat webhook, one request at a time. Each problem gets its own message. All
// pending tests share one, and so do all pending tickets. Only its own goroutine may use it.
type chatWorker struct {
	*Sender
	hook   domain.Webhook
	jitter *rand.Rand
	read   uint64 // the number of the last event that was read from the spool

	tests, problems, tickets []chatEvent // pending, ordered by number

	failures    int       // consecutive failures
	pausedUntil time.Time // no request starts before this time, unless an operator changes or tests the webhook
	sentAt      time.Time // when the last request ended
	ticketsAt   time.Time // when the last message about tickets arrived
	urgentAt    time.Time // when the last message that included an urgent ticket arrived

	ticketBudget, urgentBudget messageBudget
}

// chatEvent is the part of a pending event that a message needs. A test has neither a ticket nor a problem.
type chatEvent struct {
	number  uint64
	ticket  *domain.TicketAlert
	problem *domain.ServerProblem
}

func (e chatEvent) urgent() bool { return e.ticket != nil && e.ticket.Urgent() }

// newChatWorker assumes that the last message was about urgent tickets, so that a failover sends no extra summary.
func newChatWorker(s *Sender, h domain.Webhook) *chatWorker {
	return &chatWorker{
		Sender:    s,
		hook:      h,
		read:      h.Done,
		ticketsAt: h.ArrivedAt,
		urgentAt:  h.ArrivedAt,
		jitter:    newJitter(&h),
	}
}

func (w *chatWorker) run(ctx context.Context, news <-chan domain.Webhook) {
	for ctx.Err() == nil {
		select {
		case h := <-news:
			w.update(h)
		default:
		}

		w.fill(ctx)
		events, wait := w.nextMessage(w.Now())
		if len(events) > 0 {
			w.deliver(ctx, events)
			continue
		}

		timer := time.NewTimer(min(wait, pollInterval))
		select {
		case <-ctx.Done():
		case h := <-news:
			w.update(h)
		case <-timer.C:
		}
		timer.Stop()
	}
}

// update applies the webhook's latest state. A change of its settings, or a test, resets the backoff.
func (w *chatWorker) update(h domain.Webhook) {
	if h.Changed != w.hook.Changed {
		w.failures = 0
		w.pausedUntil = time.Time{}
	}

	w.hook = h
	w.read = max(w.read, h.Done)
	w.remove(func(number uint64) bool { return number <= h.Done }) // dropped or expired
}

func (w *chatWorker) remove(settled func(number uint64) bool) {
	for _, list := range []*[]chatEvent{&w.tests, &w.problems, &w.tickets} {
		*list = slices.DeleteFunc(*list, func(e chatEvent) bool { return settled(e.number) })
	}
}

// fill loads all pending events, so that a summary covers the whole backlog.
func (w *chatWorker) fill(ctx context.Context) {
	for w.read < w.hook.Last {
		request, cancel := context.WithTimeout(ctx, spoolTimeout)
		entries, err := w.Spool.SpooledEvents(request,
			domain.ListWebhookEvents{ID: w.hook.ID, From: w.read, Limit: chatPage})
		cancel()
		if err != nil || len(entries) == 0 {
			return // retry at the next update or poll
		}

		for i := range entries {
			w.add(&entries[i])
		}
	}
}

func (w *chatWorker) add(entry *domain.WebhookEntry) {
	w.read = entry.Number
	if entry.Delivery.State != domain.DeliveryWaiting {
		return
	}
	if retry := notBefore(&w.hook, &entry.Delivery, w.Now()); retry.After(w.pausedUntil) {
		w.pausedUntil = retry
	}

	e := chatEvent{number: entry.Number, ticket: entry.Event.Ticket, problem: entry.Event.Problem}
	switch {
	case e.ticket != nil:
		w.tickets = append(w.tickets, e)
	case e.problem != nil:
		w.problems = append(w.problems, e)
	default:
		w.tests = append(w.tests, e)
	}
}

// nextMessage returns the events of the message to send now, or else how long to wait.
func (w *chatWorker) nextMessage(now time.Time) (events []chatEvent, wait time.Duration) {
	if wait := max(w.pausedUntil.Sub(now), remaining(w.sentAt, chatGap, now)); wait > 0 {
		return nil, wait
	}

	var due [][]chatEvent
	if len(w.tests) > 0 {
		due = append(due, w.tests)
	}
	if len(w.problems) > 0 {
		due = append(due, w.problems[:1])
	}
	wait = pollInterval
	if len(w.tickets) > 0 {
		wait = w.ticketDelay(now)
	}
	if wait == 0 {
		due = append(due, w.tickets)
	}

	if len(due) == 0 {
		return nil, wait
	}
	return due[w.failures%len(due)], 0 // so that a message that always fails does not block the other kinds
}

// ticketDelay returns how long the pending tickets must wait. Urgent tickets have their own interval, so that a message
// about ordinary ones does not delay them.
func (w *chatWorker) ticketDelay(now time.Time) time.Duration {
	if slices.ContainsFunc(w.tickets, chatEvent.urgent) {
		return max(remaining(w.urgentAt, summaryEvery, now), w.urgentBudget.delay(now))
	}
	return max(remaining(w.ticketsAt, summaryEvery, now), w.ticketBudget.delay(now))
}

// remaining returns the rest of an interval that began at start. It is 0 if the clock has since been set back by more
// than the interval.
func remaining(start time.Time, interval time.Duration, now time.Time) time.Duration {
	elapsed := now.Sub(start)
	if elapsed.Abs() >= interval {
		return 0
	}
	return interval - elapsed
}

// deliver sends one message for events, and records the result.
func (w *chatWorker) deliver(ctx context.Context, events []chatEvent) {
	attempt := domain.Attempt{At: w.Now().UTC().Truncate(time.Millisecond)}
	began := time.Now()
	status, retryAfter, err := w.post(ctx, w.message(ctx, events))
	attempt.Status = status
	attempt.Millis = uint32(time.Since(began).Milliseconds())
	w.sentAt = w.Now()

	if err != nil {
		attempt.Error = err.Error()
		w.recordFailure(ctx, events[len(events)-1], attempt, retryAfter)
		return
	}
	w.recordSuccess(ctx, events, attempt)
}

func (w *chatWorker) message(ctx context.Context, events []chatEvent) chat.Message {
	switch first := events[0]; {
	case first.problem != nil:
		return chat.ProblemMessage(w.Translate, w.Site(), first.problem)
	case first.ticket == nil:
		return chat.TestMessage(w.Translate, w.Site())
	}

	alerts := make([]domain.TicketAlert, len(events))
	for i, e := range events {
		alerts[i] = *e.ticket
	}

	ctx, cancel := context.WithTimeout(ctx, spoolTimeout)
	defer cancel()
	spaceName := func(slug string) string { return w.SpaceName(ctx, slug) }
	return chat.TicketMessage(w.Translate, w.Site(), alerts, spaceName)
}

func (w *chatWorker) post(ctx context.Context, m chat.Message) (status int, retryAfter time.Duration, err error) {
	address, err := chat.OpenURL(w.Secret(), &w.hook)
	if err != nil {
		return 0, 0, err
	}
	req, err := chat.NewRequest(ctx, w.hook.Format, address, m)
	if err != nil {
		return 0, 0, err
	}

	req.Header.Set("User-Agent", userAgent)
	return sendToChat(w.client, req, &w.hook)
}

// recordFailure schedules a retry. It stores the attempt only with the message's newest event, because a summary can
// have thousands.
func (w *chatWorker) recordFailure(ctx context.Context, e chatEvent, attempt domain.Attempt, retryAfter time.Duration) {
	w.failures++
	w.pausedUntil = w.sentAt.Add(max(backOff(w.jitter, w.failures, downWait), retryAfter))

	retry := w.pausedUntil.UTC().Truncate(time.Millisecond)
	taken := w.saveResults(ctx, &w.hook, []domain.Delivered{{Number: e.number, Attempt: attempt, Next: retry}})
	w.remove(func(number uint64) bool { return slices.Contains(taken.Refused, number) })
	if taken.Off != nil {
		w.pausedUntil = w.Now().Add(downWait) // the sender stops this worker when it sees the new state
		w.Off(ctx, taken.Off)
	}
}

func (w *chatWorker) recordSuccess(ctx context.Context, events []chatEvent, attempt domain.Attempt) {
	w.failures = 0
	if events[0].ticket != nil {
		w.ticketsAt = w.sentAt
		w.ticketBudget.spend(w.sentAt)
	}
	if slices.ContainsFunc(events, chatEvent.urgent) {
		w.urgentAt = w.sentAt
		if w.hook.Format == domain.ChatText { // only ntfy's daily limit justifies delaying urgent tickets
			w.urgentBudget.spend(w.sentAt)
		}
	}

	sent := make(map[uint64]bool, len(events))
	for page := range slices.Chunk(events, chatPage) {
		results := make([]domain.Delivered, len(page))
		for i, e := range page {
			results[i] = domain.Delivered{Number: e.number, Attempt: attempt}
			sent[e.number] = true
		}
		w.saveResults(ctx, &w.hook, results)
	}
	w.remove(func(number uint64) bool { return sent[number] })
}
