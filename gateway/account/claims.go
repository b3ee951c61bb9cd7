package account

import (
	"encoding/json"
	"errors"
	"strings"
	"sync"

	"github.com/golang-jwt/jwt/v5"
)

// assertionClaims holds the claims that an SSO app's JWT makes about a user.
type assertionClaims struct {
	jwt.RegisteredClaims
	Name, Email string
	Verified    bool
}

// UnmarshalJSON decodes each claim on its own, so that an error names the claim. Null counts as absent.
func (a *assertionClaims) UnmarshalJSON(b []byte) error {
	var raw struct {
		Iss, Sub, Jti, Aud, Exp, Nbf, Iat, Name, Email json.RawMessage
		Verified                                       json.RawMessage `json:"email_verified"`
	}
	if err := json.Unmarshal(b, &raw); err != nil {
		return err
	}
	const text, id, seconds = "a string", "a string or an integer", "a number of seconds since 1970"
	for _, claim := range []struct {
		name, want string
		raw        json.RawMessage
		to         any
	}{
		{"iss", text, raw.Iss, &a.Issuer},
		{"sub", id, raw.Sub, (*idClaim)(&a.Subject)},
		{"jti", id, raw.Jti, (*idClaim)(&a.ID)},
		{"aud", "a string or an array of strings", raw.Aud, &a.Audience},
		{"exp", seconds, raw.Exp, &a.ExpiresAt},
		{"nbf", seconds, raw.Nbf, &a.NotBefore},
		{"iat", seconds, raw.Iat, &a.IssuedAt},
		{"name", text, raw.Name, &a.Name},
		{"email", text, raw.Email, &a.Email},
		{"email_verified", "true or false", raw.Verified, (*boolClaim)(&a.Verified)},
	} {
		if claim.raw != nil && string(claim.raw) != "null" && json.Unmarshal(claim.raw, claim.to) != nil {
			return badAssertion("The %s claim must be %s.", claim.name, claim.want)
		}
	}
	return nil
}

// idClaim is a string or an integer. The integer 7 and the string "7" are the same ID.
type idClaim string

func (c *idClaim) UnmarshalJSON(b []byte) error {
	if strings.Trim(string(b), "-0123456789") == "" {
		*c = idClaim(b)
		return nil
	}
	return json.Unmarshal(b, (*string)(c))
}

// boolClaim is a boolean, which may be quoted or written as 1 or 0.
type boolClaim bool

func (c *boolClaim) UnmarshalJSON(b []byte) error {
	switch string(b) {
	case "true", `"true"`, "1", `"1"`:
		*c = true
	case "false", `"false"`, "0", `"0"`:
		*c = false
	default:
		return errors.New("not a boolean")
	}
	return nil
}

// ed25519Method is EdDSA under its fully specified name from RFC 9864.
type ed25519Method struct{ jwt.SigningMethod }

func (ed25519Method) Alg() string { return "Ed25519" }

// registerEd25519 adds the name to the JWT library, which looks algorithms up in a process-wide table.
var registerEd25519 = sync.OnceFunc(func() {
	method := ed25519Method{jwt.SigningMethodEdDSA}
	jwt.RegisterSigningMethod(method.Alg(), func() jwt.SigningMethod { return method })
})
