package integrations_test

import (
	"fmt"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// Where revisions count from 0, revision 1 is an edit like any other.
func TestRevisionOneAfterZeroIsAnEdit(t *testing.T) {
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	s.BlockWords("chess", "patzer", "gambit")

	s.Judge("chess", testserver.StoredJSON("a", `"revision":0,"text":"A gambit."`))
	s.TicketAboutExternal(domain.TicketHeld, "a")
	s.Judge("chess", testserver.StoredJSON("a", `"revision":1,"text":"Hello."`))
	assert.Equal(t, "open tickets after the edit", len(s.OpenTickets()), 0)

	item := testserver.StoredJSON("b", `"revision":0,"text":"A gambit."`)
	s.Judge("chess", item)
	ticket := s.TicketAboutExternal(domain.TicketHeld, "b")
	must(s.Operator.Decide(s.Ctx, ticket.ID, "", "reject", ""))
	assert.Equal(t, "the action", s.Judge("chess", item).Action, "reject")
	assert.Equal(t, "after a rejection",
		s.Judge("chess", testserver.StoredJSON("b", `"revision":1,"text":"Hello."`)).Action, "hold")

	// The repeat rule holds the third copy of a text, and ignores edits.
	repeat := client.RuleChange{Active: must(s.Operator.Versions(s.Ctx, "repeat"))[0].Digest.String()}
	must(s.In("chess", s.Operator).SetRule(s.Ctx, "repeat", "", repeat))

	for i := range 4 {
		r := s.Judge("chess", fmt.Sprintf(`{"id":"c%d","revision":%d,"keep":true,"author":{"id":"kim"},
			"text":"What a lovely place this is in the summer, and in the winter too."}`, i/2, i%2))
		assert.Equal(t, fmt.Sprint("request ", i), r.Action, "allow")
	}
}

func TestAppLinkIsShownAsText(t *testing.T) {
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	s.BlockWords("chess", "patzer", "gambit")

	s.Judge("chess", testserver.StoredJSON("a", `"text":"A gambit.","link":"mygame://match/7"`))
	ticket := s.TicketAboutExternal(domain.TicketHeld, "a")
	s.Get(s.Operator.Token(), "/queue/"+ticket.ID.String()).Want(200, "<code>mygame://match/7</code>")
}
