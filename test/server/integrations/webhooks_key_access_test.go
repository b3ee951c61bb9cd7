package integrations_test

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"ticketing/client"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// A key with the scope "events" manages the webhooks of its space, or all webhooks if it has no space.
func TestKeysAndWebhooks(t *testing.T) {
	t.Parallel()
	receiver := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	t.Cleanup(receiver.Close)
	s := testserver.Start(t, testserver.WithSpaces("chat", "game"))
	op := s.Operator.Token()
	spaces := []string{"", "chat", "game"}
	paths := map[string]string{}
	for _, space := range spaces {
		paths[space] = "/api/webhooks/" + s.Do(op, "POST", "/api/webhooks",
			`{"space":"`+space+`"}`).Want(201).Field("id")
		s.HeldTicket(s.MemberOf("ann"+space, "member", "chat", "game"), space) // an event to replay
	}

	for _, keySpace := range spaces {
		key, withoutScope := s.Key(keySpace, "events").Key, s.Key(keySpace, "judge").Key
		for space, path := range paths {
			var events client.List[client.WebhookEntry]
			s.Until("the webhook has an event", func() bool {
				s.Get(op, path+"/events").Want(200).Decode(&events)
				return len(events.Items) > 0
			})

			for _, r := range []struct{ method, path, body string }{
				{"GET", path, ""},
				{"GET", path + "/events", ""},
				{"HEAD", path + "/stream", ""},
				{"PATCH", path, `{"url":"` + receiver.URL + `"}`},
				{"POST", path + "/test", ""},
				{"POST", path + "/secret", ""},
				{"POST", path + "/replay", `{"event":"` + events.Items[0].Event.ID.String() + `"}`},
				{"POST", "/api/webhooks", `{"space":"` + space + `"}`},
			} {
				allowed := keySpace == "" || keySpace == space || (r.path == "/api/webhooks" && space == "")
				if got := s.Do(key, r.method, r.path, r.body); allowed != (got.Status < 300) {
					t.Errorf("a key for %q, a webhook of %q: %v: %d %s", keySpace, space, r, got.Status, got.Body)
				}
				s.Do(withoutScope, r.method, r.path, r.body).Want(403)
			}
		}
	}

	chat := s.Key("chat", "events").Key
	var visible client.List[struct{ Space string }]
	s.Get(chat, "/api/webhooks").Want(200).Decode(&visible)
	for _, webhook := range visible.Items {
		assert.Equal(t, "the space of a listed webhook", webhook.Space, "chat")
	}
	s.Do(chat, "DELETE", paths["game"], "").Want(403)
	s.Do(chat, "DELETE", paths["chat"], "").Want(204)
	s.Do(op, "POST", "/api/webhooks", `{"space":"none"}`).Want(400)
}
