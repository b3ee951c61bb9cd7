package accounts_test

import (
	"net/url"
	"regexp"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/passkeytest"
	"ticketing/test/testutil/testserver"
)

const (
	newPassword  = "another long passphrase"
	signedInText = "Sign out" // is on every page of a signed-in user
	formType     = "application/x-www-form-urlencoded"
)

// passwordProof is the body of a request that a member confirms with their password.
var passwordProof = map[string]any{"password": testserver.Password}

func credentials(email, password string) map[string]any {
	return map[string]any{"email": email, "password": password}
}

// wantCode checks the code of an API error.
func wantCode(tb testing.TB, r browser.Response, want domain.Code) {
	tb.Helper()
	assert.Equal(tb, "the error code of "+r.Path, domain.Code(r.Field("code")), want)
}

// enterPassword submits the sign-in form of a page.
func enterPassword(b *browser.Browser, page browser.Response, email, password string) browser.Response {
	return b.Submit(page, "/login", url.Values{"email": {email}, "password": {password}})
}

func browserWithoutRedirects(s *testserver.Site) *browser.Browser {
	b := s.Browser()
	b.DisableRedirects()
	return b
}

// loginPage opens the sign-in page in a new browser that supports passkeys.
func loginPage(s *testserver.Site) *passkeytest.Browser {
	return passkeytest.NewBrowser(s.T, s.URL).Open("/login")
}

// passwordSignIn returns a new browser that has submitted the sign-in form. It may still need a second factor.
func passwordSignIn(s *testserver.Site, u testserver.Member) *passkeytest.Browser {
	return loginPage(s).Submit("/login", "email", u.Email, "password", testserver.Password)
}

func operatorBrowser(s *testserver.Site) *passkeytest.Browser {
	return loginPage(s).Submit("/login", "email", testserver.OperatorEmail, "password", testserver.OperatorPassword)
}

func csrfTokenIn(page string) string {
	return regexp.MustCompile(`name="csrf_token" value="([^"]+)"`).FindStringSubmatch(page)[1]
}

// keyedSignUp always uses the same idempotency key, so a second call for an address is a retry.
func keyedSignUp(s *testserver.Site, email string) browser.Response {
	account := map[string]any{"email": email, "password": testserver.Password, "tokens": true}
	return s.DoJSON("", "POST", "/api/users/signup", account, "Idempotency-Key", "sign-up-0001").Want(201)
}

// changePassword requests a change from the usual password to newPassword.
func changePassword(s *testserver.Site, token string) browser.Response {
	change := map[string]any{"current": testserver.Password, "new": newPassword}
	return s.DoJSON(token, "POST", "/api/users/me/password", change)
}

// requestReset requests a password reset, and returns the token of the emailed link.
func requestReset(s *testserver.Site, email string) string {
	s.T.Helper()
	s.DoJSON("", "POST", "/api/users/reset", map[string]any{"email": email}).Want(202)
	return s.EmailedToken(email, "/reset")
}

// operatorResetToken has the operator create a password link, and returns its token.
func operatorResetToken(s *testserver.Site, id domain.ID) string {
	s.T.Helper()
	link := s.Do(s.Operator.Token(), "POST", "/api/users/"+id.String()+"/password-link", "").Want(200).Field("link")
	_, token, _ := strings.Cut(link, "token=")
	return token
}

func confirmReset(s *testserver.Site, token, password string) browser.Response {
	return s.DoJSON("", "POST", "/api/users/reset/confirm", map[string]any{"token": token, "password": password})
}

func confirmEmailChange(s *testserver.Site, token string) browser.Response {
	return s.DoJSON("", "POST", "/api/users/email/confirm", map[string]any{"token": token})
}
