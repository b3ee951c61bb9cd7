package accounts_test

import (
	"crypto/ed25519"
	"crypto/x509"
	"encoding/base64"
	"encoding/pem"
	"fmt"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestDeleteAccountWithoutPassword(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	app := s.App("Garden Club")
	wantDeleted := func(subject string, u testserver.Member) {
		t.Helper()
		s.Get(u.Token(), "/api/users/me").Want(401)
		if s.SignIn(s.Assertion(app, subject, nil)).ID == u.ID {
			t.Errorf("%s still has the account", subject)
		}
	}

	used := s.Assertion(app, "ann", nil)
	ann := s.SignIn(used)
	bob := s.SignIn(s.Assertion(app, "bob", nil))
	s.DoJSON(ann.Token(), "DELETE", "/api/users/me", used).Want(401)
	s.DoJSON(ann.Token(), "DELETE", "/api/users/me", s.Assertion(app, "bob", nil)).Want(401)
	s.DoJSON(s.Member("Eve").Token(), "DELETE", "/api/users/me", map[string]any{}).Want(400)
	s.DoJSON(ann.Token(), "DELETE", "/api/users/me", s.Assertion(app, "ann", nil)).Want(200)
	wantDeleted("ann", ann)

	s.Do(bob.Token(), "DELETE", "/api/users/me", "").Want(200) // signed in a moment ago
	wantDeleted("bob", bob)

	cy := s.SignIn(s.Assertion(app, "cy", nil))
	s.Get(cy.Token(), "/account").Want(200).Lacks(`type="password"`, "app.invalid", "/account/verify")
	s.DoJSON(cy.Token(), "POST", "/api/users/me/password", map[string]any{"current": "", "new": newPassword}).
		Want(400, "has no password")
	s.Do(cy.Token(), "POST", "/account/remove", "").Want(303)
	wantDeleted("cy", cy)

	di := s.SignIn(s.Assertion(app, "di", nil))
	byApp := s.Assertion(app, "di", nil)
	s.DoJSON("", "POST", "/api/users/remove", byApp).Want(200)
	s.DoJSON("", "POST", "/api/users/remove", s.Assertion(app, "di", nil)).Want(404)
	wantDeleted("di", di)
	s.DoJSON("", "POST", "/api/users/remove", byApp).Want(401)

	// A disabled account cannot be deleted, because a new account would replace it.
	ed := s.SignIn(s.Assertion(app, "ed", nil))
	s.Do(s.Operator.Token(), "POST", "/api/users/"+ed.ID.String()+"/disable", "").Want(200)
	s.DoJSON("", "POST", "/api/users/remove", s.Assertion(app, "ed", nil)).Want(403)
}

func TestAssertionClaims(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	app := s.App("Garden Club")
	const big = 9007199254740993 // not a float64
	number := s.SignIn(s.Assertion(app, big,
		map[string]any{"jti": 12, "email": "kim@example.org", "email_verified": "true"}))
	text := s.SignIn(s.Assertion(app, fmt.Sprint(big), map[string]any{"name": nil}))

	assert.Equal(t, "the account of the same subject as a string", text.ID, number.ID)
	assert.Equal(t, "the address", number.Email, "kim@example.org")

	u := s.SignIn(s.Assertion(app, "8", map[string]any{
		"email":          "x@example.org",
		"email_verified": "false",
	}))
	if u.Email == "x@example.org" {
		t.Error("an unverified address was accepted")
	}

	for claim, value := range map[string]any{
		"sub":            1.5,
		"jti":            true,
		"iss":            7,
		"aud":            7,
		"exp":            "soon",
		"iat":            []int{},
		"nbf":            map[string]any{},
		"name":           7,
		"email":          []string{},
		"email_verified": "yes",
	} {
		s.DoJSON("", "POST", "/api/token", s.Assertion(app, "9", map[string]any{claim: value})).
			Want(401, "The "+claim+" claim ")
	}

	key := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	public := pem.EncodeToMemory(&pem.Block{Type: "PUBLIC KEY", Bytes: must(x509.MarshalPKIXPublicKey(key.Public()))})
	keyed := must(s.Operator.CreateApp(s.Ctx, client.NewApp{Name: "Keyed", PublicKey: string(public)}))
	signed := func(alg string, b64 *base64.Encoding) map[string]any {
		header := testserver.JSON(map[string]any{"alg": alg})
		claims := testserver.JSON(map[string]any{
			"iss": keyed.ID,
			"aud": s.URL,
			"sub": "7",
			"jti": alg,
			"exp": s.Now().Add(time.Minute).Unix(),
		})
		text := b64.EncodeToString([]byte(header)) + "." + b64.EncodeToString([]byte(claims))
		return map[string]any{"assertion": text + "." + b64.EncodeToString(ed25519.Sign(key, []byte(text))) + "\n"}
	}

	s.SignIn(signed("Ed25519", base64.RawURLEncoding))
	s.SignIn(signed("EdDSA", base64.URLEncoding))
	for _, alg := range []string{"Ed448", "none"} {
		s.DoJSON("", "POST", "/api/token", signed(alg, base64.RawURLEncoding)).Want(401, alg)
	}
}

func TestOAuthGrants(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	app := s.App("Garden Club")
	grant := "grant_type=urn:ietf:params:oauth:grant-type:jwt-bearer&scope=x&assertion=" +
		s.Assertion(app, "7", nil)["assertion"].(string)
	first := s.Do("", "POST", "/api/token", grant, "Content-Type", formType).Want(200)
	next := s.Do("", "POST", "/api/token", "grant_type=refresh_token&refresh_token="+first.Field("refresh_token"),
		"Content-Type", formType).Want(200)

	s.Get(next.Field("access_token"), "/api/users/me").Want(200)
	if next.Field("token_type") != "Bearer" || next.Header.Get("Cache-Control") != "no-store" {
		t.Errorf("%v %s", next.Header, next.Body)
	}

	for body, want := range map[string]string{
		grant:                      "invalid_grant",
		"grant_type=password":      "unsupported_grant_type",
		"grant_type=refresh_token": "invalid_request",
	} {
		if r := s.Do("", "POST", "/api/token", body, "Content-Type", formType).Want(400); r.Field("error") != want {
			t.Errorf("%.40s: %s, want %s", body, r.Body, want)
		}
	}
}
