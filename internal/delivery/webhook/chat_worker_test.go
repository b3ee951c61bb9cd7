package webhook

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"ticketing/domain"
	"ticketing/internal/delivery/chat"
)

// chatRig runs a sender on the clock of testing/synctest. It is the sender's spool and its chat service.
type chatRig struct {
	t      *testing.T
	sender *Sender
	start  time.Time

	mu       sync.Mutex
	hook     domain.Webhook
	entries  []domain.WebhookEntry
	follower bool
	refuse   func(text string) (*http.Response, error) // nil, or a nil result, accepts the message
	messages []string                                  // the accepted messages without their links, each after its time
}

func runChat(t *testing.T, test func(r *chatRig)) {
	synctest.Test(t, func(t *testing.T) {
		r := &chatRig{t: t, start: time.Now(), hook: domain.Webhook{Format: domain.ChatText}}
		r.hook.URL, r.hook.SealedURL, _ = chat.SealURL(nil, r.hook.ID, r.hook.Format, "https://chat.invalid/SECRET")
		r.sender = New(Options{Spool: r, Leads: r.leads, Now: time.Now, Log: slog.New(slog.DiscardHandler),
			Secret: func() []byte { return nil }, Site: func() string { return "https://example.org" }})
		r.sender.client = &http.Client{Transport: r}

		go r.sender.Run(t.Context())
		test(r)
	})
}

func (r *chatRig) change(do func()) {
	r.mu.Lock()
	defer r.mu.Unlock()
	do()
}

func (r *chatRig) leads() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return !r.follower
}

func (r *chatRig) Webhooks(context.Context) ([]domain.Webhook, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return []domain.Webhook{r.hook}, nil
}

func (r *chatRig) SpooledEvents(_ context.Context, q domain.ListWebhookEvents) ([]domain.WebhookEntry, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	rest := r.entries[q.From:]
	return slices.Clone(rest[:min(len(rest), q.Limit)]), nil
}

func (r *chatRig) Report(_ context.Context, report domain.DeliveryReport) (domain.ReportTaken, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, result := range report.Results {
		d := &r.entries[result.Number-1].Delivery
		d.Attempts = append(d.Attempts, result.Attempt)
		d.Next = result.Next
		if result.Attempt.Error == "" {
			d.State = domain.DeliveryDelivered
			r.hook.ArrivedAt = result.Attempt.At
		}
	}
	return domain.ReportTaken{}, nil
}

func (r *chatRig) RoundTrip(req *http.Request) (*http.Response, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	body, _ := io.ReadAll(req.Body)
	text, _, _ := strings.Cut(string(body), " https://")
	if r.refuse != nil {
		if resp, err := r.refuse(text); resp != nil || err != nil {
			return resp, err
		}
	}

	r.messages = append(r.messages, time.Since(r.start).Truncate(time.Second).String()+" "+text)
	return &http.Response{StatusCode: http.StatusOK, Body: http.NoBody}, nil
}

func (r *chatRig) queue(e domain.WebhookEvent) {
	r.change(func() {
		r.hook.Last++
		if e.Ticket != nil {
			e.Ticket.Ticket = domain.NewID(0, r.start, r.hook.Last)
		}
		waiting := domain.Delivery{State: domain.DeliveryWaiting}
		r.entries = append(r.entries, domain.WebhookEntry{Number: r.hook.Last, Event: e, Delivery: waiting})
	})
	r.sender.News()
	synctest.Wait()
}

func (r *chatRig) ticket(priority domain.TicketPriority) {
	r.queue(domain.WebhookEvent{Ticket: &domain.TicketAlert{Kind: domain.TicketAppeal, Priority: priority}})
}

func (r *chatRig) problem(message string) {
	r.queue(domain.WebhookEvent{Problem: &domain.ServerProblem{Message: message}})
}

// advance moves the fake clock forward.
func (r *chatRig) advance(d time.Duration) {
	<-time.After(d)
	synctest.Wait()
}

// respond makes the chat service answer every request with a status, or accept them again if the status is 0.
func (r *chatRig) respond(status int, header http.Header) {
	r.change(func() {
		r.refuse = func(string) (*http.Response, error) {
			if status == 0 {
				return nil, nil
			}
			return &http.Response{StatusCode: status, Header: header, Body: http.NoBody}, nil
		}
	})
}

// failOver stops the sender's workers, and starts new ones.
func (r *chatRig) failOver() {
	r.setLeader(false)
	r.setLeader(true)
}

// setLeader changes the node's role, and lets the sender notice it.
func (r *chatRig) setLeader(leader bool) {
	r.change(func() { r.follower = !leader })
	r.advance(time.Second)
}

// want checks the ends of the accepted messages after another hour.
func (r *chatRig) want(messages ...string) {
	r.t.Helper()
	r.advance(time.Hour)
	r.change(func() {
		if !slices.EqualFunc(r.messages, messages, strings.HasSuffix) {
			r.t.Errorf("got %q, want %q", r.messages, messages)
		}
	})
}

func TestFloodOfTicketsCausesThreeMessages(t *testing.T) {
	runChat(t, func(r *chatRig) {
		for i := range 200 {
			if i%10 == 9 {
				r.ticket(domain.PriorityUrgent)
			} else {
				r.ticket(domain.PriorityNormal)
			}
			r.advance(300 * time.Millisecond)
		}
		r.want("0s New ticket: appeal.", "2s 9 new tickets, 1 urgent.", "1m2s 190 new tickets, 19 urgent.")
	})
}

func TestRateLimitLosesNothing(t *testing.T) {
	runChat(t, func(r *chatRig) {
		r.respond(http.StatusTooManyRequests, http.Header{"Retry-After": {"90"}})
		r.ticket(domain.PriorityNormal)
		r.respond(0, nil)
		r.ticket(domain.PriorityUrgent)
		r.failOver()
		r.want("1m30s 2 new tickets, 1 urgent.")
	})
}

func TestOutageEndsWithOneSummaryAndEveryProblem(t *testing.T) {
	runChat(t, func(r *chatRig) {
		r.respond(http.StatusBadGateway, nil)
		r.problem("First.")
		for range 2*chatPage + 1 {
			r.ticket(domain.PriorityLow)
		}
		r.problem("Second.")
		r.advance(time.Hour)

		// The outage ends between two leaders. A worker that has had a failure may start with either kind of message.
		r.setLeader(false)
		r.respond(0, nil)
		r.setLeader(true)
		r.want("Server problem: First.", "Server problem: Second.", " 1001 new tickets.")
		for _, e := range r.entries {
			if e.Delivery.State != domain.DeliveryDelivered {
				r.t.Fatalf("event %d is %s", e.Number, e.Delivery.State)
			}
		}
	})
}

func TestProblemsAndTestsDoNotWaitForASummary(t *testing.T) {
	runChat(t, func(r *chatRig) {
		r.ticket(domain.PriorityNormal)
		r.ticket(domain.PriorityNormal)
		r.problem("The disk is full.")
		r.queue(domain.WebhookEvent{Type: domain.HookTest})
		r.want("0s New ticket: appeal.", "1s Test message: tickets that need a moderator will be announced here.",
			"2s Server problem: The disk is full.", "1m0s New ticket: appeal.")
	})
}

func TestFailoverKeepsTheInterval(t *testing.T) {
	runChat(t, func(r *chatRig) {
		r.ticket(domain.PriorityUrgent)
		r.failOver()
		r.ticket(domain.PriorityUrgent)
		r.want("0s Urgent: appeal.", "1m0s Urgent: appeal.")
	})
}

func TestRefusedMessageDoesNotBlockTickets(t *testing.T) {
	runChat(t, func(r *chatRig) {
		r.change(func() {
			r.refuse = func(text string) (*http.Response, error) {
				if strings.HasPrefix(text, "Server problem") {
					return nil, errors.New(`malformed HTTP response "POST /SECRET"`)
				}
				return nil, nil
			}
		})
		r.problem("Refused.")
		r.ticket(domain.PriorityNormal)
		r.want("New ticket: appeal.")

		r.change(func() {
			if got := r.entries[0].Delivery.Attempts[0].Error; got == "" || strings.Contains(got, "SECRET") {
				r.t.Errorf("the error is %q", got)
			}
		})
	})
}

func TestDayOfSpamStaysWithinTheDailyLimitOfNtfy(t *testing.T) {
	runChat(t, func(r *chatRig) {
		for minute := range 24 * 60 {
			r.ticket(domain.PriorityNormal)
			if minute > 12*60 {
				r.ticket(domain.PriorityUrgent)
			}
			r.advance(time.Minute)
		}
		r.advance(time.Hour)
		r.change(func() {
			if len(r.messages) < 96 || len(r.messages) > 232 {
				r.t.Errorf("%d messages", len(r.messages))
			}
			r.messages = nil
		})

		r.ticket(domain.PriorityNormal)
		r.ticket(domain.PriorityNormal)
		r.want("25h0m0s New ticket: appeal.", "25h1m0s New ticket: appeal.")
	})
}
