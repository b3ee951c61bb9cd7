package domain

import "slices"

// AuthMethods is a set of authentication methods. The values are stored: never renumber them.
type AuthMethods uint16

const (
	AuthPassword     AuthMethods = 1 << iota
	AuthTOTP                     // a code from an authenticator app
	AuthRecoveryCode             // a single-use code that stands in for a second factor
	AuthPasskey                  // always with user verification, so a passkey alone is multi-factor
	AuthOIDC                     // an external identity provider
	AuthProviderMFA              // the provider reported a second factor, and the operator trusts it
	AuthApp                      // a JWT that an SSO app has signed
)

// authMethodNames are the values of a token's amr claim, in the order of the bits. "pwd", "otp" and "mfa" are
// registered in RFC 8176.
var authMethodNames = [...]string{"pwd", "otp", "recovery", "passkey", "oidc", "mfa", "app"}

// AuthSecondFactors are the methods that make a sign-in multi-factor.
const AuthSecondFactors = AuthTOTP | AuthRecoveryCode | AuthPasskey | AuthProviderMFA

// Has reports whether the set contains any of the given methods.
func (m AuthMethods) Has(methods AuthMethods) bool { return m&methods != 0 }

// MultiFactor reports whether the set contains a second factor.
func (m AuthMethods) MultiFactor() bool { return m.Has(AuthSecondFactors) }

// Names returns the methods' names, or nil for the empty set.
func (m AuthMethods) Names() (names []string) {
	for i, name := range authMethodNames {
		if m.Has(1 << i) {
			names = append(names, name)
		}
	}
	return names
}

// ParseAuthMethods is the inverse of [AuthMethods.Names]. It ignores unknown names, which a newer release may issue.
func ParseAuthMethods(names []string) (m AuthMethods) {
	for _, name := range names {
		if i := slices.Index(authMethodNames[:], name); i >= 0 {
			m |= 1 << i
		}
	}
	return m
}
