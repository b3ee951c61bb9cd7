package accounts_test

import (
	"net/url"
	"regexp"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

// A suspended user sees the reason and can ask for help, but cannot write until the suspension ends.
func TestSuspensionStory(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	mia, eve := s.Moderator("mia"), s.Member("eve")
	var found client.List[client.Person]
	s.Get(mia.Token(), "/api/users?q=eve").Want(200).Lacks(eve.Email).Decode(&found)
	assert.Equal(t, "matches", len(found.Items), 1)
	s.Get(s.Operator.Token(), "/api/users?q=eve@").Want(200, eve.Email)

	path := "/api/users/" + eve.ID.String() + "/suspend"
	until := s.Now().Add(48 * time.Hour).Format(time.RFC3339)
	s.Do(mia.Token(), "POST", path, `{"until":"`+until+`","reason":""}`).Want(400)
	s.Do(mia.Token(), "POST", path, `{"until":"2020-01-01T00:00:00Z","reason":"Insults."}`).Want(400)
	s.Do(mia.Token(), "POST", path, `{"until":"`+until+`","reason":"Insults."}`).Want(200)

	const post = `{"title":"Hello","body":"World"}`
	assert.Contains(t, "the error", s.Do(eve.Token(), "POST", "/api/posts", post).Want(403).Field("detail"), "Insults.")
	s.Do(eve.Token(), "PATCH", "/api/users/me", `{"name":"Adam"}`).Want(403)
	s.Do(eve.Token(), "POST", "/api/tickets", `{"kind":"support","text":"Why?"}`).Want(201)
	sanction := s.Get(eve.Token(), "/account").Want(200, "You are banned").Link("/sanctions/")
	s.Get(eve.Token(), sanction).Want(200, "Insults.")

	s.Advance(48*time.Hour + time.Second)
	s.RenewSessions(eve)
	s.Do(eve.Token(), "POST", "/api/posts", post).Want(201)
	s.Do(eve.Token(), "PATCH", "/api/users/me", `{"name":"Adam"}`).Want(200).Lacks("suspension")
}

// Moderators cannot suspend or rename each other, and their pages offer only what they may do.
func TestPeopleAreProtected(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	mia, max := s.Moderator("mia"), s.Moderator("max")

	assert.Equal(t, "a suspension", testserver.StatusOf(mia.Suspend(s.Ctx, max.ID, s.Now().Add(time.Hour), "x")), 403)
	s.Do(mia.Token(), "POST", "/api/users/"+max.ID.String()+"/name", `{}`).Want(403)
	s.Get(mia.Token(), "/people/"+max.ID.String()).Want(200).Lacks("@example.org", "/roles", "/suspend")
}

// On a user's page, an operator grants a role, creates a password link, and ends all sessions.
func TestOperatorHelps(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ann := s.Member("ann")
	users := s.Node.Services().Users
	path := "/people/" + ann.ID.String()
	b := s.SignedInBrowser(testserver.OperatorEmail, testserver.OperatorPassword)
	page := b.Get(path).Want(200)

	assert.Equal(t, "the next page", b.Submit(page, path+"/roles", url.Values{"role": {"moderator"}}).Want(200).Path,
		path)
	assert.Equal(t, "ann is a moderator", must(users.User(s.Ctx, ann.ID)).Roles.Has(domain.RoleModerator), true)

	link := b.Submit(b.Get(path), path+"/password-link", url.Values{}).Want(200, "/reset?token=")
	token := regexp.MustCompile(`/reset\?token=([^"]+)`).FindStringSubmatch(link.Body)[1]
	s.Do("", "POST", "/api/users/reset/confirm", `{"token":"`+token+`","password":"a new and long one"}`).Want(200)
	s.Do("", "POST", "/api/users/signin", `{"email":"ann@example.org","password":"a new and long one"}`).Want(200)

	assert.Equal(t, "the next page", b.Submit(b.Get(path), path+"/sessions", url.Values{}).Want(200).Path, path)
	assert.Equal(t, "the sessions", must(users.Sessions(s.Ctx, ann.ID)), nil)
}

// A name that the rules hold waits for a moderator. The old name stays until then.
func TestNamesAreModerated(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	change := client.RuleChange{
		Active: s.PluginDigest("blocklist"),
		Config: []byte(`{"match":[{"action":"hold","words":["hold"]}]}`),
	}
	must(s.Operator.SetRule(s.Ctx, "blocklist", "*", change))
	mia, ann := s.Moderator("mia"), s.Member("ann")
	rename := func(name string) browser.Response {
		return s.Do(ann.Token(), "PATCH", "/api/users/me", `{"name":"`+name+`"}`)
	}

	rename("Please hold").Want(200, `"name":"ann"`, `"wantedName":"Please hold"`)
	s.Get(mia.Token(), "/queue").Want(200, "Please hold")
	ticket := s.WantOpenTickets(mia.Client, 1)[0]
	action := "/people/" + ann.ID.String() + "/name"
	b := s.SignedInBrowser(mia.Email, testserver.Password)
	b.DisableRedirects()
	b.Submit(b.Get("/queue/"+ticket.ID.String()).Want(200), action, url.Values{}).WantRedirect() // approves the name
	s.Get(ann.Token(), "/api/users/me").Want(200, `"name":"Please hold"`).Lacks("wantedName")
	s.WantTicketState(domain.TicketClosed, ticket)
	s.WantOpenTickets(mia.Client, 0)

	// After a moderator has removed a name, even a harmless one needs a review.
	b.Submit(b.Get("/people/"+ann.ID.String()).Want(200), action, url.Values{}).WantRedirect()
	s.Get(ann.Token(), "/api/users/me").Want(200, `"name":"user-`)
	s.Get(ann.Token(), "/account").Want(200, "removed your display name")
	rename("ann").Want(200, `"wantedName":"ann"`)

	// If the ticket is closed without a decision about the name, the user can request it again.
	must(mia.Decide(s.Ctx, s.WantOpenTickets(mia.Client, 1)[0].ID, "*", "answered", ""))
	rename("ann").Want(200)
	s.WantOpenTickets(mia.Client, 1)

	s.Get(s.MemberWithEmail("hold me", "bob@example.org").Token(), "/api/users/me").Want(200, `"name":"user-`)
}
