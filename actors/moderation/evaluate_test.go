package moderation

import (
	"testing"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/test/testutil/hosttest"
)

// The strictest answer counts; nobody's answer is a human's case; a failure never passes silently as an
// approval by another rule's word.
func TestConclude(t *testing.T) {
	item := &domain.Item{Kind: domain.KindComment, ID: domain.ID{1}, Rev: 2,
		Author: domain.Author{ID: domain.ID{2}}}
	out := func(actions ...domain.Action) (os []domain.RuleOutcome) {
		for _, a := range actions {
			os = append(os, domain.RuleOutcome{Rule: "r", Action: a})
		}
		return os
	}
	for _, tc := range []struct {
		name  string
		rules []domain.RuleOutcome
		want  domain.Status
		why   string
	}{
		{"no rules", nil, domain.Held, "No rule could decide, so a moderator will."},
		{"all abstain", []domain.RuleOutcome{{Rule: "r", Abstain: true}}, domain.Held,
			"No rule could decide, so a moderator will."},
		{"nothing against it", out(domain.ActionNone, domain.ActionAllow), domain.Approved, ""},
		{"flagged", out(domain.ActionFlag), domain.Approved, ""},
		{"held", out(domain.ActionAllow, domain.ActionHold), domain.Held,
			"A moderator will look at it because of the rule r."},
		{"rejected", out(domain.ActionReject, domain.ActionHold), domain.Rejected, "It breaks the rule r."},
		{"in words", []domain.RuleOutcome{{Rule: "r", Action: domain.ActionReject, Detail: "It is advertising."}},
			domain.Rejected, "It is advertising."},
		{"one fails", []domain.RuleOutcome{{Rule: "ok"}, {Rule: "bad", Failure: "trap", Action: domain.ActionHold}},
			domain.Held, "It could not be checked automatically."},
		{"one abstains", append(out(domain.ActionNone), domain.RuleOutcome{Rule: "a", Abstain: true}),
			domain.Approved, ""},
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
		first func(c domain.Comment)
	}{
		{"after a newer text", func(c domain.Comment) {
			c.Rev++
			w.emit("comments", &domain.CommentEdited{Comment: c})
		}},
		{"after a person", func(c domain.Comment) {
			w.emit("tickets", &domain.TicketDecided{Ticket: domain.Ticket{ID: c.ID, Kind: domain.TicketReport,
				Item: domain.KindComment, Subject: c.ID, Rev: 1, Author: ann.ID, ClosedAt: w.at,
				DecidedBy: domain.NewID(3, noon, 3), Outcome: domain.OutcomeApprove}})
		}},
	} {
		log := w.sys.Shard(Name, 0).Local().Feed()
		before := log.Head()
		c := domain.Comment{ID: domain.NewID(0, w.at, before.Seq+100), Author: ann, Text: "Well.",
			Content: domain.Content{Rev: 1, CreatedAt: w.at, EditedAt: w.at}}
		tc.first(c)
		w.last(ann.ID, c.ID, 1)
		w.emit("comments", &domain.CommentCreated{Comment: c})
		w.last(ann.ID, c.ID, 2)
		evs, _, err := log.Poll(t.Context(), shard.Consumer{Service: "test"}, before, before.Seq, 0)
		if err != nil || len(evs) != 1 {
			t.Errorf("%s: %d decisions are told (%v)", tc.name, len(evs), err)
		}
	}
}
