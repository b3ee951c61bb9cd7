package accounts_test

import (
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"ticketing/config"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/passkeytest"
	"ticketing/test/testutil/testserver"
)

const (
	withheld       = "staff_second_factor_required"
	withheldBanner = "You cannot use your staff rights"
)

// requireStaffMFA enrolls the operator, turns the policy on, and returns the operator's browser.
func requireStaffMFA(s *testserver.Site) *passkeytest.Browser {
	b := operatorBrowser(s)
	enrollPasskey(b)
	return b.Open("/admin/security").Submit("/admin/security", "staffMfa", "1").Want(200, ">required<")
}

func TestStaffPolicy(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	mod := s.Member("Mia")
	must(s.Operator.SetRoles(s.Ctx, mod.ID, "moderator"))
	host := s.Member("Hal")
	ann := s.Member("Ann")
	s.CreateSpace("club")
	s.Join(s.Verify(host), "operator", "club")
	key := s.Key("", "moderate").Key
	spaceKey := s.Key("club", "moderate").Key
	op := s.Operator.Token()

	s.DoJSON(op, "PATCH", "/api/security", map[string]any{"staffMfa": true}).Want(409) // no lockout
	operator := requireStaffMFA(s)

	wantCode(t, s.Get(op, "/api/security").Want(403), withheld)
	wantCode(t, s.Get(mod.Token(), "/api/users").Want(403), withheld)
	wantCode(t, s.Get(host.Token(), "/api/spaces/club/members").Want(403), withheld)
	wantCode(t, s.Get(host.Token(), "/api/tickets/counts").Want(403), withheld)
	wantCode(t, s.Get(ann.Token(), "/api/users").Want(403), "forbidden")
	s.Get(mod.Token(), "/api/spaces/club").Want(404)
	s.Get(host.Token(), "/api/spaces/club").Want(200)
	s.Get(key, "/api/users").Want(200)
	s.Get(spaceKey, "/api/spaces/club/members").Want(200)
	s.Get(mod.Token(), "/api/users/me").Want(200, `"roles":["user"]`, `"staffRightsWithheld":true`)

	post := wantPublic(s, s.Post(ann, "", "Gardens"))
	wantPublic(s, s.Post(mod, "", "Trains"))
	s.Do(mod.Token(), "DELETE", "/api/posts/"+post, "", "If-Match", "*").Want(403)
	passwordSignIn(s, host).Want(200, withheldBanner)
	if strings.Contains(passwordSignIn(s, ann).Body, withheldBanner) {
		t.Error("a member sees the banner for staff")
	}

	// Only the browser that enrolls gets the rights: no other session, and no copy of its cookie.
	b := passwordSignIn(s, mod)
	other := passwordSignIn(s, mod)
	copied := b.Open("/queue").Want(403, withheldBanner).Clone()
	passkey, _ := enrollPasskey(b)
	b.Open("/queue").Want(200, "")
	copied.Open("/api/users").Want(401, "")
	wantCode(t, s.Get(mod.Token(), "/api/users").Want(403), withheld)
	other.Open("/queue").Want(403, withheldBanner).Open("/login?again=1&next=/queue").
		Present(passkey).Want(200, "Queue")

	b.Open("/account").Submit("/passkeys/"+passkeysIn(b)[0].ID.String()+"/remove").Want(200, withheldBanner)
	other.Open("/queue").Want(403, withheldBanner)
	operator.Submit("/admin/security").Want(200, ">optional<")
	s.Get(mod.Token(), "/api/users").Want(200)
}

func TestStaffPolicyWithAuthenticatorApp(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	mod := s.Member("Mia")
	must(s.Operator.SetRoles(s.Ctx, mod.ID, "moderator"))
	other := s.SignIn(credentials(mod.Email, testserver.Password))

	requireStaffMFA(s)
	e := enrollTOTP(s, mod)
	s.Get(mod.Token(), "/api/users").Want(200)
	wantCode(t, s.Get(other.Token(), "/api/users").Want(403), withheld)
	confirmed := s.DoJSON(other.Token(), "POST", reauthenticate, map[string]any{"code": nextCode(s, e)}).Want(200)
	refreshed := s.DoJSON("", "POST", "/api/token", map[string]any{"refreshToken": confirmed.Field("refreshToken")}).
		Want(200)
	s.Get(refreshed.Field("accessToken"), "/api/users").Want(200)

	// A password is a fresh proof in a session that has passed the second factor, and keeps its rights.
	b := passwordSignIn(s, mod).Submit("/login/verify", "code", nextCode(s, e))
	s.Advance(16 * time.Minute)
	b.Open("/account/totp").Want(200, "Confirm your identity").
		Submit("/login/confirm", "password", testserver.Password).
		Want(200, "QR code").Open("/queue").Want(200, "")
}

func TestStaffPolicyEndsEventStreams(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	mod := s.Member("Mia")
	must(s.Operator.SetRoles(s.Ctx, mod.ID, "moderator"))
	ann := s.Member("Ann")

	req := must(http.NewRequestWithContext(s.Ctx, "GET", s.URL+"/api/events", nil))
	req.Header.Set("Authorization", "Bearer "+mod.Token())
	stream := must(http.DefaultClient.Do(req))
	t.Cleanup(func() { stream.Body.Close() })
	assert.Equal(t, "the stream's status", stream.StatusCode, 200)

	requireStaffMFA(s)
	s.DoJSON(ann.Token(), "POST", "/api/tickets", map[string]any{"kind": "support", "text": "Please help."}).Want(201)

	events := string(must(io.ReadAll(stream.Body)))
	assert.Contains(t, "the stream", events, `"reason":"roles"`)
	assert.Lacks(t, "the stream", events, "ticket")
}

func TestStaffPolicyFromConfiguration(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithConfig(func(c *config.Config) { c.StaffMFA = true }))
	op := s.Operator.Token()
	b := operatorBrowser(s).Open("/admin").Want(403, withheldBanner)
	_, codes := enrollPasskey(b)
	b.Open("/admin/security").Want(200, "staff.mfa")
	token := s.DoJSON(op, "POST", reauthenticate, map[string]any{"code": codes[0]}).Field("accessToken")
	s.DoJSON(token, "PATCH", "/api/security", map[string]any{"staffMfa": false}).Want(409)
}

// The policy withholds roles from sessions. It must not make their owners look like members to others.
func TestStaffPolicyKeepsTheRankOfSpaceStaff(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	host := s.Member("Hal")
	s.CreateSpace("club")
	s.Join(s.Verify(host), "operator", "club")
	key := s.Key("club", "moderate").Key
	requireStaffMFA(s)
	s.DoJSON(key, "POST", "/api/spaces/club/sanctions",
		map[string]any{"user": host.ID.String(), "kind": "ban", "reason": "No."}).Want(403)
}
