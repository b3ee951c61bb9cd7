package contract

import (
	"bufio"
	"os/exec"
	"slices"
	"strings"
	"testing"
)

// startOIDCProvider runs oidc-provider, which .ci/deps installs, and returns its issuer URL. The provider is at
// localhost and the server at 127.0.0.1, so that the browser treats them as different sites.
func startOIDCProvider(t *testing.T, redirectURI string) string {
	t.Helper()
	cmd, stderr := exec.CommandContext(t.Context(), "node", "oidc_provider.mjs", redirectURI), new(strings.Builder)
	cmd.Stderr = stderr
	stdout, err := cmd.StdoutPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		t.Fatal(err)
	}
	for lines := bufio.NewScanner(stdout); lines.Scan(); {
		if issuer, ok := strings.CutPrefix(lines.Text(), "issuer "); ok {
			t.Cleanup(func() { _ = cmd.Wait() }) // the end of the test's context kills it
			return issuer
		}
	}
	t.Fatalf("oidc-provider did not start; run .ci/deps: %v\n%s", cmd.Wait(), stderr)
	return ""
}

// press clicks an element, and waits for the next page.
func (r *reader) press(selector string) {
	r.t.Helper()
	r.until(`document.readyState === "complete" && document.querySelector(%s)`, selector)
	r.leave(`document.querySelector(%s).click()`, selector)
}

// signInAtProvider fills in oidc-provider's login page.
func (r *reader) signInAtProvider(name string) {
	r.t.Helper()
	r.until(`document.readyState === "complete" && document.querySelector("[name=login]")`)
	r.leave(`const {form} = document.querySelector("[name=login]");
		form.login.value = %s; form.password.value = "any"; form.requestSubmit()`, name)
}

const consentButton = `[name=prompt][value=consent] ~ button`

func TestOIDCInChromium(t *testing.T) {
	t.Parallel()
	site := startBlog(t)
	issuer := startOIDCProvider(t, site.url+"/oidc/oidc/callback")

	operator := site.open(t)
	operator.signIn(operatorEmail, operatorPassword)
	operator.visit("/admin/sso/edit?type=oidc")
	for _, name := range []string{"company", "oidc"} {
		operator.fill("name", "")
		operator.typeInto("#f-name", name)
		operator.shows("#redirect-uri", site.url+"/oidc/"+name+"/callback")
	}
	for name, value := range map[string]string{"label": "Acme ID", "issuer": issuer, "clientId": "forum",
		"secret": "s3cret/with+symbols", "scopes": "groups", "group": "team-ann"} {
		operator.fill(name, value)
	}
	operator.goes("#sso-form .buttons button", "/admin/sso/edit?name=oidc")
	operator.inspectOIDC("sso-saved")
	r := site.reader(t, newChromiumDriver(operator))
	r.step("test button", func(r *reader) {
		r.press("#test")
		r.signInAtProvider("olga")
		r.press(consentButton)
		r.press(consentButton) // for the refresh token
		operator.shows("#userinfo", "team-olga")
		operator.shows("#sso-test", "issued")
		operator.inspectOIDC("sso-test")
	})
	r.step("link", func(r *reader) {
		operator.visit("/account")
		r.press(`[href^="/oidc/oidc/link"]`)
		operator.inspectOIDC("sso-link")
		r.press("main form button")
		r.press(consentButton)
		operator.shows("main .methods", "olga@example.org")
		operator.inspectOIDC("sso-account")
	})
	r.step("step-up", func(r *reader) {
		operator.visit("/login?again=1&next=/admin/sso")
		operator.inspectOIDC("sso-step-up")
		r.press(`[href^="/oidc/oidc/reauthenticate"]`)
		r.signInAtProvider("olga") // although she has a session there
		operator.shows("#providers", "Acme ID")
		operator.inspectOIDC("sso-list")
	})
	operator.close()

	ann := site.open(t)
	ann.visit("/login")
	ann.inspectOIDC("sso-login")
	d := newChromiumDriver(ann)
	d.blockThirdPartyCookies()
	site.reader(t, d).step("embedded thread", signsUpInPopup)
	if _, status := ann.visit("/queue"); status != 200 {
		t.Errorf("the group does not make ann a moderator: %d", status)
	}
}

func signsUpInPopup(r *reader) {
	r.visit("/tomatoes/")
	before, _ := r.driver.Windows()
	var opened []string
	r.click("", "Sign in to comment")
	wait(r.t, "the pop-up opens", func() bool {
		now, _ := r.driver.Windows()
		opened = slices.DeleteFunc(now, func(id string) bool { return slices.Contains(before, id) })
		return len(opened) == 1
	})
	popup := &reader{r.t, r.blog, r.driver, opened[0]}
	popup.press(`[href^="/oidc/oidc/login"]`)
	popup.signInAtProvider("ann")
	popup.press(consentButton)
	popup.press(consentButton)
	popup.until(`document.readyState === "complete" && document.querySelector("[name=allow]")`)
	popup.eval(`setTimeout(() => document.querySelector("[name=allow]").click())`)
	r.until(`all(".account .name")[0].textContent === "ann"`)
}

// inspectOIDC checks a page that the tour cannot reach without a provider.
func (b *tab) inspectOIDC(name string) {
	b.t.Helper()
	wait(b.t, "the page has loaded", func() bool { return b.is(`document.readyState === "complete"`) })
	for _, v := range []view{{"dark", 390}, {"light", 1280}} {
		b.dress(v.width, v.theme)
		b.inspect(name)
		b.picture(name + "-" + v.theme)
	}
}
