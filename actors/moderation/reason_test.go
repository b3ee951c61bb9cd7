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
		{"report of rejected content", reject(say(blatant), report, ""), rejectedFor},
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

// reword changes every hold message until the test ends. It must run before the test starts a world.
func reword(t *testing.T) {
	released := holdMessages
	t.Cleanup(func() { holdMessages = released })
	holdMessages = map[domain.ReasonCode]string{}
	for code := range released {
		holdMessages[code] = "Reworded: " + code.String()
	}
}

// A release with new messages handles old and new decisions alike.
func TestRewordedMessagesChangeNoHandling(t *testing.T) {
	released := holdMessages
	reword(t)
	for _, old := range []bool{true, false} {
		w := newLenientWorld(t)
		wantHold := func(d domain.Decision, code domain.ReasonCode) domain.Decision {
			t.Helper()
			if d.Status != domain.Held || d.Reason != holdMessages[code] || d.StoredCode != code {
				t.Errorf("old %v: %v %q, stored as %q, want %q", old, d.Status, d.Reason, d.StoredCode, code)
			}
			return d
		}
		ann := w.author(0)
		first, other := w.comment(ann, homeAddress), w.comment(w.author(1), "Hello.")
		w.remove(first, "Private.")
		copied := wantHold(w.comment(ann, homeAddress), domain.ReasonRemovedCopy)
		report, _ := w.review(other, domain.TicketReport, domain.OutcomeReject, "")
		edit := wantHold(w.edit(other, "Hello again."), domain.ReasonTakenDown)
		w.undo(report) // now only the reason of the hold says that the next edit needs a review

		if old { // before format 8, a hold had only the released sentence
			dropCode := func(d *domain.Decision) { d.Reason, d.StoredCode = released[d.StoredCode], domain.ReasonNone }
			w.rewriteDecision(copied, dropCode)
			w.rewriteDecision(edit, dropCode)
			dropCode(&copied)
		}

		edit = wantHold(w.edit(edit, "Hello once more."), domain.ReasonTakenDown)
		for held, want := range map[*domain.Decision]string{&copied: copied.Reason, &edit: noReason} {
			if _, d := w.review(*held, domain.TicketHeld, domain.OutcomeReject, ""); d.Reason != want {
				t.Errorf("old %v: the rejection has the reason %q, want %q", old, d.Reason, want)
			}
		}
	}
}

func TestNoteIsNotMistakenForADeniedAppeal(t *testing.T) {
	w := newLenientWorld(t)
	note := "You posted this last time too. " + domain.AppealDenied + " Please stop."
	d := w.remove(w.comment(w.author(0), "Hello."), note)
	if s, err := w.Statement(t.Context(), d.ID); err != nil || s.AppealDenied {
		t.Errorf("the note counts as a denied appeal: %+v, %v", s, err)
	}
	_, d = w.review(d, domain.TicketAppeal, domain.OutcomeReject, "Sorry.")
	if !d.AppealDenied() || d.Reason != domain.DeniedAppealReason(note, "Sorry.") {
		t.Errorf("after the appeal: %v %q", d.ReasonCode(), d.Reason)
	}
	if _, d = w.review(d, domain.TicketHeld, domain.OutcomeReject, ""); d.AppealDenied() || d.Reason != note {
		t.Errorf("after another rejection: %v %q", d.ReasonCode(), d.Reason)
	}
}

// The rules return a built-in sentence, which must not have the effects of the built-in hold.
func TestRuleIsNotMistakenForABuiltInHold(t *testing.T) {
	for code, text := range holdMessages {
		d := conclude(&domain.Item{}, []domain.RuleOutcome{{Rule: "r", Action: domain.ActionHold, Detail: text}})
		old := d
		old.StoredCode = domain.ReasonNone // as before format 8
		if d.ReasonCode() == code || old.ReasonCode() == code || d.Reason != text {
			t.Errorf("a rule's %q has the code %q, and in an old record %q", d.Reason, d.ReasonCode(), old.ReasonCode())
		}
	}
}
