package edge

import (
	"time"

	"ticketing/domain"
)

// Emails to unconfirmed addresses are limited per node unless a challenge was solved. Each cause has its own budget, so
// that a script which exhausts one does not stop the others.
const (
	unsolvedEmailsPerHour = 30
	memberEmailsPerHour   = 10 // per account
)

// attemptsPerInvitationUse leaves room for forms that are refused, and bounds the passwords that a link gets hashed.
const attemptsPerInvitationUse = 5

// allowHourly charges one request to a named budget, and reports whether it had any left.
func (c *Call) allowHourly(budget string, perHour int) bool {
	l := c.Edge.limits
	return l.take(l.accountKey(keyed, budget), quota{budget, float64(perHour) * l.scale, time.Hour}) == 0
}

// LimitUnsolvedEmail reports whether a legal notice without a solved challenge may get a receipt.
func (c *Call) LimitUnsolvedEmail() bool {
	return c.allowHourly("receipts", unsolvedEmailsPerHour)
}

// AllowSignUpEmail reports whether a sign-up without a solved challenge may cause an email.
func (c *Call) AllowSignUpEmail() bool {
	return c.allowHourly("sign-up emails", unsolvedEmailsPerHour)
}

// AllowRequestedEmail reports whether the caller may have another confirmation email sent. The accounts that a script
// could have created share one budget.
func (c *Call) AllowRequestedEmail() bool {
	if !c.Caller.Verified && c.Caller.Challenge == domain.No {
		return c.allowHourly("requested emails", unsolvedEmailsPerHour)
	}
	return c.allowHourly("emails of "+c.Caller.User.String(), memberEmailsPerHour)
}

// AllowInvitedSignUp charges an attempt to sign up to an invitation, and reports whether it had any left.
func (c *Call) AllowInvitedSignUp(i *domain.Invitation) bool {
	return c.allowHourly("invitation "+i.ID.String(), attemptsPerInvitationUse*i.MaxUses)
}
