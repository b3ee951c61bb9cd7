package moderation_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"ticketing/client"
	"ticketing/domain"
)

// storeBy sends a text to the Moderation API in chess, from an account that is an hour old. It returns the decision.
func (s *site) storeBy(author, text string) domain.ID {
	s.stored++
	item := client.JudgedText{ID: fmt.Sprint(s.stored), Text: text, Keep: true}
	item.Author.ID, item.Author.Name, item.Author.CreatedAt = author, "Someone", time.Now().Add(-time.Hour)
	return must(s.Operator.Judge(s.ctx, "chess", item)).Decision
}

func (s *site) saveRules(by *client.Client, rules string) {
	must(by.SaveConditions(s.ctx, must(by.Conditions(s.ctx)).ETag,
		client.ConditionsChange{Config: json.RawMessage(`{"rules":[` + rules + `]}`)}))
}

func (s *site) activate(name string, module []byte) {
	v, _, err := s.Operator.Upload(s.ctx, name, module)
	must(0, err)
	must(s.Operator.SetRule(s.ctx, name, "", client.RuleChange{Active: v.Digest.String()}))
}

// openTickets returns the open tickets, of which there must be n.
func (s *site) openTickets(moderator *client.Client, n int) (open []client.Ticket) {
	s.t.Helper()
	s.WaitIdle() // benchmarks have no barrier
	open = must(moderator.Tickets(s.ctx, client.TicketFilter{State: domain.TicketOpen}, client.Page{})).Items
	if len(open) != n {
		s.t.Fatalf("%d tickets are open, want %d", len(open), n)
	}
	return open
}

// explains checks the sentences of a decision's explanation.
func (s *site) explains(decision domain.ID, want string) {
	s.t.Helper()
	if got := strings.Join(must(s.Operator.Explanation(s.ctx, decision)).Sentences, " "); got != want {
		s.t.Errorf("got  %s\nwant %s", got, want)
	}
}
