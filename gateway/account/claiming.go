package account

import (
	"context"
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// An import creates accounts that nobody can sign in to. Their owners claim them with a password reset link, so a
// password is only ever chosen by someone who can read the mailbox.

const claimText = "This address already has an account from earlier comments. " +
	"We sent you a link to choose its password."

var errClaimNeedsOperator = domain.CodeTaken.Field("email",
	"This address already has an account from earlier comments. "+
		"To claim it, ask the site operator for a password reset link.")

var errAddressUnclaimed = domain.CodeTaken.Field("email",
	"This address already has an account from earlier comments. To claim it, sign out and reset its password.")

// claimMethod says how the account of an address can be claimed.
type claimMethod int

const (
	nothingToClaim claimMethod = iota
	claimByEmail
	claimByInvitation // by email with an invitation, and otherwise like claimByOperator
	claimByOperator   // with a link that an operator creates
)

// isUnclaimed reports whether an account has no way to sign in. Its address does not tell: an import keeps real
// addresses, and an account that is claimed with an operator's link keeps its placeholder.
func (g *Handlers) isUnclaimed(ctx context.Context, u *domain.User) (bool, error) {
	isAPIKey := strings.HasSuffix(u.Email, "@key.invalid")
	if u.Guest || isAPIKey {
		return false, nil
	}

	origin, err := g.Services.AccountRestorer.AccountOrigin(ctx, u.ID)
	if err != nil {
		return false, domain.Wrap("gateway.isUnclaimed", err)
	}
	return !origin.Claimed, nil
}

// claimMethodOf returns how the account of a normalized address can be claimed.
func (g *Handlers) claimMethodOf(ctx context.Context, email string) (claimMethod, error) {
	const op = "gateway.claimMethodOf"
	known, err := g.Services.Users.Credentials(ctx, email)
	if domain.KindOf(err) == domain.NotFound {
		return nothingToClaim, nil
	}
	if err != nil {
		return nothingToClaim, domain.Wrap(op, err)
	}
	if known.PasswordHash != "" || known.User.Disabled || !HasMailbox(email) {
		return nothingToClaim, nil
	}

	unclaimed, err := g.isUnclaimed(ctx, &known.User)
	if err != nil || !unclaimed {
		return nothingToClaim, err
	}

	admitted, err := g.isAdmitted(ctx, &known.User)
	if err != nil || !g.CanMail() {
		return claimByOperator, domain.Wrap(op, err)
	}
	if !admitted {
		return claimByInvitation, nil
	}
	return claimByEmail, nil
}

// isAdmitted reports whether the sign-up mode lets the owner of an unclaimed account in. An import also creates
// accounts for the authors of spam, who must not bypass a restriction.
func (g *Handlers) isAdmitted(ctx context.Context, u *domain.User) (bool, error) {
	if err := g.CheckSiteConfirmed(); err != nil {
		return false, err
	}
	if g.SignUpSettings().Mode() == domain.SignUpsOpen || u.Verified || u.Roles.Moderates() {
		return true, nil
	}

	published, err := g.hasContent(ctx, u.ID, domain.Approved)
	if err != nil || published {
		return published, err
	}

	// A member of another ticketing server may never have written anything.
	origin, err := g.Services.AccountRestorer.AccountOrigin(ctx, u.ID)
	if err != nil || origin.Source.IsZero() {
		return false, err
	}

	wrote, err := g.hasContent(ctx, u.ID, 0)
	return !wrote, err
}

// hasContent reports whether an author has a post or a comment with a status. Zero matches every status.
func (g *Handlers) hasContent(ctx context.Context, author domain.ID, status domain.Status) (bool, error) {
	comments, err := g.Services.Query.OwnComments(ctx, author, status, domain.Page{Limit: 1})
	if err != nil || len(comments.Comments) > 0 {
		return err == nil, err
	}

	posts, err := g.Services.Query.OwnPosts(ctx, author, status, domain.Page{Limit: 1})
	return len(posts.Posts) > 0, err
}

// addressTaken returns the error for a change to an address that another account has.
func (g *Handlers) addressTaken(ctx context.Context, email string) error {
	switch method, err := g.claimMethodOf(ctx, email); {
	case err != nil:
		return err
	case method == claimByEmail:
		return errAddressUnclaimed
	case method != nothingToClaim:
		return errClaimNeedsOperator
	}
	return domain.CodeTaken.Field("email", "This email address is already in use.")
}

// startClaim emails the link to an unclaimed account, if the address of a sign-up has one. It does nothing in strict
// mode, where the email about a taken address has the link. If the sign-up is refused, every address is charged for a
// link, so that the rate limit does not reveal which ones have an account.
func (g *Handlers) startClaim(c *edge.Call, address string, invitation domain.ID,
	refused, strict bool) (started bool, err error) {
	email, invalid := NormalizeEmail(address)
	if invalid != nil || strict {
		return false, nil
	}

	method, err := g.claimMethodOf(c.Context(), email)
	switch {
	case err != nil:
		return false, err
	case method != claimByEmail && refused && g.CanMail():
		return false, g.LimitReset(c, email)
	case method == nothingToClaim:
		return false, nil
	case method == claimByInvitation && !invitation.IsZero():
		err = g.claimWithInvitation(c, email, invitation)
		return err == nil, err
	case method != claimByEmail:
		return false, errClaimNeedsOperator
	}

	err = g.requestReset(c, email)
	return err == nil, err
}

// invitedWord, in the words of a queued email, means that its request has used an invitation.
const invitedWord = "INVITED"

// claimWithInvitation takes one use of an invitation for an address, and emails the link to its unclaimed account.
func (g *Handlers) claimWithInvitation(c *edge.Call, email string, invitation domain.ID) error {
	holder := domain.DerivedCommandID("claim", invitation[:], []byte(g.Names.Of(email))) // asking again takes no use
	spending := edge.Spending{Call: c, Meta: domain.Meta{ID: holder}}
	invited, err := spending.Take(domain.Spend{Invitation: invitation})
	if err != nil {
		return err
	}
	if !invited {
		return errBadInvitation
	}

	err = g.requestReset(c, email, invitedWord, "")
	spending.RefundAfter(err)
	return err
}

// claimMethodFor returns claimByEmail if a queued email is sent with the text of claimMail, and claimByOperator if it
// is dropped. Deciding that at send time keeps the account's state out of the response to the request.
func (g *Handlers) claimMethodFor(ctx context.Context, m *domain.Mail) (claimMethod, error) {
	if m.Kind != resetMail && m.Kind != takenMail {
		return nothingToClaim, nil
	}

	method, err := g.claimMethodOf(ctx, m.To)
	switch {
	case method != claimByInvitation:
		return method, err
	case slices.Contains(m.Words, invitedWord):
		return claimByEmail, nil
	}
	return claimByOperator, nil
}

// isClaimLink reports whether a password reset token belongs to an unclaimed account. It only selects the wording, so
// an error counts as false.
func (g *Handlers) isClaimLink(c *edge.Call, token string) bool {
	user, proof, err := parseLinkToken(token)
	if err != nil {
		return false
	}

	u, err := g.Services.Users.Proven(c.Context(), user, proof)
	if err != nil {
		return false
	}

	unclaimed, _ := g.isUnclaimed(c.Context(), &u)
	return unclaimed
}

// signUpEmailedText returns the response to a sign-up that continues in the mailbox.
func (g *Handlers) signUpEmailedText() string {
	if g.HidesAddresses() {
		return checkMailText
	}
	return claimText
}
