package domain

import (
	"slices"
	"strings"
)

// A ReasonCode says what the reason of a decision means. Behavior depends on the code and never on the text, so that
// messages can be reworded. This file is the only one that may compare the text of a reason.
type ReasonCode uint8

// The numbers are stored, so only append. A new code needs the next cluster format.
const (
	ReasonNone  ReasonCode = iota // the decision has no reason, or it was erased
	ReasonOther                   // a person's own words, or a message that affects nothing
	// ReasonFinding is what a rule or a model found in the content. A rejection without a note keeps it.
	ReasonFinding
	ReasonAppealDenied // see [DeniedAppealReason]
	ReasonBanRemoval   // the reason of the ban that removed the content

	// The other codes are reasons for a hold.

	ReasonUndecided       // no rule could decide
	ReasonTakenDown       // a moderator rejected an earlier revision
	ReasonAmended         // a moderator edited an earlier revision
	ReasonRemovedCopy     // the author repeats content that a moderator rejected
	ReasonDeletedAccount  // the author's account is deleted
	ReasonHiddenText      // a moderator approved the content without seeing all of it
	ReasonReported        // a rule holds the content because of reports
	ReasonHiddenByReports // enough trusted members reported the content
	ReasonBulkHold        // a bulk action sent the content, or an earlier revision, to review
	ReasonLockdown        // the author is a newcomer during a lockdown
	ReasonGuest           // the author is a guest
	ReasonPremoderation   // the author is pre-moderated
	ReasonImageReview     // a newcomer attached an image, or an image is close to a listed one
	ReasonRaid            // only a raid keeps the content from being published
	ReasonModelWait       // only a pending model request keeps the content from being published
	ReasonModelFlag       // a model objected, and its labels are not shown to the author
	ReasonLinked          // a newcomer is linked to an author with an active ban or mute
)

// The sentences of the releases that stored no code: c03cc67, 916abab, bfddd1e7 and c4763763. They identify the code of
// a record from before format 8, so they must never change. Reword the messages in actors/moderation instead.
const (
	releasedAppealDenied = "Your appeal was denied."
	releasedUndecidedV1  = "No rule could decide about it, so a person will." // only c03cc67
)

// reasonCodes has the name of each code in exports and, for a hold, its released sentence. Neither may change.
var reasonCodes = [...]struct{ name, released string }{
	ReasonOther:        {name: "other"},
	ReasonFinding:      {name: "finding"},
	ReasonAppealDenied: {name: "appeal_denied"},
	ReasonBanRemoval:   {name: "ban_removal"},
	ReasonUndecided:    {"undecided", "No rule could decide, so a moderator will."},
	ReasonTakenDown: {"taken_down",
		"A moderator took an earlier version down, so a person has to check this one first."},
	ReasonAmended: {"amended", "A moderator edited an earlier version, so a person has to check this one first."},
	ReasonRemovedCopy: {"removed_copy",
		"It repeats earlier content by the same author that a moderator removed or rejected."},
	ReasonDeletedAccount: {"deleted_account", "The author has deleted their account."},
	ReasonHiddenText: {"hidden_text",
		"Part of the text was hidden when it was approved, so a moderator has to check it again."},
	ReasonReported: {"reported", "It was reported, so a moderator will look at it."},
	ReasonHiddenByReports: {"hidden_by_reports",
		"It was reported by trusted members, so it is hidden until a moderator has reviewed it."},
	ReasonBulkHold: {"bulk_hold", "It matched a moderator's search, so a moderator will look at it."},
	ReasonLockdown: {"lockdown",
		"For a limited time, a moderator reviews all content from new accounts before it is published."},
	ReasonGuest:         {"guest", "A moderator reviews comments from guests before they are published."},
	ReasonPremoderation: {"premoderation", "A moderator reviews your content before it is published."},
	ReasonImageReview:   {"image_review", "A moderator reviews the images before they are published."},
	ReasonRaid: {"raid",
		"Several new accounts posted similar content within a short time, so it needs a review first."},
	ReasonModelWait: {"model_wait", "It needs a further check before it is published."},
	ReasonModelFlag: {"model_flag", "An automatic check flagged it, so a moderator will look at it."},
	ReasonLinked:    {name: "linked"},
}

// String returns the code's name in exports, or "" for [ReasonNone] and for an unknown code.
func (c ReasonCode) String() string {
	if int(c) < len(reasonCodes) {
		return reasonCodes[c].name
	}
	return ""
}

// ParseReasonCode returns the code with a name, or [ReasonNone] if there is none.
func ParseReasonCode(name string) ReasonCode {
	for code, r := range reasonCodes {
		if r.name == name {
			return ReasonCode(code)
		}
	}
	return ReasonNone
}

// SetReason sets the reason of a decision, and what it means.
func (d *Decision) SetReason(code ReasonCode, text string) {
	if text == "" {
		code = ReasonNone
	}
	d.Reason = text
	d.StoredCode = code
}

// ClearReason removes the reason and its code.
func (d *Decision) ClearReason() {
	d.Reason = ""
	d.StoredCode = ReasonNone
}

// ReasonCode returns the meaning of the decision's reason. For a record from before format 8, it follows from the text
// and from who wrote it. Such a record cannot tell a denied appeal from a moderator's note with the same sentence.
func (d *Decision) ReasonCode() ReasonCode {
	if d.Reason == "" {
		return ReasonNone
	}
	if d.StoredCode != ReasonNone {
		return d.StoredCode
	}

	i := slices.IndexFunc(d.Rules, func(o RuleOutcome) bool { return o.Catches() && o.Detail == d.Reason })
	byPlugin := i >= 0 && d.Rules[i].IsPlugin()
	if d.Status == Held && !byPlugin {
		for code, r := range reasonCodes {
			if r.released == d.Reason {
				return ReasonCode(code)
			}
		}
		if d.Reason == releasedUndecidedV1 {
			return ReasonUndecided
		}
	}

	switch {
	case i >= 0:
		return d.Rules[i].DetailCode()
	case d.Origin() == OriginBan:
		return ReasonBanRemoval
	case d.Status == Rejected && len(d.Rules) == 0 && !d.Caller && !d.Sweeping() &&
		strings.Contains(d.Reason, releasedAppealDenied):
		return ReasonAppealDenied
	}
	return ReasonOther
}

// Message returns the rule's own message, with each word only once in a list of quoted words. Rules read a tag with
// hyphens in two spellings, and quote both.
func (o *RuleOutcome) Message() string {
	start := strings.Index(o.Detail, `: "`)
	end := strings.LastIndex(o.Detail, `"`)
	start += len(`: "`)
	if start < len(`: "`) || end < start {
		return o.Detail
	}
	var quoted []string
	for word := range strings.SplitSeq(o.Detail[start:end], `", "`) {
		if !slices.Contains(quoted, word) {
			quoted = append(quoted, word)
		}
	}
	return o.Detail[:start] + strings.Join(quoted, `", "`) + o.Detail[end:]
}

// DetailCode returns the code of a rule's own message. A message that announces a review is not a finding, because it
// would be wrong after the review. Plugins return no code, so they mark such a message with the words "moderator will".
func (o *RuleOutcome) DetailCode() ReasonCode {
	if strings.Contains(o.Detail, "moderator will") {
		return ReasonOther
	}
	return ReasonFinding
}

// reportsSwearing recognizes the toxicity rule's message about a text that swears but attacks nobody. The rule's own
// code cannot tell, because profane attacks have the same one.
func reportsSwearing(message string) bool { return strings.HasPrefix(message, "It contains swearing") }

// AppealDenied reports whether the decision upholds a rejection after an appeal.
func (d *Decision) AppealDenied() bool {
	return d.Status == Rejected && d.ReasonCode() == ReasonAppealDenied
}

// AppealDenied reports whether the current revision stays rejected after an appeal.
func (c Content) AppealDenied() bool {
	return (&Decision{Status: c.Status, Reason: c.Reason, StoredCode: c.StoredCode}).AppealDenied()
}

// RemovedByBan reports whether the content has the reason of a ban's removal. A record from before format 8 must have
// the same text as ban.
func (c *Content) RemovedByBan(ban *Sanction) bool {
	return c.StoredCode == ReasonBanRemoval || (c.StoredCode == ReasonNone && c.Reason == ban.Reason)
}

// CutAppealDenied splits the result of [DeniedAppealReason] for display. denial is the sentence between the original
// reason and the note, in its current or released wording, or "" if the text has neither.
func CutAppealDenied(reason string) (original, denial, note string) {
	for _, sentence := range [...]string{AppealDenied, releasedAppealDenied} {
		if before, after, found := strings.Cut(reason, sentence); found {
			return strings.TrimSpace(before), sentence, strings.TrimSpace(after)
		}
	}
	return strings.TrimSpace(reason), "", ""
}

// WebhookOffByOperator is the [Webhook.OffReason] of a webhook that was disabled on purpose.
const WebhookOffByOperator = "An operator switched it off."

// DisabledOnPurpose reports whether an operator, and not a failure or a restore, has disabled the webhook.
func (w *Webhook) DisabledOnPurpose() bool { return w.OffReason == WebhookOffByOperator }
