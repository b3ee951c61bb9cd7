package accounts_test

import (
	"encoding/json"
	"net/url"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/golang-jwt/jwt/v5"
	"github.com/pquerna/otp/totp"

	"ticketing/client"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/test/testutil/mailtest"
	"ticketing/test/testutil/testserver"
	"ticketing/test/testutil/widgetauth"
)

// totpServer is a server whose clock can be put forward.
type totpServer struct {
	*server
	ahead atomic.Int64
}

func newTOTPServer(t *testing.T) *totpServer {
	t.Parallel()
	s := &totpServer{server: &server{t: t, smtp: mailtest.New(t, mailtest.Plain)}}
	s.Site = testserver.StartWithClock(t, s.now, func(c *config.Config) {
		c.SMTPURL, c.SMTPFrom = "smtp://"+s.smtp.Addr, "noreply@example.org"
	})
	s.app = must(s.Operator.CreateApp(t.Context(), client.NewApp{Name: "Garden Club"}))
	return s
}

func (s *totpServer) now() time.Time          { return time.Now().Add(time.Duration(s.ahead.Load())) }
func (s *totpServer) advance(d time.Duration) { s.ahead.Add(int64(d)) }

// enrolled is a user with an authenticator app.
type enrolled struct {
	user
	secret   string
	recovery []string
}

func (s *totpServer) enroll(u user) *enrolled {
	s.t.Helper()
	e := &enrolled{user: u}
	e.secret = s.do(u.token, "POST", "/api/users/me/totp", object{"password": password}).want(200).Field("secret")
	e.recovery = s.do(u.token, "POST", "/api/users/me/totp/confirm", object{"code": s.nextCode(e)}).recoveryCodes()
	return e
}

func (r response) recoveryCodes() []string {
	r.t.Helper()
	var out struct{ RecoveryCodes []string }
	must(0, json.Unmarshal([]byte(r.want(200).Body), &out))
	return out.RecoveryCodes
}

func (r response) wantCode(status int, code domain.Code) {
	r.t.Helper()
	if r.want(status).Field("code") != string(code) {
		r.t.Fatalf("want %s: %s", code, r.Body)
	}
}

// nextCode moves to the next time step, and returns its code.
func (s *totpServer) nextCode(e *enrolled) string {
	s.advance(30 * time.Second)
	return must(totp.GenerateCode(e.secret, s.now()))
}

// wrongCode returns a code that is not valid within five minutes of now.
func (s *totpServer) wrongCode(e *enrolled) string {
	for _, code := range []string{"000000", "111111", "222222"} {
		if !must(totp.ValidateCustom(code, e.secret, s.now(), totp.ValidateOpts{Skew: 10, Digits: 6})) {
			return code
		}
	}
	panic("three codes are valid at once")
}

func (s *totpServer) token(e *enrolled, code string) response {
	return s.do("", "POST", "/api/token", object{"email": e.email, "password": password, "code": code})
}

// emailed waits for an email that contains a text.
func (s *totpServer) emailed(to, text string) {
	for i := 0; ; i++ {
		if i == len(s.unread) {
			s.unread = append(s.unread, s.smtp.Next())
		}
		if s.unread[i].To == to && strings.Contains(s.unread[i].Text, text) {
			s.unread[i].To = ""
			return
		}
	}
}

func (s *totpServer) browser() *widgetauth.Browser {
	return widgetauth.New(s.t, s.URL, "https://blog.example", "")
}

// firstStep submits the sign-in form, and returns the page that it leads to.
func firstStep(b *widgetauth.Browser, email string) widgetauth.Response {
	return b.Submit(b.Do("GET", "/login", ""), "/login", url.Values{"email": {email}, "password": {password}})
}

func secondStep(b *widgetauth.Browser, page widgetauth.Response, code string) widgetauth.Response {
	return b.Submit(page, "/login/verify", url.Values{"code": {code}})
}

func isSignedIn(b *widgetauth.Browser) bool { return b.Do("GET", "/api/users/me", "").Status == 200 }

func TestStoryTOTPEnrollment(t *testing.T) {
	s := newTOTPServer(t)
	e := &enrolled{user: s.signUp("ann@example.org")}
	confirm := func(code string) response {
		return s.do(e.token, "POST", "/api/users/me/totp/confirm", object{"code": code})
	}
	confirm("123456").want(409)
	s.do(e.token, "POST", "/api/users/me/totp", object{"password": "not the password"}).want(400)
	setup := s.do(e.token, "POST", "/api/users/me/totp", object{"password": password}).want(200)
	e.secret = setup.Field("secret")
	if uri := must(url.Parse(setup.Field("uri"))); uri.Scheme != "otpauth" || uri.Query().Get("secret") != e.secret ||
		strings.Count(uri.Path, ":") != 1 || !strings.HasSuffix(uri.Path, ":"+e.email) {
		t.Errorf("the URI is %s", uri)
	}
	confirm(s.wrongCode(e)).want(400)
	s.token(e, "").want(200) // an unconfirmed secret has no effect

	code := s.nextCode(e)
	if codes := confirm(code).recoveryCodes(); len(slices.Compact(slices.Sorted(slices.Values(codes)))) != 10 {
		t.Errorf("the recovery codes are %v", codes)
	}
	s.emailed(e.email, "An authenticator app was set up")
	confirm(code).want(409)
	s.token(e, "").wantCode(401, domain.CodeSecondFactorRequired)
	s.token(e, code).wantCode(401, domain.CodeSecondFactorInvalid)

	code = s.nextCode(e)
	claims := jwt.MapClaims{}
	access := s.token(e, code[:3]+" "+code[3:]).want(200).Field("accessToken")
	_, _, err := jwt.NewParser().ParseUnverified(access, claims)
	if amr, _ := claims["amr"].([]any); err != nil || !slices.Equal(amr, []any{"pwd", "otp"}) {
		t.Errorf("the claims are %v: %v", claims, err)
	}

	// A replacement has no effect until it is confirmed.
	s.do(e.token, "POST", "/api/users/me/totp", object{"password": password}).want(200)
	s.token(e, s.nextCode(e)).want(200)

	s.do(e.token, "DELETE", "/api/users/me/totp", object{"password": password}).want(204)
	s.emailed(e.email, "The authenticator app was removed")
	s.token(e, "").want(200)
	s.do(e.token, "POST", "/api/users/me/recovery-codes", object{"password": password}).want(409)
}

func TestCodesWorkOnce(t *testing.T) {
	s := newTOTPServer(t)
	e := s.enroll(s.signUp("ann@example.org"))
	for _, code := range []string{s.nextCode(e), strings.ToUpper(e.recovery[0])} {
		var accepted atomic.Int32
		var all sync.WaitGroup
		enable := s.DisableBarrier()
		for range 3 {
			all.Go(func() {
				if s.token(e, code).Status == 200 {
					accepted.Add(1)
				}
			})
		}
		if all.Wait(); accepted.Load() != 1 {
			t.Errorf("%s was accepted %d times", code, accepted.Load())
		}
		enable()
	}
	s.emailed(e.email, "One of your recovery codes was used")

	other := s.enroll(s.signUp("bob@example.org"))
	s.token(e, other.recovery[0]).wantCode(401, domain.CodeSecondFactorInvalid)

	fresh := s.do(e.token, "POST", "/api/users/me/recovery-codes", object{"password": password}).recoveryCodes()
	s.emailed(e.email, "New recovery codes were created")
	s.token(e, e.recovery[1]).wantCode(401, domain.CodeSecondFactorInvalid)
	s.token(e, fresh[0]).want(200)
}

func TestGuessingDoesNotLockOwnerOut(t *testing.T) {
	s := newTOTPServer(t)
	e := s.enroll(s.signUp("ann@example.org"))
	usual := s.browser()
	secondStep(usual, firstStep(usual, e.email), s.nextCode(e))
	usual.Submit(usual.Do("GET", "/account", ""), "/logout", url.Values{})

	// A stranger without the password cannot spend an attempt or use up a code.
	code := s.nextCode(e)
	s.do("", "POST", "/api/token", object{"email": e.email, "password": "a wrong password", "code": code}).
		wantCode(401, domain.CodeWrongPassword)
	s.token(e, code).want(200)

	// An attacker with the password has to wait longer after every guess.
	for _, wait := range []time.Duration{0, 0, 0, 0, 0, 30, 60, 120} {
		s.advance(wait * time.Second)
		s.token(e, s.wrongCode(e)).wantCode(401, domain.CodeSecondFactorInvalid)
	}
	s.emailed(e.email, "several incorrect two-factor codes")
	for _, code := range []string{s.wrongCode(e), s.nextCode(e)} {
		if r := s.token(e, code).want(429); r.Header.Get("Retry-After") == "" {
			t.Errorf("no Retry-After: %v", r.Header)
		}
	}

	// The owner still has the usual browser, the recovery codes and the existing session.
	if secondStep(usual, firstStep(usual, e.email), s.nextCode(e)); !isSignedIn(usual) {
		t.Error("the usual browser cannot sign in")
	}
	s.token(e, e.recovery[0]).want(200)
	s.do(e.token, "POST", "/api/users/me/recovery-codes", object{"code": s.nextCode(e)}).want(200)
	s.token(e, s.wrongCode(e)).want(429) // none of this gave the attacker another guess

	s.do(e.token, "POST", "/api/users/me/password", object{"current": password, "new": newPassword}).want(200)
	s.do("", "POST", "/api/token", object{"email": e.email, "password": newPassword, "code": s.nextCode(e)}).want(200)
}

func TestEarlierSessionCannotChangeFactors(t *testing.T) {
	s := newTOTPServer(t)
	earlier := s.signUp("ann@example.org")
	e := s.enroll(s.signIn(object{"email": earlier.email, "password": password}))
	s.do(earlier.token, "GET", "/api/users/me", nil).want(200)
	for _, route := range [][2]string{{"POST", "totp"}, {"DELETE", "totp"}, {"POST", "recovery-codes"}} {
		s.do(earlier.token, route[0], "/api/users/me/"+route[1], object{"password": password}).want(401)
	}
	s.do(earlier.token, "POST", "/api/users/me/password", object{"current": password, "new": newPassword}).want(401)
	s.do(e.token, "POST", "/account/totp/remove", "").want(403) // a token must not avoid the proof by using the form
	s.do(earlier.token, "DELETE", "/api/users/me/totp", object{"code": s.nextCode(e)}).want(204)
}

func TestOperatorResetsFactors(t *testing.T) {
	s := newTOTPServer(t)
	e := s.enroll(s.signUp("ann@example.org"))
	id := must(domain.ParseID(e.id))
	s.do(s.signUp("bob@example.org").token, "DELETE", "/api/users/"+e.id+"/factors", nil).want(403)
	must(s.Operator.SetRoles(t.Context(), id, "operator"))
	s.do(s.token(e, s.nextCode(e)).Field("accessToken"), "DELETE", "/api/users/"+e.id+"/factors", nil).want(403)

	must(0, s.Operator.ResetFactors(t.Context(), id))
	s.emailed(e.email, "An operator has reset two-factor authentication")
	s.do(e.token, "GET", "/api/users/me", nil).want(401)
	if p := must(s.Operator.Person(t.Context(), id)); p.TwoFactor || p.Log[0].Act != domain.ActFactorsReset {
		t.Errorf("%+v", p)
	}
	s.token(e, "").want(200)
	s.do(s.Operator.Token(), "DELETE", "/api/users/"+e.id+"/factors", nil).want(409)
}

func TestRescueIsEmailed(t *testing.T) {
	s := newTOTPServer(t)
	e := s.enroll(s.signUp("ann@example.org"))
	must(s.Node.Rescue(t.Context(), e.email, ""))
	s.emailed(e.email, "The server's administrator has reset")
}

func TestDeletionErasesFactors(t *testing.T) {
	s := newTOTPServer(t)
	e := s.enroll(s.signUp("ann@example.org"))
	s.remove(e.user)
	f := must(s.Node.Services().Factors.Factors(t.Context(), must(domain.ParseID(e.id))))
	if f.TOTP != nil || f.RecoveryCodes != 0 || f.User.Methods != 0 {
		t.Errorf("%+v", f)
	}
}
