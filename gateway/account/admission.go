package account

import (
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// invitationCookie carries an invitation across a visit to an identity provider, and into the widget's sign-in window.
const invitationCookie = "invitation"

var (
	errSignUpsClosed   = domain.CodeSignUpsClosed.Errorf("This site does not accept new members.")
	errNeedsInvitation = domain.CodeSignUpsClosed.Errorf("You need an invitation to join this site.")
	errBadInvitation   = domain.CodeSignUpsClosed.Errorf("This invitation is no longer valid. Ask for a new one.")
)

// applicant holds the fields of a sign-up that are not part of the account.
type applicant struct {
	Invitation string `json:"invitation"` // the link, or its token
	Message    string `json:"message"`    // for the moderators who approve sign-ups
	Solution   string `json:"altcha"`

	address string // the normalized email address, if there is one
}

// checkMode refuses a sign-up that the site's mode does not permit. It returns the invitation that the sign-up must
// use, which may be used up, or the zero value.
func (g *Handlers) checkMode(c *edge.Call, token string) (none domain.Invitation, err error) {
	mode := g.SignUpSettings().Mode()
	switch {
	case token == "" && mode == domain.SignUpsClosed:
		return none, errSignUpsClosed
	case token == "" && mode == domain.SignUpsInvitation:
		return none, errNeedsInvitation
	case token == "":
		return none, nil
	}
	invitation, err := g.activeInvitation(c, token)
	switch {
	case err == nil:
		return invitation, nil
	case domain.KindOf(err) != domain.NotFound:
		return none, domain.Wrap("gateway.checkMode", err)
	case mode.Restricted():
		return none, errBadInvitation
	}
	return none, nil
}

// admit applies the sign-up mode to a new account, and uses up its invitation and its solution. purpose is that of the
// challenge, or empty if another system has authenticated the person.
func (g *Handlers) admit(s *edge.Spending, in applicant, purpose string) (a domain.Application, err error) {
	if err := s.Call.RequireCurrentSettings(); err != nil { // sign-ups may have closed
		return a, err
	}

	invitation, err := g.checkMode(s.Call, in.Invitation)
	if err != nil {
		return a, err
	}
	evadesBan, err := s.Call.EvadesReadingBan(in.address)
	if err != nil {
		return a, err
	}
	if purpose != "" {
		solved, err := s.Solve(purpose, in.Solution)
		if err != nil {
			return a, err
		}
		a.Challenge = domain.AnswerOf(solved)
	}
	invited := false
	if !invitation.ID.IsZero() {
		if invited, err = s.Take(domain.Spend{Invitation: invitation.ID}); err != nil {
			return a, err
		}
	}
	a.Permanent = invited || g.Services.Mail == nil // without email, nobody can confirm an address
	switch mode := g.SignUpSettings().Mode(); {
	case invited:
	case mode.Restricted():
		return a, errBadInvitation
	case mode == domain.SignUpsApproval && purpose != edge.ChallengeGuest: // a guest's comments are held instead
		a.NeedsApproval = true
	}

	a.NeedsApproval = a.NeedsApproval || evadesBan
	if a.NeedsApproval {
		a.Message = strings.TrimSpace(in.Message)
	}
	return a, nil
}

// createAccount admits an applicant, and lets create store the account. If that is refused, the
// invitation and the solution can be used again.
func (g *Handlers) createAccount(s *edge.Spending, in applicant, purpose string,
	create func(domain.Application) (domain.User, error)) (u domain.User, err error) {
	a, err := g.admit(s, in, purpose)
	if err == nil {
		u, err = create(a)
	}
	s.RefundAfter(err)
	return u, err
}

// recordSignUp links a new account to the network that it was created from.
func recordSignUp(c *edge.Call, u *domain.User) {
	if !u.ID.IsZero() {
		c.RecordSightings(domain.FirstSpace, c.SightingOf(u.ID))()
	}
}

// Emails per day to one mailbox whose owner may not have asked for them.
const (
	signUpEmailsPerDay    = 3
	requestedEmailsPerDay = 5
)

// mayGreet reports whether a sign-up may cause an email to its address.
func mayGreet(c *edge.Call, email string, challenge domain.Answer) bool {
	return (challenge != domain.No || c.AllowSignUpEmail()) && c.LimitMailbox("sign-up", email, signUpEmailsPerDay)
}

// limitRequestedEmail refuses a member's request for yet another email to an unconfirmed address.
func limitRequestedEmail(c *edge.Call, email string) error {
	if c.AllowRequestedEmail() && c.LimitMailbox("confirmation", email, requestedEmailsPerDay) {
		return nil
	}
	return domain.Errorf(domain.Limited, "Too many confirmation emails were sent. Try again later.")
}

// Challenge responds with a challenge for the purpose in the query.
func (g *Handlers) Challenge(c *edge.Call) error {
	switch purpose, err := c.Query("purpose"); {
	case err != nil:
		return err
	case purpose == "" || purpose == edge.ChallengeSignUp:
		return c.SendChallenge(edge.ChallengeSignUp)
	case purpose == edge.ChallengeNotice:
		return c.SendChallenge(purpose)
	}
	return domain.InvalidField("purpose", "The purpose must be signup or notice.")
}

// GuestChallenge responds to the widget with a challenge for a new guest.
func (g *Handlers) GuestChallenge(c *edge.Call) error { return c.SendChallenge(edge.ChallengeGuest) }
