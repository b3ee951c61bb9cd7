package accounts_test

import (
	"html"
	"maps"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/pquerna/otp/totp"
	"golang.org/x/oauth2"

	"ticketing/api"
	"ticketing/client"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/test/testutil/testserver"
)

// approver is a browser that decides about device grants.
type approver struct {
	*server
	cookies map[string]string
}

func (b approver) send(method, path string, body any) response {
	r := b.do("", method, path, body, "Cookie", strings.Join(slices.Collect(maps.Values(b.cookies)), "; "))
	for _, c := range (&http.Response{Header: r.Header}).Cookies() {
		b.cookies[c.Name] = c.Name + "=" + c.Value
	}
	return r
}

// submit opens a page, and posts its hidden fields together with more.
func (b approver) submit(page string, more url.Values) response {
	b.t.Helper()
	body := b.send("GET", page, nil).want(200).Body
	for _, m := range regexp.MustCompile(`type="hidden" name="(\w+)" value="([^"]*)"`).FindAllStringSubmatch(body, -1) {
		more.Set(m[1], html.UnescapeString(m[2]))
	}
	path, _, _ := strings.Cut(page, "?")
	return b.send("POST", path, more.Encode())
}

func (s *server) approver(email string) approver {
	b := approver{s, map[string]string{}}
	b.submit("/login", url.Values{"email": {email}, "password": {password}}).want(303)
	return b
}

func (b approver) approve(userCode string) {
	b.t.Helper()
	b.submit("/device?code="+url.QueryEscape(userCode), url.Values{"allow": {"1"}}).want(200)
}

func (s *server) startDeviceGrant() (deviceCode, userCode string) {
	r := s.do("", "POST", "/api/device/code", "client_id=any").want(200)
	return r.Field("device_code"), r.Field("user_code")
}

func (s *server) wantPollError(deviceCode, want string) {
	s.t.Helper()
	form := url.Values{"grant_type": {api.DeviceCodeGrant}, "device_code": {deviceCode}}
	if got := s.do("", "POST", "/api/token", form.Encode()).want(400).Field("error"); got != want {
		s.t.Errorf("error %q, want %q", got, want)
	}
}

func TestStoryDeviceGrantWithAnOAuthLibrary(t *testing.T) {
	s := newServer(t)
	ann := s.signUp("ann@example.org")
	conf := oauth2.Config{ClientID: "any", Endpoint: oauth2.Endpoint{DeviceAuthURL: s.URL + "/api/device/code",
		TokenURL: s.URL + "/api/token", AuthStyle: oauth2.AuthStyleInParams}}
	grant := must(conf.DeviceAuth(t.Context()))
	if want := s.URL + "/device?code=" + grant.UserCode; grant.VerificationURIComplete != want {
		t.Errorf("link %s, want %s", grant.VerificationURIComplete, want)
	}
	s.wantPollError(grant.DeviceCode, "authorization_pending")

	b := s.approver(ann.email)
	b.approve(" " + strings.ToLower(strings.ReplaceAll(grant.UserCode, "-", " – "))) // as typed on a phone
	b.send("GET", "/device?code="+grant.UserCode, nil).want(400)
	// Seeing the user code is not enough to collect the tokens.
	s.wantPollError(grant.DeviceCode[:8], "invalid_grant")
	s.wantPollError(grant.DeviceCode+"A", "invalid_grant")

	grant.Interval = 1
	token := must(conf.DeviceAccessToken(t.Context(), grant))
	if got := s.do(token.AccessToken, "GET", "/api/users/me", nil).want(200).Field("id"); got != ann.id {
		t.Errorf("signed in as %s, want %s", got, ann.id)
	}
	s.wantPollError(grant.DeviceCode, "invalid_grant")
}

func TestDeviceGrantRefusals(t *testing.T) {
	s := newServer(t)
	ann := s.signUp("ann@example.org")
	b := s.approver(ann.email)

	device, code := s.startDeviceGrant()
	if to := s.do("", "GET", "/device?code="+code, nil).want(303).Header.Get("Location"); !strings.Contains(to, code) {
		t.Errorf("signing in loses the code: %s", to)
	}
	s.do(ann.token, "POST", "/device", "allow=1&code="+code).want(403)
	if page := b.send("GET", "/device?code=%3Cb%3E", nil).want(400).Body; !strings.Contains(page, `value="&lt;b&gt;"`) {
		t.Error("the form does not keep a mistyped code")
	}
	b.submit("/device?code="+code, url.Values{}).want(200)
	s.wantPollError(device, "access_denied")

	device, code = s.startDeviceGrant()
	b.approve(code)
	s.do(ann.token, "DELETE", "/api/users/me/sessions?others=true", nil).want(204)
	s.wantPollError(device, "invalid_grant")
}

func TestDeviceGrantExpires(t *testing.T) {
	t.Parallel()
	var ahead atomic.Int64
	s := &server{t: t, Site: testserver.StartWithClock(t, func() time.Time { return time.Now().Add(time.Duration(ahead.Load())) })}
	b := s.approver(s.signUp("ann@example.org").email)
	device, code := s.startDeviceGrant()
	ahead.Store(int64(domain.DeviceGrantLife))
	b.send("GET", "/device?code="+code, nil).want(400)
	s.wantPollError(device, "expired_token")
}

func TestDevicePollsHaveTheirOwnRateLimit(t *testing.T) {
	t.Parallel()
	var ahead atomic.Int64
	began := time.Now()
	now := func() time.Time { return began.Add(time.Duration(ahead.Load())) }
	s := &server{t: t, Site: testserver.StartWithClock(t, now, func(c *config.Config) { c.Limits = 1 })}
	ann := s.signUp("ann@example.org")
	var devices [8]string
	for i := range devices {
		devices[i], _ = s.startDeviceGrant()
	}
	for range 8 {
		ahead.Add(int64(5 * time.Second))
		for _, device := range devices {
			s.wantPollError(device, "authorization_pending")
		}
	}
	s.wantPollError(devices[0], "authorization_pending") // one early poll is tolerated
	s.wantPollError(devices[0], "slow_down")
	s.wantPollError(devices[1], "authorization_pending")
	s.do("", "POST", "/api/token", object{"email": ann.email, "password": password}).want(200)

	// Other grants keep the sign-in limit, also if they name the device grant second.
	form := url.Values{"grant_type": {"refresh_token", api.DeviceCodeGrant}, "refresh_token": {"wrong"}}.Encode()
	for range 30 {
		s.do("", "POST", "/api/token", form)
	}
	s.do("", "POST", "/api/token", form).want(429)
}

func TestDeviceGrantInheritsTheSecondFactor(t *testing.T) {
	s := newServer(t)
	ann := s.signUp("ann@example.org")
	b := s.approver(ann.email)
	device, code := s.startDeviceGrant()
	b.approve(code)

	secret := s.do(ann.token, "POST", "/api/users/me/totp", object{"password": password}).want(200).Field("secret")
	owner := must(client.New(s.URL, client.Options{Token: ann.token}))
	recovery := must(owner.ConfirmTOTP(t.Context(), must(totp.GenerateCode(secret, time.Now()))))
	s.wantPollError(device, "invalid_grant") // it was approved with the password alone

	b = s.approver(ann.email)
	b.send("GET", "/device", nil).want(303)
	b.submit("/login/verify", url.Values{"code": {recovery[0]}}).want(303)
	cli := must(client.New(s.URL, client.Options{}))
	must(0, cli.SignInWithBrowser(t.Context(), func(d client.DeviceAuthorization) { b.approve(d.UserCode) }))
	if me := must(cli.Me(t.Context())); me.Email != ann.email {
		t.Errorf("signed in as %s", me.Email)
	}
}

// A session from before the enrollment is asked for the second factor, instead of approving a grant that cannot work.
func TestDeviceGrantAsksAnOlderSessionForTheSecondFactor(t *testing.T) {
	s := newTOTPServer(t)
	ann := s.signUp("ann@example.org")
	s.verify(ann)
	b := s.withPassword(ann)
	e := s.enroll(ann)
	cli := must(client.New(s.URL, client.Options{}))
	must(0, cli.SignInWithBrowser(t.Context(), func(d client.DeviceAuthorization) {
		b.Open("/device?code="+d.UserCode).Want(200, "Confirm your identity").
			Submit("/login/confirm", "code", s.nextCode(e)).Submit("/device", "allow", "1").Want(200, "Sign-in approved")
	}))
	s.emailed(ann.email, "approved a sign-in from a terminal")
}
