package integrations_test

import (
	"bufio"
	"io"
	"net/http"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// A space's events reach only the streams and webhooks that have access to that space.
func TestStoryEvents(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	ada := s.MemberOf("ada", "member", "chess", "golf")
	ola := s.MemberOf("ola", "operator", "chess")
	hook := must(ola.CreateWebhook(s.Ctx, client.NewWebhook{Space: must(ola.Space(s.Ctx, "chess")).ID.String()}))

	assert.Equal(t, "a webhook for the server", testserver.StatusOf(ola.CreateWebhook(s.Ctx, client.NewWebhook{})), 403)
	assert.Equal(t, "a key for the server", testserver.StatusOf(ola.CreateKey(s.Ctx, client.NewKey{
		Name:   "x",
		Scopes: []string{"read"},
	})), 403)
	req := must(http.NewRequestWithContext(s.Ctx, "GET", s.URL+"/api/events", nil))
	req.Header.Set("Authorization", "Bearer "+ola.Token())
	stream := must(http.DefaultClient.Do(req))
	defer stream.Body.Close()

	hidden := []domain.ID{s.Post(ada, "golf", "Putting").ID, s.HeldTicket(ada, "golf").ID, s.HeldTicket(ada, "").ID}
	post := s.Post(ada, "chess", "Castling")
	ticket := s.HeldTicket(ada, "chess")
	received := ""
	for lines := bufio.NewReader(stream.Body); !strings.Contains(received, ticket.ID.String()); {
		received += must(lines.ReadString('\n'))
	}

	for _, id := range append(hidden, post.ID) {
		assert.Equal(t, "the stream has "+id.String(), strings.Contains(received, id.String()), id == post.ID)
	}

	var events []string
	for _, e := range must(ola.WebhookEvents(s.Ctx, hook.ID, 0, client.Page{})).Items {
		events = append(events, e.Event.Type+" in "+e.Event.Data.Item.Space)
	}
	assert.Equal(t, "events", events, []string{"item.decided in chess", "item.held in chess"})

	req.URL.Path = "/api/webhooks/" + hook.ID.String() + "/stream"
	stream = must(http.DefaultClient.Do(req))
	defer stream.Body.Close()
	must(s.Operator.SetSpaceMember(s.Ctx, "chess", client.NewSpaceMember{ID: ola.ID}))
	assert.Contains(t, "the stream ends with the role", string(must(io.ReadAll(stream.Body))), `"roles"`)
}
