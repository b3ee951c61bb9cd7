package gateway

import (
	"testing"

	"ticketing/domain"
)

// An address with a domain in another alphabet is the same account however it is typed.
func TestInternationalAddress(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	const ascii = "anna@xn--mller-kva.example"
	if a := s.anonymous().do("POST", "/api/users/signup",
		`{"email":"Anna@Müller.example","password":"correct horse battery"}`).want(201); a.str("email") != ascii {
		t.Errorf("%s", a.Body)
	}
	for _, email := range []string{"anna@müller.example", ascii, "anna@mu\u0308ller.example", "anna@müller。example"} {
		s.anonymous().do("POST", "/api/token", `{"email":"`+email+`","password":"correct horse battery"}`).want(200)
	}
	s.anonymous().do("POST", "/api/users/reset", `{"email":"anna@müller.example"}`).want(202)
	op := s.signedIn("op", domain.RoleOperator)
	if found := op.do("GET", "/api/users?q=anna@m%C3%BCller.example", "").want(200); len(found.items()) != 1 {
		t.Errorf("an operator finds %s", found.Body)
	}
	for _, email := range []string{"änna@example.org", "anna@", "anna@-ü.example", "anna@ü..example"} {
		s.anonymous().do("POST", "/api/users/signup",
			`{"email":"`+email+`","password":"correct horse battery"}`).want(400)
	}
}
