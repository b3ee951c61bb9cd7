package account

import (
	"cmp"
	"crypto/rand"
	"encoding/base32"
	"encoding/binary"
	"fmt"
	"log/slog"
	"net/url"
	"strings"
	"time"

	"github.com/pquerna/otp"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// totpSecretSize is the 160 bits that RFC 4226 recommends.
const totpSecretSize = 20

// newTOTPSecret returns a random secret, encrypted for the caller's account.
func (g *Handlers) newTOTPSecret(c *edge.Call) (sealed []byte) {
	secret := make([]byte, totpSecretSize)
	rand.Read(secret) // never fails
	return g.totpBox().Seal(secret, c.Caller.User[:])
}

var errTOTPSetup = domain.Errorf(domain.Conflict,
	"The setup of the authenticator app has expired or was already completed. Start again.")

// totpKey describes one of the caller's encrypted secrets for an authenticator app.
func (g *Handlers) totpKey(c *edge.Call, sealed []byte) (*otp.Key, error) {
	secret, ok := g.totpBox().Open(sealed, c.Caller.User[:])
	if !ok {
		return nil, errTOTPSetup
	}
	_, host, _ := strings.Cut(g.Home(), "://")
	key, err := otp.NewKeyFromURL(totpURI(cmp.Or(g.Site().Name, host, "ticketing"),
		accountLabel(c.Caller.Email, c.Caller.Name), secret))
	return key, domain.Wrap("gateway.totpKey", err)
}

// accountLabel names an account in an authenticator app or a passkey manager.
func accountLabel(email, name string) string {
	if HasMailbox(email) {
		return email
	}
	return name
}

// totpURI returns an otpauth URI. The library's own leaves "&" and "+" in the issuer parameter unescaped.
func totpURI(issuer, account string, secret []byte) string {
	escape := func(s string) string {
		// Apps split the label at the first colon, and some at a slash. Not all of them read "+" as a space.
		s = strings.NewReplacer(":", " ", "/", " ").Replace(s)
		return strings.NewReplacer("+", "%20", "%40", "@").Replace(url.QueryEscape(s))
	}
	return fmt.Sprintf("otpauth://totp/%[1]s:%s?algorithm=SHA1&digits=%d&issuer=%[1]s&period=%[4]d&secret=%s",
		escape(issuer), escape(account), totpDigits, totpPeriod,
		base32.StdEncoding.WithPadding(base32.NoPadding).EncodeToString(secret))
}

// checkFactorProof reads and checks the body of an API request that changes second factors.
func (g *Handlers) checkFactorProof(c *edge.Call) error {
	var in api.FactorProof
	if err := c.OptionalJSON(&in); err != nil {
		return err
	}
	_, err := g.confirmOwner(c, "password", in)
	return err
}

// BeginTOTP creates a secret for the caller's authenticator app.
func (g *Handlers) BeginTOTP(c *edge.Call) error {
	if err := g.checkFactorProof(c); err != nil {
		return err
	}
	sealed := g.newTOTPSecret(c)
	key, err := g.totpKey(c, sealed)
	if err == nil {
		err = g.beginTOTP(c, sealed)
	}
	if err != nil {
		return err
	}
	return c.Reply(200, &api.TOTPSetup{Secret: key.Secret(), URI: key.URL()})
}

func (g *Handlers) beginTOTP(c *edge.Call, sealed []byte) error {
	cmd := ownChange(c)
	cmd.Secret = sealed
	_, err := g.Services.Factors.BeginTOTP(c.Context(), cmd)
	return domain.Wrap("gateway.beginTOTP", err)
}

// ConfirmTOTP activates the caller's pending secret.
func (g *Handlers) ConfirmTOTP(c *edge.Call) error {
	var in struct {
		Code string `json:"code"`
	}
	if err := c.JSON(&in); err != nil {
		return err
	}
	f, err := g.FactorsOf(c, c.Caller.User)
	if err != nil {
		return err
	}
	codes, err := g.confirmTOTP(c, f.PendingTOTP, in.Code)
	if err != nil {
		return err
	}
	return c.Reply(200, &api.RecoveryCodes{RecoveryCodes: codes})
}

// confirmTOTP returns the new recovery codes. A wrong code is an error in the field code.
func (g *Handlers) confirmTOTP(c *edge.Call, pending []byte, code string) (codes []string, err error) {
	if len(normalizeCode(code)) != totpDigits {
		return nil, domain.InvalidField("code", "Enter the 6-digit code from your authenticator app.")
	}
	cmd := ownChange(c)
	cmd.Code = g.compareTOTP(c, c.Caller.User, pending, code)
	codes, cmd.RecoveryCodes = newRecoveryCodes(c.Caller.User)
	us, err := g.Services.Factors.ConfirmTOTP(c.Context(), cmd)
	if err != nil {
		return nil, asFieldError(domain.Wrap("gateway.confirmTOTP", err))
	}
	g.Audit(c, slog.LevelWarn, "authenticator app added", c.Caller.User)
	return codes, g.factorsChanged(c, us, "An authenticator app was set up for your account.")
}

// factorsChanged tells the owner about a change, and updates the caller's session.
func (g *Handlers) factorsChanged(c *edge.Call, us domain.UserSession, change string) error {
	g.RoleChanged(us.User.ID)
	g.TellSignInChanged(c, us.User, change)
	if c.Use != edge.ForBrowser {
		return nil
	}
	return g.SetSessionCookie(c, us)
}

// RemoveTOTP removes the caller's authenticator app.
func (g *Handlers) RemoveTOTP(c *edge.Call) error {
	if err := g.checkFactorProof(c); err != nil {
		return err
	}
	return c.NoContent(g.removeTOTP(c))
}

func (g *Handlers) removeTOTP(c *edge.Call) error {
	us, err := g.Services.Factors.RemoveTOTP(c.Context(), ownChange(c))
	if err != nil {
		return domain.Wrap("gateway.removeTOTP", err)
	}
	g.Audit(c, slog.LevelWarn, "authenticator app removed", c.Caller.User)
	return g.factorsChanged(c, us, "The authenticator app was removed from your account.")
}

// ReplaceRecoveryCodes gives the caller a new set of recovery codes.
func (g *Handlers) ReplaceRecoveryCodes(c *edge.Call) error {
	if err := g.checkFactorProof(c); err != nil {
		return err
	}
	codes, err := g.replaceRecoveryCodes(c, c.FreshMeta())
	if err != nil {
		return err
	}
	return c.Reply(200, &api.RecoveryCodes{RecoveryCodes: codes})
}

// replaceRecoveryCodes binds the command's ID to the codes. A repeated form, as after a reload, therefore fails, and
// neither replaces the codes that the user has just saved nor shows codes that were not stored.
func (g *Handlers) replaceRecoveryCodes(c *edge.Call, meta domain.Meta) (codes []string, err error) {
	cmd := ownChange(c)
	codes, cmd.RecoveryCodes = newRecoveryCodes(c.Caller.User)
	cmd.Meta = meta
	cmd.Body = binary.BigEndian.Uint64(cmd.RecoveryCodes[0])
	us, err := g.Services.Factors.ReplaceRecoveryCodes(c.Context(), cmd)
	if domain.KindOf(err) == domain.Reused {
		return nil, domain.Errorf(domain.Conflict,
			"Recovery codes are shown only once. If you did not save them, create new ones on your account page.")
	} else if err != nil {
		return nil, domain.Wrap("gateway.replaceRecoveryCodes", err)
	}
	g.Audit(c, slog.LevelWarn, "recovery codes replaced", c.Caller.User)
	return codes, g.factorsChanged(c, us,
		"New recovery codes were created for your account. The old ones no longer work.")
}

// ResetFactors removes another user's second factors.
func (g *Handlers) ResetFactors(c *edge.Call) error {
	id, err := c.ID("id")
	if err == nil {
		err = g.ResetFactorsOf(c, id)
	}
	if err == nil {
		c.SetStatusCode(204)
	}
	return err
}

// ResetFactorsOf removes a user's second factors on behalf of the calling operator, and signs the user out everywhere.
func (g *Handlers) ResetFactorsOf(c *edge.Call, user domain.ID) error {
	u, err := g.Services.Factors.ResetFactors(c.Context(),
		domain.ResetFactors{Meta: c.FreshMeta(), By: c.Caller.Principal(), User: user})
	if err != nil {
		return domain.Wrap("gateway.ResetFactorsOf", err)
	}
	g.Revoke(user, domain.ID{}, c.At)
	g.RoleChanged(user)
	g.Audit(c, slog.LevelWarn, "second factors reset", user, slog.String("by", c.Caller.User.String()))
	g.TellSignInChanged(c, u,
		"An operator has reset two-factor authentication for your account. Sign in and set it up again.")
	return nil
}

// RescueEmail returns the email that tells a user that the server's administrator has rescued their account. It is for
// the users service's queue, because no gateway is serving at that time.
func RescueEmail(u domain.User, now time.Time) domain.Mail {
	return domain.Mail{
		ID:       domain.NewID(0, now, edge.Entropy()),
		Kind:     rescuedMail,
		To:       u.Email,
		User:     u.ID,
		Language: u.Emails.Language,
		Next:     now,
		Until:    now.Add(domain.MailLife),
		Change:   1,
	}
}
