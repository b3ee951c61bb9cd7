package mail

import (
	"errors"
	"regexp"

	smtp "github.com/wneessen/go-mail"
)

// A scope is what a failure concerns, according to the server's reply. Servers check the client, the sender and the
// quota as late as RCPT or the end of the text, and word their replies freely. An unrecognized reply is therefore never
// blamed on the email.
type scope int

const (
	scopeUnknown   scope = iota
	scopeServer          // the connection, the sender or the volume
	scopeRelay           // the recipient's domain, or every domain but the server's own
	scopeMailbox         // the mailbox does not exist, is full, or greylists
	scopeRecipient       // the recipient, without a reason; Postfix also refuses unauthenticated clients this way
	scopeContent         // the message's text or size
)

// The enhanced status codes are those of RFC 3463.
var (
	relayReply  = regexp.MustCompile(`(?i)\brelay(ing|\s+(access|not|denied))`)
	serverReply = regexp.MustCompile(`(?i)\bauth(enticat\w+)?\b|\bsender\b|` +
		`\bclient host\b|\bhelo\b|(sending|submission|daily|hourly|monthly|rate) ?(quota|limit)|` +
		`\bper (minute|hour|day|month)|\b[45]\d\d[ -]"?[45]\.(3\.[125]|4\.5)\b|: 421[ -]`)
	mailboxReply = regexp.MustCompile(`(?i)\b[45]\d\d[ -]"?[45]\.(1\.([12346]|10)|2\.[0-4])\b|gr[ae]ylist|` +
		`(unknown|no such|invalid) (user|mailbox|recipient)|unroute?able address|` +
		`(user|mailbox|recipient) (is )?(unknown|not found|does not exist)|mailbox (is )?(full|over quota|disabled)`)
	sizeReply    = regexp.MustCompile(`(?i)\b5\d\d[ -]"?5\.(2\.3|3\.4)\b|message (size|(is )?too (big|large))`)
	contentReply = regexp.MustCompile(`(?i)\b5\d\d[ -]"?5\.6\.\d|\b(spam|virus|malware|phishing|content)\b`)
	// accountHint casts doubt on a reply that mentions the recipient or the content.
	accountHint = regexp.MustCompile(`(?i)quota|limit|exceed|too (many|much)|\b(account|activity|suspended|ip)\b|` +
		`\b[45]\d\d[ -]"?[45]\.3\.0`)
	recipientReply = regexp.MustCompile(`(?i)\b(recipient|mailbox)\b`)
)

// RelayRefused reports whether the cause of a failure is a refusal to relay email to another domain.
func RelayRefused(cause string) bool { return relayReply.MatchString(cause) }

// classify returns the scope of a failure after the login, and whether the reply's code is permanent.
func classify(err error, reply string) (_ scope, permanent bool) {
	sent, ok := errors.AsType[*smtp.SendError](err)
	if !ok || sent.ErrorCode() == 0 {
		return scopeServer, false
	}

	permanent = sent.ErrorCode() >= 500
	atRecipient := sent.Reason == smtp.ErrSMTPRcptTo
	afterText := sent.Reason == smtp.ErrSMTPDataClose
	switch {
	case (!atRecipient && !afterText) || serverReply.MatchString(reply):
		return scopeServer, permanent
	case RelayRefused(reply):
		return scopeRelay, permanent
	case atRecipient && mailboxReply.MatchString(reply):
		return scopeMailbox, permanent
	case afterText && sizeReply.MatchString(reply):
		return scopeContent, permanent
	case accountHint.MatchString(reply):
		return scopeUnknown, permanent
	case afterText && contentReply.MatchString(reply):
		return scopeContent, permanent
	case atRecipient && (!permanent || recipientReply.MatchString(reply)):
		return scopeRecipient, permanent
	}
	return scopeUnknown, permanent
}
