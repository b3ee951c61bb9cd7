package accounts_test

import (
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/passkeytest"
	"ticketing/test/testutil/testserver"
)

// waysIn are the routes that start a session, or that replace the password. Each tries to get into an account that has
// a second factor without giving one, and reports whether it got a session. Setup and guest sign-in are absent because
// they only start sessions for accounts that they have just created.
var waysIn = map[string]func(*testserver.Site, *totpMember) bool{
	"token": func(s *testserver.Site, e *totpMember) bool { return passwordWorks(s, e.Email, testserver.Password) },
	"API sign-in": func(s *testserver.Site, e *totpMember) bool {
		r := s.DoJSON("", "POST", "/api/users/signin", credentials(e.Email, testserver.Password))
		wantCode(s.T, r.Want(401), domain.CodeSecondFactorRequired)
		return r.Header.Get("Set-Cookie") != ""
	},
	"OAuth password grant": func(s *testserver.Site, e *totpMember) bool {
		form := url.Values{"grant_type": {"password"}, "username": {e.Email}, "password": {testserver.Password}}
		return s.Do("", "POST", "/api/token", form.Encode(), "Content-Type", formType).Field("access_token") != ""
	},
	"sign-in page": func(s *testserver.Site, e *totpMember) bool {
		b := s.Browser()
		secondStep(b, firstStep(b, e.Email), "")
		return isSignedIn(b)
	},
	"unregistered passkey": func(s *testserver.Site, e *totpMember) bool {
		b := passwordSignIn(s, e.Member).Open("/login")
		_, form := b.Ceremony(passkeytest.New())
		return strings.Contains(b.Post("/login/verify/passkey", form).Body, signedInText)
	},
	"reauthentication without a session": func(s *testserver.Site, e *totpMember) bool {
		b := passwordSignIn(s, e.Member).Open("/login")
		_, form := b.Ceremony(passkeytest.New(), "password", testserver.Password)
		form.Del("passkey")
		return strings.Contains(b.Post("/login/confirm", form).Body, signedInText)
	},
	"widget pop-up": func(s *testserver.Site, e *totpMember) bool {
		b := s.Embed("", domain.GuestsOff)
		enterPassword(b, b.Open(b.Origin+"/article"), e.Email, testserver.Password)
		return !strings.Contains(b.Get("/embed/authorize").Body, `action="/login"`)
	},
	"repeated sign-up": func(s *testserver.Site, e *totpMember) bool {
		return strings.Contains(keyedSignUp(s, e.Email).Body, "accessToken")
	},
	"password reset": func(s *testserver.Site, e *totpMember) bool {
		return setsPassword(s, e.Email, "/api/users/reset/confirm", requestReset(s, e.Email))
	},
	"operator's reset link": func(s *testserver.Site, e *totpMember) bool {
		link := must(s.Operator.PasswordLink(s.Ctx, e.ID)).Link
		return setsPassword(s, e.Email, "/api/users/reset/confirm", must(url.Parse(link)).Query().Get("token"))
	},
	"undoing an email change": func(s *testserver.Site, e *totpMember) bool {
		s.Verify(e.Member)
		token := s.RequestEmailChange(e.Member, "new-"+e.Email)
		confirmEmailChange(s, token).Want(200)
		return setsPassword(s, e.Email, "/api/users/email/undo", s.EmailedToken(e.Email, "/address/undo"))
	},
	"SSO app that claims the address": func(s *testserver.Site, e *totpMember) bool {
		claims := map[string]any{"email": e.Email, "email_verified": true}
		return s.SignIn(s.Assertion(s.App("Garden Club"), "7", claims)).ID == e.ID
	},
	"gateway that vouches for a code or an app": func(s *testserver.Site, e *totpMember) bool {
		_, err := s.Node.Services().Users.StartSession(s.Ctx, domain.StartSession{
			User:    e.ID,
			App:     s.App("Book Club").ID,
			ID:      domain.NewID(e.ID.Slot(), s.Now(), 1),
			Methods: domain.AuthTOTP | domain.AuthRecoveryCode,
		})
		return domain.KindOf(err) != domain.Unauthorized
	},
}

// passwordWorks requires the password to be correct, and reports whether it is enough.
func passwordWorks(s *testserver.Site, email, password string) bool {
	r := s.DoJSON("", "POST", "/api/token", credentials(email, password))
	if r.Status != 200 {
		wantCode(s.T, r.Want(401), domain.CodeSecondFactorRequired)
	}
	return r.Status == 200
}

func setsPassword(s *testserver.Site, email, path, token string) bool {
	r := s.DoJSON("", "POST", path, map[string]any{"token": token, "password": newPassword}).Want(200)
	return r.Header.Get("Set-Cookie") != "" || passwordWorks(s, email, newPassword)
}

func TestEveryWayInNeedsSecondFactor(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	for name, try := range waysIn {
		email := strings.NewReplacer(" ", "-", "'", "").Replace(strings.ToLower(name)) + "@example.org"
		var created struct {
			ID     domain.ID
			Tokens struct{ AccessToken string }
		}
		keyedSignUp(s, email).Decode(&created)
		m := testserver.Member{Client: s.Client(created.Tokens.AccessToken, ""), ID: created.ID, Email: email}
		if try(s, enrollTOTP(s, m)) {
			t.Errorf("%s: got a session without the second factor", name)
		}
	}
}

func TestWidgetPopupAsksForCode(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	e := enrollTOTP(s, s.Member("Ann"))
	b := s.Embed("", domain.GuestsOff)

	page := enterPassword(b, b.Open(b.Origin+"/article"), e.Email, testserver.Password)
	page = secondStep(b, page, nextCode(s, e))
	access, _ := b.Tokens("code", browser.Code(b.Submit(page, "/embed/authorize", url.Values{"allow": {"1"}})))
	s.DoJSON(access, "DELETE", "/api/users/me/totp", passwordProof).Want(403)
}

// An app authenticates the accounts that it has created. Its sessions need no code, and cannot change the factors.
func TestAppSessionIsExemptButLimited(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	app := s.App("Garden Club")
	byApp := func() testserver.Member {
		return s.SignIn(s.Assertion(app, "7", map[string]any{"email": "ann@example.org", "email_verified": true}))
	}

	email := byApp().Email
	confirmReset(s, requestReset(s, email), testserver.Password).Want(200)
	s.DoJSON(byApp().Token(), "POST", "/api/users/me/totp", passwordProof).Want(403)

	enrollTOTP(s, s.SignIn(credentials(email, testserver.Password)))
	if r := s.DoJSON(byApp().Token(), "DELETE", "/api/users/me/totp", passwordProof); r.Status < 400 {
		t.Errorf("an app's session removed the authenticator app: %d", r.Status)
	}
}

func TestPendingSignInEnds(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	e := enrollTOTP(s, s.Member("Ann"))

	for _, tc := range []struct {
		name string
		end  func(*browser.Browser)
	}{
		{"forged cookie", func(b *browser.Browser) {
			b.Client.Jar.SetCookies(must(url.Parse(s.URL)), []*http.Cookie{{Name: "signin", Value: "AAAA"}})
		}},
		{"timeout", func(*browser.Browser) { s.Advance(10 * time.Minute) }},
		{"password change", func(*browser.Browser) {
			token := requestToken(s, e, e.recovery[0]).Field("accessToken")
			changePassword(s, token).Want(200)
		}},
	} {
		b := s.Browser()
		page := firstStep(b, e.Email)
		tc.end(b)
		if r := secondStep(b, page, nextCode(s, e)); isSignedIn(b) || !strings.Contains(r.Body, "sign-in has expired") {
			t.Errorf("%s: %d %s", tc.name, r.Status, r.Body)
		}
	}
}

func TestDraftSurvivesSecondStep(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	e := enrollTOTP(s, s.Member("Ann"))
	b := s.Browser()
	page := b.Do("POST", "/new", "title=Tomatoes+%26+basil", "Content-Type", formType)

	page = enterPassword(b, page, e.Email, testserver.Password)
	for _, code := range []string{wrongCode(s, e), nextCode(s, e)} {
		if !strings.Contains(page.Body, `name="kept"`) {
			t.Fatalf("the draft is lost: %s", page.Body)
		}
		page = secondStep(b, page, code)
	}
	if !isSignedIn(b) || !strings.Contains(page.Body, `value="Tomatoes &amp; basil"`) {
		t.Errorf("the draft is not restored: %s", page.Body)
	}
}
