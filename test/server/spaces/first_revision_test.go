package spaces_test

import (
	"fmt"
	"testing"

	"ticketing/client"
)

// The first revision of a stored item skips some reads and has a smaller event. Nothing that needs them may miss them.
func TestShortcutsOfTheFirstRevision(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.conditions("", onWord("doubtful", "hold"), onWord("curious", "review"))
	g := s.game("chess")
	hook := must(g.api.CreateWebhook(s.ctx, client.NewWebhook{}))
	send := func(id string, revision int, text, action string) {
		t.Helper()
		s.expect(g.api.Token(), "POST", "/api/spaces/chess/judge",
			fmt.Sprintf(`{"id":%q,"revision":%d,"text":%q,"keep":true,`+
				`"link":"https://game.example/1","author":{"id":"by-%[1]s"}}`, id, revision, text), 200, `"action":"`+action)
	}

	send("plain", 1, "Good game.", "allow")
	event := s.sanctionEvent(hook.ID, "item.decided").Event.Data
	s.equal("the event", []string{event.Item.ID, event.Item.Author, event.Item.Space, event.Link},
		"[plain by-plain chess https://game.example/1]")

	send("queued", 1, "A curious game.", "")
	s.equal("the text of a published item's ticket", s.openTickets()[0].Outside.Text, "A curious game.")
	must(s.Operator.Decide(s.ctx, s.openTickets()[0].ID, "*", "approve", ""))

	send("edited", 0, "A doubtful game.", "hold")
	send("edited", 1, "A fine game.", "allow")
	s.equal("tickets after revision 1 has replaced revision 0", len(s.openTickets()), 0)

	send("removed", 0, "Another doubtful game.", "hold")
	must(s.Operator.Decide(s.ctx, s.openTickets()[0].ID, "*", "reject", ""))
	send("removed", 1, "Another fine game.", "hold")
}
