package adapters_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/config"
	"ticketing/test/testutil/testserver"
)

const (
	harmless  = "The second chapter is the best one."
	insult    = "You are a pathetic idiot."
	advert    = "Check out my channel https://example.com and subscribe!" // the only text here that is rejected
	shortLink = "There is more about it at bit.ly/abc"
)

// site is a real server with the space "app", and a key with the judge scope there.
type site struct {
	*testserver.Site
	t   testing.TB
	key string
}

func newSite(t testing.TB, preset string, changes ...func(*config.Config)) *site {
	s := &site{Site: testserver.Start(t, changes...), t: t}
	must(s.Operator.CreateSpaceWith(t.Context(), client.NewSpace{Slug: "app", Name: "App", Preset: preset}))
	s.key = s.newKey("app", "judge")
	return s
}

func must[T any](v T, err error) T { return testserver.Must(v, err) }

func quote(v any) string { return string(must(json.Marshal(v))) }

func (s *site) newKey(space, scope string) string {
	return must(s.Operator.CreateKey(s.t.Context(), client.NewKey{Name: "App", Space: space, Scopes: []string{scope}})).Key
}

// operate sends a request as the operator, which must succeed.
func (s *site) operate(method, path, body string) string {
	s.t.Helper()
	r := s.Do(s.t, s.Operator.Token(), method, path, body, "If-Match", "*")
	if r.Status >= http.StatusMultipleChoices {
		s.t.Fatalf("%s %s: %d %s", method, path, r.Status, r.Body)
	}
	return r.Body
}

func (s *site) post(key, path, body string) (status int, response string) {
	s.t.Helper()
	r := s.Do(s.t, key, http.MethodPost, path, body, "Content-Type", "application/json")
	return r.Status, strings.TrimSpace(r.Body)
}

func (s *site) equal(what string, got, want any) {
	s.t.Helper()
	if fmt.Sprint(got) != fmt.Sprint(want) {
		s.t.Errorf("%s: %v, want %v", what, got, want)
	}
}
