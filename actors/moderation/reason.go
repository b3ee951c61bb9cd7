package moderation

import (
	"cmp"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// holdMessages are what the authors of held content read. They can be reworded: see [domain.Decision.SetReason].
var holdMessages = map[domain.ReasonCode]string{
	domain.ReasonUndecided:      "No rule could decide, so a moderator will.",
	domain.ReasonTakenDown:      "A moderator took an earlier version down, so a person has to check this one first.",
	domain.ReasonAmended:        "A moderator edited an earlier version, so a person has to check this one first.",
	domain.ReasonRemovedCopy:    "It repeats earlier content by the same author that a moderator removed or rejected.",
	domain.ReasonDeletedAccount: "The author has deleted their account.",
	domain.ReasonHiddenText: "Part of the text was hidden when it was approved, " +
		"so a moderator has to check it again.",
	domain.ReasonReported:        "It was reported, so a moderator will look at it.",
	domain.ReasonHiddenByReports: domain.HiddenByReportsReason,
	domain.ReasonBulkHold:        "It matched a moderator's search, so a moderator will look at it.",
	domain.ReasonGuest:           "A moderator reviews comments from guests before they are published.",
	domain.ReasonLinked:          "A moderator reviews content from some new accounts before it is published.",
	domain.ReasonPremoderation:   "A moderator reviews your content before it is published.",
	domain.ReasonImageReview:     domain.ImageHeldReason,
	domain.ReasonModelWait:       "It needs a further check before it is published.",
	domain.ReasonModelFlag:       "An automatic check flagged it, so a moderator will look at it.",
	domain.ReasonLockdown: "For a limited time, a moderator reviews all content from new accounts " +
		"before it is published.",
	domain.ReasonRaid: "Several new accounts posted similar content within a short time, " +
		"so it needs a review first.",
}

// noReason is what an author reads if neither the moderator nor an earlier decision gives a reason.
const noReason = "The moderator did not give a reason."

// hold turns d into a hold with the message of a code. post is the item's post, if it is a comment.
func hold(d *domain.Decision, code domain.ReasonCode, post domain.ID) {
	d.Status = domain.Held
	d.Post = post
	d.Review = false
	d.SetReason(code, holdMessages[code])
}

// outcomeReason returns the reason that the author reads for the deciding outcome. If the rule has no message, the
// reason is defaultPrefix followed by the rule's name. A failure and a hold by an image hash list get generic messages.
func outcomeReason(o *domain.RuleOutcome, defaultPrefix string) (domain.ReasonCode, string) {
	switch {
	case o.Failure != "":
		return domain.ReasonOther, "It could not be checked automatically."
	case o.Detail == "":
		return domain.ReasonOther, defaultPrefix + o.Rule + "."
	case o.HiddenFromAuthor():
		return domain.ReasonImageReview, holdMessages[domain.ReasonImageReview]
	case o.Rule == domain.ModelRule: // the code follows from the answer: see explainModelHold
		return domain.ReasonOther, o.Detail
	}
	return o.DetailCode(), o.Message()
}

// standingReason returns the reason that a rejection without a note inherits from the last stored decision about d's
// revision, not counting denied appeals. That decision must be a rejection, or a hold that says what was found.
// Otherwise the result is "", because a reason that only announces a review would be wrong after it.
func standingReason(tx *shard.Tx, d *domain.Decision) (text string) {
	scanDecisions(tx, d.Author, d.Subject, func(_ shard.Key, one *domain.Decision) {
		if one.Rev != d.Rev {
			return
		}
		switch code := one.ReasonCode(); {
		case code == domain.ReasonAppealDenied:
		case one.Status == domain.Rejected,
			one.Status == domain.Held && (code == domain.ReasonFinding || code == domain.ReasonRemovedCopy):
			text = one.Reason
		default:
			text = ""
		}
	})
	return text
}

// reject turns d into a moderator's rejection, with the reason and the policy from t, and does not store d. A rejection
// without a ticket passes a t with only Note and DecidedPolicy. defaultReason applies if t is not an appeal, has no
// note, and [standingReason] is empty. It changes only d, and stores nothing.
func reject(tx *shard.Tx, d *domain.Decision, t *domain.Ticket, defaultReason string) {
	standing := standingReason(tx, d)
	d.Status = domain.Rejected
	if t.Kind == domain.TicketAppeal {
		d.SetReason(domain.ReasonAppealDenied, domain.DeniedAppealReason(standing, t.Note))
	} else {
		d.SetReason(domain.ReasonOther, cmp.Or(t.Note, standing, defaultReason))
	}
	citeRejection(tx, d, t, standing)
}
