package account

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/binary"
	"log/slog"
	"strings"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// UserOf returns the API representation of an account for its owner and for operators.
func UserOf(u domain.User, now time.Time) api.User {
	return api.User{
		ID:             u.ID,
		Email:          u.Email,
		Name:           u.Name,
		Roles:          u.Roles.Names(),
		CreatedAt:      u.CreatedAt.UTC(),
		Verified:       u.Verified,
		Suspension:     SuspensionOf(&u, now),
		WantedName:     u.Wish.Name,
		Handle:         u.Handle,
		Bio:            u.Bio,
		Picture:        u.Picture,
		PendingPicture: u.PendingPicture.Upload,
		PendingBio:     u.BioReview.Pending,
		Approval:       u.SignUpReview.State,
	}
}

// SuspensionOf returns a user's active suspension, or nil.
func SuspensionOf(u *domain.User, now time.Time) *api.Suspension {
	if !u.Suspension.Active(now) {
		return nil
	}
	return &api.Suspension{Until: u.Suspension.Until.UTC(), Reason: u.Suspension.Reason}
}

// self returns the caller's account, with the identity and the roles of their token. If the users service does not
// respond, the profile comes from the read model.
func (g *Handlers) self(c *edge.Call) api.User {
	id := c.Caller
	u, err := g.Services.Users.User(c.Context(), id.User)
	if err != nil {
		u, _ = g.Services.Query.User(context.WithoutCancel(c.Context()), id.User) // the token has the required fields
	}
	out := UserOf(u, c.At)
	out.ID = id.User
	out.Email = id.Email
	out.Name = id.Name
	out.Handle = id.Handle
	out.Roles = id.Roles.Names()
	out.Verified = id.Verified
	out.CreatedAt = id.User.Time()
	return out
}

type credentials struct {
	Email    string `json:"email"`
	Password string `json:"password"`
}

// newAccount is a sign-up request, from JSON or from a form.
type newAccount struct {
	credentials
	applicant
	Name   string `json:"name"`
	Handle string `json:"handle"`
	Tokens bool   `json:"tokens"` // return API tokens instead of setting a cookie
}

func (g *Handlers) SignUp(c *edge.Call) error {
	var in newAccount
	if err := c.JSON(&in); err != nil {
		return err
	}
	if !in.Tokens {
		if err := g.CheckToken(c); err != nil {
			return err
		}
	}
	known, err := g.register(c, in)
	if err != nil {
		return err
	}
	if known.User.ID.IsZero() {
		return c.Reply(202, struct {
			Message string `json:"message"`
		}{g.signUpEmailedText()})
	}
	if in.Tokens {
		return g.replyWithTokens(c, known)
	}
	return c.Reply(201, UserOf(known.User, c.At))
}

// checkMailText is the only response to a sign-up in strict mode.
const checkMailText = "Check your email. We sent a link to this address."

// register creates an account, and starts a session unless the caller wants tokens. In strict mode, the result does not
// reveal whether the address was free: the user is zero, and the mailbox's owner gets an email in both cases.
// A private forum is strict to everyone without an invitation.
// The user is also zero if the address has an unclaimed account, whose owner gets a link to choose the password.
func (g *Handlers) register(c *edge.Call, in newAccount) (domain.Credentials, error) {
	const op = "gateway.register"
	if !g.PasswordSignIn() {
		return domain.Credentials{}, errPasswordSignUp
	}

	// An imported author gets their link in every mode, but a refusal says nothing about the address or the name.
	invitation, refusal := g.checkMode(c, in.Invitation)
	discreet := g.Config.SignUpStrict || (g.HidesAddresses() && invitation.Uses >= invitation.MaxUses)
	claiming, err := g.startClaim(c, in.Email, invitation.ID, refusal != nil, discreet)
	if refusal != nil {
		return domain.Credentials{}, refusal
	}
	if claiming || err != nil {
		return domain.Credentials{}, err
	}

	email, err := g.checkSignUp(c, in, domain.RoleUser)
	if err != nil {
		return domain.Credentials{}, err
	}
	id, err := g.Services.Users.UserID(c.Context(), email, c.At)
	if err != nil {
		return domain.Credentials{}, domain.Wrap(op, err)
	}
	name := in.Name
	why := ""
	if name != "" {
		if why, err = g.judgeName(c, domain.User{ID: id, Roles: domain.RoleUser}, name); err != nil {
			return domain.Credentials{}, err
		}
	}
	if name == "" || why != "" {
		name = domain.PlainName(id)
	}
	meta, err := g.secretMeta(c, email)
	if err != nil {
		return domain.Credentials{}, err
	}
	// Hash before checking whether the address is taken, so that the response time does not reveal it.
	hash, err := g.Passwords.hash(c.Context(), in.Password)
	if err != nil {
		return domain.Credentials{}, err
	}
	cmd := domain.SignUp{
		Meta:         meta,
		ID:           id,
		Email:        email,
		Name:         name,
		PasswordHash: hash,
		Roles:        domain.RoleUser,
		Discreet:     discreet,
		Handle:       in.Handle,
		Language:     g.LanguageOf(c),
	}
	in.address = email
	u, err := g.createAccount(&edge.Spending{Call: c, Meta: meta}, in.applicant, edge.ChallengeSignUp,
		func(a domain.Application) (domain.User, error) {
			cmd.Application = a
			return g.Services.Users.SignUp(c.Context(), cmd)
		})
	if domain.KindOf(err) == domain.Conflict {
		return domain.Credentials{}, domain.CodeTaken.Field("email", "This email address is already in use.")
	} else if err != nil {
		return domain.Credentials{}, domain.Wrap(op, err)
	}
	recordSignUp(c, &u)

	if err := g.sendSignUpEmail(c, email, u, cmd.Application.Challenge, invitation); err != nil {
		return domain.Credentials{}, err
	}

	if why != "" && !u.ID.IsZero() {
		if wished, err := g.requestNameReview(c, u, in.Name, why); err == nil {
			u = wished
		} else { // the account exists, and its owner can choose a name again
			g.Log.Warn("failed to submit a display name for review",
				"request", edge.RequestID(c.RequestCtx), "error", err.Error())
		}
	}
	if discreet {
		c.OmitPosition()
		return domain.Credentials{}, nil
	}
	known := domain.Credentials{User: u, PasswordHash: hash}
	if !meta.Fresh {
		known.PasswordHash = g.repeatedSignUpHash(c, known, in.Password)
	}
	if in.Tokens {
		return known, nil
	}
	if _, err := g.StartSession(c, known); err != nil { // the account exists, so the user can sign in
		g.Log.Warn("failed to create a session after sign-up",
			"request", edge.RequestID(c.RequestCtx), "error", err.Error())
	}
	return known, nil
}

// repeatedSignUpHash returns the hash with which a sign-up that has an idempotency key starts its session. The request
// may be a retry, whose own hash has another salt. That hash starts no session, so it is returned unless the password
// is still the account's.
func (g *Handlers) repeatedSignUpHash(c *edge.Call, sent domain.Credentials, password string) string {
	stored, err := g.Services.Users.Credentials(c.Context(), sent.User.Email)
	if err == nil && stored.PasswordHash != sent.PasswordHash {
		if ok, _ := g.Passwords.verify(c.Context(), stored.PasswordHash, password); ok {
			return stored.PasswordHash
		}
	}
	return sent.PasswordHash
}

// sendSignUpEmail emails a new user the confirmation link. If u is zero, it tells the owner of a taken address about
// the attempt.
func (g *Handlers) sendSignUpEmail(c *edge.Call, email string, u domain.User, challenge domain.Answer,
	invitation domain.Invitation) error {
	var words []string
	if invitation.Uses < invitation.MaxUses {
		challenge = domain.Yes // its uses limit the emails
		words = []string{invitedWord, ""}
	}

	mails := g.CanMail() && mayGreet(c, email, challenge)
	if u.ID.IsZero() {
		g.Audit(c, slog.LevelInfo, "sign-up with a taken address", domain.ID{}, slog.String("account", g.Names.Of(email)))
		if mails {
			return g.queueEmail(c, domain.Mail{
				Kind:     takenMail,
				To:       email,
				Words:    words,
				Until:    c.At.Add(domain.MailLife),
				Language: g.LanguageOf(c),
			})
		}
		return nil
	}
	g.Audit(c, slog.LevelInfo, "signed up", u.ID)
	if mails {
		return g.sendVerification(c, u.ID, u.Email)
	}
	return nil
}

// checkSignUp returns the normalized email address, and all validation errors of a sign-up at once.
func (g *Handlers) checkSignUp(c *edge.Call, in newAccount, roles domain.Roles) (string, error) {
	var f domain.Fields
	add := func(err error) {
		if e, ok := err.(*domain.Error); ok {
			f = append(f, e.Fields...)
		}
	}
	normal, err := g.checkNewAddress(in.Email)
	add(err)
	add(domain.Application{Message: strings.TrimSpace(in.Message)}.Check())
	add(g.Passwords.check("password", in.Password, normal, in.Name, g.Site().Name))
	if in.Name != "" {
		if err := g.checkName(c.Context(), domain.ID{}, roles, in.Name); domain.KindOf(err) == domain.Invalid {
			add(err)
		} else if err != nil {
			return "", err
		}
	}
	if in.Handle != "" {
		account := domain.User{ID: domain.NewID(0, c.At, edge.Entropy()), Roles: roles}
		if err := g.checkHandle(c, account, in.Handle); domain.KindOf(err) == domain.Invalid {
			add(err)
		} else if err != nil {
			return "", err
		}
	}
	return normal, f.Err()
}

// secretMeta replaces [edge.Call.Meta] for requests that contain a secret. It uses a keyed hash of the body, so that
// the stored hash reveals nothing about the secret, and it scopes the idempotency key to email.
func (g *Handlers) secretMeta(c *edge.Call, email string) (domain.Meta, error) {
	key, err := c.IdempotencyKey()
	if err != nil || key == "" {
		return c.FreshMeta(), err
	}
	mac := hmac.New(sha256.New, g.Cursors.Key)
	mac.Write([]byte("idempotency\x00"))
	mac.Write(c.IdempotentBody())
	return domain.Meta{
		ID:   domain.KeyCommandID(domain.ID{}, "POST "+c.Route.Pattern+"\x00"+email, key),
		Body: binary.BigEndian.Uint64(mac.Sum(nil)),
		At:   c.At,
	}, nil
}

// errWrongCredentials does not reveal whether the address or the password is wrong.
var errWrongCredentials = domain.CodeWrongPassword.Errorf("Incorrect email address or password.")

// verifyCredentials checks an email address and a password. An unknown address and a wrong password cost the same
// hashing work, and return the same error.
func (g *Handlers) verifyCredentials(c *edge.Call, in credentials) (domain.Credentials, error) {
	const op = "gateway.verifyCredentials"
	var known domain.Credentials
	email, err := NormalizeEmail(in.Email)
	if err == nil {
		known, err = g.Services.Users.Credentials(c.Context(), email)
		if err != nil && domain.KindOf(err) != domain.NotFound {
			return known, domain.Wrap(op, err)
		}
	}
	try, err := g.Attempt(c, email)
	if err != nil {
		return domain.Credentials{}, err
	}
	ok, err := g.Passwords.verify(c.Context(), known.PasswordHash, truncatePassword(in.Password))
	if err != nil {
		return domain.Credentials{}, err
	}
	// In strict mode, an unverified account must be indistinguishable from a missing one. An attacker could have
	// created it to learn whether the address was free.
	hidden := g.Config.SignUpStrict || (known.User.Discreet && g.HidesAddresses())
	ok = ok && (!hidden || known.User.Verified) && g.mayUsePassword(c, &known.User)
	try.Ended(ok)
	if !ok {
		g.Audit(c, slog.LevelWarn, "sign-in failed", known.User.ID, slog.String("account", g.Names.Of(email)))
		if !g.PasswordSignIn() {
			return domain.Credentials{}, errPasswordsOff
		}
		return domain.Credentials{}, errWrongCredentials
	}
	if known.User.Disabled {
		g.Audit(c, slog.LevelWarn, "sign-in to a disabled account", known.User.ID)
		return domain.Credentials{}, domain.CodeAccountDisabled.Errorf(
			"This account has been disabled. Contact the site operator.")
	}
	return known, nil
}

// signInRequest is the body of the API routes that sign in with a password.
type signInRequest struct {
	credentials
	Code string `json:"code"` // TOTP or recovery code
}

func (g *Handlers) SignIn(c *edge.Call) error {
	var in signInRequest
	if err := c.JSON(&in); err != nil {
		return err
	}
	known, err := g.verifyCredentials(c, in.credentials)
	if err != nil {
		return err
	}
	us, err := g.OpenSession(c, SignInAttempt{Known: known, Code: in.Code})
	if err != nil {
		return err
	}
	return c.Reply(200, UserOf(us.User, c.At))
}

func (g *Handlers) SignOut(c *edge.Call) error {
	if err := g.endCurrentSession(c); err != nil {
		return err
	}
	return c.Reply(200, struct{}{})
}

// endCurrentSession revokes the request's session, if any, and clears the browser's state.
func (g *Handlers) endCurrentSession(c *edge.Call) error {
	if c.Caller != nil {
		if err := g.TerminateSession(c, c.Caller); err != nil {
			return err
		}
		g.Audit(c, slog.LevelInfo, "signed out", c.Caller.User, edge.SessionAttr(c.Caller.Session))
	}
	g.clearBrowserState(c)
	return nil
}

func (g *Handlers) Me(c *edge.Call) error {
	u := g.self(c)
	u.StaffRightsWithheld = c.StaffRightsWithheld()
	return c.Reply(200, u)
}

func (g *Handlers) SetRoles(c *edge.Call) error {
	id, err := c.ID("id")
	if err != nil {
		return err
	}
	var in struct {
		Roles []string `json:"roles"`
	}
	if err := c.JSON(&in); err != nil {
		return err
	}
	if in.Roles == nil { // an omitted field must not remove all roles
		return domain.InvalidField("roles",
			"Provide the user's complete list of roles. An empty list leaves only the user role.")
	}
	roles, err := domain.ParseRoles(in.Roles)
	if err != nil {
		return err
	}
	meta, err := c.Meta()
	if err != nil {
		return err
	}
	u, err := g.GiveRoles(c, domain.SetRoles{Meta: meta, User: id, Roles: roles})
	if err != nil {
		return err
	}
	return c.Reply(200, UserOf(u, c.At))
}

// GiveRoles replaces a user's roles on behalf of the caller.
func (g *Handlers) GiveRoles(c *edge.Call, cmd domain.SetRoles) (domain.User, error) {
	const op = "gateway.giveRoles"
	cmd.By = c.Caller.Principal()
	before, err := g.Services.Users.User(c.Context(), cmd.User)
	if err != nil {
		return before, domain.Wrap(op, err)
	}
	u, err := g.Services.Users.SetRoles(c.Context(), cmd)
	if err != nil {
		return u, domain.Wrap(op, err)
	}
	g.notifyRoleChange(c, u.ID, domain.FirstSpace, before.Roles, u.Roles)
	g.RoleChanged(u.ID)
	g.Audit(c, slog.LevelWarn, "roles changed", u.ID, slog.String("by", c.Caller.User.String()),
		slog.Any("roles", u.Roles.Names()))
	return u, nil
}
