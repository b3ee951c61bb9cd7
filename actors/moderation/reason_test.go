package moderation

import (
	"testing"

	"ticketing/domain"
	"ticketing/plugins/rules"
)

func TestEmptyNoteKeepsTheReason(t *testing.T) {
	w := newWorld(t)
	spam := rules.Builtin()[1]
	w.rules(rule(spam.Name, spam.Module, string(spam.Config)))
	const advert, links, blatant = "Subscribe!", "a.com b.com c.com", "Check out my channel a.com and subscribe"
	reject := func(d domain.Decision, kind domain.TicketKind, note string) domain.Decision {
		_, d = w.review(d, kind, domain.OutcomeReject, note)
		return d
	}
	say := func(text string) domain.Decision { return w.comment(w.author(0), text) }
	held, report, appeal := domain.TicketHeld, domain.TicketReport, domain.TicketAppeal
	heldFor, rejectedFor := say(advert).Reason, say(blatant).Reason
	for _, tc := range []struct {
		name string
		got  domain.Decision
		want string
	}{
		{"appeal", reject(reject(say(advert), held, "No ads."), appeal, ""), "No ads. Your appeal was denied."},
		{"appeal with a note", reject(reject(say(advert), held, "No ads"), appeal, "Sorry."),
			"No ads. Your appeal was denied. Sorry."},
		{"appeal against a rule", reject(say(blatant), appeal, ""), rejectedFor + " Your appeal was denied."},
		{"appeal against no reason", reject(w.remove(say("Hello."), ""), appeal, ""), "Your appeal was denied."},
		{"report of removed content", reject(w.remove(say("Hello."), "Rude."), report, ""), "Rude."},
		{"removal of rejected content", w.remove(say(blatant), ""), rejectedFor},
		{"removal of held content", w.remove(say(advert), ""), heldFor},
		{"held content", reject(say(advert), held, ""), heldFor},
		{"held only for a review", reject(say(links), held, ""), "The moderator did not give a reason."},
		{"published content", reject(say("Hello."), report, ""), "The moderator did not give a reason."},
	} {
		if tc.got.Status != domain.Rejected || tc.got.Reason != tc.want {
			t.Errorf("%s: %v %q, want %q", tc.name, tc.got.Status, tc.got.Reason, tc.want)
		}
	}
}
