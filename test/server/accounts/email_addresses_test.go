package accounts_test

import (
	"net/url"
	"regexp"
	"testing"

	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// A refused domain blocks sign-ups and address changes, but not existing accounts.
func TestRefusedDomains(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	op := s.Operator.Token()
	ann := s.MemberWithEmail("Ann", "ann@trash.example")
	credentials := func(email string) string {
		return `{"email":"` + email + `","password":"` + testserver.Password +
			`"}`
	}

	for _, bad := range []string{"al@trash.example", "trash", "trash.example/al"} {
		s.Do(op, "PATCH", "/api/site", `{"refusedDomains":["`+bad+`"]}`).Want(400)
	}

	b := s.SignedInBrowser(testserver.OperatorEmail, testserver.OperatorPassword)
	b.DisableRedirects()
	form := url.Values{"refusedDomains": {"@Trash.example\r\n\r\nmüll.example\r\n.xyz"}}
	b.Submit(b.Get("/site"), "/site", form).WantRedirect()
	for email, status := range map[string]int{
		"al@TRASH.example":          400,
		"al@in.trash.example":       400,
		"al@müll.example":           400,
		"al@mail.xyz":               400,
		"al@notrash.example":        201,
		"trash.example@example.org": 201,
	} {
		s.Do("", "POST", "/api/users/signup", credentials(email)).Want(status)
	}
	s.Do(ann.Token(), "POST", "/api/users/me/email", credentials("ann@mail.xyz")).Want(400)
	s.Do("", "POST", "/api/token", credentials(ann.Email)).Want(200)

	s.Do(op, "PATCH", "/api/site", "{}").Want(200, "trash.example")
	s.Get(ann.Token(), "/api/site").Want(200).Lacks("trash.example")
	s.Do(op, "PATCH", "/api/site", `{"refusedDomains":[]}`).Want(200)
	s.Do(ann.Token(), "POST", "/api/users/me/email", credentials("ann@mail.xyz")).Want(202)
}

// An address changes once the new one is confirmed. The old one gets a link that undoes this, with a new password.
func TestChangeAddress(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	ann := s.Verify(s.Member("Ann"))
	s.EmailedToken(s.Member("Al").Email, "/verify")
	credentials := func(email, password string) string {
		return `{"email":"` + email + `","password":"` + password +
			`"}`
	}

	const change = "/api/users/me/email"
	s.Do(ann.Token(), "POST", change, credentials("ann@example.net", "wrong")).Want(400)
	s.Do(ann.Token(), "POST", change, credentials("al@example.org", testserver.Password)).Want(400)
	s.Do(ann.Token(), "POST", change, credentials("Ann@example.net", testserver.Password)).Want(202)
	confirmation := s.SMTP.Next() // the refused changes have sent nothing
	assert.Equal(t, "the recipient", confirmation.To, "ann@example.net")
	token := regexp.MustCompile(`/address\?token=(\S+)`).FindStringSubmatch(confirmation.Text)[1]
	s.Do("", "POST", "/api/token", credentials("ann@example.net", testserver.Password)).Want(401)

	s.Do("", "POST", "/api/users/email/confirm", `{"token":"`+token+`"}`).Want(200, `"email":"ann@example.net"`)
	warning := s.SMTP.Next()
	assert.Equal(t, "the recipient", warning.To, ann.Email)
	assert.Lacks(t, "the warning", warning.Text, "example.net")
	s.Do("", "POST", "/api/token", credentials("ann@example.net", testserver.Password)).Want(200)
	s.Do("", "POST", "/api/token", credentials(ann.Email, testserver.Password)).Want(401)

	token = regexp.MustCompile(`/address/undo\?token=(\S+)`).FindStringSubmatch(warning.Text)[1]
	s.Do("", "POST", "/api/users/email/undo", `{"token":"`+token+`","password":"staple horse correct"}`).Want(200)
	s.Do("", "POST", "/api/token", credentials("ann@example.net", testserver.Password)).Want(401)
	s.Do("", "POST", "/api/token", credentials(ann.Email, "staple horse correct")).Want(200)
}
