package spaces_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
)

// blatantSpam is a text that the server's rules reject.
const blatantSpam = "Check out my channel http://spam.example and SUBSCRIBE!!!"

// pageShows returns a page, which must have all of the texts.
func (s *site) pageShows(token, language, path string, texts ...string) string {
	s.t.Helper()
	page := s.Do(s.t, token, "GET", path, "", "Accept-Language", language).Body
	s.contains(path, page, texts...)
	return page
}

// awaitPanel is pageShows for the operator and a part of a page that the server leaves out when it is slow.
func (s *site) awaitPanel(path string, texts ...string) (page string) {
	s.t.Helper()
	s.until(fmt.Sprintf("%s shows %q", path, texts[0]), func() bool {
		page = s.Do(s.t, s.Operator.Token(), "GET", path, "").Body
		return strings.Contains(page, texts[0])
	})
	s.contains(path, page, texts...)
	return page
}

// commentIs checks that a comment has a status, and returns it.
func (s *site) commentIs(by person, m client.Comment, want domain.Status) client.Comment {
	s.t.Helper()
	m = must(by.Comment(s.ctx, m.PostID, m.ID))
	s.equal("the comment's status", m.Status, want)
	return m
}

// removeComment removes a comment, and checks that moderation has recorded that.
func (s *site) removeComment(m client.Comment, reason string) {
	s.t.Helper()
	must(s.Operator.RemoveComment(s.ctx, m.PostID, m.ID, m.ETag, reason))
	s.equal("decisions after the removal", len(must(s.Operator.Decisions(s.ctx, m.ID))), 2)
}

func TestHumanReview(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada := s.person("ada", "")
	thread := s.post(ada, "", "Sunday ride")
	say := func(text string, want domain.Status) client.Comment {
		return s.commentIs(ada, must(ada.CreateComment(s.ctx, "", thread.ID, domain.ID{}, text)), want)
	}
	for name, check := range map[string]func(*site){
		"unchanged text":    func(s *site) { savesUnchangedText(s, ada, thread, say("See you.", domain.Approved)) },
		"denied appeal":     func(s *site) { deniesAppeal(s, ada, say("Buy my hats.", domain.Approved)) },
		"removed copy":      func(s *site) { holdsRemovedCopy(s, ada, say("She lives in Bern.", domain.Approved)) },
		"explained ticket":  func(s *site) { explainsTicket(s, say("What an Id1ot you are!", domain.Held)) },
		"external appeal":   deniesExternalAppeal,
		"listed name":       holdsListedName,
		"operator controls": explainsControls,
	} {
		t.Run(name, func(t *testing.T) { check(&site{s.Site, t, s.ctx}) })
	}
}

func savesUnchangedText(s *site, ada person, thread client.Post, m client.Comment) {
	p := must(ada.Post(s.ctx, thread.ID))
	for _, by := range []*client.Client{ada.Client, s.Operator} {
		post := must(by.EditPost(s.ctx, p.ID, p.ETag, p.Title, p.Body))
		s.equal("the post", []any{post.ETag, post.EditedAt.IsZero()}, []any{p.ETag, true})
		comment := must(by.EditComment(s.ctx, p.ID, m.ID, m.ETag, m.Text))
		s.equal("the comment", []any{comment.ETag, comment.EditedAt.IsZero()}, []any{m.ETag, true})
	}
	other := s.person("bob", "")
	s.equal("someone else", statusOf(other.EditComment(s.ctx, p.ID, m.ID, m.ETag, m.Text)), 403)
}

func deniesAppeal(s *site, ada person, m client.Comment) {
	s.removeComment(m, "This is advertising.")
	appeal := func(post domain.ID) int {
		status, _ := s.request(ada.Token(), "POST", "/api/tickets", fmt.Sprintf(
			`{"kind":"appeal","subjectKind":"comment","subject":"%s","postId":"%s","text":"Why?"}`, m.ID, post))
		return status
	}
	s.equal("an appeal with another post", appeal(m.ID), 404)
	if status := appeal(m.PostID); status != 201 {
		s.t.Fatalf("an appeal with the fields of a report: %d", status)
	}
	ticket := s.ticket(func(t client.Ticket) bool { return t.Subject == m.ID })
	must(s.Operator.Decide(s.ctx, ticket.ID, "", "reject", ""))
	const (
		reason = "This is advertising. Your appeal was denied."
		german = "Das ist Werbung. Dein Einspruch wurde abgelehnt."
	)
	s.pageShows(ada.Token(), "en", "/api/users/me/notices", reason)
	s.pageShows(ada.Token(), "en", "/posts/"+m.PostID.String(), reason)
	s.pageShows(ada.Token(), "de", "/posts/"+m.PostID.String(), german)
	s.pageShows(ada.Token(), "en", "/dashboard", reason, ">Your appeal was denied</a>")
	s.pageShows(ada.Token(), "de", "/dashboard", german, ">Dein Einspruch wurde abgelehnt</a>")
}

func deniesExternalAppeal(s *site) {
	v := must(s.Operator.Judge(s.ctx, "chess", client.JudgedText{ID: "1", Author: client.Writer{ID: "kim"}, Keep: true,
		Text: blatantSpam}))
	path := strings.TrimPrefix(v.Appeal, s.URL)
	kept := must(s.Node.Services().Moderation.Kept(s.ctx, v.Decision))
	d := &kept.Decision
	ticket := must(s.Node.Services().Tickets.OpenTicket(s.ctx, domain.OpenTicket{
		ID: domain.NewID(d.Author.Slot(), d.At, 1), By: domain.Principal{ID: d.Author}, Text: "Why?",
		Kind: domain.TicketAppeal, Item: d.Kind, Subject: d.Subject, Rev: d.Rev, Author: d.Author,
		Outside: kept.Text.Brief(), Space: d.Space})).Ticket
	must(s.Operator.Decide(s.ctx, ticket.ID, "", "reject", ""))
	if page := s.pageShows("", "en", path, "Your appeal was denied.", v.Reason); strings.Contains(page, "<textarea") {
		s.t.Error("the page offers another appeal")
	}
}

func holdsRemovedCopy(s *site, ada person, m client.Comment) {
	s.removeComment(m, "Private.")
	again := s.post(ada, "", "she lives in BERN")
	if again.Status != domain.Held {
		s.t.Fatalf("the copy is %v", again.Status)
	}
	ticket := s.ticket(func(t client.Ticket) bool { return t.Subject == again.ID })
	s.awaitPanel("/queue/"+ticket.ID.String(), "that a moderator removed or rejected")
}

func explainsTicket(s *site, m client.Comment) {
	ticket := s.ticket(func(t client.Ticket) bool { return t.Subject == m.ID })
	page := s.awaitPanel("/queue/"+ticket.ID.String(), "It reads as", "<mark>Id1ot</mark>")
	inRow := strings.Count(page, `<span class="grounds"><strong><bdi>Toxicity</bdi>:</strong> <bdi>It reads as`)
	s.equal("how often the reason appears in the queue", inRow, 1)
	s.equal("how often the reason appears in the ticket", strings.Count(page, "It reads as")-inRow, 1)
	s.equal("a label with its score", regexp.MustCompile(`Insult \d+%`).MatchString(page), true)
	s.equal("a raw label", strings.Contains(page, "severe_toxicity"), false)
}

func holdsListedName(s *site) {
	if _, err := s.as("", "").SignUp(s.ctx, "kike@example.org", password, "Kike García"); err != nil {
		s.t.Fatal(err)
	}
	s.ticket(func(t client.Ticket) bool { return strings.Contains(t.Text, "Kike García") })
}

var disclosures = regexp.MustCompile(`(?s)<details.*?</details>`)

func explainsControls(s *site) {
	op := s.Operator.Token()
	s.pageShows(op, "en", "/plugins/blocklist/lists?list=abuse&kind=words", "abuse", "is held for review")
	s.pageShows(op, "en", "/plugins/spam/lists?list=2&kind=words", "entries", "adds 55 points")
	s.pageShows(op, "en", "/plugins/spam/lists?list=1&kind=domains", "entries", "does not count")
	s.key("", "judge")
	s.person("cid", "member", "golf")
	for path, actions := range map[string][]string{
		"/programs": {`/end"`, `/rotate"`}, "/spaces/golf/members": {`name="remove"`},
	} {
		page := s.pageShows(op, "en", path, actions[0], actions[len(actions)-1])
		for _, action := range actions {
			if strings.Contains(disclosures.ReplaceAllString(page, ""), action) {
				s.t.Errorf("%s: %s takes one click", path, action)
			}
		}
	}
}
