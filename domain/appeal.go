package domain

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"strings"
	"unicode"
	"unicode/utf8"
)

// AppealsPath is the URL prefix of the pages on which external authors appeal decisions.
const AppealsPath = "/appeals/"

const appealMAC = 16 // bytes

// AppealPath returns the path of a decision's appeal page. Anyone who has the path can appeal, so it is signed with the
// cluster secret and cannot be guessed.
func AppealPath(cluster []byte, decision ID) string {
	return AppealsPath + base64.RawURLEncoding.EncodeToString(signAppeal(cluster, decision))
}

// AppealedDecision verifies the part of an [AppealPath] that follows [AppealsPath], and returns the decision's ID. The
// ID must not be used unless ok is true.
func AppealedDecision(cluster []byte, signed string) (decision ID, ok bool) {
	b, err := base64.RawURLEncoding.DecodeString(signed)
	if err != nil || len(b) != len(decision)+appealMAC {
		return decision, false
	}
	copy(decision[:], b)
	return decision, hmac.Equal(b, signAppeal(cluster, decision))
}

func signAppeal(cluster []byte, decision ID) []byte {
	mac := hmac.New(sha256.New, cluster)
	mac.Write([]byte("appeal\x00"))
	mac.Write(decision[:])
	return append(decision[:len(decision):len(decision)], mac.Sum(nil)[:appealMAC]...)
}

// AppealDenied is the sentence that a denied appeal adds to the reason of a rejection.
const AppealDenied = "Your appeal was denied."

// DeniedAppealReason returns the reason of a rejection after an appeal was denied: the original reason, [AppealDenied],
// and the moderator's note. The original reason and the note may be empty.
func DeniedAppealReason(original, note string) string {
	original = strings.TrimSpace(original)
	if last, _ := utf8.DecodeLastRuneInString(original); unicode.In(last, unicode.Letter, unicode.Number) {
		original += "."
	}
	return strings.TrimSpace(original + " " + AppealDenied + " " + note)
}

// ReasonBeforeAppeal returns a rejection's reason without what [DeniedAppealReason] has added.
func ReasonBeforeAppeal(reason string) string {
	original, _, _ := CutAppealDenied(reason)
	return original
}

// Contests reports whether an appeal covers the current decision about its revision: it is still open, is against that
// decision, or led to it. origin is the decision's [Decision.Ticket].
func (t Ticket) Contests(origin ID) bool {
	return t.State == TicketOpen || t.Origin == origin || t.ID == origin
}

// ContestsState is [Ticket.Contests] for callers that have the rejected content but not its decision.
func (t Ticket) ContestsState(c *Content) bool {
	overtaken := t.Outcome == OutcomeApprove || c.ReviewedAt.After(t.ClosedAt)
	return t.Rev == c.Rev && (t.State == TicketOpen || c.AppealDenied() || !overtaken)
}
