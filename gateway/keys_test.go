package gateway

import (
	"strings"
	"testing"
	"time"

	"ticketing/domain"
)

// program makes a key, and returns who comes with it.
func (s *site) program(name string, scopes domain.Scopes) *client {
	s.t.Helper()
	account := s.signedIn(name, 0)
	text := domain.NewKeyText(append(account.user[:], make([]byte, domain.KeySecret)...))
	hash, _ := domain.HashKey(text)
	s.m.mu.Lock()
	defer s.m.mu.Unlock()
	k := domain.APIKey{ID: account.user, Name: name, Scopes: scopes, Hash: hash}
	s.m.programs.keys = append(s.m.programs.keys, k)
	return &client{site: s, bearer: text, user: account.user}
}

// refusal returns the code of a refusal.
func (a answer) refusal(status int) domain.Code {
	a.t.Helper()
	return domain.Code(a.want(status).str("code"))
}

// A key that an operator made writes under its own name, within its scopes, until it is ended.
func TestKeyLetsProgramIn(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	op := s.signedIn("op", domain.RoleOperator)
	const body = `{"name":"Importer","scopes":["read","write"]}`
	made := op.do("POST", "/api/keys", body, "Idempotency-Key", "key-0001").want(201)
	again := op.do("POST", "/api/keys", body, "Idempotency-Key", "key-0001").want(201)
	if again.str("key") != made.str("key") {
		t.Error("the same request again makes another key")
	}
	program := &client{site: s, bearer: made.str("key")}
	post := program.do("POST", "/api/posts", `{"title":"Hi","body":"From a program."}`).want(201).id("id")
	s.m.judge(post, domain.Approved, "")
	author, _ := s.anonymous().do("GET", "/api/posts/"+post.String(), "").want(200).json()["author"].(map[string]any)
	if author["name"] != "Importer" || author["id"] != made.str("id") {
		t.Errorf("the author is %v", author)
	}
	if code := program.do("GET", "/api/rules", "").refusal(403); code != "scope_rules_required" {
		t.Errorf("without the scope: %s", code)
	}
	if code := program.do("GET", "/api/keys", "").refusal(403); code != domain.CodePersonNeeded {
		t.Errorf("a key about keys: %s", code)
	}
	list := op.do("GET", "/api/keys", "").want(200)
	if strings.Contains(string(list.Body), made.str("key")) || len(list.items()) != 1 {
		t.Errorf("the list: %s", list.Body)
	}
	op.do("DELETE", "/api/keys/"+made.str("id"), "").want(204)
	if code := program.do("GET", "/api/feed", "").refusal(401); code != domain.CodeKeyUnknown {
		t.Errorf("after its end: %s", code)
	}
}

// Each reason for which a key opens nothing has a code of its own.
func TestKeyIsRefused(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	op := s.signedIn("op", domain.RoleOperator)
	until := s.clock.now().Add(time.Hour).Format(time.RFC3339)
	made := op.do("POST", "/api/keys", `{"name":"CI","scopes":["read","write"],"expiresAt":"`+until+`"}`).want(201)
	text := made.str("key")
	last := map[byte]string{'A': "B"}[text[len(text)-1]]
	if last == "" {
		last = "A"
	}
	mistyped := &client{site: s, bearer: text[:len(text)-1] + last}
	if code := mistyped.do("GET", "/api/feed", "").refusal(401); code != domain.CodeKeyMistyped {
		t.Errorf("a typing error: %s", code)
	}
	program := &client{site: s, bearer: text}
	program.do("GET", "/api/feed", "").want(200)
	op.do("POST", "/api/users/"+made.str("id")+"/suspend", `{"until":"`+until+`","reason":"Spam."}`).want(200)
	code := program.do("POST", "/api/posts", `{"title":"Hi","body":"x"}`).refusal(403)
	if code != domain.CodeSuspended {
		t.Errorf("suspended: %s", code)
	}
	rotated := op.do("POST", "/api/keys/"+made.str("id")+"/rotate", `{"overlapSeconds":60}`).want(200)
	program.do("GET", "/api/feed", "").want(200)
	s.clock.advance(time.Minute)
	if code := program.do("GET", "/api/feed", "").refusal(401); code != domain.CodeKeyUnknown {
		t.Errorf("after the overlap: %s", code)
	}
	program.bearer = rotated.str("key")
	program.do("GET", "/api/feed", "").want(200)
	s.clock.advance(time.Hour)
	if code := program.do("GET", "/api/feed", "").refusal(401); code != domain.CodeKeyExpired {
		t.Errorf("expired: %s", code)
	}
}

// Whoever makes a key reads all that is wrong with it.
func TestNewKeyIsChecked(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	op := s.signedIn("op", domain.RoleOperator)
	const wrong = `{"name":"","scopes":["all"],"space":"games","expiresAt":"2001-01-01T00:00:00Z"}`
	a := op.do("POST", "/api/keys", wrong).want(400)
	for _, field := range []string{"name", "scopes", "space", "expiresAt"} {
		if !strings.Contains(string(a.Body), `"field":"`+field+`"`) {
			t.Errorf("nothing about %s in %s", field, a.Body)
		}
	}
}

// A key for a space opens that one alone.
func TestKeyOfSpace(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	op := s.signedIn("op", domain.RoleOperator)
	for _, slug := range []string{"chat", "game"} {
		op.do("POST", "/api/spaces", `{"slug":"`+slug+`","name":"`+slug+`"}`).want(201)
	}
	made := op.do("POST", "/api/keys", `{"name":"Chat","scopes":["judge","read"],"space":"chat"}`).want(201)
	program := &client{site: s, bearer: made.str("key")}
	const text = `{"id":"1","text":"Hello!","author":{"id":"kim"}}`
	program.do("POST", "/api/spaces/chat/judge", text).want(200)
	for _, other := range [][3]string{{"POST", "/api/spaces/game/judge", text}, {"GET", "/api/feed?space=game", ""},
		{"GET", "/api/feed?space=-", ""}} {
		if code := program.do(other[0], other[1], other[2]).refusal(403); code != domain.CodeOtherSpace {
			t.Errorf("%s: %s", other[1], code)
		}
	}
}

// What a key with the scope events, of one space or of all, does with the webhooks of two spaces and of the server.
func TestKeysAndWebhooks(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	op := s.signedIn("op", domain.RoleOperator)
	program := func(scope, space string) *client {
		made := op.do("POST", "/api/keys", `{"name":"A","scopes":["`+scope+`"],"space":"`+space+`"}`).want(201)
		return &client{site: s, bearer: made.str("key")}
	}
	hooks := map[string]string{}
	for _, space := range []string{"", "chat", "game"} {
		if space != "" {
			op.do("POST", "/api/spaces", `{"slug":"`+space+`","name":"x"}`).want(201)
		}
		hooks[space] = op.do("POST", "/api/webhooks", `{"space":"`+space+`"}`).want(201).str("id")
	}
	for _, of := range []string{"", "chat", "game"} {
		key, other := program("events", of), program("judge", of)
		for space, id := range hooks {
			path, event := "/api/webhooks/"+id, `{"event":"`+id+`"}`
			for _, do := range [][3]string{
				{"GET", path, ""}, {"GET", path + "/events", ""}, {"HEAD", path + "/stream", ""},
				{"PATCH", path, `{"url":"https://example.org/"}`}, {"POST", path + "/test", ""},
				{"POST", path + "/secret", ""}, {"POST", path + "/replay", event},
				{"POST", "/api/webhooks", `{"space":"` + space + `"}`},
			} {
				got := key.do(do[0], do[1], do[2]).Status
				if mine := of == "" || of == space || do[1] == "/api/webhooks" && space == ""; mine != (got < 300) {
					t.Errorf("a key for %q, a webhook of %q: %s %s is %d", of, space, do[0], do[1], got)
				}
				if got := other.do(do[0], do[1], do[2]).Status; got != 403 {
					t.Errorf("a key without the scope: %s %s is %d", do[0], do[1], got)
				}
			}
		}
	}
	chat := program("events", "chat")
	for _, item := range chat.do("GET", "/api/webhooks", "").want(200).items() {
		if item.(map[string]any)["space"] != "chat" {
			t.Errorf("a key for a space sees %v", item)
		}
	}
	chat.do("DELETE", "/api/webhooks/"+hooks["game"], "").want(403)
	chat.do("DELETE", "/api/webhooks/"+hooks["chat"], "").want(204)
	op.do("POST", "/api/webhooks", `{"space":"none"}`).want(400)
}

// While programs are exchanged an older one may lead control, which does not know the question for keys.
func TestKeysBeforeTheirFormat(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.program("robot", domain.ScopeRead)
	s.state.old.Store(true)
	if a := s.signedIn("op", domain.RoleOperator).do("GET", "/api/keys", "").want(200); len(a.items()) > 0 {
		t.Errorf("control was asked: %s", a.Body)
	}
}
