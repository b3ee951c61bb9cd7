package accounts_test

import (
	"crypto/ed25519"
	"crypto/x509"
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"strings"
	"testing"
	"time"

	"ticketing/client"
)

func TestDeleteAccountWithoutPassword(t *testing.T) {
	s := newServer(t)
	gone := func(subject string, u user) {
		t.Helper()
		s.do(u.token, "GET", "/api/users/me", nil).want(401)
		if s.signIn(s.assertion(subject, nil)).id == u.id {
			t.Errorf("%s still has the account", subject)
		}
	}
	used := s.assertion("ann", nil)
	ann, bob := s.signIn(used), s.signIn(s.assertion("bob", nil))
	s.do(ann.token, "DELETE", "/api/users/me", used).want(401)
	s.do(ann.token, "DELETE", "/api/users/me", s.assertion("bob", nil)).want(401)
	s.do(s.signUp("eve@example.org").token, "DELETE", "/api/users/me", object{}).want(400)
	s.do(ann.token, "DELETE", "/api/users/me", s.assertion("ann", nil)).want(200)
	gone("ann", ann)

	s.do(bob.token, "DELETE", "/api/users/me", nil).want(200) // signed in a moment ago
	gone("bob", bob)

	cy := s.signIn(s.assertion("cy", nil))
	if page := s.do(cy.token, "GET", "/account", nil).want(200).Body; strings.Contains(page, `type="password"`) ||
		strings.Contains(page, "app.invalid") || strings.Contains(page, "/account/verify") {
		t.Errorf("the account page assumes a password or an address: %s", page)
	}
	r := s.do(cy.token, "POST", "/api/users/me/password", object{"current": "", "new": newPassword}).want(400)
	if !strings.Contains(r.Body, "has no password") {
		t.Errorf("changing a password that does not exist: %s", r.Body)
	}
	s.do(cy.token, "POST", "/account/remove", "").want(303)
	gone("cy", cy)

	di, byApp := s.signIn(s.assertion("di", nil)), s.assertion("di", nil)
	s.do("", "POST", "/api/users/remove", byApp).want(200)
	s.do("", "POST", "/api/users/remove", s.assertion("di", nil)).want(404)
	gone("di", di)
	s.do("", "POST", "/api/users/remove", byApp).want(401)

	ed := s.signIn(s.assertion("ed", nil))
	s.do(s.Operator.Token(), "POST", "/api/users/"+ed.id+"/disable", nil).want(200)
	s.do("", "POST", "/api/users/remove", s.assertion("ed", nil)).want(403) // or a new account would replace it
}

func TestAssertionClaims(t *testing.T) {
	s := newServer(t)
	const big = 9007199254740993 // not a float64
	number := s.signIn(s.assertion(big, object{"jti": 12, "email": "kim@example.org", "email_verified": "true"}))
	if text := s.signIn(s.assertion(fmt.Sprint(big), object{"name": nil})); text.id != number.id ||
		number.email != "kim@example.org" {
		t.Errorf("a numeric subject is %v, and the same as a string %v", number, text)
	}
	if u := s.signIn(s.assertion("8", object{"email": "x@example.org",
		"email_verified": "false"})); u.email == "x@example.org" {
		t.Error("an unverified address was accepted")
	}
	for claim, value := range (object{"sub": 1.5, "jti": true, "iss": 7, "aud": 7, "exp": "soon", "iat": []int{},
		"nbf": object{}, "name": 7, "email": []string{}, "email_verified": "yes"}) {
		r := s.do("", "POST", "/api/token", s.assertion("9", object{claim: value})).want(401)
		if !strings.Contains(r.Body, "The "+claim+" claim ") {
			t.Errorf("%s: %s", claim, r.Body)
		}
	}

	key := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	public := pem.EncodeToMemory(&pem.Block{Type: "PUBLIC KEY", Bytes: must(x509.MarshalPKIXPublicKey(key.Public()))})
	app := must(s.Operator.CreateApp(t.Context(), client.NewApp{Name: "Keyed", PublicKey: string(public)}))
	signed := func(alg string, b64 *base64.Encoding) object {
		text := b64.EncodeToString(must(json.Marshal(object{"alg": alg}))) + "." + b64.EncodeToString(must(json.Marshal(
			object{"iss": app.ID, "aud": s.URL, "sub": "7", "jti": alg, "exp": time.Now().Add(time.Minute).Unix()})))
		return object{"assertion": text + "." + b64.EncodeToString(ed25519.Sign(key, []byte(text))) + "\n"}
	}
	s.signIn(signed("Ed25519", base64.RawURLEncoding))
	s.signIn(signed("EdDSA", base64.URLEncoding))
	for _, alg := range []string{"Ed448", "none"} {
		if r := s.do("", "POST", "/api/token", signed(alg,
			base64.RawURLEncoding)).want(401); !strings.Contains(r.Body, alg) {
			t.Errorf("%s: %s", alg, r.Body)
		}
	}
}

func TestOAuthGrants(t *testing.T) {
	s := newServer(t)
	grant := "grant_type=urn:ietf:params:oauth:grant-type:jwt-bearer&scope=x&assertion=" +
		s.assertion("7", nil)["assertion"].(string)
	first := s.do("", "POST", "/api/token", grant).want(200)
	next := s.do("", "POST", "/api/token",
		"grant_type=refresh_token&refresh_token="+first.Field("refresh_token")).want(200)
	s.do(next.Field("access_token"), "GET", "/api/users/me", nil).want(200)
	if next.Field("token_type") != "Bearer" || next.Header.Get("Cache-Control") != "no-store" {
		t.Errorf("%v %s", next.Header, next.Body)
	}
	for body, want := range map[string]string{grant: "invalid_grant", "grant_type=password": "unsupported_grant_type",
		"grant_type=refresh_token": "invalid_request"} {
		if r := s.do("", "POST", "/api/token", body).want(400); r.Field("error") != want {
			t.Errorf("%.40s: %s, want %s", body, r.Body, want)
		}
	}
}
