package review_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// awaitPanel loads a staff page until it has a panel that the server leaves out when it is slow.
func awaitPanel(s *testserver.Site, path string, texts ...string) (page string) {
	s.T.Helper()
	s.Until(fmt.Sprintf("%s shows %q", path, texts[0]), func() bool {
		page = s.Get(s.Operator.Token(), path).Body
		return strings.Contains(page, texts[0])
	})
	assert.Contains(s.T, path, page, texts...)
	return page
}

func TestHumanReview(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	ada := s.Member("ada")
	thread := s.Post(ada, "", "Sunday ride")
	write := func(text string, want domain.Status) client.Comment {
		return s.WantCommentStatus(ada, must(ada.CreateComment(s.Ctx, "", thread.ID, domain.ID{}, text)), want)
	}

	for name, check := range map[string]func(*testserver.Site){
		"unchanged text": func(s *testserver.Site) {
			testUnchangedText(s, ada, thread, write("See you.", domain.Approved))
		},
		"denied appeal": func(s *testserver.Site) { testDeniedAppeal(s, ada, write("Buy my hats.", domain.Approved)) },
		"removed copy": func(s *testserver.Site) {
			testRemovedCopy(s, ada, write("She lives in Bern.", domain.Approved))
		},
		"explained ticket": func(s *testserver.Site) {
			testExplainedTicket(s,
				write("What an Id1ot you are!", domain.Held))
		},
		"external appeal":   testDeniedExternalAppeal,
		"listed name":       testListedName,
		"operator controls": testOperatorControls,
	} {
		t.Run(name, func(t *testing.T) { check(s.For(t)) })
	}
}

func testUnchangedText(s *testserver.Site, ada testserver.Member, thread client.Post, m client.Comment) {
	p := must(ada.Post(s.Ctx, thread.ID))
	for _, by := range []*client.Client{ada.Client, s.Operator} {
		post := must(by.EditPost(s.Ctx, p.ID, p.ETag, p.Title, p.Body))
		assert.Equal(s.T, "the post's ETag", post.ETag, p.ETag)
		assert.Equal(s.T, "the post is unedited", post.EditedAt.IsZero(), true)

		comment := must(by.EditComment(s.Ctx, p.ID, m.ID, m.ETag, m.Text))
		assert.Equal(s.T, "the comment's ETag", comment.ETag, m.ETag)
		assert.Equal(s.T, "the comment is unedited", comment.EditedAt.IsZero(), true)
	}

	other := s.Member("bob")
	assert.Equal(s.T, "someone else", testserver.StatusOf(other.EditComment(s.Ctx, p.ID, m.ID, m.ETag, m.Text)), 403)
}

func testDeniedAppeal(s *testserver.Site, ada testserver.Member, m client.Comment) {
	s.RemoveComment(m, "This is advertising.")
	const appeal = `{"kind":"appeal","subjectKind":"comment","subject":"%s","postId":"%s","text":"Why?"}`
	s.Do(ada.Token(), "POST", "/api/tickets", fmt.Sprintf(appeal, m.ID, m.ID)).Want(404) // another post
	s.Do(ada.Token(), "POST", "/api/tickets", fmt.Sprintf(appeal, m.ID, m.PostID)).Want(201)

	ticket := s.TicketAbout(m.ID)
	must(s.Operator.Decide(s.Ctx, ticket.ID, "", "reject", ""))
	const (
		reason = "This is advertising. Your appeal was denied."
		german = "Das ist Werbung. Dein Einspruch wurde abgelehnt."
	)
	s.Get(ada.Token(), "/api/users/me/notices").Want(200, reason)
	s.Get(ada.Token(), "/posts/"+m.PostID.String()).Want(200, reason)
	s.Get(ada.Token(), "/posts/"+m.PostID.String(), "Accept-Language", "de").Want(200, german)
	s.Get(ada.Token(), "/dashboard").Want(200, reason, ">Your appeal was denied</a>")
	s.Get(ada.Token(), "/dashboard", "Accept-Language", "de").Want(200, german, ">Dein Einspruch wurde abgelehnt</a>")
}

func testDeniedExternalAppeal(s *testserver.Site) {
	v := must(s.Operator.Judge(s.Ctx, "chess", client.JudgedText{
		ID:     "1",
		Author: client.Writer{ID: "kim"},
		Keep:   true,
		Text:   "Check out my channel http://spam.example and SUBSCRIBE!!!",
	}))
	path := strings.TrimPrefix(v.Appeal, s.URL)
	kept := must(s.Node.Services().Moderation.Kept(s.Ctx, v.Decision))
	d := &kept.Decision
	ticket := must(s.Node.Services().Tickets.OpenTicket(s.Ctx, domain.OpenTicket{
		ID:      domain.NewID(d.Author.Slot(), d.At, 1),
		By:      domain.Principal{ID: d.Author},
		Text:    "Why?",
		Kind:    domain.TicketAppeal,
		Item:    d.Kind,
		Subject: d.Subject,
		Rev:     d.Rev,
		Author:  d.Author,
		Outside: kept.Text.Brief(),
		Space:   d.Space,
	})).Ticket
	must(s.Operator.Decide(s.Ctx, ticket.ID, "", "reject", ""))
	s.Get("", path).Want(200, "Your appeal was denied.", v.Reason).Lacks("<textarea") // no second appeal
}

func testRemovedCopy(s *testserver.Site, ada testserver.Member, m client.Comment) {
	s.RemoveComment(m, "Private.")
	again := s.Post(ada, "", "she lives in BERN")
	if again.Status != domain.Held {
		s.T.Fatalf("the copy is %v", again.Status)
	}
	ticket := s.TicketAbout(again.ID)
	awaitPanel(s, "/queue/"+ticket.ID.String(), "that a moderator removed or rejected")
}

func testExplainedTicket(s *testserver.Site, m client.Comment) {
	ticket := s.TicketAbout(m.ID)
	page := awaitPanel(s, "/queue/"+ticket.ID.String(), "It reads as", "<mark>Id1ot</mark>")
	inRow := strings.Count(page, `<span class="grounds"><strong><bdi>Toxicity</bdi>:</strong> <bdi>It reads as`)
	assert.Equal(s.T, "how often the reason appears in the queue", inRow, 1)
	assert.Equal(s.T, "how often the reason appears in the ticket", strings.Count(page, "It reads as")-inRow, 1)
	assert.Equal(s.T, "a label with its score", regexp.MustCompile(`Insult \d+%`).MatchString(page), true)
	assert.Lacks(s.T, "the ticket", page, "severe_toxicity")
}

func testListedName(s *testserver.Site) {
	if _, err := s.Client("", "").SignUp(s.Ctx, "kike@example.org", testserver.Password, "Kike García"); err != nil {
		s.T.Fatal(err)
	}
	s.Ticket(func(t client.Ticket) bool { return strings.Contains(t.Text, "Kike García") })
}

var disclosures = regexp.MustCompile(`(?s)<details.*?</details>`)

func testOperatorControls(s *testserver.Site) {
	op := s.Operator.Token()
	s.Get(op, "/plugins/blocklist/lists?list=abuse&kind=words").Want(200, "abuse", "is held for review")
	s.Get(op, "/plugins/spam/lists?list=2&kind=words").Want(200, "entries", "adds 55 points")
	s.Get(op, "/plugins/spam/lists?list=1&kind=domains").Want(200, "entries", "does not count")
	s.Key("", "judge")
	s.MemberOf("cid", "member", "golf")
	for path, actions := range map[string][]string{
		"/programs":            {`/end"`, `/rotate"`},
		"/spaces/golf/members": {`name="remove"`},
	} {
		page := s.Get(op, path).Want(200, actions...).Body
		for _, action := range actions {
			if strings.Contains(disclosures.ReplaceAllString(page, ""), action) {
				s.T.Errorf("%s: %s takes one click", path, action)
			}
		}
	}
}
