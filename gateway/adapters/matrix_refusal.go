package adapters

import (
	"cmp"
	"net/http"
	"regexp"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// refuse stops a message, and tells its sender why.
func refuse(c *edge.Call, v *api.Verdict) error {
	reason := v.Reason
	if v.Action == domain.ActionHold.String() {
		reason = withoutPromise(reason)
	}
	message := "Your message was not sent. " + cmp.Or(reason, "This server's rules do not allow it.")
	if v.Appeal != "" {
		message += " You can appeal at " + v.Appeal
	}
	return c.Reply(http.StatusForbidden, struct {
		Code    string `json:"errcode"`
		Message string `json:"error"`
	}{"M_FORBIDDEN", message})
}

var (
	promise = regexp.MustCompile(`(?i)\b(moderators?|a person|staff) (will|has to|reviews?|checks?|approves?)\b|` +
		`\b(a|for|under|pending|awaiting) (review|approval)\b|\bbe (reviewed|checked|approved) (by|first|before)\b|` +
		`\bbefore it is published\b`)
	// clause matches up to the end of a sentence, or to the start of its consequence or explanation.
	clause = regexp.MustCompile(`.+?(?:[.!?]\s+|, so |: |$)`)
)

// withoutPromise removes the announcement of a review from the reason for a hold, because no review can deliver a
// refused message. Rules and moderators word their own reasons, so it has only the text to go by.
func withoutPromise(reason string) string {
	switch (&domain.Decision{Status: domain.Held, Reason: reason}).ReasonCode() {
	case domain.ReasonLockdown:
		return "New accounts cannot send messages for a limited time."
	case domain.ReasonPremoderation:
		return "A moderator has restricted your account."
	}
	if !promise.MatchString(reason) {
		return reason
	}
	var kept []string
	for _, s := range clause.FindAllString(reason, -1) {
		if s = strings.TrimRight(strings.TrimSuffix(s, ", so "), ".!?: "); s != "" && !promise.MatchString(s) {
			first := []rune(s)[0]
			kept = append(kept, strings.ToUpper(string(first))+strings.TrimPrefix(s, string(first))+".")
		}
	}
	return strings.Join(kept, " ")
}
