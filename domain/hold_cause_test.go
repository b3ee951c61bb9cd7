package domain

import "testing"

func TestCausesOfTicketsFromEarlierReleases(t *testing.T) {
	for reason, want := range map[string]HoldCause{
		"A moderator reviews your content before it is published.":            HeldForApproval,
		"A moderator reviews comments from guests before they are published.": HeldForApproval,
		`It contains swearing: "shit".`:                                       HeldForSwearing,
		"It reads as insulting.":                                              HeldOtherwise,
	} {
		ticket := Ticket{Kind: TicketHeld, Item: KindComment, Text: reason}
		if got := ticket.HoldCause(); got != want {
			t.Errorf("%s: %q, want %q", reason, got, want)
		}
	}
}

func TestPremoderationBesideRules(t *testing.T) {
	for _, tc := range []struct {
		outcome   RuleOutcome
		byRules   Status
		onlyWaits bool
		cause     HoldCause
	}{
		{RuleOutcome{Rule: "spam", Action: ActionFlag}, Approved, true, HeldForApproval},
		{RuleOutcome{Rule: "spam", Action: ActionHold, Exempt: true}, Approved, true, HeldForApproval},
		{RuleOutcome{Rule: "blog/spam", Action: ActionFlag, Review: true}, Approved, false, "rule:spam"},
		{RuleOutcome{Rule: "spam", Action: ActionHold, Failure: FailedQuarantined}, Held, false, "rule:spam"},
	} {
		d := Decision{Status: Held, Reason: "Wait.", StoredCode: ReasonGuest, Rules: []RuleOutcome{tc.outcome}}
		if d.StatusByRules() != tc.byRules || d.OnlyWaits() != tc.onlyWaits || d.HoldCause() != tc.cause {
			t.Errorf("%+v: %v, %v, %q", tc.outcome, d.StatusByRules(), d.OnlyWaits(), d.HoldCause())
		}
	}
}
