package spaces_test

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/testimage"
	"ticketing/test/testutil/testserver"
	"ticketing/test/testutil/widgetauth"
)

func (s *site) setPrivate(private bool) {
	must(s.Operator.ChangeSite(s.ctx, client.AnyVersion, client.SiteChange{Private: &private}))
}

// withholds checks that pages open without a text.
func (s *site) withholds(token, text string, paths ...string) {
	s.t.Helper()
	for _, path := range paths {
		if strings.Contains(s.Do(s.t, token, "GET", path, "").Want(200).Body, text) {
			s.t.Errorf("%s reveals %q", path, text)
		}
	}
}

func TestStoryPrivateForum(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	owner, ann := s.Operator.Token(), s.person("ann", "member", "chess")
	s.expect(owner, "PATCH", "/api/spaces/golf", `{"public":true}`, 200)
	s.expect(owner, "PATCH", "/api/site", `{"privacy":"We keep little.","announcement":{"text":"Quince day"}}`, 200)
	id := s.post(ann, "", "Quince jelly").ID.String()
	topic := "/posts/" + id
	s.post(ann, "golf", "Quince trees on the green")
	stream := must(http.Get(s.URL + "/api/events"))
	defer stream.Body.Close()

	s.setPrivate(true)
	later := s.post(ann, "", "Medlars")
	heard := string(must(io.ReadAll(stream.Body)))
	s.equal("an open stream hears of a new topic", strings.Contains(heard, later.ID.String()), false)

	for _, path := range []string{"/", topic, "/api" + topic, "/api/feed", "/spaces/golf", "/search?q=quince",
		"/u/" + must(ann.Me(s.ctx)).Handle, "/feed.atom", "/spaces/golf/feed.atom", topic + "/feed.atom"} {
		s.expect("", "GET", path, "", 401)
		r := s.Do(t, ann.Token(), "GET", path, "").Want(200, "Quince")
		s.equal("shared caching of "+path, strings.Contains(r.Header.Get("Cache-Control"), "public"), false)
	}
	s.withholds("", "Quince", "/login?next="+topic, "/signup", "/reset", "/privacy", "/api/site", "/healthz",
		"/legal-notices?post="+id)
	s.withholds(ann.Token(), "og:title", topic)
	s.expect("", "GET", "/robots.txt", "", 200, "Disallow: /\n")
	s.expect("", "GET", "/api/site", "", 200, `"private":true`)
	s.expect(ann.Token(), "GET", "/api/site", "", 200, "Quince day")
	s.expect(ann.Token(), "GET", "/spaces/chess/feed.atom", "", 404)
	s.expect(s.key("", "read").Key, "GET", "/feed.atom", "", 200, "Quince")

	b := widgetauth.New(t, s.URL, "", "")
	signIn := b.Do("GET", topic, "").Want(200, "This forum is private.")
	b.Submit(signIn, "/login", url.Values{"email": {"ann@example.org"}, "password": {password}}).Want(200, "jelly")

	s.setPrivate(false)
	s.expect("", "GET", "/spaces/golf", "", 200, "Quince trees")
}

func TestPrivateForumLeavesNonMembersTheirOwnData(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	owner, ann, bob := s.Operator.Token(), s.person("ann", ""), s.person("bob", "moderator", "chess")
	theirs, own, rejected := s.post(ann, "", "Quince jelly"), s.post(bob, "", "Medlars"), s.held(bob, "")
	inChess := s.held(s.person("cy", "member", "chess"), "chess")
	must(s.Operator.Decide(s.ctx, rejected.ID, "*", domain.OutcomeReject, "No short links."))
	s.expect(ann.Token(), "POST", commentsOf(own), `{"text":"Quince is better."}`, 201)
	s.expect(bob.Token(), "GET", "/dashboard/notices", "", 200, "Quince")

	s.setPrivate(true)
	s.signUps(domain.SignUpsApproval)
	applicant := s.person("dee", "")
	ban := "/api/sanctions/" + s.Do(t, owner, "POST", "/api/sanctions",
		fmt.Sprintf(`{"user":"%s","kind":"ban","reason":"Rude."}`, bob.id)).Want(201).Field("id")

	for _, p := range []person{bob, applicant} {
		s.expect(p.Token(), "GET", "/", "", 403, "This forum is private")
		s.expect(p.Token(), "GET", "/api/events", "", 403)
		s.expect(p.Token(), "GET", "/report?post="+theirs.ID.String(), "", 404)
		s.expect(p.Token(), "GET", "/posts/"+theirs.ID.String()+"/delete", "", 404)
		s.expect(p.Token(), "GET", "/api/tickets/"+inChess.ID.String(), "", 404)
		s.withholds(p.Token(), "Quince", "/dashboard", "/dashboard/notices", "/account", "/account/standing",
			"/tickets", "/api/users/me/export")
	}

	s.expect(bob.Token(), "GET", "/api/users/me/export", "", 200, "Medlars")
	s.expect(bob.Token(), "POST", ban+"/appeal", `{"text":"I am sorry."}`, 201)
	s.expect(bob.Token(), "POST", "/api/tickets", `{"kind":"support","text":"For how long?"}`, 201)
	s.expect(bob.Token(), "POST", "/api/tickets",
		fmt.Sprintf(`{"kind":"appeal","subjectKind":"post","subject":"%s","text":"Why?"}`, rejected.Subject), 201)
	s.Do(t, bob.Token(), "DELETE", "/api/posts/"+own.ID.String(), "", "If-Match", "*").Want(204)

	s.Do(t, owner, "DELETE", ban, "")
	request := s.ticket(func(t client.Ticket) bool { return t.Author == applicant.id })
	must(s.Operator.Decide(s.ctx, request.ID, "*", domain.OutcomeApprove, ""))
	for _, p := range []person{bob, applicant} {
		s.until("the new member reads", func() bool { return statusOf(p.Feed(s.ctx, client.Page{})) == 0 })
	}
}

func TestPrivateForumInTheWidget(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	owner := s.Operator.Token()
	widget := s.embedding("", domain.GuestsAllowed)
	guest, _ := widget.Tokens("guestName", "Kim")
	s.expect(owner, "PATCH", "/api/site", `{"imageUploads":true}`, 200)
	photo := testimage.PhonePhoto(testimage.Photo(1, 200, 200))
	picture := s.Do(t, owner, "PUT", "/api/users/me/picture", string(photo),
		"Content-Type", "image/jpeg").Want(200).Field("picture")

	s.setPrivate(true)
	s.expect(owner, "GET", "/site", "", 200, "hides the comments on your website")
	widget.Exchange("guestName", "Lee").Want(403)
	page := "?url=" + widget.Origin + "/roses"
	for _, token := range []string{"", guest} {
		widget.Fetch(token, "GET", "/api/embed/thread"+page, "").Want(404)
		widget.Fetch(token, "GET", "/api/embed/counts"+page, "").Want(404)
	}

	member, _ := widget.Tokens("code", widget.Authorize(testserver.OperatorEmail, testserver.OperatorPassword))
	var thread api.EmbedThread
	must(0, json.Unmarshal([]byte(widget.Fetch(member, "GET", "/api/embed/thread"+page, "").Want(200).Body), &thread))
	s.expect("", "GET", must(url.Parse(thread.Viewer.Avatar)).RequestURI(), "", 200)
	s.expect("", "GET", "/images/"+picture+"/full", "", 404, "not_found")
}
