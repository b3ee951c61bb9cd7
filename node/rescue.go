package node

import (
	"context"
	"crypto/rand"

	"ticketing/domain"
	"ticketing/gateway"
	"ticketing/gateway/account"
)

// Rescued says what [Node.Rescue] has changed.
type Rescued struct {
	User         domain.User
	FactorsReset bool
	PasswordSet  bool
}

// serverAdministrator stands for someone who has access to the data directory, and no account.
func serverAdministrator() domain.Principal {
	return domain.Principal{Name: "Server administrator", Roles: domain.RoleOperator}
}

// Rescue gives an account back to its owner. It needs no session, only access to the data directory. It removes the
// second factors and, unless password is empty, sets a new password. All sessions end, and the owner is emailed. It is
// Conflict if there is nothing to change, or if the account would be left without a way to sign in.
func (n *Node) Rescue(ctx context.Context, email, password string) (r Rescued, err error) {
	if email, err = gateway.NormalizeEmail(email); err != nil {
		return r, err
	}
	known, err := n.users.Credentials(ctx, email)
	if err != nil {
		return r, err
	}
	r.User = known.User
	if password == "" && known.PasswordHash == "" && known.User.Methods.MultiFactor() &&
		!known.User.Methods.Has(domain.AuthOIDC) {
		return r, domain.Errorf(domain.Conflict,
			"This account has no password, so it could not sign in without its passkeys. Add --new-password.")
	}
	by := serverAdministrator()
	if password != "" { // first, so that a weak password changes nothing
		if err := n.replacePassword(ctx, by, known.User, password); err != nil {
			return r, err
		}
		r.PasswordSet = true
	}
	if known.User.Methods.MultiFactor() {
		if r.User, err = n.users.ResetFactors(ctx, domain.ResetFactors{By: by, User: known.User.ID}); err != nil {
			return r, err
		}
		r.FactorsReset = true
	} else if !r.PasswordSet {
		return r, domain.Errorf(domain.Conflict, "Two-factor authentication is not turned on for this account.")
	}
	if n.mail != nil && account.HasMailbox(email) {
		err = n.users.KeepMail(ctx, domain.KeepMail{Mail: account.RescueEmail(r.User, n.opts.Now())})
	}
	return r, err
}

// replacePassword creates an operator's reset link and uses it at once, so the account's history records the change.
func (n *Node) replacePassword(ctx context.Context, by domain.Principal, u domain.User, password string) error {
	if err := gateway.CheckPassword(password, u.Email, n.cfg.PasswordMin); err != nil {
		return err
	}
	token := []byte(rand.Text())
	if _, err := n.users.StartHandover(ctx, domain.StartHandover{By: by, User: u.ID, Token: token}); err != nil {
		return err
	}
	_, err := n.users.ResetPassword(ctx,
		domain.ResetPassword{User: u.ID, Token: token, PasswordHash: gateway.HashPassword(password)})
	return err
}
