package account

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"log/slog"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// ownCredentials returns the caller's credentials. The hash is empty if the account cannot sign in with a password.
func (g *Handlers) ownCredentials(c *edge.Call) (domain.Credentials, error) {
	known, err := g.Services.Users.Credentials(c.Context(), c.Caller.Email)
	if domain.KindOf(err) == domain.NotFound || (err == nil && known.User.ID != c.Caller.User) {
		return domain.Credentials{}, nil
	}
	return known, domain.Wrap("gateway.ownCredentials", err)
}

// confirm is confirmOwner for a request that can carry only a password.
func (g *Handlers) confirm(c *edge.Call, field, password string) (domain.Credentials, error) {
	return g.confirmOwner(c, field, ownerProof{Password: password})
}

// verifyPassword checks the caller's password against the account's hash. A wrong one is an error in the given field.
func (g *Handlers) verifyPassword(c *edge.Call, field, hash, password string) error {
	switch {
	case hash == "" && c.Caller.ByApp():
		return domain.CodeNotYours.Field(field, "This account has no password because it uses single sign-on.")
	case hash == "":
		return domain.CodeNotYours.Field(field, "This account has no password.")
	}
	try, err := g.AttemptInSession(c)
	if err != nil {
		return err
	}
	ok, err := g.Passwords.verify(c.Context(), hash, truncatePassword(password))
	if err != nil {
		return err
	}
	try.Ended(ok)
	if !ok {
		g.Audit(c, slog.LevelWarn, "password not confirmed", c.Caller.User, edge.SessionAttr(c.Caller.Session))
		return domain.CodeNotYours.Field(field, "Incorrect password.")
	}
	return nil
}

// truncatePassword shortens a password that is too long to be valid, which bounds the cost of hashing it.
func truncatePassword(password string) string {
	return password[:min(len(password), 4*domain.MaxPassword+1)]
}

func (g *Handlers) SetPassword(c *edge.Call) error {
	var in struct {
		Current string `json:"current"`
		New     string `json:"new"`
	}
	if err := c.JSON(&in); err != nil {
		return err
	}
	us, refresh, err := g.changePassword(c, in.Current, in.New)
	if err != nil {
		return err
	}
	return g.replyNewSession(c, us, refresh)
}

// replyNewSession responds to a request that has replaced its session: with the user if a cookie was set, and otherwise
// with the new tokens.
func (g *Handlers) replyNewSession(c *edge.Call, us domain.UserSession, refresh refreshToken) error {
	if c.Use != edge.ForAPI {
		return c.Reply(200, UserOf(us.User, c.At))
	}
	view, err := g.tokenResponse(us, refresh)
	return c.Respond(&view, err)
}

// changePassword replaces the password and revokes every session. The caller continues with a new cookie or, for an API
// client, with new tokens, including the returned refresh token. Validation errors refer to the fields "current" and
// "new".
func (g *Handlers) changePassword(c *edge.Call, current, password string) (us domain.UserSession, refresh refreshToken, err error) {
	const op = "gateway.changePassword"
	if err := g.Passwords.check("new", password, c.Caller.Email, c.Caller.Name, g.Site().Name); err != nil {
		return us, refresh, err
	}
	known, err := g.confirm(c, "current", current)
	if err != nil {
		return us, refresh, err
	}
	hash, err := g.Passwords.hash(c.Context(), password)
	if err != nil {
		return us, refresh, err
	}
	start := g.Starting(c, known)
	if c.Use == edge.ForAPI {
		start, refresh = g.newClientSession(c, known)
	}
	start.Parent = c.Caller.Session
	us, err = g.Services.Users.SetPassword(c.Context(), domain.SetPassword{
		Meta:    c.FreshMeta(),
		User:    c.Caller.User,
		Old:     known.PasswordHash,
		New:     hash,
		Session: start,
	})
	if err != nil {
		return us, refresh, domain.Wrap(op, err)
	}
	g.Revoke(c.Caller.User, c.Caller.Session, c.At)
	g.Revoke(c.Caller.User, domain.ID{}, c.At.Add(-time.Millisecond)) // immediate on this node; events revoke newer sessions
	g.sendSecurityEmail(c, us.User, passwordMail)
	g.Audit(c, slog.LevelWarn, "password changed", c.Caller.User, edge.SessionAttr(us.Session.ID))
	if c.Use != edge.ForAPI {
		err = g.SetSessionCookie(c, us)
	}
	return us, refresh, err
}

func (g *Handlers) PatchMe(c *edge.Call) error {
	var in struct {
		Name string `json:"name"`
	}
	if err := c.JSON(&in); err != nil {
		return err
	}
	meta, err := c.Meta()
	if err != nil {
		return err
	}
	u, err := g.rename(c, meta, in.Name)
	if err != nil {
		return err
	}
	return c.Reply(200, UserOf(u, c.At))
}

// rename changes the caller's display name, which appears on all their content. If the rules require human review, the
// returned user still has the old name, and the new name is pending in Wish.
func (g *Handlers) rename(c *edge.Call, meta domain.Meta, name string) (domain.User, error) {
	const op = "gateway.rename"
	u, err := g.Services.Users.User(c.Context(), c.Caller.User)
	if err != nil {
		return u, domain.Wrap(op, err)
	}
	if u.Name != name {
		if err := g.checkName(c.Context(), u.ID, u.Roles, name); err != nil {
			return u, err
		}
		why, err := g.judgeName(c, u, name)
		if err != nil {
			return u, err
		}
		if why != "" {
			return g.requestNameReview(c, u, name, why)
		}
	}
	u, err = g.Services.Users.SetName(c.Context(), domain.SetName{Meta: meta, User: c.Caller.User, Name: name})
	if err != nil {
		return u, domain.Wrap(op, err)
	}
	g.RoleChanged(u.ID)
	return u, nil
}

func (g *Handlers) DisableUser(c *edge.Call) error {
	return g.setDisabled(c, domain.SetDisabled{Disabled: true})
}

func (g *Handlers) EnableUser(c *edge.Call) error {
	return g.setDisabled(c, domain.SetDisabled{})
}

// setDisabled implements the routes that disable and enable an account.
func (g *Handlers) setDisabled(c *edge.Call, cmd domain.SetDisabled) (err error) {
	if cmd.User, cmd.Meta, err = c.Command(nil); err != nil {
		return err
	}
	u, err := g.Disable(c, cmd)
	if err != nil {
		return err
	}
	return c.Reply(200, struct {
		api.User
		Disabled bool `json:"disabled"` // present even when false
	}{UserOf(u, c.At), u.Disabled})
}

// Disable disables or enables an account on behalf of the caller.
func (g *Handlers) Disable(c *edge.Call, cmd domain.SetDisabled) (domain.User, error) {
	cmd.By = c.Caller.Principal()
	u, err := g.Services.Users.SetDisabled(c.Context(), cmd)
	if err != nil {
		return u, domain.Wrap("gateway.disable", err)
	}
	event := "account enabled"
	if u.Disabled {
		event = "account disabled"
		g.Revoke(u.ID, domain.ID{}, c.At)
	}
	g.RoleChanged(u.ID)
	g.Audit(c, slog.LevelWarn, event, u.ID, slog.String("by", c.Caller.User.String()))
	return u, nil
}

// NewPasswordLink creates a password reset link that an operator can pass on to the user.
func (g *Handlers) NewPasswordLink(c *edge.Call, user domain.ID) (api.PasswordLink, error) {
	text, hash := newLinkToken(user)
	_, err := g.Services.Users.StartHandover(c.Context(), domain.StartHandover{
		Meta:  c.FreshMeta(),
		By:    c.Caller.Principal(),
		User:  user,
		Token: hash,
	})
	if err != nil {
		return api.PasswordLink{}, domain.Wrap("gateway.newPasswordLink", err)
	}
	g.Audit(c, slog.LevelWarn, "password link made", user, slog.String("by", c.Caller.User.String()))
	return api.PasswordLink{Link: g.link(resetPath, text), ExpiresAt: c.At.Add(domain.HandoverLife)}, nil
}

// linkTokenSize is the decoded size of the base64url token in an emailed link: the user ID (16 bytes), which selects
// the shard, and 32 unpredictable bytes. The users service stores the token's SHA-256.
const linkTokenSize = 16 + 32

func newLinkToken(user domain.ID) (text string, hash []byte) {
	raw := make([]byte, linkTokenSize)
	copy(raw, user[:])
	rand.Read(raw[16:]) // never fails
	return encodeLinkToken(raw)
}

func encodeLinkToken(raw []byte) (text string, hash []byte) {
	sum := sha256.Sum256(raw)
	return base64.RawURLEncoding.EncodeToString(raw), sum[:]
}

var errLinkCut = domain.CodeLinkOver.Field("token", "This link is incomplete. Open it again from the email.")

// parseLinkToken returns the user and the hash of a token, or Invalid if it is malformed. Only the users service can
// tell whether the token is valid.
func parseLinkToken(text string) (user domain.ID, hash []byte, err error) {
	raw, err := base64.RawURLEncoding.Strict().DecodeString(text[:min(len(text), 2*linkTokenSize)])
	if err != nil || len(raw) != linkTokenSize {
		return user, nil, errLinkCut
	}
	copy(user[:], raw)
	if user.Slot() >= domain.Slots {
		return domain.ID{}, nil, errLinkCut
	}
	sum := sha256.Sum256(raw)
	return user, sum[:], nil
}
