package accounts_test

import (
	"crypto/sha256"
	"net/url"
	"testing"
	"time"

	"github.com/pquerna/otp/totp"

	"ticketing/domain"
)

func TestProviderIsNotBypassed(t *testing.T) {
	w := newWorld(t)
	w.run("wildcard group", domain.OIDCProvider{EmailDomains: []string{"example.org"},
		Roles: []domain.OIDCRoleMapping{{Group: "*", Role: "moderator"}, {Group: "admins", Role: "operator"}}},
		limitsWildcardToDomains)
	w.run("reset by email", domain.OIDCProvider{Roles: []domain.OIDCRoleMapping{{Group: "mods", Role: "moderator"}}},
		refusesFirstPasswordForStaff)
	w.run("pending sign-in", domain.OIDCProvider{}, endsPendingSignInWithIdentity)
}

// Anyone can sign up with a password and link an identity, which skips the check of email domains at sign-up.
func limitsWildcardToDomains(w *world) {
	w.wantRoles(w.signedIn(person("ann")).me().ID, "user moderator/")
	outsider := w.member("out")
	w.want(outsider.link(person("out", "email", "out@example.com")), 200, "linked")
	w.wantRoles(outsider.me().ID, "user/")
	w.signedIn(person("out", "email", "out@example.com", "groups", []string{"admins"}))
	w.wantRoles(outsider.me().ID, "user operator/")
}

func (w *world) resetByEmail(user domain.ID) error {
	token, users := sha256.Sum256([]byte("mailed token")), w.Node.Services().Users
	_, err := users.StartProof(w.t.Context(), domain.StartProof{User: user, Kind: domain.ProveReset, Token: token[:]})
	w.ok(err)
	_, err = users.ResetPassword(w.t.Context(), domain.ResetPassword{User: user, Token: token[:], PasswordHash: "new"})
	return err
}

func refusesFirstPasswordForStaff(w *world) {
	w.ok(w.resetByEmail(w.signedIn(person("bo")).me().ID))
	mod := w.signedIn(person("mod", "groups", []string{"mods"})).me()
	if err := w.resetByEmail(mod.ID); domain.KindOf(err) != domain.Conflict {
		w.t.Errorf("a moderator's mailbox replaced the provider: %v", err)
	}
	_, err := w.Node.Rescue(w.t.Context(), mod.Email, password) // uses an operator's link
	w.ok(err)
}

// An intruder passes the first step with a linked identity, and waits while the owner recovers the account.
func endsPendingSignInWithIdentity(w *world) {
	b := w.member("cy")
	id := b.me().ID
	w.want(b.link(person("intruder")), 200, "linked")
	post := func(path, body string) string {
		r := b.Do("POST", path, body, "Content-Type", "application/json", "X-CSRF-Token",
			b.get("/api/csrf").Field("csrfToken"))
		w.want(r, 200, "")
		return r.Field("secret")
	}
	secret := post("/api/users/me/totp", `{"password":"`+password+`"}`)
	code := func(ahead time.Duration) string {
		text, err := totp.GenerateCode(secret, time.Now().Add(ahead))
		w.ok(err)
		return text
	}
	post("/api/users/me/totp/confirm", `{"code":"`+code(0)+`"}`)

	b = w.browser()
	page := b.signIn(person("intruder"))
	w.want(page, 200, "Two-factor authentication")
	w.ok(w.resetByEmail(id))
	b.Submit(page, "/login/verify", url.Values{"code": {code(30 * time.Second)}})
	b.wantSignedOut()
}
