package contract

import (
	"fmt"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/network"
)

// oathtool returns the code of an independent TOTP implementation.
func oathtool(t *testing.T, secret string, at time.Time) string {
	t.Helper()
	out, err := exec.Command("oathtool", "--totp", "--base32", fmt.Sprintf("--now=@%d", at.Unix()), secret).Output()
	if err != nil {
		t.Fatalf("oathtool: %v", err)
	}
	return strings.TrimSpace(string(out))
}

// inspectViews checks a page that the tour cannot reach, in both themes and at both widths.
func (b *tab) inspectViews(name string) {
	b.t.Helper()
	views := []view{{"dark", 390}, {"light", 1280}}
	if *images != "" {
		views = append([]view{{"light", 390}, {"dark", 1280}}, views...)
	}
	for _, v := range views {
		b.dress(v.width, v.theme)
		b.inspect(name)
		b.picture(fmt.Sprintf("%s-%s-%d", name, v.theme, v.width))
	}
}

func TestTwoFactorInBrowser(t *testing.T) {
	t.Parallel()
	const email, password = "ann@example.org", "a long passphrase"
	s := serve(t, t.TempDir())
	id := s.signUp("ann").must(t, 200, "GET", "/api/users/me", nil).str("id")
	b := s.open(t)
	submit := func(form, code, to string) {
		t.Helper()
		b.fill("code", code)
		b.goes(fmt.Sprintf(`form[action=%q] button`, form), to)
	}
	firstStep := func() {
		t.Helper()
		b.run(command(network.ClearBrowserCookies, cdp.Empty{}))
		b.visit("/account")
		b.fill("email", email)
		b.fill("password", password)
		b.goes(`form[action="/login"] button`, "/login/verify?next=%2Faccount")
	}

	b.signIn(email, password)
	b.visit("/account/totp")
	b.inspectViews("totp-setup")
	secret := ask[string](b, `document.querySelector("#totp-secret").textContent`)
	submit("/account/totp", "12345", "/account/totp")
	b.shows("#totp-secret", secret) // a mistake does not change the QR code
	submit("/account/totp", oathtool(t, secret, time.Now()), "/account/totp")
	recovery := ask[[]string](b, `[...document.querySelectorAll(".recovery-codes code")].map(e => e.textContent)`)
	b.inspectViews("recovery-codes")

	firstStep()
	b.inspectViews("second-step")
	code := oathtool(t, secret, time.Now().Add(30*time.Second))
	submit("/login/verify", code, "/account")

	firstStep()
	submit("/login/verify", code, "/login/verify")
	submit("/login/verify", recovery[0], "/account")
	b.shows("main", "You signed in with a recovery code.")

	b.run(command(network.ClearBrowserCookies, cdp.Empty{}))
	b.signIn(operatorEmail, operatorPassword)
	b.visit("/people/" + id)
	b.inspectViews("person-two-factor")
	ask[bool](b, `document.querySelector('form[action$="/factors"]').requestSubmit() === undefined`)
	b.shows("main", "Two-factor authentication was reset")
	s.signIn(email, password)
	b.calm()
}
