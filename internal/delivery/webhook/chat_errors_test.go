package webhook

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/internal/delivery/chat"
)

// postTo posts a message to a chat service whose URL has a username and a password.
func postTo(t *testing.T, format domain.ChatFormat, service http.HandlerFunc) error {
	t.Helper()
	server := httptest.NewServer(service)
	defer server.Close()

	address := strings.Replace(server.URL, "//", "//owner:SECRET%40@", 1) + "/SECRET?chat_id=1"
	origin, sealed, err := chat.SealURL(nil, domain.ID{}, format, address)
	if err != nil || origin != server.URL {
		t.Fatalf("the origin is %q: %v", origin, err)
	}

	sender := &Sender{Options: Options{Secret: func() []byte { return nil }}, client: server.Client()}
	w := newChatWorker(sender, domain.Webhook{Format: format, URL: origin, SealedURL: sealed})
	_, _, err = w.post(t.Context(), chat.Message{Text: "Hello."})
	return err
}

func TestChatURLMayHaveAPassword(t *testing.T) {
	err := postTo(t, domain.ChatText, func(w http.ResponseWriter, r *http.Request) {
		if user, password, _ := r.BasicAuth(); user != "owner" || password != "SECRET@" {
			w.WriteHeader(http.StatusUnauthorized)
		}
	})
	if err != nil {
		t.Error(err)
	}
}

func TestChatRefusalsNameTheRemedy(t *testing.T) {
	for _, tc := range []struct {
		format     domain.ChatFormat
		status     int
		body, want string
	}{
		{domain.ChatTelegram, 400, `{"parameters":{"migrate_to_chat_id":-1001234567890}}`, "chat_id=-1001234567890."},
		{domain.ChatTelegram, 400, `{"parameters":{"migrate_to_chat_id":"SECRET"}}`, "400 Bad Request."},
		{domain.ChatTelegram, 400, `{"description":"Bad Request: chat not found SECRET"}`, "right chat_id"},
		{domain.ChatTelegram, 403, `{"description":"Forbidden: bot was blocked by the user"}`, "unblock"},
		{domain.ChatDiscord, 400, `{"code":220001,"message":"SECRET"}`, "thread_id"},
		{domain.ChatDiscord, 404, `{"code":10015}`, "Create a new webhook"},
		{domain.ChatSlack, 410, "channel_is_archived", "archived"},
		{domain.ChatSlack, 404, "<p>/SECRET was not found", "404 Not Found."},
		{domain.ChatText, 403, `{"code":40301}`, "USER:PASSWORD"},
		{domain.ChatText, 429, `{"code":42908}`, "daily message limit"},
	} {
		err := postTo(t, tc.format, func(w http.ResponseWriter, _ *http.Request) {
			w.WriteHeader(tc.status)
			_, _ = io.WriteString(w, tc.body)
		})
		if err == nil || !strings.Contains(err.Error(), tc.want) || strings.Contains(err.Error(), "SECRET") {
			t.Errorf("%+v: %v", tc, err)
		}
	}
}
