package node

import (
	"fmt"
	"net/url"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
)

// Until the format is raised, nothing may be stored that the previous release would drop, and passwords must keep
// working whatever the settings say.
func TestSignInMethodsWaitForTheFormat(t *testing.T) {
	t.Parallel()
	fs, cfg := vfs.NewMem(), smallConfig(2)
	closeNode(t, program{newest: domain.Format6 - 1}.open(t, fs))
	cfg.Limits, cfg.StaffMFA, cfg.OIDCDisablePasswords = 0, true, true
	cfg.OIDCIssuer, cfg.OIDCClientID = "http://127.0.0.1:1", "forum" // never contacted
	n, err := Open(t.Context(), cfg, program{newest: domain.Format6}.options(t, fs))
	if err != nil {
		t.Fatal(err)
	}
	defer closeNode(t, n)
	u, err := n.CreateUser(t.Context(), totpEmail, "Ann", totpPassword, domain.RoleOperator)
	if err != nil {
		t.Fatal(err)
	}
	b := browserFor(t, listenOn(t, n))
	login := b.Do("GET", "/login", "")
	b.Submit(login, "/login", url.Values{"email": {totpEmail}, "password": {totpPassword}})
	for _, page := range []string{login.Body, b.Do("GET", "/account", "").Body} {
		for _, control := range []string{"/oidc/", "data-passkey", "/account/passkeys", "/account/totp"} {
			if strings.Contains(page, control) {
				t.Errorf("a page offers %s", control)
			}
		}
	}
	expect := func(status int, text, request, body string) {
		t.Helper()
		method, path, _ := strings.Cut(request, " ")
		r := b.Do(method, path, body, "Content-Type", "application/json",
			"X-CSRF-Token", b.Do("GET", "/api/csrf", "").Field("csrfToken"))
		if r.Status != status || !strings.Contains(r.Body, text) {
			t.Errorf("%s: %d %.300s, want %d %q", request, r.Status, r.Body, status, text)
		}
	}
	proof := fmt.Sprintf(`{"password":%q}`, totpPassword)
	for request, body := range requestsThatNeedFormat6(u.ID, proof) {
		expect(409, "ticketing cluster upgrade", request, body)
	}
	expect(409, "being updated", "POST /api/device/code", "") // only operators are told how to upgrade
	expect(200, "", "POST /api/users/me/reauthenticate", proof)
	expect(200, `"staffMfa":false`, "GET /api/security", "")
	sessions, err := n.users.Sessions(t.Context(), u.ID)
	if err != nil || len(sessions) != 1 || sessions[0].Methods != 0 || sessions[0].Reauthenticated {
		t.Errorf("sessions %+v, %v", sessions, err)
	}

	raised(t, n, domain.Format6)
	expect(403, "staff_second_factor_required", "GET /api/security", "")
	expect(200, "otpauth://", "POST /api/users/me/totp", proof)
}

func requestsThatNeedFormat6(user domain.ID, proof string) map[string]string {
	const provider = `{"issuer":"https://id.example.org","clientId":"forum"}`
	return map[string]string{
		"POST /api/users/me/totp":                         proof,
		"DELETE /api/users/me/totp":                       proof,
		"POST /api/users/me/totp/confirm":                 `{"code":"123456"}`,
		"POST /api/users/me/recovery-codes":               proof,
		"POST /api/users/me/reauthenticate":               `{"code":"123456"}`,
		"DELETE /api/users/me/password":                   "",
		"DELETE /api/users/me/passkeys/" + user.String():  "",
		"DELETE /api/users/" + user.String() + "/factors": "",
		"PATCH /api/security":                             `{"staffMfa":true}`,
		"PATCH /api/oidc":                                 `{"passwordSignIn":false}`,
		"PUT /api/oidc/providers/acme":                    provider,
		"GET /account/totp":                               "",
		"GET /account/passkeys/add":                       "",
		"GET /oidc/oidc/login":                            "",
	}
}
