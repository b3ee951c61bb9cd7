package integrations_test

import (
	"fmt"
	"testing"

	"ticketing/client"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// The first revision of a stored item skips some reads and has a smaller event. Webhooks, tickets and later
// revisions must still get what they need.
func TestShortcutsOfTheFirstRevision(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	s.SetRules("", testserver.WordRule("doubtful", "hold"), testserver.WordRule("curious", "review"))
	game := s.Integration("chess")
	hook := must(game.API.CreateWebhook(s.Ctx, client.NewWebhook{}))
	send := func(id string, revision int, text, action string) {
		t.Helper()
		fields := fmt.Sprintf(`"revision":%d,"text":%q,"link":"https://game.example/1"`, revision, text)
		item := testserver.StoredJSON(id, fields)
		s.Do(game.API.Token(), "POST", "/api/spaces/chess/judge", item).Want(200, `"action":"`+action)
	}

	send("plain", 1, "Good game.", "allow")
	event := s.WebhookEvent(hook.ID, "item.decided").Event.Data
	assert.Equal(t, "the event", []string{event.Item.ID, event.Item.Author, event.Item.Space, event.Link},
		[]string{"plain", "by-plain", "chess", "https://game.example/1"})

	send("queued", 1, "A curious game.", "")
	assert.Equal(t, "the text of a published item's ticket", s.OpenTickets()[0].Outside.Text, "A curious game.")

	must(s.Operator.Decide(s.Ctx, s.OpenTickets()[0].ID, "*", "approve", ""))

	send("edited", 0, "A doubtful game.", "hold")
	send("edited", 1, "A fine game.", "allow")
	assert.Equal(t, "tickets after revision 1 has replaced revision 0", len(s.OpenTickets()), 0)

	send("removed", 0, "Another doubtful game.", "hold")
	must(s.Operator.Decide(s.Ctx, s.OpenTickets()[0].ID, "*", "reject", ""))
	send("removed", 1, "Another fine game.", "hold")
}
