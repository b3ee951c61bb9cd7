package moderation_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/poll"
)

func TestModelReceivesNoAttributions(t *testing.T) {
	t.Parallel()
	s := newModelSite(t, domain.ModelFormatModerations)
	must(s.Operator.ChangeSpace(t.Context(), "game", domain.SpaceChange{Public: new(true)}))
	const password = "seven-tall-green-hedges"
	member := func(name string) *client.Client {
		c := s.Client("", "game")
		must(c.SignUp(t.Context(), name+"@example.org", password, name))
		must(0, c.SignIn(t.Context(), name+"@example.org", password))
		return c
	}
	alma := member("Alma")
	source := must(alma.CreatePost(t.Context(), "", "Tomatoes", "I water mine every morning.")).ID
	s.answered()
	quoted := s.Do(t, s.Operator.Token(), "POST", "/quote", "id="+source.String()).Body

	sent := func(path, fields string) string {
		t.Helper()
		before := len(s.fake.Requests())
		response := s.Do(t, member(fmt.Sprint("reader", before)).Token(), "POST", path,
			fmt.Sprintf(`{"format":"markdown",%s}`, fields))
		var created client.Post
		if err := json.Unmarshal([]byte(response.Body), &created); err != nil || created.ID.IsZero() {
			t.Fatal(response.Body)
		}
		poll.Until(t, "the model is asked", func() bool { return len(s.fake.Requests()) > before })
		return strings.Join(strings.Fields(s.fake.Requests()[before].Text), " ")
	}
	topic := func(body string) string {
		return sent("/api/posts?space=game", `"title":"Water","body":`+quote(body))
	}

	const passage = "> I water mine every morning."
	s.equal("a topic", topic(quoted+"Me too."), "Water "+passage+" Me too.")
	s.equal("only a quote", sent("/api/posts/"+source.String()+"/comments", `"text":`+quote(quoted)), passage)

	forged := strings.ReplaceAll(quoted, source.String(), domain.NewID(1, time.Unix(1, 0), 1).String())
	s.equal("a name without a source is sent", strings.Contains(topic(forged+"Really?"), "Alma"), true)

	must(0, alma.RemoveMe(t.Context(), password))
	s.equal("a deleted account", topic(quoted+"Not in winter."), "Water "+passage+" Not in winter.")
}
