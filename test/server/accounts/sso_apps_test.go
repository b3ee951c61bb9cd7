package accounts_test

import (
	"crypto"
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"encoding/pem"
	"maps"
	"strings"
	"testing"
	"time"

	"github.com/golang-jwt/jwt/v5"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

// signClaims is like [testserver.Site.Assertion] for the user Kim, with any algorithm and key. A nil claim is omitted.
func signClaims(s *testserver.Site, method jwt.SigningMethod, key any, changes jwt.MapClaims) map[string]any {
	claims := jwt.MapClaims{
		"sub":  "7",
		"name": "Kim",
		"aud":  s.URL,
		"jti":  rand.Text(),
		"exp":  s.Now().Add(time.Minute).Unix(),
	}
	maps.Copy(claims, changes)
	maps.DeleteFunc(claims, func(_ string, value any) bool { return value == nil })
	return map[string]any{"assertion": must(jwt.NewWithClaims(method, claims).SignedString(key))}
}

// A subject gets the same account each time, with every type of key.
func TestAppSignsItsUsersIn(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	for method, key := range map[jwt.SigningMethod]crypto.Signer{
		jwt.SigningMethodEdDSA: ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize)),
		jwt.SigningMethodES256: must(ecdsa.GenerateKey(elliptic.P256(), rand.Reader)),
		jwt.SigningMethodRS256: must(rsa.GenerateKey(rand.Reader, 2048)),
	} {
		public := pem.EncodeToMemory(&pem.Block{Type: "PUBLIC KEY",
			Bytes: must(x509.MarshalPKIXPublicKey(key.Public()))})
		app := must(s.Operator.CreateApp(s.Ctx, client.NewApp{Name: "Garden Club", PublicKey: string(public)}))
		claims := jwt.MapClaims{"iss": app.ID, "roles": []string{"operator"}}
		first := s.SignIn(signClaims(s, method, key, claims))
		s.Get(first.Token(), "/api/users/me").Want(200, `"name":"Kim"`)

		email := "kim@" + method.Alg() + ".example.org"
		maps.Copy(claims, jwt.MapClaims{"name": "Kim B.", "email": email, "email_verified": true})
		again := s.SignIn(signClaims(s, method, key, claims))
		assert.Equal(t, "the account with "+method.Alg(), again.ID, first.ID)
		assert.Equal(t, "the address", again.Email, strings.ToLower(email))
		s.Get(again.Token(), "/api/users/me").Want(200, `"name":"Kim B."`, `"roles":["user"]`)

		// The public key must not work as an HMAC secret.
		forged := s.DoJSON("", "POST", "/api/token", signClaims(s, jwt.SigningMethodHS256, public, claims)).Want(401)
		assert.Equal(t, "the code", domain.Code(forged.Field("code")), domain.CodeAssertionInvalid)
	}
}

// An app cannot take over an account by claiming its address, and each invalid claim has its own message.
func TestAssertionsAreChecked(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	app, mira := s.App("Garden Club"), s.Member("mira")
	kim := s.SignIn(s.Assertion(app, "7", map[string]any{"email": mira.Email, "email_verified": true}))
	if kim.ID == mira.ID || kim.Email == mira.Email {
		t.Errorf("the app took over the account: %+v", kim)
	}

	exchange := func(method jwt.SigningMethod, key any, changes jwt.MapClaims) browser.Response {
		claims := jwt.MapClaims{"iss": app.ID}
		maps.Copy(claims, changes)
		return s.DoJSON("", "POST", "/api/token", signClaims(s, method, key, claims))
	}
	for want, claims := range map[string]jwt.MapClaims{
		"has expired":        {"exp": s.Now().Add(-time.Hour).Unix()},
		"has no exp":         {"exp": nil},
		"at most 10 minutes": {"exp": s.Now().Add(time.Hour).Unix()},
		"this server's URL":  {"aud": "https://elsewhere.example"},
		"unique string":      {"jti": nil},
		"ID in your system":  {"sub": nil},
		"the app's ID":       {"iss": "somebody"},
		"not found":          {"iss": mira.ID},
	} {
		refused := exchange(jwt.SigningMethodHS256, []byte(app.Secret), claims).Want(401)
		assert.Equal(t, "the code", domain.Code(refused.Field("code")), domain.CodeAssertionInvalid)
		assert.Contains(t, "the error", refused.Field("detail"), want)
	}
	exchange(jwt.SigningMethodHS256, []byte("another secret"), nil).Want(401, "signature")
	exchange(jwt.SigningMethodNone, jwt.UnsafeAllowNoneSignatureType, nil).Want(401)
}

func TestSessionsEndWithTheirApp(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	app := s.App("Garden Club")
	first := s.DoJSON("", "POST", "/api/token", s.Assertion(app, "7", nil)).Want(200)
	second := s.Do("", "POST", "/api/token", `{"refreshToken":"`+first.Field("refreshToken")+`"}`).Want(200)

	s.Do(s.Operator.Token(), "DELETE", "/api/apps/"+app.ID.String(), "").Want(204)
	refused := s.Do("", "POST", "/api/token", `{"refreshToken":"`+second.Field("refreshToken")+`"}`).Want(401)
	assert.Equal(t, "the code", domain.Code(refused.Field("code")), domain.CodeRefreshInvalid)
}

// A session from single sign-on has only a member's rights in a space, whatever the account's role there.
func TestAppsBringNoRolesInSpaces(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("roses"))
	kim := s.SignIn(s.Assertion(s.App("Garden Club"), "7", nil))
	must(s.Operator.SetSpaceMember(s.Ctx, "roses", client.NewSpaceMember{ID: kim.ID, Role: "operator"}))

	s.Get(kim.Token(), "/api/spaces/roses").Want(200)
	s.Get(kim.Token(), "/api/spaces/roses/members").Want(403)
}

// A single sign-on proves who the user is for 15 minutes. Refreshing the tokens does not extend that.
func TestDeletionNeedsRecentSingleSignOn(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	app := s.App("Garden Club")
	refresh := s.DoJSON("", "POST", "/api/token", s.Assertion(app, "7", nil)).Want(200).Field("refreshToken")

	s.Advance(16 * time.Minute)
	kim := s.SignIn(map[string]any{"refreshToken": refresh})
	s.Do(kim.Token(), "DELETE", "/api/users/me", `{}`).Want(400, "through your app")
	s.DoJSON(kim.Token(), "DELETE", "/api/users/me", s.Assertion(app, "7", nil)).Want(200)
}
