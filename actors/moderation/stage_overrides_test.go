package moderation

import (
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/test/testutil/hosttest"
)

// quarantinedRule returns a rule that is in quarantine. Its module is hosttest.ApproveAll.
func quarantinedRule() domain.Rule {
	r := rule("skipped", hosttest.ApproveAll, "")
	r.SuspendedUntil = noon.Add(time.Hour)
	return r
}

// hideByReports has trusted members report a revision, and waits until it is hidden.
func (w *world) hideByReports(d domain.Decision) {
	t := domain.Ticket{ID: domain.NewID(d.Author.Slot(), w.at, 7), Kind: domain.TicketReport, State: domain.TicketOpen,
		Item: d.Kind, Subject: d.Subject, Rev: d.Rev, Author: d.Author, Space: d.Space, Reporters: make([]domain.ID, 3)}
	t.Tally.Hide = true

	w.emit("tickets", &domain.TicketOpened{Ticket: t})
	eventually(w.t, "the revision is hidden", func() bool { return w.last(d.Author, d.Subject, 1).Status == domain.Held })
}

func TestOtherOverridesDoNotLetAnEditEscapeReports(t *testing.T) {
	failsOpen := quarantinedRule()
	failsOpen.OnFailure = domain.FailAllow
	guest := &domain.Signals{HoldGuest: true}

	for _, tc := range []struct {
		name    string
		signals *domain.Signals
		chat    *domain.ChatEvent
		rules   []domain.Rule
	}{
		{name: "author hold", signals: guest},
		{name: "author hold during a quarantine", signals: guest, rules: []domain.Rule{failsOpen}},
		{name: "chat hold", chat: &domain.ChatEvent{Hold: "Too many mentions."}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			w := newWorld(t, hosttest.ApproveAll)
			w.rules(append(tc.rules, rule("approve", hosttest.ApproveAll, ""))...)
			c := outsideText("1", true)
			w.hideByReports(ok(w.judgeOne(c)))

			c.Rev = 2
			c.Signals = tc.signals
			c.Chat = tc.chat
			if v := w.verdictAbout(c); v.Reason != domain.HiddenByReportsReason {
				t.Errorf("the edit gets %v: %q", v.Action, v.Reason)
			}

			if v := w.verdict("1", 3, "Hello."); v.Reason != domain.HiddenByReportsReason {
				t.Errorf("the next edit gets %v: %q", v.Action, v.Reason)
			}
		})
	}
}
