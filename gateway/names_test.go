package gateway

import (
	"strings"
	"testing"

	"ticketing/domain"
)

// Nobody is called like the site, its staff, or nothing that can be seen.
func TestReservedNames(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.signedIn("Olga", domain.RoleOperator)
	ann := s.signedIn("ann", 0)
	for name, status := range map[string]int{
		"Moderator": 400, "the moderators": 400, "Admin 1": 400, "Моdеrаtоr": 400, "m.o.d": 400, "Deleted User": 400, "ticketing": 400, "OLGA": 400, "0lga": 400,
		"\u200b\u200b": 400, "\u3164": 400, "\u2800": 400, "Eve\u202e": 400, "a\u2028b": 400, "": 400,
		"Ann": 200, "Modesty": 200, "Adminka Petrova": 200, "Supporter": 200, "李雷": 200, "نگار\u200cآ": 200, "🌸": 200, "Olgа2": 200,
	} {
		if a := ann.do("PATCH", "/api/users/me", `{"name":`+quote(name)+`}`); a.Status != status {
			t.Errorf("%q: %d, want %d", name, a.Status, status)
		}
	}
	olga := s.signedIn("mia", domain.RoleModerator)
	olga.do("PATCH", "/api/users/me", `{"name":"Moderator Mia"}`).want(200)
}

// A name is the staff's from when one of them has it, and no longer than that.
func TestNamesOfNewStaff(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann := s.signedIn("ann", 0)
	ann.do("PATCH", "/api/users/me", `{"name":"Anna"}`).want(200)
	mia := s.signedIn("mia", domain.RoleModerator)
	ann.do("PATCH", "/api/users/me", `{"name":"Mia"}`).want(400)
	mia.do("PATCH", "/api/users/me", `{"name":"Maria"}`).want(200)
	ann.do("PATCH", "/api/users/me", `{"name":"Maria"}`).want(400)
	ann.do("PATCH", "/api/users/me", `{"name":"Mia"}`).want(200)
}

// Items and tickets keep the name that they were written under. Nobody reads it once it was changed, taken away, or
// went with its account.
func TestFormerNamesAreNotShown(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	mod, eve, bob := s.signedIn("mia", domain.RoleModerator), s.signedIn("Evelyn", 0), s.signedIn("bob", 0)
	post := eve.post("Hello")
	comment := eve.comment(post, "Hello again.").String()
	report := func(by *client) string {
		return by.do("POST", "/api/tickets", `{"kind":"report","subjectKind":"comment","subject":"`+comment+
			`","postId":"`+post.String()+`","text":"Rude."}`).want(201).str("id")
	}
	reported := report(bob)
	asked := eve.do("POST", "/api/tickets", `{"kind":"support","text":"Help."}`).want(201).str("id")
	eve.do("PATCH", "/api/users/me", `{"name":"Nobody"}`).want(200)
	thread := "/posts/" + post.String()
	for who, paths := range map[*client][]string{
		bob: {"/report?post=" + post.String(), "/report?post=" + post.String() + "&comment=" + comment,
			"/tickets/" + reported},
		mod: {thread + "/edit", thread + "/delete", thread + "/comments/" + comment + "/delete",
			"/api/tickets/" + asked, "/tickets/" + asked, "/tickets/" + reported},
	} {
		for _, path := range paths {
			if page := string(who.do("GET", path, "").want(200).Body); strings.Contains(page, "Evelyn") {
				t.Errorf("%s has the former name", path)
			}
		}
	}
}

// A removed account cannot be reported, so the form about its texts does not offer that.
func TestRemovedAuthorIsNotOfferedForAReport(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann, bob := s.anonymous(), s.signedIn("bob", 0)
	ann.do("POST", "/api/users/signup", signUpAnn).want(201)
	post := ann.post("Hello")
	offered := func() bool {
		return strings.Contains(string(bob.do("GET", "/report?post="+post.String(), "").want(200).Body), `href="/people/`)
	}
	if !offered() {
		t.Error("its author cannot be reported")
	}
	ann.do("DELETE", "/api/users/me", `{"password":"correct horse battery"}`).want(200)
	if offered() {
		t.Error("the form links to a removed account")
	}
}
