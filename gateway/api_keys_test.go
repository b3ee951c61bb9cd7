package gateway

import (
	"strings"
	"testing"
	"time"

	"ticketing/domain"
)

// errorCode checks the status, and returns the error's code.
func (a response) errorCode(status int) domain.Code {
	a.t.Helper()
	return domain.Code(a.want(status).str("code"))
}

// An API key writes under its own name, within its scopes, until it is revoked.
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
	author, _ := s.anonymous().do("GET", "/api/posts/"+post.String(), "").want(200).json()["author"].(map[string]any)
	if author["name"] != "Importer" || author["id"] != made.str("id") {
		t.Errorf("the author is %v", author)
	}
	if code := program.do("GET", "/api/rules", "").errorCode(403); code != "scope_rules_required" {
		t.Errorf("without the scope: %s", code)
	}
	if code := program.do("GET", "/api/keys", "").errorCode(403); code != domain.CodePersonNeeded {
		t.Errorf("a key about keys: %s", code)
	}
	list := op.do("GET", "/api/keys", "").want(200)
	if strings.Contains(string(list.Body), made.str("key")) || len(list.items()) != 1 {
		t.Errorf("the list: %s", list.Body)
	}
	op.do("DELETE", "/api/keys/"+made.str("id"), "").want(204)
	if code := program.do("GET", "/api/feed", "").errorCode(401); code != domain.CodeKeyUnknown {
		t.Errorf("after its end: %s", code)
	}
}

// Each reason for refusing a key has its own error code.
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
	if code := mistyped.do("GET", "/api/feed", "").errorCode(401); code != domain.CodeKeyMistyped {
		t.Errorf("a typing error: %s", code)
	}
	program := &client{site: s, bearer: text}
	program.do("GET", "/api/feed", "").want(200)
	op.do("POST", "/api/users/"+made.str("id")+"/suspend", `{"until":"`+until+`","reason":"Spam."}`).want(200)
	code := program.do("POST", "/api/posts", `{"title":"Hi","body":"x"}`).errorCode(403)
	if code != domain.CodeSuspended {
		t.Errorf("suspended: %s", code)
	}
	rotated := op.do("POST", "/api/keys/"+made.str("id")+"/rotate", `{"overlapSeconds":60}`).want(200)
	program.do("GET", "/api/feed", "").want(200)
	s.clock.advance(time.Minute)
	if code := program.do("GET", "/api/feed", "").errorCode(401); code != domain.CodeKeyUnknown {
		t.Errorf("after the overlap: %s", code)
	}
	program.bearer = rotated.str("key")
	program.do("GET", "/api/feed", "").want(200)
	s.clock.advance(time.Hour)
	if code := program.do("GET", "/api/feed", "").errorCode(401); code != domain.CodeKeyExpired {
		t.Errorf("expired: %s", code)
	}
}

// The error lists every invalid field.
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

// A space's key has no access to other spaces.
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
		if code := program.do(other[0], other[1], other[2]).errorCode(403); code != domain.CodeOtherSpace {
			t.Errorf("%s: %s", other[1], code)
		}
	}
}
