package account

import (
	"context"
	"log/slog"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"ticketing/domain"
)

// workingEmail never reports an outage.
type workingEmail struct{ domain.HealthService }

func (workingEmail) EmailHealth() domain.HealthCheck { return domain.HealthCheck{} }

// newTestOutbox is one whose mails are sent by a function, and of which the cluster keeps nothing.
func newTestOutbox(send func(context.Context) error) (*Outbox, *logBuffer) {
	logs := &logBuffer{}
	o := newOutbox(slog.New(slog.NewJSONHandler(logs, nil)), time.Now)
	o.health = workingEmail{}
	o.name = func(string) string { return "somebody" }
	o.send = func(ctx context.Context, _ *domain.Mail, _ func() error) error { return send(ctx) }
	o.start()
	return o, logs
}

func testMail() domain.Mail {
	return domain.Mail{Kind: "test", To: "ann@example.org", Until: time.Now().Add(time.Hour)}
}

// The outbox never holds a request up, whatever the mail server does.
func TestOutboxIsBounded(t *testing.T) {
	block := make(chan struct{})
	var ran atomic.Int32
	o, logs := newTestOutbox(func(context.Context) error { <-block; ran.Add(1); return nil })
	for range maxMails + 10 {
		o.add(testMail(), domain.CommandID{})
	}
	if n := strings.Count(logs.String(), "the email queue is full"); n != 10 {
		t.Errorf("%d were refused", n)
	}
	close(block)
	o.stop(t.Context()) // waits for what is queued
	if n := ran.Load(); n != maxMails {
		t.Errorf("%d ran", n)
	}
	o.add(testMail(), domain.CommandID{})
	if n := ran.Load(); n != maxMails {
		t.Error("one ran after stop")
	}
}

// Stopping does not wait for a mail server that does not answer, and says what is lost.
func TestOutboxStops(t *testing.T) {
	tried := make(chan struct{}, 1)
	ctx, cancel := context.WithCancel(t.Context())
	var step atomic.Int32
	o, logs := newTestOutbox(func(sending context.Context) error {
		switch step.Add(1) {
		case 1:
			panic("x")
		case 2:
			tried <- struct{}{}
			return domain.Errorf(domain.Unavailable, "away")
		}
		cancel()
		<-sending.Done()
		return sending.Err()
	})
	o.add(testMail(), domain.CommandID{})
	o.add(testMail(), domain.CommandID{})
	<-tried
	o.add(testMail(), domain.CommandID{})
	o.stop(ctx)
	if log := logs.String(); strings.Count(log, `"msg":"email dropped"`)+strings.Count(log, `"msg":"dropping queued emails`) < 2 {
		t.Errorf("%s", log)
	}
}
