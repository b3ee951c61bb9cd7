package moderation_test

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/config"
)

const (
	harmless  = "The second chapter is the best one."
	insult    = "You are a pathetic idiot."
	advert    = "Check out my channel https://example.com and subscribe!" // the only text here that is rejected
	shortLink = "There is more about it at bit.ly/abc"
)

// adapterSite is a real server with the space "app", and a key with the judge scope there.
type adapterSite struct {
	*site
	key string
}

func newAdapterSite(t testing.TB, preset string, changes ...func(*config.Config)) *adapterSite {
	s := &adapterSite{site: startSite(t, changes...)}
	must(s.Operator.CreateSpaceWith(t.Context(), client.NewSpace{Slug: "app", Name: "App", Preset: preset}))
	s.key = s.newKey("app", "judge")
	return s
}

func quote(v any) string { return string(must(json.Marshal(v))) }

func (s *adapterSite) newKey(space, scope string) string {
	return must(s.Operator.CreateKey(s.t.Context(), client.NewKey{Name: "App", Space: space, Scopes: []string{scope}})).Key
}

// operate sends a request as the operator, which must succeed.
func (s *adapterSite) operate(method, path, body string) string {
	s.t.Helper()
	r := s.Do(s.t, s.Operator.Token(), method, path, body, "If-Match", "*")
	if r.Status >= http.StatusMultipleChoices {
		s.t.Fatalf("%s %s: %d %s", method, path, r.Status, r.Body)
	}
	return r.Body
}

func (s *adapterSite) post(key, path, body string) (status int, response string) {
	s.t.Helper()
	r := s.Do(s.t, key, http.MethodPost, path, body, "Content-Type", "application/json")
	return r.Status, strings.TrimSpace(r.Body)
}
