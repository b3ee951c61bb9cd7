package gateway

import (
	"strings"
	"testing"
	"time"

	goclient "ticketing/client"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// A moderator finds somebody and keeps them from writing for a while. They read why, and can ask for help; it ends by
// itself.
func TestSuspensionStory(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	mod := s.signedIn("mod", domain.RoleModerator)
	eve := s.signedIn("eve", 0)
	found := mod.do("GET", "/api/users?q=eve", "").want(200)
	if len(found.items()) != 1 || strings.Contains(string(found.Body), "eve@example.org") {
		t.Errorf("a moderator finds %s", found.Body)
	}
	if op := s.signedIn("op", domain.RoleOperator); !strings.Contains(string(op.do("GET", "/api/users?q=eve@",
		"").want(200).Body), "eve@example.org") {
		t.Error("an operator does not find an address")
	}
	path := "/api/users/" + eve.user.String()
	until := s.clock.now().Add(48 * time.Hour).Format(time.RFC3339)
	mod.do("POST", path+"/suspend", `{"until":"`+until+`","reason":""}`).want(400)
	mod.do("POST", path+"/suspend", `{"until":"2020-01-01T00:00:00Z","reason":"Insults."}`).want(400)
	mod.do("POST", path+"/suspend", `{"until":"`+until+`","reason":"Insults."}`).want(200)

	const post = `{"title":"Hello","body":"World"}`
	if no := eve.do("POST", "/api/posts", post).want(403); !strings.Contains(no.str("detail"), "Insults.") {
		t.Errorf("she reads %s", no.Body)
	}
	eve.do("PATCH", "/api/users/me", `{"name":"Adam"}`).want(403)
	eve.do("POST", "/api/tickets", `{"kind":"support","text":"Why?"}`).want(201)
	if page := string(eve.do("GET", "/account", "").want(200).Body); !strings.Contains(page, "Insults.") {
		t.Error("her account does not say why")
	}
	s.clock.advance(48*time.Hour + time.Second)
	s.again(eve).do("POST", "/api/posts", post).want(201)
	me := s.again(eve).do("PATCH", "/api/users/me", `{"name":"Adam"}`).want(200)
	if strings.Contains(string(me.Body), "suspension") {
		t.Errorf("it is over, and her account says %s", me.Body)
	}
}

// again signs somebody in anew.
func (s *site) again(c *client) *client {
	s.t.Helper()
	at := s.clock.now()
	us, err := s.m.StartSession(s.t.Context(), domain.StartSession{Meta: testMeta(at), User: c.user,
		ID: domain.NewID(c.user.Slot(), at, 7)})
	if err != nil {
		s.t.Fatal(err)
	}
	cookie, err := s.g.edge.Tokens.Issue(edge.ForBrowser, us)
	if err != nil {
		s.t.Fatal(err)
	}
	return &client{site: s, cookie: cookie, user: c.user}
}

// fill sends a form of a page.
func (c *client) fill(page, action string, pairs ...string) answer {
	c.t.Helper()
	b := c.browser()
	b.cookies["session"] = c.cookie
	return b.send("POST", action, encoded(append(pairs, csrfField, b.token(page))...))
}

// What moderators may not do to each other, and only operators may at all.
func TestPeopleAreProtected(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	mod, other := s.signedIn("mod", domain.RoleModerator), s.signedIn("other", domain.RoleModerator)
	until := s.clock.now().Add(time.Hour).Format(time.RFC3339)
	mod.do("POST", "/api/users/"+other.user.String()+"/suspend", `{"until":"`+until+`","reason":"x"}`).want(403)
	mod.do("POST", "/api/users/"+other.user.String()+"/name", `{}`).want(403)
	if page := string(mod.do("GET", "/people/"+other.user.String(), "").want(200).Body); strings.Contains(page,
		"@example.org") ||
		strings.Contains(page, "/roles") || strings.Contains(page, "/suspend") {
		t.Errorf("a moderator is offered what is refused: %s", page)
	}
}

// An operator makes the first moderator in the browser, and lets somebody back in who has forgotten the password.
func TestOperatorHelps(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	op, ann := s.signedIn("op", domain.RoleOperator), s.signedIn("ann", 0)
	page := "/people/" + ann.user.String()
	op.fill(page, page+"/roles", "role", "moderator").want(303)
	if !s.m.users[ann.user].Roles.Has(domain.RoleModerator) {
		t.Error("she is no moderator")
	}
	body := string(op.fill(page, page+"/password-link").want(200).Body)
	_, token, ok := strings.Cut(body, "/reset?token=")
	if !ok {
		t.Fatalf("there is no link: %s", body)
	}
	token, _, _ = strings.Cut(token, `"`)
	s.anonymous().do("POST", "/api/users/reset/confirm",
		`{"token":"`+token+`","password":"a new and long one"}`).want(200)
	s.anonymous().do("POST", "/api/users/signin",
		`{"email":"ann@example.org","password":"a new and long one"}`).want(200)
	op.fill(page, page+"/sessions").want(303)
	if all, _ := s.m.Sessions(t.Context(), ann.user); len(all) != 0 {
		t.Errorf("%d sessions are left", len(all))
	}
}

func (w *world) usePeople(p *goProgram) {
	p.t.Helper()
	ann := w.signedIn("anneliese", 0).user
	all, err := p.People(p.ctx, goclient.PeopleFilter{Text: "anneliese"}, goclient.Page{})
	if p.ok(err); len(all.Items) != 1 || all.Items[0].ID != ann {
		p.t.Errorf("%+v", all)
	}
	names, err := p.Names(p.ctx, ann)
	if p.ok(err); len(names) != 1 || names[0].Name != "anneliese" {
		p.t.Errorf("%+v", names)
	}
	one, err := p.Suspend(p.ctx, ann, w.clock.now().Add(time.Hour), "Why not.")
	if p.ok(err); one.Suspension == nil || one.Suspension.Reason != "Why not." {
		p.t.Errorf("%+v", one)
	}
	one, err = p.Unsuspend(p.ctx, ann)
	if p.ok(err); one.Suspension != nil {
		p.t.Errorf("%+v", one)
	}
	one, err = p.NameUser(p.ctx, ann, "Anna")
	p.ok(err, p.RemoveBio(p.ctx, ann))
	again, err := p.Person(p.ctx, ann)
	if p.ok(err); one.Name != "Anna" || again.Name != "Anna" {
		p.t.Errorf("%+v, %+v", one, again)
	}
	_, err = p.ReportUser(p.ctx, ann, "The name.")
	p.ok(err)
	link, err := p.PasswordLink(p.ctx, ann)
	if p.ok(err, p.EndSessionsOf(p.ctx, ann)); !strings.Contains(link.Link, "/reset?token=") {
		p.t.Errorf("%+v", link)
	}
}

// Moderators read who was reported, and do not take whoever reported them for that person.
func TestReportedPersonIsNamed(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	mia, eve, bob := s.signedIn("mia", domain.RoleModerator), s.signedIn("eve", 0), s.signedIn("bob", 0)
	ticket := bob.do("POST", "/api/users/"+eve.user.String()+"/report", `{"text":"A rude name."}`).
		want(201).str("ticket")
	page := string(mia.do("GET", "/queue/"+ticket, "").want(200).Body)
	if !strings.Contains(page, `Reported user · <span dir="auto">eve</span>`) {
		t.Error("the list does not name who was reported")
	}
	if !strings.Contains(page, `href="/people/`+eve.user.String()+`" dir="auto">eve</a>`) {
		t.Error("the ticket does not name who was reported")
	}
	if strings.Contains(page, `name="visible"`) {
		t.Error("the ticket offers to send a message, which a report does not take")
	}
}
