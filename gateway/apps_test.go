package gateway

import (
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/golang-jwt/jwt/v5"

	"ticketing/domain"
)

// assert signs what an app says: that its user 7 is called Kim, but for what said has in the place of that.
func (s *site) assert(m jwt.SigningMethod, key any, said jwt.MapClaims) string {
	s.t.Helper()
	all := jwt.MapClaims{"sub": "7", "name": "Kim", "aud": "http://" + s.addr, "jti": rand.Text(),
		"exp": s.clock.now().Add(time.Minute).Unix()}
	for k, v := range said {
		if all[k] = v; v == nil {
			delete(all, k)
		}
	}
	text, err := jwt.NewWithClaims(m, all).SignedString(key)
	if err != nil {
		s.t.Fatal(err)
	}
	return text
}

// enter trades an assertion for tokens.
func (s *site) enter(assertion string) answer {
	s.t.Helper()
	return s.anonymous().do("POST", "/api/token", `{"assertion":"`+assertion+`"}`)
}

// me is who comes with the tokens of an answer.
func (a answer) me(s *site) map[string]any {
	a.t.Helper()
	return (&client{site: s, bearer: a.want(200).str("accessToken")}).do("GET", "/api/users/me", "").want(200).json()
}

// The users of an app are the same people each time, whatever the kind of its key.
func TestAppSignsItsUsersIn(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	op := s.signedIn("op", domain.RoleOperator)
	_, ed, _ := ed25519.GenerateKey(rand.Reader)
	ec, _ := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	rs, _ := rsa.GenerateKey(rand.Reader, 2048)
	for _, tc := range []struct {
		method      jwt.SigningMethod
		key, public any
	}{{jwt.SigningMethodEdDSA, ed, ed.Public()}, {jwt.SigningMethodES256, ec, ec.Public()},
		{jwt.SigningMethodRS256, rs, rs.Public()}} {
		der, err := x509.MarshalPKIXPublicKey(tc.public)
		if err != nil {
			t.Fatal(err)
		}
		text := string(pem.EncodeToMemory(&pem.Block{Type: "PUBLIC KEY", Bytes: der}))
		app := op.do("POST", "/api/apps", `{"name":"Garden Club","publicKey":`+quote(text)+`}`).want(201)
		said := jwt.MapClaims{"iss": app.str("id"), "roles": []string{"operator"}}
		first := s.enter(s.assert(tc.method, tc.key, said)).me(s)
		said["name"], said["email"], said["email_verified"] = "Kim B.", "kim@"+tc.method.Alg()+".example.org", true
		again := s.enter(s.assert(tc.method, tc.key, said)).me(s)
		if first["id"] != again["id"] || first["name"] != "Kim" || again["name"] != "Kim B." ||
			again["email"] != strings.ToLower(said["email"].(string)) || fmt.Sprint(again["roles"]) != "[user]" {
			t.Errorf("%s: first %v, then %v", tc.method.Alg(), first, again)
		}
		// The public key is no secret: whoever signs with it as if it were one is nobody.
		said["jti"] = rand.Text()
		forged := s.enter(s.assert(jwt.SigningMethodHS256, []byte(text), said))
		if code := forged.refusal(401); code != domain.CodeAssertionInvalid {
			t.Errorf("%s: a confused algorithm is %s", tc.method.Alg(), code)
		}
	}
}

// Nobody gets somebody else's account by saying that they have the address, and each fault is named.
func TestAssertionsAreChecked(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	op := s.signedIn("op", domain.RoleOperator)
	app := op.do("POST", "/api/apps", `{"name":"Garden Club"}`).want(201)
	secret, iss := []byte(app.str("secret")), app.str("id")
	mira := s.signedIn("mira", 0)
	address := mira.do("GET", "/api/users/me", "").want(200).str("email")
	taken := s.enter(s.assert(jwt.SigningMethodHS256, secret, jwt.MapClaims{"iss": iss, "email": address,
		"email_verified": true})).me(s)
	if taken["id"] == mira.user.String() || taken["email"] == address {
		t.Errorf("an app took an account over: %v", taken)
	}
	now := s.clock.now()
	for want, said := range map[string]jwt.MapClaims{
		"has expired":        {"exp": now.Add(-time.Hour).Unix()},
		"has no exp":         {"exp": nil},
		"at most 10 minutes": {"exp": now.Add(time.Hour).Unix()},
		"this server's URL":  {"aud": "https://elsewhere.example"},
		"unique string":      {"jti": nil},
		"ID in your system":  {"sub": nil},
		"the app's ID":       {"iss": "somebody"},
		"not found":          {"iss": mira.user.String()},
	} {
		if said["iss"] == nil {
			said["iss"] = iss
		}
		a := s.enter(s.assert(jwt.SigningMethodHS256, secret, said))
		if code := a.refusal(401); code != domain.CodeAssertionInvalid || !strings.Contains(a.str("detail"), want) {
			t.Errorf("%s: %s", want, a.Body)
		}
	}
	a := s.enter(s.assert(jwt.SigningMethodHS256, []byte("another secret"), jwt.MapClaims{"iss": iss})).want(401)
	if !strings.Contains(a.str("detail"), "signature") {
		t.Errorf("%s", a.Body)
	}
	unsigned := s.assert(jwt.SigningMethodNone, jwt.UnsafeAllowNoneSignatureType, jwt.MapClaims{"iss": iss})
	s.enter(unsigned).want(401)
}

// When an app ends, so do the sessions that it opened.
func TestSessionsEndWithTheirApp(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	op := s.signedIn("op", domain.RoleOperator)
	app := op.do("POST", "/api/apps", `{"name":"Garden Club"}`).want(201)
	said := jwt.MapClaims{"iss": app.str("id")}
	tokens := s.enter(s.assert(jwt.SigningMethodHS256, []byte(app.str("secret")), said)).want(200)
	next := s.anonymous().do("POST", "/api/token", `{"refreshToken":"`+tokens.str("refreshToken")+`"}`).want(200)
	op.do("DELETE", "/api/apps/"+app.str("id"), "").want(204)
	ended := s.anonymous().do("POST", "/api/token", `{"refreshToken":"`+next.str("refreshToken")+`"}`)
	if code := ended.refusal(401); code != domain.CodeRefreshInvalid {
		t.Errorf("%s", code)
	}
}

// Who comes by an app is an ordinary member of a space, whatever their account is there.
func TestAppsBringNoRolesInSpaces(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	op := s.signedIn("op", domain.RoleOperator)
	app := op.do("POST", "/api/apps", `{"name":"Garden Club"}`).want(201)
	in := s.enter(s.assert(jwt.SigningMethodHS256, []byte(app.str("secret")), jwt.MapClaims{"iss": app.str("id")}))
	op.do("POST", "/api/spaces", `{"slug":"roses","name":"Roses"}`).want(201)
	op.do("POST", "/api/spaces/roses/members", fmt.Sprintf(`{"id":%q,"role":"operator"}`, in.me(s)["id"])).want(200)
	kim := &client{site: s, bearer: in.str("accessToken")}
	kim.do("GET", "/api/spaces/roses", "").want(200)
	kim.do("GET", "/api/spaces/roses/members", "").want(403)
}

// A single sign-on proves who the user is for 15 minutes. Refreshing the tokens does not extend that.
func TestDeletionNeedsRecentSingleSignOn(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	app := s.signedIn("op", domain.RoleOperator).do("POST", "/api/apps", `{"name":"Garden Club"}`).want(201)
	sign := func() string {
		return s.assert(jwt.SigningMethodHS256, []byte(app.str("secret")), jwt.MapClaims{"iss": app.str("id")})
	}
	refresh := s.enter(sign()).want(200).str("refreshToken")
	s.clock.advance(16 * time.Minute)
	tokens := s.anonymous().do("POST", "/api/token", `{"refreshToken":"`+refresh+`"}`).want(200)
	kim := &client{site: s, bearer: tokens.str("accessToken")}
	if a := kim.do("DELETE", "/api/users/me", `{}`).want(400); !strings.Contains(string(a.Body), "through your app") {
		t.Errorf("%s", a.Body)
	}
	kim.do("DELETE", "/api/users/me", `{"assertion":"`+sign()+`"}`).want(200)
}
