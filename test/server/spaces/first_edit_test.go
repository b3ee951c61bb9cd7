package spaces_test

import (
	"fmt"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
)

// Where revisions count from 0, revision 1 is an edit like any other.
func TestRevisionOneAfterZeroIsAnEdit(t *testing.T) {
	s := moderatedSite(t)
	s.judge("judge", stored("a", `"revision":0,"text":"A gambit."`))
	s.ticketFor(domain.TicketHeld, "a")
	s.judge("judge", stored("a", `"revision":1,"text":"Hello."`))
	open := must(s.Operator.Tickets(s.ctx, client.TicketFilter{State: domain.TicketOpen}, client.Page{}))
	s.equal("open tickets after the edit", len(open.Items), 0)

	item := stored("b", `"revision":0,"text":"A gambit."`)
	s.judge("judge", item)
	ticket := s.ticketFor(domain.TicketHeld, "b")
	must(s.Operator.Decide(s.ctx, ticket.ID, "", "reject", ""))
	s.equal("the action", s.judge("judge", item).Action, "reject")
	s.equal("after a rejection", s.judge("judge", stored("b", `"revision":1,"text":"Hello."`)).Action, "hold")

	// The repeat rule holds the third copy of a text, and ignores edits.
	repeat := client.RuleChange{Active: must(s.Operator.Versions(s.ctx, "repeat"))[0].Digest.String()}
	must(s.as(s.Operator.Token(), "chess").SetRule(s.ctx, "repeat", "", repeat))
	for i := range 4 {
		r := s.judge("judge", fmt.Sprintf(`{"id":"c%d","revision":%d,"keep":true,"author":{"id":"kim"},
			"text":"What a lovely place this is in the summer, and in the winter too."}`, i/2, i%2))
		s.equal(fmt.Sprint("request ", i), r.Action, "allow")
	}
}

func TestAppLinkIsShownAsText(t *testing.T) {
	s := moderatedSite(t)
	s.judge("judge", stored("a", `"text":"A gambit.","link":"mygame://match/7"`))
	_, page := s.request(s.Operator.Token(), "GET", "/queue/"+s.ticketFor(domain.TicketHeld, "a").ID.String(), "")
	s.equal("as text", strings.Contains(page, "<code>mygame://match/7</code>"), true)
}
