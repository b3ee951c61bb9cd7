package accounts_test

import (
	"net/url"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/golang-jwt/jwt/v5"

	"ticketing/domain"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

func TestStoryTOTPEnrollment(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	e := &totpMember{Member: s.Member("Ann")}
	confirm := func(code string) browser.Response {
		return s.DoJSON(e.Token(), "POST", "/api/users/me/totp/confirm", map[string]any{"code": code})
	}

	confirm("123456").Want(409)
	s.DoJSON(e.Token(), "POST", "/api/users/me/totp", map[string]any{"password": "not the password"}).Want(400)
	setup := s.DoJSON(e.Token(), "POST", "/api/users/me/totp", passwordProof).Want(200)
	e.secret = setup.Field("secret")
	if uri := must(url.Parse(setup.Field("uri"))); uri.Scheme != "otpauth" || uri.Query().Get("secret") != e.secret ||
		strings.Count(uri.Path, ":") != 1 || !strings.HasSuffix(uri.Path, ":"+e.Email) {
		t.Errorf("the URI is %s", uri)
	}

	confirm(wrongCode(s, e)).Want(400)
	requestToken(s, e, "").Want(200) // an unconfirmed secret has no effect

	code := nextCode(s, e)
	if codes := recoveryCodesIn(confirm(code)); len(slices.Compact(slices.Sorted(slices.Values(codes)))) != 10 {
		t.Errorf("the recovery codes are %v", codes)
	}

	awaitEmail(s, e.Email, "An authenticator app was set up")
	confirm(code).Want(409)
	wantCode(t, requestToken(s, e, "").Want(401), domain.CodeSecondFactorRequired)
	wantCode(t, requestToken(s, e, code).Want(401), domain.CodeSecondFactorInvalid)

	code = nextCode(s, e)
	claims := jwt.MapClaims{}
	access := requestToken(s, e, code[:3]+" "+code[3:]).Want(200).Field("accessToken")
	_, _, err := jwt.NewParser().ParseUnverified(access, claims)
	if amr, _ := claims["amr"].([]any); err != nil || !slices.Equal(amr, []any{"pwd", "otp"}) {
		t.Errorf("the claims are %v: %v", claims, err)
	}

	// A replacement has no effect until it is confirmed.
	s.DoJSON(e.Token(), "POST", "/api/users/me/totp", passwordProof).Want(200)
	requestToken(s, e, nextCode(s, e)).Want(200)

	s.DoJSON(e.Token(), "DELETE", "/api/users/me/totp", passwordProof).Want(204)
	awaitEmail(s, e.Email, "The authenticator app was removed")
	requestToken(s, e, "").Want(200)
	s.DoJSON(e.Token(), "POST", "/api/users/me/recovery-codes", passwordProof).Want(409)
}

func TestCodesWorkOnce(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	e := enrollTOTP(s, s.Member("Ann"))

	for _, code := range []string{nextCode(s, e), strings.ToUpper(e.recovery[0])} {
		var accepted atomic.Int32
		var all sync.WaitGroup
		enable := s.DisableBarrier()
		for range 3 {
			all.Go(func() {
				if requestToken(s, e, code).Status == 200 {
					accepted.Add(1)
				}
			})
		}
		all.Wait()
		if accepted.Load() != 1 {
			t.Errorf("%s was accepted %d times", code, accepted.Load())
		}
		enable()
	}
	awaitEmail(s, e.Email, "One of your recovery codes was used")

	other := enrollTOTP(s, s.Member("Bob"))
	wantCode(t, requestToken(s, e, other.recovery[0]).Want(401), domain.CodeSecondFactorInvalid)

	fresh := recoveryCodesIn(s.DoJSON(e.Token(), "POST", "/api/users/me/recovery-codes", passwordProof))
	awaitEmail(s, e.Email, "New recovery codes were created")
	wantCode(t, requestToken(s, e, e.recovery[1]).Want(401), domain.CodeSecondFactorInvalid)
	requestToken(s, e, fresh[0]).Want(200)
}

func TestGuessingDoesNotLockOwnerOut(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	e := enrollTOTP(s, s.Member("Ann"))
	usual := s.Browser()

	secondStep(usual, firstStep(usual, e.Email), nextCode(s, e))
	usual.Submit(usual.Get("/account"), "/logout", url.Values{})

	// A stranger without the password cannot spend an attempt or use up a code.
	code := nextCode(s, e)
	guess := map[string]any{"email": e.Email, "password": "a wrong password", "code": code}
	wantCode(t, s.DoJSON("", "POST", "/api/token", guess).Want(401), domain.CodeWrongPassword)
	requestToken(s, e, code).Want(200)

	// An attacker with the password has to wait longer after every guess.
	for _, wait := range []time.Duration{0, 0, 0, 0, 0, 30, 60, 120} {
		s.Advance(wait * time.Second)
		wantCode(t, requestToken(s, e, wrongCode(s, e)).Want(401), domain.CodeSecondFactorInvalid)
	}

	awaitEmail(s, e.Email, "several incorrect two-factor codes")
	for _, code := range []string{wrongCode(s, e), nextCode(s, e)} {
		if r := requestToken(s, e, code).Want(429); r.Header.Get("Retry-After") == "" {
			t.Errorf("no Retry-After: %v", r.Header)
		}
	}

	// The owner still has the usual browser, the recovery codes and the existing session.
	secondStep(usual, firstStep(usual, e.Email), nextCode(s, e))
	if !isSignedIn(usual) {
		t.Error("the usual browser cannot sign in")
	}

	requestToken(s, e, e.recovery[0]).Want(200)
	s.DoJSON(e.Token(), "POST", "/api/users/me/recovery-codes", map[string]any{"code": nextCode(s, e)}).Want(200)
	requestToken(s, e, wrongCode(s, e)).Want(429) // none of this gave the attacker another guess

	changePassword(s, e.Token()).Want(200)
	s.DoJSON("", "POST", "/api/token",
		map[string]any{"email": e.Email, "password": newPassword, "code": nextCode(s, e)}).Want(200)
}

func TestEarlierSessionCannotChangeFactors(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	earlier := s.Member("Ann")
	e := enrollTOTP(s, s.SignIn(credentials(earlier.Email, testserver.Password)))

	s.Get(earlier.Token(), "/api/users/me").Want(200)
	for _, route := range [][2]string{{"POST", "totp"}, {"DELETE", "totp"}, {"POST", "recovery-codes"}} {
		s.DoJSON(earlier.Token(), route[0], "/api/users/me/"+route[1], passwordProof).Want(401)
	}

	changePassword(s, earlier.Token()).Want(401)
	s.Do(e.Token(), "POST", "/account/totp/remove", "").Want(403) // a token must not avoid the proof by using the form
	s.DoJSON(earlier.Token(), "DELETE", "/api/users/me/totp", map[string]any{"code": nextCode(s, e)}).Want(204)
}

func TestOperatorResetsFactors(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	e := enrollTOTP(s, s.Member("Ann"))

	s.Do(s.Member("Bob").Token(), "DELETE", "/api/users/"+e.ID.String()+"/factors", "").Want(403)
	must(s.Operator.SetRoles(s.Ctx, e.ID, "operator"))
	own := requestToken(s, e, nextCode(s, e)).Field("accessToken")
	s.Do(own, "DELETE", "/api/users/"+e.ID.String()+"/factors", "").Want(403)

	must(0, s.Operator.ResetFactors(s.Ctx, e.ID))
	awaitEmail(s, e.Email, "An operator has reset two-factor authentication")
	s.Get(e.Token(), "/api/users/me").Want(401)
	if p := must(s.Operator.Person(s.Ctx, e.ID)); p.TwoFactor || p.Log[0].Act != domain.ActFactorsReset {
		t.Errorf("%+v", p)
	}

	requestToken(s, e, "").Want(200)
	s.Do(s.Operator.Token(), "DELETE", "/api/users/"+e.ID.String()+"/factors", "").Want(409)
}

func TestRescueIsEmailed(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	e := enrollTOTP(s, s.Member("Ann"))
	must(s.Node.Rescue(s.Ctx, e.Email, ""))
	awaitEmail(s, e.Email, "The server's administrator has reset")
}

func TestDeletionErasesFactors(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	e := enrollTOTP(s, s.Member("Ann"))
	s.DoJSON(e.Token(), "DELETE", "/api/users/me", passwordProof).Want(200)
	f := must(s.Node.Services().Factors.Factors(s.Ctx, e.ID))
	if f.TOTP != nil || f.RecoveryCodes != 0 || f.User.Methods != 0 {
		t.Errorf("%+v", f)
	}
}
