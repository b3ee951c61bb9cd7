package account

import (
	"log/slog"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

func (g *Handlers) Setup(c *edge.Call) error {
	var in struct {
		newAccount
		Token string `json:"token"`
	}
	if err := c.JSON(&in); err != nil {
		return err
	}
	u, err := g.claimSetup(c, in.Token, in.newAccount)
	if err != nil {
		return err
	}
	return c.Reply(201, UserOf(u, c.At))
}

var errSetup = domain.Errorf(domain.Forbidden,
	"This setup link is no longer valid. The server prints a new link at each start until an operator account exists.")

// setupOpen reports whether token can still create the first operator.
func (g *Handlers) setupOpen(token string) bool {
	return g.Services.Setup.Open(token)
}

// claimSetup creates the first operator and signs them in. Validation errors refer to the sign-up fields.
func (g *Handlers) claimSetup(c *edge.Call, token string, in newAccount) (domain.User, error) {
	if !g.setupOpen(token) {
		g.Audit(c, slog.LevelWarn, "setup refused", domain.ID{})
		return domain.User{}, errSetup
	}
	email, err := g.checkSignUp(c, in, domain.RoleOperator)
	if err != nil {
		return domain.User{}, err
	}
	if in.Name == "" {
		in.Name = "Operator"
	}
	id, err := g.Services.Users.UserID(c.Context(), email, c.At)
	if err != nil {
		return domain.User{}, domain.Wrap("gateway.claimSetup", err)
	}
	hash, err := g.Passwords.hash(c.Context(), in.Password)
	if err != nil {
		return domain.User{}, err
	}
	u, err := g.Services.Setup.Claim(c.Context(), token, domain.SignUp{
		Meta:         c.FreshMeta(),
		ID:           id,
		Email:        email,
		Name:         in.Name,
		PasswordHash: hash,
		Roles:        domain.RoleUser | domain.RoleOperator,
		Verified:     true,
	})
	switch domain.KindOf(err) {
	case domain.OK:
	case domain.Conflict:
		return u, domain.CodeTaken.Field("email", "This email address is already in use.")
	default:
		return u, domain.Wrap("gateway.claimSetup", err)
	}
	g.Audit(c, slog.LevelWarn, "first operator made", u.ID)
	if _, err := g.StartSession(c, domain.Credentials{User: u}); err != nil { // the account exists, so the operator can sign in
		g.Log.Warn("failed to create a session after setup",
			"request", edge.RequestID(c.RequestCtx), "error", err.Error())
	}
	return u, nil
}
