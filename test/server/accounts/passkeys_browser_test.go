package accounts_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/webauthn"
	"github.com/chromedp/chromedp"

	"ticketing/test/testutil/chromium"
	"ticketing/test/testutil/poll"
	"ticketing/test/testutil/testserver"
)

// passkeyTab is a Chromium tab with a virtual authenticator.
type passkeyTab struct {
	t             *testing.T
	ctx           context.Context
	authenticator webauthn.AuthenticatorID
}

func callChromium[P, R any](b *passkeyTab, cmd cdp.Command[P, R], params P) (r R) {
	b.t.Helper()
	b.do(chromedp.Func(func(ctx context.Context, t *chromedp.Target) (err error) {
		r, err = cdp.Call(ctx, t, cmd, params)
		return err
	}))
	return r
}

func (b *passkeyTab) do(actions ...chromedp.Action[chromedp.Void]) {
	b.t.Helper()
	if err := chromedp.Do(b.ctx, actions...); err != nil {
		b.t.Fatal(err)
	}
}

// until waits until a script is true on a loaded page. Scripts fail while the tab navigates.
func (b *passkeyTab) until(script string) {
	b.t.Helper()
	poll.Until(b.t, script, func() bool {
		ok, _ := chromedp.Run(b.ctx, chromedp.Evaluate[bool](`document.readyState === "complete" && !!(`+script+`)`))
		return ok
	})
}

func (b *passkeyTab) see(text string) {
	b.t.Helper()
	b.until(fmt.Sprintf(`document.body.innerText.includes(%q)`, text))
}

func (b *passkeyTab) click(selector string) {
	b.t.Helper()
	b.do(chromedp.Click(chromedp.CSS(selector), chromedp.NodeVisible))
}

func (b *passkeyTab) enterPassword(u testserver.Member) {
	b.t.Helper()
	b.until(fmt.Sprintf(`document.getElementById("f-email").value = %q`, u.Email))
	b.until(fmt.Sprintf(`document.getElementById("f-password").value = %q`, testserver.Password))
	b.click(`form[action="/login"] button`)
}

// signOut waits for the front page, so that the next navigation cannot overtake the request.
func (b *passkeyTab) signOut() {
	b.t.Helper()
	b.until(`document.querySelector('form[action="/logout"]')?.submit(), true`)
	b.until(`location.pathname === "/" && !document.body.dataset.user`)
}

// setPresence says whether the user touches the authenticator when a page asks.
func (b *passkeyTab) setPresence(present bool) {
	callChromium(b, webauthn.SetAutomaticPresenceSimulation,
		webauthn.SetAutomaticPresenceSimulationParams{AuthenticatorID: b.authenticator, Enabled: present})
}

func TestPasskeysInBrowser(t *testing.T) {
	chromium.Need(t)
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	ann := s.Member("Ann")
	site := strings.Replace(s.URL, "127.0.0.1", "localhost", 1)
	tab, _ := chromium.Start(t)
	ctx, cancel := context.WithTimeout(tab, 3*time.Minute)
	defer cancel()
	b := &passkeyTab{t: t, ctx: ctx}
	defer func() {
		if t.Failed() {
			page, err := chromedp.Run(tab, chromedp.Evaluate[string](`location.href + "\n" + document.body.innerText`))
			t.Log("the page:", page, err)
		}
	}()
	const button = "form[data-passkey] button"

	b.do(chromedp.Navigate(s.URL + "/login"))
	b.click("#passkey-unavailable a")
	b.until(`location.hostname === "localhost"`)
	b.enterPassword(ann)
	b.see("Sign-in methods")
	callChromium(b, webauthn.Enable, webauthn.EnableParams{})
	b.authenticator = callChromium(b, webauthn.AddVirtualAuthenticator, webauthn.AddVirtualAuthenticatorParams{
		Options: &webauthn.VirtualAuthenticatorOptions{
			Protocol:                    "ctap2",
			Transport:                   "internal",
			HasResidentKey:              true,
			HasUserVerification:         true,
			IsUserVerified:              true,
			AutomaticPresenceSimulation: true,
		},
	}).AuthenticatorID
	b.click(`a[href="/account/passkeys/add"]`)
	b.see("Create passkey")
	b.click(button)
	b.see("Save your recovery codes")
	b.do(chromedp.Navigate(site + "/account/passkeys/add"))
	b.click(button)
	b.see("This device already has a passkey")

	b.do(chromedp.Navigate(site + "/login?again=1&next=/account"))
	b.click(button)
	b.see("last used")

	// The virtual authenticator accepts the autofill offer by itself.
	b.signOut()
	b.until(fmt.Sprintf(`location.assign(%q), true`, site+"/login?next=/account"))
	b.see("Sign-in methods")

	b.signOut()
	b.setPresence(false)
	b.do(chromedp.Navigate(site + "/login?next=/account"))
	b.enterPassword(ann)
	b.see("Use a passkey")
	b.setPresence(true)
	b.click(button)
	b.see("Sign-in methods")

	// The button replaces the pending autofill request.
	b.signOut()
	b.setPresence(false)
	b.do(chromedp.Navigate(site + "/login?next=/account"))
	b.setPresence(true) // has no effect on a request that is already pending
	// On a slow machine the autofill request starts later and succeeds. A click would then use its challenge again.
	b.until(`document.querySelector("form[data-passkey]:has([name=passkey]:not([value])) button")?.click(), true`)
	b.see("Sign-in methods")
}
