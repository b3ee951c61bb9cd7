package main

import (
	"bytes"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/pquerna/otp/totp"

	"ticketing/client"
)

// linkFollower is a terminal whose user opens the first link that it shows.
type linkFollower struct{ open func(link string) }

func (f linkFollower) Write(p []byte) (int, error) {
	if link := regexp.MustCompile(`http://\S+`).Find(p); link != nil {
		f.open(string(link))
	}
	return len(p), nil
}

// submitPage opens a page, and posts its hidden fields together with form to the address at which it ended up.
func submitPage(t *testing.T, browser *http.Client, link string, form url.Values) {
	t.Helper()
	page, err := browser.Get(link)
	if err != nil {
		t.Fatal(err)
	}
	defer page.Body.Close()
	body, _ := io.ReadAll(page.Body)
	for _, m := range regexp.MustCompile(`type="hidden" name="(\w+)" value="([^"]*)"`).FindAllSubmatch(body, -1) {
		form.Set(string(m[1]), string(m[2]))
	}
	action := *page.Request.URL
	action.RawQuery = ""
	result, err := browser.PostForm(action.String(), form)
	if err != nil || result.Body.Close() != nil || result.StatusCode != http.StatusOK {
		t.Fatalf("%s: %v, %v", &action, result, err)
	}
}

func TestLoginWithBrowserAndCode(t *testing.T) {
	const email, password = "ann@example.org", "a long passphrase"
	l := server(t)
	anonymous(t)
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	ann, err := client.New(l.url, client.Options{})
	check(err)
	_, err = ann.SignUp(t.Context(), email, password, "Ann")
	check(err)

	jar, err := cookiejar.New(nil)
	check(err)
	terminal := linkFollower{func(link string) {
		submitPage(t, &http.Client{Jar: jar}, link, url.Values{"email": {email}, "password": {password}})
		submitPage(t, &http.Client{Jar: jar}, link, url.Values{"allow": {"1"}})
	}}
	var out bytes.Buffer
	if code := run([]string{"login"}, strings.NewReader(""), &out, terminal); code != 0 {
		t.Fatalf("exit code %d", code)
	}
	if s := loadSession(l.url); s == nil || s.Email != email || !strings.Contains(out.String(), email) {
		t.Errorf("session %+v after %q", s, &out)
	}

	check(ann.SignIn(t.Context(), email, password))
	sessions, err := ann.Sessions(t.Context())
	if !slices.ContainsFunc(sessions, func(s client.Session) bool { return s.Agent == "ticketing CLI" }) {
		t.Errorf("no session names the CLI: %+v, %v", sessions, err)
	}
	setup, err := ann.BeginTOTP(t.Context(), client.FactorProof{Password: password})
	check(err)
	code, err := totp.GenerateCode(setup.Secret, time.Now())
	check(err)
	recovery, err := ann.ConfirmTOTP(t.Context(), code)
	check(err)
	if got := fail(t, password, "login", "--email", email, "--password-stdin"); !strings.Contains(got, "--code") {
		t.Errorf("without a code: %s", got)
	}
	succeed(t, password, "login", "--email", email, "--password-stdin", "--code", recovery[0])
	t.Setenv("TICKETING_PASSWORD", password)
	if got := fail(t, "", "plugin", "list", "--email", email); !strings.Contains(got, "ticketing login") {
		t.Errorf("with a password in the environment: %s", got)
	}
}
