package integrations_test

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

const chatToken = "T0KEN-of-the-chat"

// chatService records the requests that it accepts, as "PATH BODY".
type chatService struct {
	url    string
	status atomic.Int32 // the status of a refusal, or 0

	mu       sync.Mutex
	requests []string
}

func newChatService(t *testing.T) *chatService {
	chat := &chatService{}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if status := chat.status.Load(); status != 0 {
			http.Error(w, r.URL.Path, int(status))
			return
		}

		body, _ := io.ReadAll(r.Body)
		chat.mu.Lock()
		defer chat.mu.Unlock()
		chat.requests = append(chat.requests, r.URL.Path+" "+string(body))
	}))
	t.Cleanup(server.Close)
	chat.url = server.URL
	return chat
}

func (c *chatService) received() []string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.Clone(c.requests)
}

func awaitChat(s *testserver.Site, chat *chatService, want ...string) {
	s.T.Helper()
	s.Until("the chat messages", func() bool { return len(chat.received()) >= len(want) })
	assert.Equal(s.T, "the chat messages", chat.received(), want)
}

func TestStoryModeratorsHearOfTicketsInTheirChat(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	slack := newChatService(t)
	ntfy := newChatService(t)
	op := s.Operator.Token()

	created := s.Do(op, "POST", "/api/webhooks", `{"format":"slack","url":"`+slack.url+"/"+chatToken+`"}`).Want(201)
	assert.Equal(t, "the webhook", []string{created.Field("url"), created.Field("secret")}, []string{slack.url, ""})
	assert.Contains(t, "a warning about links", created.Field("warning"), "public.url")

	must(s.Operator.CreateWebhook(s.Ctx, client.NewWebhook{
		Format: "ntfy",
		URL:    new(ntfy.url + "/golf"),
		Space:  "golf",
		Events: &[]string{domain.HookTicketUrgent},
	}))
	polled := must(s.Operator.CreateWebhook(s.Ctx, client.NewWebhook{Events: new(domain.ChatEvents())}))

	ada := s.MemberOf("ada", "member", "chess", "golf")
	first := s.HeldTicket(ada, "chess")
	slackMessage := func(text string, ticket domain.ID) string {
		return fmt.Sprintf(`/%s {"text":"%s %s/queue/%s"}`, chatToken, text, s.URL, ticket)
	}

	opened := slackMessage("New ticket in The chess club: content to review.", first.ID)
	awaitChat(s, slack, opened)
	s.Get(op, "/queue/"+first.ID.String()).Want(200)

	second := s.HeldTicket(ada, "golf")
	must(s.Operator.Escalate(s.Ctx, second.ID, "Ada did it again."))
	const urgent = "Urgent in The golf club: content to review, escalated to the operators."
	awaitChat(s, slack, opened, slackMessage(urgent, second.ID))
	awaitChat(s, ntfy, fmt.Sprintf("/golf %s %s/queue/%s", urgent, s.URL, second.ID))

	var events []string
	for _, e := range must(s.Operator.WebhookEvents(s.Ctx, polled.ID, 0, client.Page{})).Items {
		ticket := e.Event.Data.Ticket
		events = append(events, fmt.Sprint(e.Event.Type, " ", ticket.Space, " ", ticket.Priority))
	}
	assert.Equal(t, "the events", events,
		[]string{"ticket.opened chess low", "ticket.opened golf low", "ticket.urgent golf urgent"})

	hook := "/webhooks/" + created.Field("id")
	for _, path := range []string{"/api/webhooks", "/api" + hook + "/events", "/webhooks", hook, "/api/audit"} {
		s.Get(op, path).Want(200).Lacks(chatToken)
	}
}

func TestChatIsConnectedAndRepairedOnItsPage(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	chat := newChatService(t)
	address := chat.url + "/" + chatToken
	b := s.SignedInBrowser(testserver.OperatorEmail, testserver.OperatorPassword)
	const connect = "/webhooks#w-chat"
	submit := func(path string, fields url.Values, status int, texts ...string) (landedOn string) {
		t.Helper()
		page, _ := strings.CutSuffix(path, "/test")
		return b.Submit(b.Get(page), path, fields).Want(status, texts...).Lacks(chatToken).Path
	}

	submit(connect, url.Values{"chat_url": {address}}, 400, "could not be recognized")
	submit(connect, url.Values{"chat_url": {address}, "format": {"telegram"}}, 400, `id="e-chat_url"`)

	chat.status.Store(http.StatusNotFound)
	mattermost := address + "/hooks/" + strings.Repeat("a", 26)
	page := submit(connect, url.Values{"chat_url": {mattermost}, "tickets": {"urgent"}}, 200,
		"Slack or Mattermost", "404 Not Found", `value="urgent" checked`, "public.url")

	chat.status.Store(0)
	submit(page, url.Values{"chat_url": {address + "/new"}}, 200, `value="all" checked`)
	submit(page, url.Values{"chat_url": {""}}, 200)
	submit(page+"/test", url.Values{}, 200, "accepted the test message")
	received := chat.received()
	assert.Equal(t, "the URL", strings.Fields(received[len(received)-1])[0], "/"+chatToken+"/new")
}

func TestChatWebhookRefusesWhatItCannotDo(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("golf"))
	chat := newChatService(t)
	op := s.Operator.Token()
	address := chat.url + "/" + chatToken

	for _, body := range []string{
		`{"format":"irc","url":"URL"}`,
		`{"format":"slack"}`,
		`{"format":"telegram","url":"URL"}`,
		`{"format":"slack","url":"URL","events":["item.held"]}`,
		`{"format":"slack","url":"URL","space":"golf","events":["server.problem"]}`,
	} {
		s.Do(op, "POST", "/api/webhooks", strings.ReplaceAll(body, "URL", address)).Want(400).Lacks(chatToken)
	}

	hook := must(s.Operator.CreateWebhook(s.Ctx,
		client.NewWebhook{Format: "telegram", URL: new(address + "?chat_id=-5")}))
	path := "/api/webhooks/" + hook.ID.String()
	s.Do(op, "PATCH", path, `{"format":"cloudevents"}`).Want(400)
	s.Do(op, "PATCH", path, `{"url":""}`).Want(400)
	s.Do(op, "POST", path+"/secret", "").Want(409)

	// A client that sends back what it has read keeps the whole URL.
	must(s.Operator.ChangeWebhook(s.Ctx, hook.ID, client.NewWebhook{URL: &hook.URL, Format: string(hook.Format)}))
	must(s.Operator.TestWebhook(s.Ctx, hook.ID))
	s.Until("the test message", func() bool { return len(chat.received()) == 1 })

	target, body, _ := strings.Cut(chat.received()[0], " ")
	var message map[string]string
	must(0, json.Unmarshal([]byte(body), &message))
	assert.Equal(t, "the request", []string{target, message["chat_id"]}, []string{"/" + chatToken, "-5"})
}
