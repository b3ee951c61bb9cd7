package accounts_test

import (
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/pquerna/otp/totp"
	"golang.org/x/oauth2"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

// newApprover returns a browser that has submitted the sign-in form, and follows no redirects.
func newApprover(s *testserver.Site, email string) *browser.Browser {
	s.T.Helper()
	b := browserWithoutRedirects(s)
	enterPassword(b, b.Get("/login").Want(200), email, testserver.Password).Want(303)
	return b
}

func approveDevice(b *browser.Browser, userCode string) {
	page := b.Get("/device?code=" + url.QueryEscape(userCode)).Want(200)
	b.Submit(page, "/device", url.Values{"allow": {"1"}}).Want(200)
}

func startDeviceGrant(s *testserver.Site) (deviceCode, userCode string) {
	r := s.Do("", "POST", "/api/device/code", "client_id=any", "Content-Type", formType).Want(200)
	return r.Field("device_code"), r.Field("user_code")
}

func wantPollError(s *testserver.Site, deviceCode, want string) {
	s.T.Helper()
	form := url.Values{"grant_type": {api.DeviceCodeGrant}, "device_code": {deviceCode}}
	r := s.Do("", "POST", "/api/token", form.Encode(), "Content-Type", formType).Want(400)
	assert.Equal(s.T, "the error", r.Field("error"), want)
}

func TestStoryDeviceGrantWithAnOAuthLibrary(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	ann := s.Member("Ann")
	conf := oauth2.Config{
		ClientID: "any",
		Endpoint: oauth2.Endpoint{
			DeviceAuthURL: s.URL + "/api/device/code",
			TokenURL:      s.URL + "/api/token",
			AuthStyle:     oauth2.AuthStyleInParams,
		},
	}

	grant := must(conf.DeviceAuth(s.Ctx))
	assert.Equal(t, "the link", grant.VerificationURIComplete, s.URL+"/device?code="+grant.UserCode)
	wantPollError(s, grant.DeviceCode, "authorization_pending")

	b := newApprover(s, ann.Email)
	approveDevice(b, " "+strings.ToLower(strings.ReplaceAll(grant.UserCode, "-", " – "))) // as typed on a phone
	b.Get("/device?code=" + grant.UserCode).Want(400)
	// Seeing the user code is not enough to collect the tokens.
	wantPollError(s, grant.DeviceCode[:8], "invalid_grant")
	wantPollError(s, grant.DeviceCode+"A", "invalid_grant")

	grant.Interval = 1
	token := must(conf.DeviceAccessToken(s.Ctx, grant))
	me := s.Get(token.AccessToken, "/api/users/me").Want(200)
	assert.Equal(t, "the account", me.Field("id"), ann.ID.String())
	wantPollError(s, grant.DeviceCode, "invalid_grant")
}

func TestDeviceGrantRefusals(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	ann := s.Member("Ann")
	b := newApprover(s, ann.Email)

	device, code := startDeviceGrant(s)
	assert.Contains(t, "the redirect to the sign-in page", s.Get("", "/device?code="+code).Want(303).Location(), code)
	s.Do(ann.Token(), "POST", "/device", "allow=1&code="+code).Want(403)
	b.Get("/device?code=%3Cb%3E").Want(400, `value="&lt;b&gt;"`) // the form keeps a mistyped code
	b.Submit(b.Get("/device?code="+code).Want(200), "/device", url.Values{}).Want(200)
	wantPollError(s, device, "access_denied")

	device, code = startDeviceGrant(s)
	approveDevice(b, code)
	s.Do(ann.Token(), "DELETE", "/api/users/me/sessions?others=true", "").Want(204)
	wantPollError(s, device, "invalid_grant")
}

func TestDeviceGrantExpires(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	b := newApprover(s, s.Member("Ann").Email)
	device, code := startDeviceGrant(s)
	s.Advance(domain.DeviceGrantLife)
	b.Get("/device?code=" + code).Want(400)
	wantPollError(s, device, "expired_token")
}

func TestDevicePollsHaveTheirOwnRateLimit(t *testing.T) {
	t.Parallel()
	began := time.Now()
	s := testserver.Start(t, testserver.WithClock(func() time.Time { return began }), testserver.WithRateLimits())
	ann := s.Member("Ann")

	var devices [8]string
	for i := range devices {
		devices[i], _ = startDeviceGrant(s)
	}

	for range 8 {
		s.Advance(5 * time.Second)
		for _, device := range devices {
			wantPollError(s, device, "authorization_pending")
		}
	}

	wantPollError(s, devices[0], "authorization_pending") // one early poll is tolerated
	wantPollError(s, devices[0], "slow_down")
	wantPollError(s, devices[1], "authorization_pending")
	s.DoJSON("", "POST", "/api/token", credentials(ann.Email, testserver.Password)).Want(200)

	// Other grants keep the sign-in limit, also if they name the device grant second.
	form := url.Values{"grant_type": {"refresh_token", api.DeviceCodeGrant}, "refresh_token": {"wrong"}}.Encode()
	for range 30 {
		s.Do("", "POST", "/api/token", form, "Content-Type", formType)
	}
	s.Do("", "POST", "/api/token", form, "Content-Type", formType).Want(429)
}

func TestDeviceGrantInheritsTheSecondFactor(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	ann := s.Member("Ann")
	b := newApprover(s, ann.Email)
	device, code := startDeviceGrant(s)

	approveDevice(b, code)

	secret := s.DoJSON(ann.Token(), "POST", "/api/users/me/totp", passwordProof).Want(200).Field("secret")
	recovery := must(ann.ConfirmTOTP(s.Ctx, must(totp.GenerateCode(secret, s.Now()))))
	wantPollError(s, device, "invalid_grant") // it was approved with the password alone

	b = newApprover(s, ann.Email)
	b.Get("/device").Want(303)
	secondStep(b, b.Get("/login/verify").Want(200), recovery[0]).Want(303)
	cli := s.Client("", "")
	must(0, cli.SignInWithBrowser(s.Ctx, func(d client.DeviceAuthorization) { approveDevice(b, d.UserCode) }))
	if me := must(cli.Me(s.Ctx)); me.Email != ann.Email {
		t.Errorf("signed in as %s", me.Email)
	}
}

// A session from before the enrollment is asked for the second factor, instead of approving a grant that cannot work.
func TestDeviceGrantAsksAnOlderSessionForTheSecondFactor(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	ann := s.Verify(s.Member("Ann"))
	b := passwordSignIn(s, ann)
	e := enrollTOTP(s, ann)
	cli := s.Client("", "")
	must(0, cli.SignInWithBrowser(s.Ctx, func(d client.DeviceAuthorization) {
		b.Open("/device?code="+d.UserCode).Want(200, "Confirm your identity").
			Submit("/login/confirm", "code", nextCode(s, e)).Submit("/device", "allow", "1").
			Want(200, "Sign-in approved")
	}))
	awaitEmail(s, ann.Email, "approved a sign-in from a terminal")
}
