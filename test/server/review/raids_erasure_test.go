package review_test

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestErasureOfRaidsAndRecalls(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	t.Run("raid", func(t *testing.T) { testErasureOfARaid(s.For(t), "chess") })
	t.Run("recall", func(t *testing.T) { testErasureOfARecall(s.For(t), "golf") })
}

// Erased copies leave their raid ticket, which still decides about the others.
func testErasureOfARaid(s *testserver.Site, space string) {
	app := s.Integration(space)
	const text = "Everyone knows that the old committee closed the voting thread early, says "
	names := []string{"Aurelio", "Brunhild", "Cornelius", "Dorothea", "Evander"}
	for i, name := range names {
		must(app.API.Judge(s.Ctx, app.Space, byNewcomer(i, text+name)))
	}

	withCopies := func(n int) client.Ticket {
		return s.Ticket(func(t client.Ticket) bool { return t.Raid != nil && int(t.Raid.Copies) == n })
	}

	ticket := withCopies(len(names))
	s.WantInBackup(names...)

	app.Erase("authors?id=raider-0")
	app.Erase("items?author=raider-1&id=1")
	s.WantNotInBackup(names[:2]...)
	assert.Equal(s.T, "copies", len(must(s.Operator.Ticket(s.Ctx, withCopies(3).ID)).Copies), 3)
	app.Decide(ticket.ID, "raider-2", "2", "reject", "reject")
	assert.Equal(s.T, "the erased author",
		testserver.StatusOf(app.API.ExternalAuthor(s.Ctx, app.Space, "raider-0", client.Page{})), http.StatusNotFound)

	for i := 2; i < len(names); i++ {
		app.Erase(fmt.Sprint("authors?id=raider-", i))
	}

	s.WantNotInBackup(append(names, "old committee")...)
	assert.Equal(s.T, "copies at the end", len(must(s.Operator.Ticket(s.Ctx, ticket.ID)).Copies), 0)
}

// A recall stores a second copy of each item. Erasure reaches it, and undoing the recall does not bring it back.
func testErasureOfARecall(s *testserver.Site, space string) {
	app := s.Integration(space)
	moe := s.In(app.Space, s.Operator)
	s.SetRules(app.Space, testserver.WordRule("apples", "reject"))
	for author, kind := range map[string]string{"kim": "Braeburn", "ada": "Elstar", "bo": "Jonagold"} {
		assert.Equal(s.T, "verdict", app.Store(author, "1", "I like "+kind+" apples.").Action, "reject")
	}

	s.SetRules(app.Space, testserver.WordRule("cherries", "reject"))
	found := must(moe.RecallCandidates(s.Ctx, time.Time{}, time.Time{})).Items[0]
	recall := must(moe.StartRecall(s.Ctx,
		domain.RecallFilter{Rule: "conditions", Digest: found.Digest, Config: found.Config}))
	assert.Equal(s.T, "published", s.AwaitRecall(moe, recall).Published, 3)
	s.WantInBackup("Braeburn", "Elstar")

	app.Erase("authors?id=kim")
	app.Erase("items?author=ada&id=1")
	s.WantNotInBackup("Braeburn", "Elstar")
	assert.Equal(s.T, "reverted", s.AwaitRecall(moe, must(moe.UndoRecall(s.Ctx, recall.ID))).Reverted, 1)
	s.WantNotInBackup("Braeburn", "Elstar")
	assert.Equal(s.T, "the remaining item", must(app.API.ExternalItem(s.Ctx, app.Space, "bo", "1")).Action, "reject")
	for _, author := range []string{"kim", "ada"} {
		assert.Equal(s.T, "the item of "+author,
			testserver.StatusOf(app.API.ExternalItem(s.Ctx, app.Space, author, "1")), http.StatusNotFound)
	}
}
