package accounts_test

import (
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/config"
	"ticketing/test/testutil/passkeytest"
	"ticketing/test/testutil/testserver"
)

const (
	withheld       = "staff_second_factor_required"
	withheldBanner = "You cannot use your staff rights"
)

func (s *server) operatorsToken() string {
	return s.signIn(object{"email": "operator@example.org", "password": "correct-horse-battery"}).token
}

func (s *server) operatorsBrowser() *passkeytest.Browser {
	return s.loginPage().Submit("/login", "email", "operator@example.org", "password", "correct-horse-battery")
}

// requireStaffMFA enrolls the operator, turns the policy on, and returns the operator's browser.
func (s *server) requireStaffMFA() *passkeytest.Browser {
	b := s.operatorsBrowser()
	enrollPasskey(b)
	return b.Open("/admin/security").Submit("/admin/security", "staffMfa", "1").Want(200, ">required<")
}

func (s *server) moderator(email string) user {
	u := s.signUp(email)
	s.do(s.operatorsToken(), "POST", "/api/users/"+u.id+"/roles", object{"roles": []string{"moderator"}}).want(200)
	return u
}

func TestStaffPolicy(t *testing.T) {
	s := newServer(t)
	mod, host, ann := s.moderator("mod@example.org"), s.signUp("host@example.org"), s.signUp("ann@example.org")
	s.join("club", host)
	must(s.Operator.SetSpaceMember(t.Context(), "club", client.NewSpaceMember{Email: host.email, Role: "operator"}))
	key := must(s.Operator.CreateKey(t.Context(), client.NewKey{Name: "Bot", Scopes: []string{"moderate"}})).Key
	spaceKey := must(s.Operator.CreateKey(t.Context(),
		client.NewKey{Name: "Club bot", Space: "club", Scopes: []string{"moderate"}})).Key
	op := s.operatorsToken()
	s.do(op, "PATCH", "/api/security", object{"staffMfa": true}).want(409) // no lockout
	operator := s.requireStaffMFA()

	s.do(op, "GET", "/api/security", nil).wantCode(403, withheld)
	s.do(mod.token, "GET", "/api/users", nil).wantCode(403, withheld)
	s.do(host.token, "GET", "/api/spaces/club/members", nil).wantCode(403, withheld)
	s.do(host.token, "GET", "/api/tickets/counts", nil).wantCode(403, withheld)
	s.do(ann.token, "GET", "/api/users", nil).wantCode(403, "forbidden")
	s.do(mod.token, "GET", "/api/spaces/club", nil).want(404)
	s.do(host.token, "GET", "/api/spaces/club", nil).want(200)
	s.do(key, "GET", "/api/users", nil).want(200)
	s.do(spaceKey, "GET", "/api/spaces/club/members", nil).want(200)
	if me := s.do(mod.token, "GET", "/api/users/me", nil).Body; !strings.Contains(me, `"roles":["user"]`) ||
		!strings.Contains(me, `"staffRightsWithheld":true`) {
		t.Errorf("a moderator without a second factor is %s", me)
	}
	post := s.publish(ann, "Gardens")
	s.publish(mod, "Trains")
	s.do(mod.token, "DELETE", "/api/posts/"+post, nil, "If-Match", "*").want(403)
	s.withPassword(host).Want(200, withheldBanner)
	if strings.Contains(s.withPassword(ann).Body, withheldBanner) {
		t.Error("a member sees the banner for staff")
	}

	// Only the browser that enrolls gets the rights: no other session, and no copy of its cookie.
	b, other := s.withPassword(mod), s.withPassword(mod)
	copied := b.Open("/queue").Want(403, withheldBanner).Clone()
	passkey, _ := enrollPasskey(b)
	b.Open("/queue").Want(200, "")
	copied.Open("/api/users").Want(401, "")
	s.do(mod.token, "GET", "/api/users", nil).wantCode(403, withheld)
	other.Open("/queue").Want(403, withheldBanner).Open("/login?again=1&next=/queue").
		Present(passkey).Want(200, "Queue")

	b.Open("/account").Submit("/passkeys/"+passkeysIn(b)[0].ID.String()+"/remove").Want(200, withheldBanner)
	other.Open("/queue").Want(403, withheldBanner)
	operator.Submit("/admin/security").Want(200, ">optional<")
	s.do(mod.token, "GET", "/api/users", nil).want(200)
}

func TestStaffPolicyWithAuthenticatorApp(t *testing.T) {
	s := newTOTPServer(t)
	mod := s.moderator("mod@example.org")
	other := s.signIn(object{"email": mod.email, "password": password})
	s.requireStaffMFA()
	e := s.enroll(mod)
	s.do(mod.token, "GET", "/api/users", nil).want(200)
	s.do(other.token, "GET", "/api/users", nil).wantCode(403, withheld)
	confirmed := s.do(other.token, "POST", reauthenticate, object{"code": s.nextCode(e)}).want(200)
	refreshed := s.do("", "POST", "/api/token", object{"refreshToken": confirmed.Field("refreshToken")}).want(200)
	s.do(refreshed.Field("accessToken"), "GET", "/api/users", nil).want(200)

	// A password is a fresh proof in a session that has passed the second factor, and keeps its rights.
	b := s.withPassword(mod).Submit("/login/verify", "code", s.nextCode(e))
	s.advance(16 * time.Minute)
	b.Open("/account/totp").Want(200, "Confirm your identity").Submit("/login/confirm", "password", password).
		Want(200, "QR code").Open("/queue").Want(200, "")
}

func TestStaffPolicyEndsEventStreams(t *testing.T) {
	s := newServer(t)
	mod, ann := s.moderator("mod@example.org"), s.signUp("ann@example.org")
	req := must(http.NewRequestWithContext(t.Context(), "GET", s.URL+"/api/events", nil))
	req.Header.Set("Authorization", "Bearer "+mod.token)
	stream := must(http.DefaultClient.Do(req))
	t.Cleanup(func() { stream.Body.Close() })
	s.equal("the stream's status", stream.StatusCode, 200)
	s.requireStaffMFA()
	s.do(ann.token, "POST", "/api/tickets", object{"kind": "support", "text": "Please help."}).want(201)
	if heard := string(must(io.ReadAll(stream.Body))); !strings.Contains(heard, `"reason":"roles"`) ||
		strings.Contains(heard, "ticket") {
		t.Errorf("the stream said %s", heard)
	}
}

func TestStaffPolicyFromConfiguration(t *testing.T) {
	t.Parallel()
	s := &server{t: t, Site: testserver.Start(t, func(c *config.Config) { c.StaffMFA = true })}
	op := s.operatorsToken()
	b := s.operatorsBrowser().Open("/admin").Want(403, withheldBanner)
	_, codes := enrollPasskey(b)
	b.Open("/admin/security").Want(200, "staff.mfa")
	token := s.do(op, "POST", reauthenticate, object{"code": codes[0]}).Field("accessToken")
	s.do(token, "PATCH", "/api/security", object{"staffMfa": false}).want(409)
}
