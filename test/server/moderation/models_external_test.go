package moderation_test

import (
	"fmt"
	"io"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/fakemodel"
)

func TestModelReceivesNeitherEventsNorContext(t *testing.T) {
	t.Parallel()
	s := newModelSite(t, domain.ModelFormatModerations)
	s.change(client.ModelChange{ScoreBands: &[]domain.ScoreBand{{Plugin: "toxicity", Min: 1, Max: 100}}})
	send := func(item client.JudgedText, context string) {
		item.Keep = true
		item.Author.ID = item.ID
		item.Context = []client.ContextMessage{{ID: "0", Author: client.Writer{ID: "ada"}, Text: context}}
		must(s.Operator.Judge(t.Context(), "game", item))
	}

	send(client.JudgedText{ID: "event", Type: "login"}, "About rhubarb")
	send(client.JudgedText{ID: "released", Text: uncertain}, "About llamas")
	s.equal("after a clean answer", s.answered().Status, domain.Approved)

	s.fake.Script(func(fakemodel.Request) fakemodel.Reply { return fakemodel.Reply{Violation: true} })
	send(client.JudgedText{ID: "held", Text: uncertain}, "About alpacas")
	s.equal("after a violation", s.answered().Status, domain.Held)
	context := must(s.Operator.Ticket(t.Context(), s.ticket("game").ID)).Context
	s.equal("the context of the ticket that followed the answer", []any{len(context), context[0].Text},
		"[1 About alpacas]")

	requests := s.fake.Requests()
	s.equal("requests", len(requests), 2)
	s.equal("a request has context", strings.Contains(fmt.Sprint(requests), "About "), false)

	must(0, s.Operator.EraseExternalAuthor(t.Context(), "game", "ada"))
	backup := must(s.Operator.Backup(t.Context(), ""))
	defer backup.Close()
	data := string(must(io.ReadAll(backup)))
	s.equal("the backup has context", strings.Contains(data, "llamas") || strings.Contains(data, "alpacas"), false)
}
