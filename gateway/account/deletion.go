package account

import (
	"context"
	"log/slog"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// deletionProof shows that the caller owns the account. An SSO app's user sends an assertion, or nothing after a recent
// sign-in.
type deletionProof struct {
	ownerProof
	Assertion string `json:"assertion"`
}

// DeleteMe deletes the caller's account.
func (g *Handlers) DeleteMe(c *edge.Call) error {
	var in deletionProof
	if err := c.OptionalJSON(&in); err != nil {
		return err
	}
	if err := g.removeOwnAccount(c, in); err != nil {
		return err
	}
	return replyRemoved(c)
}

// DeleteAppUser deletes the account of the user whom an app's assertion names.
func (g *Handlers) DeleteAppUser(c *edge.Call) error {
	var in struct {
		Assertion string `json:"assertion"`
	}
	if err := c.JSON(&in); err != nil {
		return err
	}
	if in.Assertion == "" {
		return errNoAssertion
	}
	u, err := g.assertedUser(c, in.Assertion)
	if err != nil {
		return err
	}
	if err := g.removeAccount(c, domain.RemoveUser{User: u.ID, SSO: true}, g.Services.Users.RemoveUser); err != nil {
		return err
	}
	return replyRemoved(c)
}

func replyRemoved(c *edge.Call) error {
	return c.Reply(200, struct {
		Message string `json:"message"`
	}{web.RemovedText})
}

// removeOwnAccount deletes the caller's account. A wrong password is an error in the field password.
func (g *Handlers) removeOwnAccount(c *edge.Call, proof deletionProof) error {
	cmd, err := g.proveOwner(c, proof)
	if err == nil {
		err = g.removeAccount(c, cmd, g.Services.Users.RemoveUser)
	}
	if err == nil {
		g.clearBrowserState(c)
	}
	return err
}

// proveOwner checks the proof, and returns the command that deletes the caller's account.
func (g *Handlers) proveOwner(c *edge.Call, proof deletionProof) (domain.RemoveUser, error) {
	bySSO := domain.RemoveUser{User: c.Caller.User, SSO: true}
	switch {
	case proof.Assertion != "" && proof.ownerProof != ownerProof{}:
		return bySSO, errAssertionAlone
	case proof.Assertion != "":
		u, err := g.assertedUser(c, proof.Assertion)
		if domain.KindOf(err) == domain.NotFound || (err == nil && u.ID != c.Caller.User) {
			err = errOtherSubject
		}
		return bySSO, err
	case proof.Password == "" && c.Caller.ByApp():
		us, err := g.Services.Users.Session(c.Context(), c.Caller.User, c.Caller.Session)
		switch {
		case err != nil:
			return bySSO, domain.Wrap("gateway.proveOwner", err)
		case c.At.Sub(us.Session.Proven()).Abs() <= edge.ProofLife:
			return bySSO, nil
		default:
			return bySSO, domain.CodeNotYours.Field("password",
				"Sign in through your app again, then delete the account within 15 minutes.")
		}
	}
	known, err := g.confirmOwner(c, "password", proof.ownerProof)
	return domain.RemoveUser{User: c.Caller.User, PasswordHash: known.PasswordHash}, err
}

// DeleteAccountOf deletes a user's account on behalf of the calling operator, unless it is deleted already. It is
// Conflict for staff and API keys. The same command stores the job that erases the content.
func (g *Handlers) DeleteAccountOf(c *edge.Call, user domain.ID, content domain.ContentErasure) error {
	const op = "gateway.DeleteAccountOf"

	u, err := g.Services.Users.User(c.Context(), user)
	if err != nil || u.Removed {
		return domain.Wrap(op, err)
	}
	if strings.HasSuffix(u.Email, "@key.invalid") {
		return domain.Errorf(domain.Conflict, "This account belongs to an API key. Revoke the key instead.")
	}

	spaces, err := g.Services.Spaces.RolesOf(c.Context(), user)
	if err != nil {
		return domain.Wrap(op, err)
	}
	for space, roles := range spaces {
		if roles.Moderates() {
			return domain.Errorf(domain.Conflict, "This account has a staff role in %s. Remove that role first.", space)
		}
	}

	return g.removeAccount(c, domain.RemoveUser{User: user, Erasure: content},
		func(ctx context.Context, cmd domain.RemoveUser) (domain.User, error) {
			return g.Services.Users.DeleteAccount(ctx, c.Caller.Principal(), cmd)
		})
}

// removeAccount deletes an account by calling remove, and then revokes its tokens and memberships.
func (g *Handlers) removeAccount(c *edge.Call, cmd domain.RemoveUser,
	remove func(context.Context, domain.RemoveUser) (domain.User, error)) error {
	const op = "gateway.removeAccount"
	switch before, err := g.Services.Query.User(c.Context(), cmd.User); {
	case err == nil:
		c.StoreMailboxLink(before.ID, before.Email)
	case domain.KindOf(err) != domain.NotFound: // deleting now could lose a banned account's mailbox link
		return domain.Wrap(op, err)
	}

	cmd.Meta = c.FreshMeta()
	u, err := remove(c.Context(), cmd)
	if err != nil {
		return domain.Wrap(op, err)
	}
	g.Revoke(u.ID, domain.ID{}, c.At)
	g.RoleChanged(u.ID)
	g.Audit(c, slog.LevelWarn, "account removed", u.ID)
	if err := g.leaveSpaces(c, u); err != nil { // the account is deleted regardless, so the request succeeds
		g.Log.Warn("failed to remove a deleted account from its spaces; a background job will do it",
			"user", u.ID, "error", err)
	}
	return nil
}

// leaveSpaces removes a user from every space.
func (g *Handlers) leaveSpaces(c *edge.Call, u domain.User) error {
	spaces, err := g.Services.Spaces.RolesOf(c.Context(), u.ID)
	if err != nil {
		return err
	}
	by := domain.Principal{ID: u.ID, Name: u.Name, Roles: u.Roles}
	for space := range spaces {
		leave := domain.SetMembership{Meta: c.FreshMeta(), By: by, Space: space, User: u.ID}
		if _, err := g.Services.Spaces.SetMembership(c.Context(), leave); err != nil {
			return err
		}
	}
	return nil
}
