package domain

import (
	"crypto/sha256"
	"fmt"
	"testing"
)

// Stored records and exports depend on the numbers, names and sentences, and on failures that serve as codes.
func TestReleasedReasonsAreFrozen(t *testing.T) {
	frozen := fmt.Sprint(reasonCodes[:ReasonModelFlag+1], releasedAppealDenied, releasedUndecidedV1,
		FailedQuarantined, FailedShare, FailedLoading)
	if got := fmt.Sprintf("%.8x", sha256.Sum256([]byte(frozen))); got != "ef7152c25b9e6742" {
		t.Errorf("a released code or sentence has changed (hash %s): reword actors/moderation/reason.go instead", got)
	}
}

func TestRewordingKeepsTheCode(t *testing.T) {
	for code := ReasonUndecided; int(code) < len(reasonCodes); code++ {
		before := Decision{Status: Held, Reason: reasonCodes[code].released} // empty for codes from format 8 on
		if before.Reason != "" && before.ReasonCode() != code {
			t.Errorf("%v in a record without a code: %v", code, before.ReasonCode())
		}

		after := Decision{Status: Held}
		after.SetReason(code, "Reworded.")
		if after.ReasonCode() != code || after.Reason != "Reworded." || ParseReasonCode(code.String()) != code {
			t.Errorf("%v, reworded: %v %q", code, after.ReasonCode(), after.Reason)
		}
		if after.RemoveReasons(); after.ReasonCode() != ReasonNone {
			t.Errorf("%v outlives the erasure", code)
		}
	}
}

func TestCodesOfOldRecords(t *testing.T) {
	id, raid, denied := ID{1}, reasonCodes[ReasonRaid].released, "No ads. Your appeal was denied. Sorry."
	by := func(rule string, action Action, detail string) Decision {
		return Decision{Status: action.Status(), Reason: detail,
			Rules: []RuleOutcome{{Rule: rule, Action: action, Detail: detail}}}
	}
	flagged := by("spam", ActionFlag, raid)
	flagged.Status = Held
	for _, tc := range []struct {
		name string
		want ReasonCode
		d    Decision
	}{
		{"no reason", ReasonNone, Decision{Status: Approved}},
		{"c03cc67", ReasonUndecided,
			Decision{Status: Held, Reason: "No rule could decide about it, so a person will."}},
		{"finding", ReasonFinding, by("spam", ActionHold, "It looks like advertising.")},
		{"announcement", ReasonOther, by("spam", ActionHold, "A moderator will check it first.")},
		{"hash list", ReasonImageReview, by(ImageRule, ActionHold, reasonCodes[ReasonImageReview].released)},
		{"model", ReasonModelFlag, by(ModelRule, ActionHold, reasonCodes[ReasonModelFlag].released)},
		{"denied appeal", ReasonAppealDenied, Decision{Status: Rejected, By: id, Reason: denied}},
		{"rule quotes a hold", ReasonFinding, by("spam", ActionHold, raid)},
		{"rule that only flags quotes the hold", ReasonRaid, flagged},
		{"rule quotes a denial", ReasonFinding, by("spam", ActionReject, denied)},
		{"moderator quotes a hold", ReasonOther, Decision{Status: Rejected, By: id, Reason: raid}},
		{"caller quotes a denial", ReasonOther, Decision{Status: Rejected, By: id, Caller: true, Reason: denied}},
		{"ban quotes a denial", ReasonBanRemoval, Decision{Status: Rejected, By: id, Sanction: id, Reason: denied}},
	} {
		if got := tc.d.ReasonCode(); got != tc.want {
			t.Errorf("%s: %q, want %q", tc.name, got, tc.want)
		}
	}
}

func TestContentHasTheCodeOfItsDecision(t *testing.T) {
	for _, tc := range []struct {
		code        ReasonCode
		text        string
		denied, ban bool
	}{
		{ReasonNone, "No ads. Your appeal was denied.", true, false}, // records from before format 8 have no code
		{ReasonNone, "Spam.", false, true},
		{ReasonAppealDenied, "Reworded.", true, false},
		{ReasonBanRemoval, "Spam.", false, true},
		{ReasonOther, AppealDenied, false, false},
		{ReasonOther, "Spam.", false, false},
	} {
		d, c := Decision{Status: Rejected}, Content{Rev: 1}
		d.SetReason(tc.code, tc.text)
		c.Decide(&d, d.At)
		if denied, ban := c.AppealDenied(), c.RemovedByBan(&Sanction{Reason: "Spam."}); denied != tc.denied ||
			ban != tc.ban {
			t.Errorf("%+v: denied %v, removed by the ban %v", tc, denied, ban)
		}
		if c.Edit(d.At); c.StoredCode != ReasonNone {
			t.Errorf("%+v: the code outlives an edit", tc)
		}
	}
}
