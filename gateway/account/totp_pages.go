package account

import (
	"bytes"
	"encoding/base64"
	"html/template"
	"image/png"
	"net/http"
	"strings"
	"time"

	"github.com/pquerna/otp"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/secretbox"
)

// totpCookie holds the encrypted secret while the setup page is open. The page therefore changes nothing on the server,
// shows the same QR code after a reload, and never shows a secret that another session has seen.
const totpCookie = "totp"

const qrPixels = 400

// totpPage is the data of totp.html.
type totpPage struct {
	Secret   string // in groups of four
	URI, QR  template.URL
	Replaces bool
}

// setupBox encrypts the cookie once more, so that the page cannot be made to decrypt a secret from a backup.
func (g *Handlers) setupBox() secretbox.Box {
	return secretbox.New(g.Keys.Secret(), "ticketing totp setup 1")
}

func (g *Handlers) keptTOTP(c *edge.Call) []byte {
	kept, _ := base64.RawURLEncoding.DecodeString(g.Cookie(c, totpCookie))
	if sealed, ok := g.setupBox().Open(kept, c.Caller.User[:]); ok {
		return sealed
	}
	return nil
}

// TOTPPage shows the QR code with which to set up an authenticator app.
func (g *Handlers) TOTPPage(c *edge.Call) error { return g.showTOTP(c, http.StatusOK, nil) }

func (g *Handlers) showTOTP(c *edge.Call, status int, faults *web.FormErrors) error {
	f, err := g.FactorsOf(c, c.Caller.User)
	if err != nil {
		return err
	}
	sealed := g.keptTOTP(c)
	if sealed == nil {
		sealed = g.newTOTPSecret(c)
		kept := g.setupBox().Seal(sealed, c.Caller.User[:])
		g.SetCookie(c, totpCookie, base64.RawURLEncoding.EncodeToString(kept), int(domain.TOTPSetupLife/time.Second))
	}
	key, err := g.totpKey(c, sealed)
	if err != nil {
		return err
	}
	page := totpPage{Secret: inGroups(key.Secret(), 4, " "), URI: template.URL(key.URL()), Replaces: len(f.TOTP) > 0}
	if page.QR, err = qrCode(key); err != nil {
		return domain.Wrap("gateway.showTOTP", err)
	}
	return g.Render(c, status, "totp.html", web.View{
		Title:  "Set up an authenticator app",
		Tab:    "dashboard",
		Assets: []string{"two_factor.css"},
		Errors: faults,
		Data:   &page,
	})
}

func qrCode(key *otp.Key) (template.URL, error) {
	image, err := key.Image(qrPixels, qrPixels)
	if err != nil {
		return "", err
	}
	var b bytes.Buffer
	err = png.Encode(&b, image)
	return dataURL("image/png", b.Bytes()), err
}

func dataURL(mediaType string, data []byte) template.URL {
	return template.URL("data:" + mediaType + ";base64," + base64.StdEncoding.EncodeToString(data))
}

// TOTPForm activates the secret of the setup page, and shows the recovery codes.
func (g *Handlers) TOTPForm(c *edge.Call) error {
	f, err := g.factorForm(c)
	if err != nil {
		return err
	}
	var codes []string
	if sealed := g.keptTOTP(c); sealed == nil {
		err = errTOTPSetup
	} else if err = g.beginTOTP(c, sealed); err == nil {
		codes, err = g.confirmTOTP(c, sealed, f.Get("code"))
	}
	if err != nil {
		return g.RedisplayForm(c, err, func(status int, f *web.FormErrors) error { return g.showTOTP(c, status, f) })
	}
	g.SetCookie(c, totpCookie, "", -1)
	g.RotateSession(c)
	return g.showRecoveryCodes(c, codes)
}

// factorForm reads a form that changes second factors. A bearer token counts as recently proven on every route, so it
// could use the forms to avoid the proof that the API asks for.
func (g *Handlers) factorForm(c *edge.Call) (*edge.Form, error) {
	if c.Use != edge.ForBrowser {
		return nil, domain.Errorf(domain.Forbidden, "This form can only be used in a browser.")
	}
	return c.Form()
}

// RemoveTOTPForm removes the authenticator app.
func (g *Handlers) RemoveTOTPForm(c *edge.Call) error {
	if _, err := g.factorForm(c); err != nil {
		return err
	}
	return g.accountForm(c, c.Caller.Name, g.removeTOTP(c), "totp-removed")
}

// RecoveryCodesForm replaces the recovery codes and shows the new ones.
func (g *Handlers) RecoveryCodesForm(c *edge.Call) error {
	if _, err := g.factorForm(c); err != nil {
		return err
	}
	meta, err := c.Meta()
	if err != nil {
		return err
	}
	codes, err := g.replaceRecoveryCodes(c, meta)
	if err != nil {
		return g.accountForm(c, c.Caller.Name, err, "")
	}
	return g.showRecoveryCodes(c, codes)
}

// showRecoveryCodes responds with codes that have just been stored.
func (g *Handlers) showRecoveryCodes(c *edge.Call, codes []string) error {
	return g.Render(c, http.StatusOK, "recovery_codes.html", web.View{
		Title:  "Save your recovery codes",
		Tab:    "dashboard",
		Assets: []string{"two_factor.css"},
		Data: struct {
			Codes []string
			File  template.URL
		}{codes, dataURL("text/plain", []byte(strings.Join(codes, "\n")+"\n"))},
	})
}
