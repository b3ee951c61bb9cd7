package accounts_test

import (
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func wantSignUps(s *testserver.Site, want domain.SignUpMode) {
	s.T.Helper()
	assert.Equal(s.T, "who can join", must(s.Operator.Site(s.Ctx)).SignUps, want)
	assert.Equal(s.T, "who can join, for a visitor", s.Get("", "/api/site").Want(200).Field("signups"), string(want))
}

func TestMakingForumPrivateClosesIt(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	s.Post(s.Member("ann"), "", "Our secret")
	setPrivate(s, true)
	wantSignUps(s, domain.SignUpsApproval)
	s.Get(s.Member("stranger").Token(), "/api/topics").Want(403).Lacks("secret")

	setSignUpMode(s, domain.SignUpsOpen)
	setPrivate(s, true) // no change, so the owner's choice stands
	wantSignUps(s, domain.SignUpsOpen)
	s.Get(s.Member("guest").Token(), "/api/topics").Want(200, "secret")

	setPrivate(s, false)
	setPrivate(s, true)
	wantSignUps(s, domain.SignUpsApproval)

	setPrivate(s, false)
	must(s.Operator.ChangeSite(s.Ctx, client.AnyVersion,
		client.SiteChange{Private: new(true), SignUps: new(domain.SignUpsOpen)}))
	wantSignUps(s, domain.SignUpsOpen)

	setPrivate(s, false)
	setSignUpMode(s, domain.SignUpsInvitation)
	setPrivate(s, true)
	wantSignUps(s, domain.SignUpsInvitation)
}

func TestSettingsPageClosesPrivateForum(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	s.OpenForm(s.Operator, "/site", "/site").Submit("/site", "readers", "members")
	wantSignUps(s, domain.SignUpsApproval)

	s.OpenForm(s.Operator, "/site", "/site").Submit("/site", "signups", "open")
	wantSignUps(s, domain.SignUpsOpen)
	s.OpenForm(s.Operator, "/site", "/site").Submit("/site", "name", "Our garden")
	wantSignUps(s, domain.SignUpsOpen)
}

func TestImportedPrivateForumIsClosed(t *testing.T) {
	t.Parallel()
	from, s := testserver.Start(t), testserver.Start(t)
	setPrivate(from, true)
	importExportOf(s, from, from.Operator.Token())
	wantSignUps(s, domain.SignUpsApproval)
}

func TestPrivateForumLeavesSignUpsToItsProvider(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithIdentityProvider())
	configureProvider(s, domain.OIDCProvider{})
	linkIdentity(s, s.SignedInBrowser(testserver.OperatorEmail, testserver.OperatorPassword), claimsOf("owner"))
	s.Do(s.Operator.Token(), "PATCH", "/api/oidc", `{"passwordSignIn":false}`).Want(200)

	setPrivate(s, true)
	wantSignUps(s, domain.SignUpsOpen)
	providerSession(s, claimsOf("ann")).Get("/api/topics").Want(200)

	s.Do(s.Operator.Token(), "PATCH", "/api/oidc", `{"passwordSignIn":true}`).Want(200)
	wantSignUps(s, domain.SignUpsApproval)
}

func TestPrivateForumDoesNotNameItsMembers(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	ann := s.Member("ann") // she has never confirmed her address
	setPrivate(s, true)

	signUp := func(email string) (status int, body string) {
		r := s.DoJSON("", "POST", "/api/users/signup", credentials(email, "another password 42"))
		return r.Status, r.Body
	}
	takenStatus, takenBody := signUp(ann.Email)
	freeStatus, freeBody := signUp("free@example.org")
	assert.Equal(t, "the status", takenStatus, freeStatus)
	assert.Equal(t, "the response", takenBody, freeBody)
	for _, email := range []string{ann.Email, "free@example.org"} {
		s.DoJSON("", "POST", "/api/token", credentials(email, "another password 42")).Want(401)
	}

	s.DoJSON("", "POST", "/api/users/verify/confirm",
		map[string]any{"token": s.EmailedToken("free@example.org", "/verify")}).Want(200)
	applicant := s.SignIn(credentials("free@example.org", "another password 42")).Token()
	move := func(to string) string {
		return s.DoJSON(applicant, "POST", "/api/users/me/email", credentials(to, "another password 42")).WantSuccess().Body
	}
	assert.Equal(t, "the response to a change of address", move(ann.Email), move("other@example.org"))

	s.Get(s.SignIn(credentials(ann.Email, testserver.Password)).Token(), "/api/topics").Want(200)
}
