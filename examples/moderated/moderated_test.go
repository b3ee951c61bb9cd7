package main

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/poll"
	"ticketing/test/testutil/testserver"
)

// advertising is a text that a built-in rule holds.
const advertising = "Subscribe to http://spam.example now!"

func TestExamples(t *testing.T) {
	s := testserver.Start(t)
	first := newProgram(s, "first")
	wait(t, "the built-in rules judge", func() bool {
		v, err := first.Judge(t.Context(), "first",
			client.JudgedText{ID: "1", Text: advertising, Author: client.Writer{ID: "1"}})
		return err == nil && v.Action == "hold"
	})
	t.Run("chat", func(t *testing.T) { tryChat(t, s) })
	t.Run("coral", func(t *testing.T) { tryCoral(t, s) })
	t.Run("mastodon", func(t *testing.T) { tryMastodon(t, s) })
}

// wait waits for what happens in the background.
func wait(t *testing.T, what string, cond func() bool) {
	t.Helper()
	poll.Until(t, what, cond)
}

// decide closes an open ticket about external content in a space.
func decide(t *testing.T, s *testserver.Site, space, outcome string) {
	t.Helper()
	open, err := s.Operator.Tickets(t.Context(), client.TicketFilter{State: domain.TicketOpen}, client.Page{})
	i := slices.IndexFunc(open.Items, func(k client.Ticket) bool {
		return k.Outside != nil && k.Outside.Space == space
	})
	if i < 0 {
		t.Fatalf("no open ticket in %s: %v", space, err)
	}
	if _, err := s.Operator.Decide(t.Context(), open.Items[i].ID, "", outcome, "No advertising."); err != nil {
		t.Fatal(err)
	}
}

func sign(secret, body string) string {
	mac := hmac.New(sha256.New, []byte(secret))
	mac.Write([]byte(body))
	return "sha256=" + hex.EncodeToString(mac.Sum(nil))
}

// post sends a signed request to an example, and returns its answer.
func post(t *testing.T, h http.Handler, path, header, signature, body string) (int, string) {
	t.Helper()
	r := httptest.NewRequestWithContext(t.Context(), "POST", path, strings.NewReader(body))
	r.Header.Set(header, signature)
	w := httptest.NewRecorder()
	h.ServeHTTP(w, r)
	return w.Code, strings.TrimSpace(w.Body.String())
}

// coralAsks is a request of Coral's, of which the action and the text are to be filled in.
const coralAsks = `{"action":%q,"comment":{"body":%q,"parentID":null},"author":{"id":"baf4","role":"COMMENTER"},
"story":{"id":"245b","url":"http://localhost/a-story/"},"site":{"id":"a4be"},"tenantID":"19ba",
"tenantDomain":"localhost"}`

func tryCoral(t *testing.T, s *testserver.Site) {
	phase := &coral{newProgram(s, "coral"), "coral", "key"}
	addRule(t, s, "coral", "blocklist", `{"match":[{"action":"reject","words":["patzer"],"detail":"Be kind."}]}`)
	addRule(t, s, "coral", "repeat", `{"copies":2}`)
	for text, want := range map[string]string{
		"You patzer.": `200 {"status":"REJECTED","moderationAction":{"status":"REJECTED",` +
			`"rejectionReason":{"code":"OTHER","customReason":"Be kind."}}}`,
		"What a lovely place.": "204 ",
		advertising:            `200 {"status":"SYSTEM_WITHHELD"}`,
	} {
		body := fmt.Sprintf(coralAsks, "NEW", text)
		code, answer := post(t, phase, "/", "X-Coral-Signature", sign("old", body)+","+sign("key", body), body)
		if got := fmt.Sprint(code, " ", answer); got != want {
			t.Errorf("%s: %s, want %s", text, got, want)
		}
		code, _ = post(t, phase, "/", "X-Coral-Signature", sign("other", body), body)
		if code != http.StatusBadRequest {
			t.Errorf("a wrong signature is %d", code)
		}
	}
	for i := range 4 {
		body := fmt.Sprintf(coralAsks, "EDIT", fmt.Sprint("What a lovely place this is in the summer, correction ", i))
		if code, answer := post(t, phase, "/", "X-Coral-Signature", sign("key", body), body); code != 204 {
			t.Fatalf("edit %d: %d %s", i, code, answer)
		}
	}
}

// addRule activates a built-in rule in a space.
func addRule(t *testing.T, s *testserver.Site, space, name, config string) {
	t.Helper()
	versions, err := s.Operator.Versions(t.Context(), name)
	if err != nil {
		t.Fatal(err)
	}
	there, err := client.New(s.URL, client.Options{Token: s.Operator.Token(), Space: space})
	if err != nil {
		t.Fatal(err)
	}
	change := client.RuleChange{Active: versions[0].Digest.String(), Config: []byte(config)}
	if _, err := there.SetRule(t.Context(), name, "", change); err != nil {
		t.Fatal(err)
	}
}

// newProgram creates a space, and returns a client whose API key has the scopes judge and events there.
func newProgram(s *testserver.Site, space string) *client.Client {
	s.CreateSpace(space)
	return s.Client(s.Key(space, "judge", "events").Key, "")
}
