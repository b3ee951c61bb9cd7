package rules_test

import (
	"fmt"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/fakemodel"
	"ticketing/test/testutil/testserver"
)

func TestModelReceivesNeitherEventsNorContext(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	model := connectModel(s, domain.ModelFormatModerations)
	model.change(client.ModelChange{ScoreBands: &[]domain.ScoreBand{{Plugin: "toxicity", Min: 1, Max: 100}}})
	send := func(item client.JudgedText, context string) {
		item.Keep = true
		item.Author.ID = item.ID
		item.Context = []client.ContextMessage{{ID: "0", Author: client.Writer{ID: "ada"}, Text: context}}
		must(s.Operator.Judge(s.Ctx, "game", item))
	}

	send(client.JudgedText{ID: "event", Type: "login"}, "About rhubarb")
	send(client.JudgedText{ID: "released", Text: uncertain}, "About llamas")
	assert.Equal(t, "after a clean answer", model.awaitAnswer().Status, domain.Approved)

	model.fake.Script(func(fakemodel.Request) fakemodel.Reply { return fakemodel.Reply{Violation: true} })
	send(client.JudgedText{ID: "held", Text: uncertain}, "About alpacas")
	assert.Equal(t, "after a violation", model.awaitAnswer().Status, domain.Held)
	context := must(s.Operator.Ticket(s.Ctx, s.WantOpenTickets(s.In("game", s.Operator), 1)[0].ID)).Context
	assert.Equal(t, "the messages in the ticket's context", len(context), 1)
	assert.Equal(t, "the ticket's context", context[0].Text, "About alpacas")

	requests := model.fake.Requests()
	assert.Equal(t, "requests", len(requests), 2)
	assert.Lacks(t, "the requests", fmt.Sprint(requests), "About ")

	must(0, s.Operator.EraseExternalAuthor(s.Ctx, "game", "ada"))
	s.WantNotInBackup("llamas", "alpacas")
}
