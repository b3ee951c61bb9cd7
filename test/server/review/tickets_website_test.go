package review_test

import (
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
