package accounts_test

import (
	"fmt"
	"io"
	"net/http"
	"net/url"
	"testing"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testimage"
	"ticketing/test/testutil/testserver"
)

func setPrivate(s *testserver.Site, private bool) {
	must(s.Operator.ChangeSite(s.Ctx, client.AnyVersion, client.SiteChange{Private: &private}))
}

// wantPagesWithout checks that pages open without a text.
func wantPagesWithout(s *testserver.Site, token, text string, paths ...string) {
	s.T.Helper()
	for _, path := range paths {
		s.Get(token, path).Want(200).Lacks(text)
	}
}

func TestStoryPrivateForum(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	owner := s.Operator.Token()
	ann := s.MemberOf("ann", "member", "chess")

	s.Do(owner, "PATCH", "/api/spaces/golf", `{"public":true}`).Want(200)
	s.Do(owner, "PATCH", "/api/site", `{"privacy":"We keep little.","announcement":{"text":"Quince day"}}`).Want(200)
	id := s.Post(ann, "", "Quince jelly").ID.String()
	topic := "/posts/" + id
	s.Post(ann, "golf", "Quince trees on the green")
	stream := must(http.Get(s.URL + "/api/events"))
	defer stream.Body.Close()

	setPrivate(s, true)
	later := s.Post(ann, "", "Medlars")
	events := string(must(io.ReadAll(stream.Body)))
	assert.Lacks(t, "the open stream", events, later.ID.String())

	for _, path := range []string{"/", topic, "/api" + topic, "/api/feed", "/spaces/golf", "/search?q=quince",
		"/u/" + must(ann.Me(s.Ctx)).Handle, "/feed.atom", "/spaces/golf/feed.atom", topic + "/feed.atom"} {
		assert.Equal(t, "a visitor's status for "+path, accessStatus(s.Get("", path)), 401)
		r := s.Get(ann.Token(), path).Want(200, "Quince")
		assert.Lacks(t, "Cache-Control of "+path, r.Header.Get("Cache-Control"), "public")
	}

	wantPagesWithout(s, "", "Quince", "/login?next="+topic, "/signup", "/reset", "/privacy", "/api/site", "/healthz",
		"/legal-notices?post="+id)
	wantPagesWithout(s, ann.Token(), "og:title", topic)
	s.Get("", "/robots.txt").Want(200, "Disallow: /\n")
	s.Get("", "/api/site").Want(200, `"private":true`)
	s.Get(ann.Token(), "/api/site").Want(200, "Quince day")
	s.Get(ann.Token(), "/spaces/chess/feed.atom").Want(404)
	s.Get(s.Key("", "read").Key, "/feed.atom").Want(200, "Quince")

	b := s.Browser()
	signIn := b.Get(topic).Want(200, "This forum is private.")
	enterPassword(b, signIn, "ann@example.org", testserver.Password).Want(200, "jelly")

	setPrivate(s, false)
	s.Get("", "/spaces/golf").Want(200, "Quince trees")
}

func TestPrivateForumLeavesNonMembersTheirOwnData(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	owner := s.Operator.Token()
	ann := s.Member("ann")
	bob := s.MemberOf("bob", "moderator", "chess")
	theirs := s.Post(ann, "", "Quince jelly")
	own := s.Post(bob, "", "Medlars")
	rejected := s.HeldTicket(bob, "")
	inChess := s.HeldTicket(s.MemberOf("cy", "member", "chess"), "chess")

	must(s.Operator.Decide(s.Ctx, rejected.ID, "*", domain.OutcomeReject, "No short links."))
	s.Do(ann.Token(), "POST", testserver.CommentsPath(own), `{"text":"Quince is better."}`).Want(201)
	s.Get(bob.Token(), "/dashboard/notices").Want(200, "Quince")

	setPrivate(s, true)
	setSignUpMode(s, domain.SignUpsApproval)
	applicant := s.Member("dee")
	ban := "/api/sanctions/" + s.Do(owner, "POST", "/api/sanctions",
		fmt.Sprintf(`{"user":"%s","kind":"ban","reason":"Rude."}`, bob.ID)).Want(201).Field("id")

	for _, p := range []testserver.Member{bob, applicant} {
		s.Get(p.Token(), "/").Want(403, "This forum is private")
		s.Get(p.Token(), "/api/events").Want(403)
		s.Get(p.Token(), "/report?post="+theirs.ID.String()).Want(404)
		s.Get(p.Token(), "/posts/"+theirs.ID.String()+"/delete").Want(404)
		s.Get(p.Token(), "/api/tickets/"+inChess.ID.String()).Want(404)
		wantPagesWithout(s, p.Token(), "Quince", "/dashboard", "/dashboard/notices", "/account", "/account/standing",
			"/tickets", "/api/users/me/export")
	}

	s.Get(bob.Token(), "/api/users/me/export").Want(200, "Medlars")
	s.Do(bob.Token(), "POST", ban+"/appeal", `{"text":"I am sorry."}`).Want(201)
	s.Do(bob.Token(), "POST", "/api/tickets", `{"kind":"support","text":"For how long?"}`).Want(201)
	s.Do(bob.Token(), "POST", "/api/tickets",
		fmt.Sprintf(`{"kind":"appeal","subjectKind":"post","subject":"%s","text":"Why?"}`, rejected.Subject)).Want(201)
	s.Do(bob.Token(), "DELETE", "/api/posts/"+own.ID.String(), "", "If-Match", "*").Want(204)

	s.Do(owner, "DELETE", ban, "")
	request := s.Ticket(func(t client.Ticket) bool { return t.Author == applicant.ID })
	must(s.Operator.Decide(s.Ctx, request.ID, "*", domain.OutcomeApprove, ""))
	for _, p := range []testserver.Member{bob, applicant} {
		s.Until("the new member reads", func() bool { return testserver.StatusOf(p.Feed(s.Ctx, client.Page{})) == 200 })
	}
}

func TestPrivateForumInTheWidget(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	owner := s.Operator.Token()
	widget := s.Embed("", domain.GuestsAllowed)
	guest, _ := widget.Tokens("guestName", "Kim")

	s.Do(owner, "PATCH", "/api/site", `{"imageUploads":true}`).Want(200)
	photo := testimage.PhonePhoto(testimage.Photo(1, 200, 200))
	picture := s.Do(owner, "PUT", "/api/users/me/picture", string(photo), "Content-Type", "image/jpeg").
		Want(200).Field("picture")

	setPrivate(s, true)
	s.Get(owner, "/site").Want(200, "hides the comments on your website")
	widget.Exchange("guestName", "Lee").Want(403)
	page := "?url=" + widget.Origin + "/roses"
	for _, token := range []string{"", guest} {
		widget.Fetch(token, "GET", "/api/embed/thread"+page, "").Want(404)
		widget.Fetch(token, "GET", "/api/embed/counts"+page, "").Want(404)
	}

	member, _ := widget.Tokens("code", widget.Authorize(testserver.OperatorEmail, testserver.OperatorPassword))
	var thread api.EmbedThread
	widget.Fetch(member, "GET", "/api/embed/thread"+page, "").Want(200).Decode(&thread)
	s.Get("", must(url.Parse(thread.Viewer.Avatar)).RequestURI()).Want(200)
	s.Get("", "/images/"+picture+"/full").Want(404, "not_found")
}
