//go:build peers

// Package synapse_test runs a Synapse homeserver whose module synapse-http-antispam asks our Matrix adapter.
package synapse_test

import (
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/freeport"
	matrix "ticketing/test/testutil/matrixevents"
	"ticketing/test/testutil/poll"
	"ticketing/test/testutil/testserver"
)

// homeserverYAML keeps Synapse off the network. It takes the port, and is followed by the guide's module settings.
const homeserverYAML = `server_name: example.org
report_stats: false
signing_key_path: signing.key
media_store_path: media
macaroon_secret_key: only for this test
database: {name: sqlite3, args: {database: ":memory:"}}
listeners: [{port: %d, bind_addresses: [127.0.0.1], type: http, resources: [{names: [client]}]}]
trusted_key_servers: []
federation_domain_whitelist: []
enable_registration: true
enable_registration_without_verification: true
bcrypt_rounds: 4
app_service_config_files: [bridge.yaml]
rc_message: {per_second: 1000, burst_count: 1000}
`

// bridgeYAML registers an application service that can act as any user, and receives nothing.
const (
	bridgeToken = "bridge"
	bridgeYAML  = `{id: bridge, url: null, as_token: bridge, hs_token: unused, sender_localpart: bridge,
  namespaces: {users: [{regex: "@.*", exclusive: false}]}}`
)

func must[T any](v T, err error) T { return testserver.Must(v, err) }

type homeserver struct {
	*testserver.Site // only T and URL are set, for requests
	t                *testing.T
	token, room      string
	sent             int
}

// moduleSettings returns the guide's YAML, with the test's URL and key.
func moduleSettings(baseURL, key string) string {
	guide := must(os.ReadFile("../../../docs/guides/matrix.md"))
	settings := regexp.MustCompile("(?s)```yaml\n(.*?)```").FindSubmatch(guide)[1]
	settings = regexp.MustCompile(`base_url: .*`).ReplaceAllLiteral(settings, []byte("base_url: "+baseURL))
	return regexp.MustCompile(`authorization: .*`).ReplaceAllLiteralString(string(settings), "authorization: "+key)
}

// start runs Synapse until the test ends, with a user in a room.
func start(t *testing.T, baseURL, key string) *homeserver {
	ln := must(freeport.Listen())
	must(0, ln.Close())
	dir, port := t.TempDir(), ln.Addr().(*net.TCPAddr).Port
	config := fmt.Sprintf(homeserverYAML, port) + moduleSettings(baseURL, key)
	must(0, os.WriteFile(filepath.Join(dir, "homeserver.yaml"), []byte(config), 0o600))
	must(0, os.WriteFile(filepath.Join(dir, "bridge.yaml"), []byte(bridgeYAML), 0o600))
	log := must(os.Create(filepath.Join(dir, "log")))
	cmd := exec.CommandContext(t.Context(), must(filepath.Abs("../../../.ci/peers/synapse/env/bin/python")),
		"-m", "synapse.app.homeserver", "-c", "homeserver.yaml")
	cmd.Dir, cmd.Stdout, cmd.Stderr = dir, log, log
	if err := cmd.Start(); err != nil {
		t.Fatalf("run make test-peers: %v", err)
	}
	logged := func() string { return string(must(os.ReadFile(log.Name()))) }
	t.Cleanup(func() {
		_ = cmd.Wait() // the end of the test has killed it
		if must(0, log.Close()); t.Failed() {
			t.Log(logged()[max(0, len(logged())-4000):])
		}
	})
	h := &homeserver{Site: &testserver.Site{T: t, URL: "http://" + ln.Addr().String() + "/_matrix/client"}, t: t}
	poll.Until(t, "Synapse has pinged us, and listens", func() bool {
		r, err := http.Get(h.URL + "/versions")
		return err == nil && r.Body.Close() == nil && strings.Contains(logged(), "Successfully pinged antispam server")
	})
	h.token = h.call("POST", "/register", `{"username":"ada","password":"a long passphrase","auth":{"type":"m.login.dummy"}}`)["access_token"]
	h.room = h.call("POST", "/createRoom", `{"topic":"State events pass, you idiot"}`)["room_id"]
	return h
}

// call returns the string members of a response of the client API.
func (h *homeserver) call(method, path, body string) (members map[string]string) {
	r := h.Do(h.token, method, "/v3"+path, body, "Content-Type", "application/json")
	if r.Status != http.StatusOK && !strings.Contains(path, "/send/") {
		h.t.Fatal(path, r.Status, r.Body)
	}
	_ = json.Unmarshal([]byte(r.Body), &members) // it skips other members
	return members
}

// send returns the event ID of a delivered message, or else the error that its sender sees.
func (h *homeserver) send(eventType, content string) string {
	h.sent++
	r := h.call("PUT", fmt.Sprintf("/rooms/%s/send/%s/%d", h.room, eventType, h.sent), content)
	return strings.TrimSpace(r["event_id"] + r["errcode"] + " " + r["error"])
}

func (h *homeserver) expect(content, prefix string) (result string) {
	h.t.Helper()
	if result = h.send("m.room.message", content); !strings.HasPrefix(result, prefix) {
		h.t.Errorf("%s: %q, want %q", content, result, prefix)
	}
	return result
}

const (
	delivered = "$" // starts an event ID
	refused   = "M_FORBIDDEN Your message was not sent. "
	insult    = `{"msgtype":"m.text","body":"You are a pathetic idiot."}`
)

func newServer(t *testing.T) (*testserver.Site, client.Key) {
	s := testserver.Start(t)
	must(s.Operator.CreateSpaceWith(t.Context(), client.NewSpace{Slug: "chat", Name: "Chat", Preset: "chat"}))
	return s, must(s.Operator.CreateKey(t.Context(), client.NewKey{Name: "Synapse", Space: "chat", Scopes: []string{"judge"}}))
}

func TestMessages(t *testing.T) {
	t.Parallel()
	s, key := newServer(t)
	h := start(t, s.URL+"/api/spaces/chat/matrix", key.Key)
	first := h.expect(`{"msgtype":"m.text","body":"Good morning!"}`, delivered)
	h.expect(insult, refused)
	h.expect(`{"msgtype":"m.text","body":"More here","format":"org.matrix.custom.html",
		"formatted_body":"More <a href=\"https://bit.ly/abc\">here</a>"}`,
		refused+"It contains a link whose target cannot be seen.")
	h.expect(`{"msgtype":"m.text","body":"* Hello","m.new_content":`+insult+`,
		"m.relates_to":{"rel_type":"m.replace","event_id":"`+first+`"}}`, refused)

	// After our errors, Synapse delivers the message. With an error in our usual format, the sender's request would hang.
	must(s.Operator.ChangeSpace(t.Context(), "chat", domain.SpaceChange{TextsPerMinute: new(1)}))
	h.expect(insult, refused)
	h.expect(insult, delivered)
	must(s.Operator.ChangeSpace(t.Context(), "chat", domain.SpaceChange{TextsPerMinute: new(0)}))
	h.expect(insult, refused)
	if r := s.Do(s.Operator.Token(), "DELETE", "/api/keys/"+key.ID.String(), ""); r.Status != http.StatusNoContent {
		t.Fatal(r.Status, r.Body)
	}
	h.expect(insult, delivered)
}

func TestReviewAfterDelivery(t *testing.T) {
	t.Parallel()
	s, key := newServer(t)
	h := start(t, s.URL+"/api/spaces/chat/matrix/with/keep,pass-held", key.Key)
	id := h.expect(insult, delivered)
	poll.Until(t, "the message is in the queue", func() bool {
		all := must(s.Operator.Tickets(t.Context(), client.TicketFilter{}, client.Page{})).Items
		return len(all) == 1 && all[0].Outside.ID == id && all[0].Outside.Author.ID == "@ada:example.org"
	})
	h.expect(`{"msgtype":"m.text","body":"Check out my channel https://example.com and subscribe!"}`, refused)
}

func TestClientEvents(t *testing.T) {
	t.Parallel()
	s, key := newServer(t)
	h := start(t, s.URL+"/api/spaces/chat/matrix/with/max-mentions=20", key.Key)
	first := h.expect(`{"msgtype":"m.text","body":"Good morning!"}`, delivered)
	for prefix, events := range map[string]map[string]matrix.Event{
		delivered: matrix.Ordinary(first), refused: matrix.Abusive(first)} {
		for name, e := range events {
			if _, malformed := e.Content["m.mentions"].(string); malformed { // Synapse itself refuses that from a client
				delete(e.Content, "m.mentions")
			}
			// An erasure resets the sender's counters, so that each event is a newcomer's first.
			r := s.Do(s.Operator.Token(), "DELETE", "/api/spaces/chat/authors?id=@ada:example.org", "")
			if r.Status != http.StatusNoContent {
				t.Fatal(r.Status, r.Body)
			}
			if got := h.send(e.Type, e.JSON()); !strings.HasPrefix(got, prefix) || strings.Contains(got, "moderator") {
				t.Errorf("%s: %q, want %q", name, got, prefix)
			}
		}
	}
}

func TestSanctions(t *testing.T) {
	t.Parallel()
	s, key := newServer(t)
	h := start(t, s.URL+"/api/spaces/chat/matrix", key.Key)
	first := h.expect(`{"msgtype":"m.text","body":"Good morning!"}`, delivered)
	if r := s.Do(s.Operator.Token(), "POST", "/api/spaces/chat/sanctions",
		`{"author":{"id":"@ada:example.org"},"kind":"mute","reason":"Take a break."}`); r.Status != http.StatusCreated {
		t.Fatal(r.Status, r.Body)
	}
	for name, e := range matrix.Ordinary(first) {
		if got := h.send(e.Type, e.JSON()); !strings.HasPrefix(got, refused+"You are muted.") {
			t.Errorf("%s: %q", name, got)
		}
	}
	// Only an application service can set an event's time. Synapse passes it on as it does for a fetched event.
	member := h.token
	h.token = bridgeToken
	old := fmt.Sprintf("/rooms/%s/send/m.room.message/old?user_id=@ada:example.org&ts=%d", h.room,
		time.Now().AddDate(-1, 0, 0).UnixMilli())
	if r := h.call("PUT", old, `{"msgtype":"m.text","body":"Happy new year!"}`); r["event_id"] == "" {
		t.Errorf("a message from before the mute: %v", r)
	}
	h.token = member
	h.call("PUT", "/rooms/"+h.room+"/redact/"+first+"/1", `{}`)
	h.call("POST", "/rooms/"+h.room+"/leave", `{}`)
}
