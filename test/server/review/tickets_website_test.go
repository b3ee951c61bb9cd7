package review_test

import (
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/testserver"
)

func TestTicketLabelsWebsiteOfAuthor(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("blog"))
	s.BlockWords("blog", "turnip", "parsnip")
	s.Judge("blog", `{"id":"1","keep":true,"text":"Lovely.","author":{"id":"kim","url":"https://a.example/parsnip"}}`)

	ticket := s.TicketAboutExternal(domain.TicketHeld, "1")
	s.Get(s.Owner().Token(), "/queue/"+ticket.ID.String()).
		Want(200, ">Lovely.</p>", "website</span> <bdi>https://a.example/<mark")
}

func TestTicketBlamesWebsiteBesideAnEverydayPhrase(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("blog"))
	s.Judge("blog", `{"id":"1","keep":true,"text":"Excellent article, thanks for sharing it with us.",
		"author":{"id":"kim","name":"Kim","url":"https://plumbers.example/2024/05/emergency-plumber-denver.html"}}`)

	ticket := s.TicketAboutExternal(domain.TicketHeld, "1")
	page := s.Get(s.Owner().Token(), "/queue/"+ticket.ID.String()).Want(200)
	_, cause, _ := strings.Cut(page.Body, `class="reason cause"`)
	cause, _, _ = strings.Cut(cause, "</p>")
	if !strings.Contains(cause, "link in the website field") {
		t.Errorf("the cause does not name the website: %s", cause)
	}
}
