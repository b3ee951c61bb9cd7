package accounts_test

import (
	"net/url"
	"time"

	"github.com/pquerna/otp/totp"

	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

// A totpMember has set up an authenticator app.
type totpMember struct {
	testserver.Member
	secret   string
	recovery []string
}

func enrollTOTP(s *testserver.Site, u testserver.Member) *totpMember {
	s.T.Helper()
	e := &totpMember{Member: u}
	e.secret = s.DoJSON(u.Token(), "POST", "/api/users/me/totp", passwordProof).Want(200).Field("secret")
	confirmed := s.DoJSON(u.Token(), "POST", "/api/users/me/totp/confirm", map[string]any{"code": nextCode(s, e)})
	e.recovery = recoveryCodesIn(confirmed)
	return e
}

func recoveryCodesIn(r browser.Response) []string {
	var out struct{ RecoveryCodes []string }
	r.Want(200).Decode(&out)
	return out.RecoveryCodes
}

// nextCode moves to the next time step, and returns its code.
func nextCode(s *testserver.Site, e *totpMember) string {
	s.Advance(30 * time.Second)
	return must(totp.GenerateCode(e.secret, s.Now()))
}

// wrongCode returns a code that is not valid within five minutes of now.
func wrongCode(s *testserver.Site, e *totpMember) string {
	for _, code := range []string{"000000", "111111", "222222"} {
		if !must(totp.ValidateCustom(code, e.secret, s.Now(), totp.ValidateOpts{Skew: 10, Digits: 6})) {
			return code
		}
	}
	panic("three codes are valid at once")
}

func requestToken(s *testserver.Site, e *totpMember, code string) browser.Response {
	return s.DoJSON("", "POST", "/api/token",
		map[string]any{"email": e.Email, "password": testserver.Password, "code": code})
}

// firstStep submits the sign-in form, and returns the page that it leads to.
func firstStep(b *browser.Browser, email string) browser.Response {
	return enterPassword(b, b.Get("/login"), email, testserver.Password)
}

func secondStep(b *browser.Browser, page browser.Response, code string) browser.Response {
	return b.Submit(page, "/login/verify", url.Values{"code": {code}})
}

func isSignedIn(b *browser.Browser) bool { return b.Get("/api/users/me").Status == 200 }
