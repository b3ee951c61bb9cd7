package spaces_test

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
)

func TestErasureOfRaidsAndRecalls(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	t.Run("raid", func(t *testing.T) { testErasureOfARaid((&site{s.Site, t, t.Context()}).game("chess")) })
	t.Run("recall", func(t *testing.T) { testErasureOfARecall((&site{s.Site, t, t.Context()}).game("golf")) })
}

func (g game) erase(path string) {
	g.t.Helper()
	g.until("DELETE "+path, func() bool { return g.erased(path) })
}

// Erased copies leave their raid ticket, which still decides about the others.
func testErasureOfARaid(g game) {
	const text = "Everyone knows that the old committee closed the voting thread early, says "
	names := []string{"Aurelio", "Brunhild", "Cornelius", "Dorothea", "Evander"}
	for i, name := range names {
		must(g.api.Judge(g.ctx, g.space, byNewcomer(i, text+name)))
	}
	withCopies := func(n int) client.Ticket {
		return g.ticket(func(t client.Ticket) bool { return t.Raid != nil && int(t.Raid.Copies) == n })
	}
	ticket := withCopies(len(names))
	g.inBackup(true, names...)

	g.erase("authors?id=raider-0")
	g.erase("items?author=raider-1&id=1")
	g.inBackup(false, names[:2]...)
	g.equal("copies", len(must(g.Operator.Ticket(g.ctx, withCopies(3).ID)).Copies), 3)
	g.decide(ticket.ID, "raider-2", "2", "reject", "reject")
	g.equal("the erased author", statusOf(g.api.ExternalAuthor(g.ctx, g.space, "raider-0", client.Page{})),
		http.StatusNotFound)

	for i := 2; i < len(names); i++ {
		g.erase(fmt.Sprint("authors?id=raider-", i))
	}
	g.inBackup(false, append(names, "old committee")...)
	g.equal("copies at the end", len(must(g.Operator.Ticket(g.ctx, ticket.ID)).Copies), 0)
}

// A recall stores a second copy of each item. Erasure reaches it, and undoing the recall does not bring it back.
func testErasureOfARecall(g game) {
	moe := g.as(g.Operator.Token(), g.space)
	g.conditions(g.space, onWord("apples", "reject"))
	for author, kind := range map[string]string{"kim": "Braeburn", "ada": "Elstar", "bo": "Jonagold"} {
		g.equal("verdict", g.say(author, "1", "I like "+kind+" apples.").Action, "reject")
	}
	g.conditions(g.space, onWord("cherries", "reject"))
	found := must(moe.RecallCandidates(g.ctx, time.Time{}, time.Time{})).Items[0]
	recall := must(moe.StartRecall(g.ctx,
		domain.RecallFilter{Rule: "conditions", Digest: found.Digest, Config: found.Config}))
	g.equal("published", g.awaitRecall(moe, recall).Published, 3)
	g.inBackup(true, "Braeburn", "Elstar")

	g.erase("authors?id=kim")
	g.erase("items?author=ada&id=1")
	g.inBackup(false, "Braeburn", "Elstar")
	g.equal("reverted", g.awaitRecall(moe, must(moe.UndoRecall(g.ctx, recall.ID))).Reverted, 1)
	g.inBackup(false, "Braeburn", "Elstar")
	g.equal("the remaining item", must(g.api.ExternalItem(g.ctx, g.space, "bo", "1")).Action, "reject")
	for _, author := range []string{"kim", "ada"} {
		g.equal("the item of "+author, statusOf(g.api.ExternalItem(g.ctx, g.space, author, "1")), http.StatusNotFound)
	}
}
