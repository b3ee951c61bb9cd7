package gateway

import (
	"strings"
	"testing"
	"time"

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

// Nobody gets an address of a domain that operators refuse; whoever has one keeps it.
func TestRefusedDomains(t *testing.T) {
	t.Parallel()
	s, _ := newMailSite(t)
	with := func(email string) string { return `{"email":"` + email + `","password":"correct horse battery"}` }
	ann := s.anonymous()
	ann.do("POST", "/api/users/signup", with("ann@trash.example")).want(201)
	op := s.signedIn("op", domain.RoleOperator)
	for _, wrong := range []string{"al@trash.example", "trash", "trash.example/al"} {
		op.do("PATCH", "/api/site", `{"refusedDomains":["`+wrong+`"]}`).want(400)
	}
	op.fill("/site", "/site", "version", "0", "refusedDomains", "@Trash.example\r\n\r\nmüll.example\r\n.xyz").want(303)
	for email, status := range map[string]int{"al@TRASH.example": 400, "al@in.trash.example": 400,
		"al@müll.example": 400, "al@mail.xyz": 400, "al@notrash.example": 201, "trash.example@example.org": 201} {
		s.anonymous().do("POST", "/api/users/signup", with(email)).want(status)
	}
	ann.do("POST", "/api/users/me/email", with("ann@mail.xyz")).want(400)
	s.anonymous().do("POST", "/api/token", with("ann@trash.example")).want(200)
	lists := func(a answer) bool { return strings.Contains(string(a.want(200).Body), "trash.example") }
	if !lists(op.do("PATCH", "/api/site", "{}")) || lists(ann.do("GET", "/api/site", "")) {
		t.Error("the list is for operators, and for them alone")
	}
	op.do("PATCH", "/api/site", `{"refusedDomains":[]}`).want(200)
	ann.do("POST", "/api/users/me/email", with("ann@mail.xyz")).want(202)
}

// An address changes when the new one is confirmed. The old one hears of it, and takes the account back with a new
// password.
func TestChangeAddress(t *testing.T) {
	t.Parallel()
	s, mails := newMailSite(t)
	ann := s.anonymous()
	ann.do("POST", "/api/users/signup", signUpAnn).want(201)
	s.anonymous().do("POST", "/api/users/verify/confirm", `{"token":`+quote(mailedToken(t, mails.Next(),
		"/verify"))+`}`).want(200)
	s.anonymous().do("POST", "/api/users/signup", strings.ReplaceAll(signUpAnn, "nn@", "l@")).want(201)
	mails.Next()

	move := func(email, password string) answer {
		return ann.do("POST", "/api/users/me/email", `{"email":"`+email+`","password":"`+password+`"}`)
	}
	move("ann@example.net", "wrong").want(400)
	move("al@example.org", "correct horse battery").want(400) // taken
	move("Ann@example.net", "correct horse battery").want(202)
	first := mails.Next()
	if first.To != "ann@example.net" {
		t.Errorf("%+v", first)
	}
	signIn := func(email, password string) answer {
		return s.anonymous().do("POST", "/api/token", `{"email":"`+email+`","password":"`+password+`"}`)
	}
	signIn("ann@example.net", "correct horse battery").want(401)
	moved := s.anonymous().do("POST", "/api/users/email/confirm", `{"token":`+quote(mailedToken(t, first,
		"/address"))+`}`).want(200)
	if moved.str("email") != "ann@example.net" {
		t.Errorf("%s", moved.Body)
	}
	signIn("ann@example.net", "correct horse battery").want(200)
	signIn("ann@example.org", "correct horse battery").want(401)
	told := mails.Next()
	if told.To != "ann@example.org" || strings.Contains(told.Text, "example.net") {
		t.Errorf("%+v", told)
	}
	undo := quote(mailedToken(t, told, "/address/undo"))
	s.anonymous().do("POST", "/api/users/email/undo", `{"token":`+undo+`,"password":"staple horse correct"}`).want(200)
	signIn("ann@example.net", "correct horse battery").want(401)
	signIn("ann@example.org", "staple horse correct").want(200)
}

// People hear of what happens to their accounts: a browser that is new, another password, other roles, a suspension.
func TestSecurityMails(t *testing.T) {
	t.Parallel()
	s, mails := newMailSite(t)
	ann := s.browser()
	sign := func(b *browser) { // with a form, as people do
		b.send("POST", "/login", encoded(csrfField, b.token("/login"), "email", "ann@example.org", "password",
			"correct horse battery")).want(303)
	}
	s.anonymous().do("POST", "/api/users/signup", signUpAnn).want(201)
	u := s.anonymous().do("POST", "/api/users/verify/confirm", `{"token":`+quote(mailedToken(t, mails.Next(),
		"/verify"))+`}`).want(200).id("id")
	sign(s.browser()) // the first ones are the owner's, who need not hear of them
	s.clock.advance(time.Hour)
	sign(ann)
	expect := func(subject string) {
		t.Helper()
		if m := mails.Next(); m.To != "ann@example.org" || m.Header.Get("Subject") != subject {
			t.Errorf("%s: %+v", subject, m)
		}
	}
	expect("New sign-in to your account")
	ann.send("POST", "/logout", encoded(csrfField, ann.token("/account"))).want(303)
	sign(ann) // it is known by now
	op := s.signedIn("op", domain.RoleOperator)
	op.do("POST", "/api/users/"+u.String()+"/roles", `{"roles":["moderator"]}`).want(200)
	expect("You are now a moderator")
	op.do("POST", "/api/users/"+u.String()+"/roles", `{"roles":["user"]}`).want(200)
	expect("Your roles have changed")
	op.do("POST", "/api/users/"+u.String()+"/suspend", `{"until":"2026-12-24T12:00:00Z","reason":"Insults."}`).want(200)
	expect("You were banned")
	ann.send("POST", "/account/password", encoded(csrfField, ann.token("/account"), "current",
		"correct horse battery", "new", "staple horse correct")).want(303)
	expect("Your password was changed")
}
