package health

import (
	"context"
	"errors"
	"testing"
	"time"
)

func TestBriefLoginRefusalPausesEmailBriefly(t *testing.T) {
	for clustered, alerts := range map[bool][]string{false: {"chat: email", "chat: email solved"}, true: nil} {
		w := newWorld(t)
		m := w.leader()
		m.Clustered = clustered
		refusal := errors.New("SMTP AUTH failed: 535 no")
		end := w.now.Add(10 * time.Minute)
		m.ProbeMail = func(context.Context) error {
			if w.now.Before(end) {
				return refusal
			}
			return nil
		}

		m.EmailFailed(refusal.Error(), true)
		w.run(m, 21*time.Minute, alerts...)
		if m.LoginsPaused() {
			t.Errorf("clustered %t: logins are still paused", clustered)
		}
	}
}

func TestNoWeekHasSixRefusedLogins(t *testing.T) {
	w := newWorld(t)
	m := w.leader()
	m.Clustered = false
	var logins []time.Time
	m.ProbeMail = func(context.Context) error {
		logins = append(logins, w.now)
		return errors.New("SMTP AUTH failed: 535 no")
	}

	for len(logins) < 12 {
		w.now = w.now.Add(m.probeMail(t.Context()))
	}
	for i, sixth := range logins[5:] {
		if sixth.Sub(logins[i]) <= 7*day {
			t.Fatalf("logins at %v", logins)
		}
	}
}

func TestOldRefusalIsRetestedDaily(t *testing.T) {
	w := newWorld(t)
	m := w.leader()
	m.EmailFailed("554 no", false)
	w.run(m, time.Hour, "chat: email")

	w.emailErr = errors.New("554 no")
	w.now = w.now.Add(retestDelay)
	w.run(m, time.Hour)
	if w.emails != 1 {
		t.Fatalf("%d attempts", w.emails)
	}

	w.emailErr = nil
	w.now = w.now.Add(day)
	w.run(m, time.Hour, "email")
}

func TestLocalEmailDoesNotEndARefusalToRelay(t *testing.T) {
	for name, end := range map[string]func(*world, *Monitor){
		"an email is relayed": func(_ *world, m *Monitor) { m.EmailSent() },
		"the refusal lapses": func(w *world, m *Monitor) {
			w.now = w.now.Add(relayRefusalLife)
			m.LocalEmailSent()
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.hasChat = false
			m := w.leader()
			for range 4 {
				w.now = w.now.Add(reminderInterval)
				m.EmailFailed("554 5.7.1 Relay access denied", false)
				m.LocalEmailSent()
				w.run(m, time.Hour, "email")
				w.wantText("refuses to relay")
			}

			end(w, m)
			w.run(m, time.Hour, "email solved")
		})
	}
}
