package account

import (
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"log/slog"
	"net/http"
	"strings"
	"time"
	"unicode"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// The device authorization grant (RFC 8628). A device code is the user code, by which the grant is stored, followed by
// a secret.
const (
	devicePath       = "/device"
	userCodeAlphabet = "BCDFGHJKLMNPQRSTVWXZ" // without vowels, so that a code spells no word
	userCodeLength   = 8
	devicePollEvery  = 5 // seconds
)

var errUserCode = domain.InvalidField("code", "This code is incorrect, has expired or has already been used.")

func newUserCode() string {
	for code := ""; ; {
		// The alphabet is a subset of base32's, so dropping the other characters keeps the choice uniform.
		code += strings.Map(func(r rune) rune {
			if strings.ContainsRune(userCodeAlphabet, r) {
				return r
			}
			return -1
		}, rand.Text())
		if len(code) >= userCodeLength {
			return code[:userCodeLength]
		}
	}
}

// parseUserCode accepts a code in any case, with any spaces and punctuation.
func parseUserCode(text string) (code string, ok bool) {
	code = strings.Map(func(r rune) rune {
		if unicode.IsSpace(r) || unicode.IsPunct(r) {
			return -1
		}
		return unicode.ToUpper(r)
	}, text)
	return code, len(code) == userCodeLength && strings.Trim(code, userCodeAlphabet) == ""
}

func formatUserCode(code string) string { return code[:4] + "-" + code[4:] }

// AuthorizeDevice starts a grant. It ignores the body, because clients are not registered and there are no scopes.
func (g *Handlers) AuthorizeDevice(c *edge.Call) error {
	code := newUserCode()
	out := api.DeviceAuthorization{
		DeviceCode:      code + rand.Text(),
		UserCode:        formatUserCode(code),
		VerificationURI: g.Origin(c) + devicePath,
		ExpiresIn:       int(domain.DeviceGrantLife / time.Second),
		Interval:        devicePollEvery,
	}
	out.VerificationURIComplete = out.VerificationURI + "?code=" + out.UserCode
	hash := sha256.Sum256([]byte(out.DeviceCode))
	from := g.Starting(c, domain.Credentials{})
	err := g.Services.DeviceGrants.StartDeviceGrant(c.Context(), domain.StartDeviceGrant{
		Meta: c.FreshMeta(),
		Grant: domain.DeviceGrant{
			UserCode: code,
			Hash:     hash[:],
			Expires:  c.At.Add(domain.DeviceGrantLife),
			Agent:    from.Agent,
			Address:  from.Address,
		},
	})
	return c.Respond(&out, domain.Wrap("gateway.AuthorizeDevice", err))
}

func (g *Handlers) deviceGrant(c *edge.Call, userCode string) (domain.DeviceGrant, error) {
	code, ok := parseUserCode(userCode)
	if !ok {
		return domain.DeviceGrant{}, errUserCode
	}
	grant, err := g.Services.DeviceGrants.DeviceGrant(c.Context(), code)
	if domain.KindOf(err) == domain.NotFound {
		return grant, errUserCode
	}
	return grant, domain.Wrap("gateway.deviceGrant", err)
}

// IsDevicePoll reports whether a token request polls for a device code. Polls have their own rate limits, so that
// waiting devices do not block sign-ins from their address. A device code is too long to guess.
func IsDevicePoll(c *edge.Call) bool {
	if !c.PostArgs().Has("grant_type") {
		return false
	}
	f, err := c.Form() // as the handler reads it
	return err == nil && f.Get("grant_type") == api.DeviceCodeGrant && f.Get("device_code") != ""
}

// redeemDeviceCode answers a poll. The new session inherits the sign-in methods of the session that approved it, which
// must still be alive.
func (g *Handlers) redeemDeviceCode(c *edge.Call, text string) (api.Token, error) {
	if !g.AllowPollFromAddress(c) {
		return api.Token{}, errSlowDown
	}
	grant, err := g.deviceGrant(c, text[:min(len(text), userCodeLength)])
	hash := sha256.Sum256([]byte(text))
	switch {
	case err != nil && err != errUserCode:
		return api.Token{}, err
	case !hmac.Equal(hash[:], grant.Hash):
		return api.Token{}, errCode
	case !c.At.Before(grant.Expires):
		return api.Token{}, oauthRefusal{"expired_token", "The code has expired. Sign in again."}
	case grant.Denied:
		return api.Token{}, oauthRefusal{"access_denied", "The sign-in was denied in the browser."}
	case grant.User.IsZero() && !g.AllowPollOfDevice(text):
		return api.Token{}, errSlowDown
	case grant.User.IsZero():
		return api.Token{}, oauthRefusal{"authorization_pending", "The sign-in has not been approved yet."}
	}
	return g.startClientSession(c, domain.Credentials{User: domain.User{ID: grant.User}}, func(s *domain.StartSession) {
		s.Parent = grant.Session
		s.Code = &domain.SignInCode{
			Hash:    hash[:16],
			Session: grant.Session,
			Until:   grant.Expires.Add(2 * domain.AssertionDrift),
		}
	})
}

// deviceView is the form for the user code or, with a Grant, the request to approve it.
type deviceView struct {
	Code  string
	Grant *domain.DeviceGrant
}

// DevicePage asks for the user code, and then shows which client wants to sign in.
func (g *Handlers) DevicePage(c *edge.Call) error {
	code, err := c.Query("code")
	if err != nil {
		return err
	}
	if code == "" {
		return g.showDevice(c, http.StatusOK, deviceView{}, nil)
	}
	grant, err := g.pendingGrant(c, code)
	if err != nil {
		return g.askUserCodeAgain(c, code, err)
	}
	return g.showDevice(c, http.StatusOK, deviceView{formatUserCode(grant.UserCode), &grant}, nil)
}

func (g *Handlers) pendingGrant(c *edge.Call, code string) (domain.DeviceGrant, error) {
	if c.Use != edge.ForBrowser { // an access token must not outlive its own session this way
		return domain.DeviceGrant{}, domain.Errorf(domain.Forbidden, "Open this page in a browser.")
	}
	if err := g.RequireRecentProof(c); err != nil { // unlike the route, it also asks for a missing second factor
		return domain.DeviceGrant{}, err
	}
	grant, err := g.deviceGrant(c, code)
	if err == nil && !grant.Pending(c.At) {
		err = errUserCode
	}
	return grant, err
}

// DeviceForm approves or denies a grant.
func (g *Handlers) DeviceForm(c *edge.Call, f *edge.Form) error {
	grant, err := g.pendingGrant(c, f.Get("code"))
	if err != nil {
		return g.askUserCodeAgain(c, f.Get("code"), err)
	}
	cmd := domain.DecideDeviceGrant{Meta: c.FreshMeta(), UserCode: grant.UserCode}
	if f.Get("allow") != "" {
		cmd.User = c.Caller.User
		cmd.Session = c.Caller.Session
	}
	if err := g.Services.DeviceGrants.DecideDeviceGrant(c.Context(), cmd); err != nil {
		return domain.Wrap("gateway.DeviceForm", err)
	}
	if cmd.User.IsZero() {
		return g.showMessage(c, "Sign-in denied", "The program has no access to your account.")
	}
	g.Audit(c, slog.LevelWarn, "device approved", c.Caller.User, slog.String("device_address", grant.Address))
	g.sendSecurityEmail(c, domain.User{
		ID:       c.Caller.User,
		Email:    c.Caller.Email,
		Verified: c.Caller.Verified,
	}, deviceMail,
		"ADDRESS", grant.Address)
	return g.showMessage(c, "Sign-in approved", "You can close this page and return to your terminal.")
}

func (g *Handlers) askUserCodeAgain(c *edge.Call, code string, err error) error {
	return g.RedisplayForm(c, err, func(status int, f *web.FormErrors) error {
		return g.showDevice(c, status, deviceView{Code: code}, f)
	})
}

func (g *Handlers) showDevice(c *edge.Call, status int, v deviceView, f *web.FormErrors) error {
	return g.Render(c, status, "device.html", web.View{Title: "Sign in from a terminal", Data: v, Errors: f})
}
