package moderation

import (
	"testing"

	"ticketing"
	"ticketing/plugins/host/hosttest"
	"ticketing/runtime/shard"
)

// The strictest answer counts; nobody's answer is a human's case; a failure never passes silently as an
// approval by another rule's word.
func TestConclude(t *testing.T) {
	item := &ticketing.Item{Kind: ticketing.KindComment, ID: ticketing.ID{1}, Rev: 2,
		Author: ticketing.Author{ID: ticketing.ID{2}}}
	out := func(actions ...ticketing.Action) (os []ticketing.RuleOutcome) {
		for _, a := range actions {
			os = append(os, ticketing.RuleOutcome{Rule: "r", Action: a})
		}
		return os
	}
	for _, tc := range []struct {
		name  string
		rules []ticketing.RuleOutcome
		want  ticketing.Status
		why   string
	}{
		{"no rules", nil, ticketing.Held, "No rule could decide, so a moderator will."},
		{"all abstain", []ticketing.RuleOutcome{{Rule: "r", Abstain: true}}, ticketing.Held,
			"No rule could decide, so a moderator will."},
		{"nothing against it", out(ticketing.ActionNone, ticketing.ActionAllow), ticketing.Approved, ""},
		{"flagged", out(ticketing.ActionFlag), ticketing.Approved, ""},
		{"held", out(ticketing.ActionAllow, ticketing.ActionHold), ticketing.Held,
			"A moderator will look at it because of the rule r."},
		{"rejected", out(ticketing.ActionReject, ticketing.ActionHold), ticketing.Rejected, "It breaks the rule r."},
		{"in words", []ticketing.RuleOutcome{{Rule: "r", Action: ticketing.ActionReject, Detail: "It is advertising."}},
			ticketing.Rejected, "It is advertising."},
		{"one fails", []ticketing.RuleOutcome{{Rule: "ok"}, {Rule: "bad", Failure: "trap", Action: ticketing.ActionHold}},
			ticketing.Held, "It could not be checked automatically."},
		{"one abstains", append(out(ticketing.ActionNone), ticketing.RuleOutcome{Rule: "a", Abstain: true}),
			ticketing.Approved, ""},
	} {
		d := conclude(item, tc.rules)
		if d.Status != tc.want || d.Reason != tc.why || d.Subject != item.ID || d.Rev != 2 || d.Author != item.Author.ID ||
			d.Kind != item.Kind {
			t.Errorf("%s: %v %q, want %v %q", tc.name, d.Status, d.Reason, tc.want, tc.why)
		}
	}
}

// A text that the rules could not judge in time is held when its event is delivered again. If a newer text was judged
// since, or a person has decided, nobody is told, for there is nothing left to look at.
func TestLateHold(t *testing.T) {
	w := newWorld(t, hosttest.HoldAll)
	w.rules(rule("hold", hosttest.HoldAll, ""))
	ann := w.author(0)
	for _, tc := range []struct {
		name  string
		first func(c ticketing.Comment)
	}{
		{"after a newer text", func(c ticketing.Comment) {
			c.Rev++
			w.emit("comments", &ticketing.CommentEdited{Comment: c})
		}},
		{"after a person", func(c ticketing.Comment) {
			w.emit("tickets", &ticketing.TicketDecided{Ticket: ticketing.Ticket{ID: c.ID, Kind: ticketing.TicketReport,
				Item: ticketing.KindComment, Subject: c.ID, Rev: 1, Author: ann.ID, ClosedAt: w.at,
				DecidedBy: ticketing.NewID(3, noon, 3), Outcome: ticketing.OutcomeApprove}})
		}},
	} {
		log := w.sys.Shard(Name, 0).Local().Feed()
		before := log.Head()
		c := ticketing.Comment{ID: ticketing.NewID(0, w.at, before.Seq+100), Author: ann, Text: "Well.",
			Content: ticketing.Content{Rev: 1, CreatedAt: w.at, EditedAt: w.at}}
		tc.first(c)
		w.last(ann.ID, c.ID, 1)
		w.emit("comments", &ticketing.CommentCreated{Comment: c})
		w.last(ann.ID, c.ID, 2)
		evs, _, err := log.Poll(t.Context(), shard.Consumer{Service: "test"}, before, before.Seq, 0)
		if err != nil || len(evs) != 1 {
			t.Errorf("%s: %d decisions are told (%v)", tc.name, len(evs), err)
		}
	}
}
