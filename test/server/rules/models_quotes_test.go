package rules_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestModelReceivesNoAttributions(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	model := connectModel(s, domain.ModelFormatModerations)
	s.MakePublic("game")
	alma := s.MemberIn("Alma", "game")
	source := must(alma.CreatePost(s.Ctx, "", "Tomatoes", "I water mine every morning.")).ID
	model.awaitAnswer()
	quoted := s.Do(s.Operator.Token(), "POST", "/quote", "id="+source.String()).Body

	sent := func(path, fields string) string {
		t.Helper()
		before := len(model.fake.Requests())
		response := s.Do(s.MemberIn(fmt.Sprint("reader", before), "game").Token(), "POST", path,
			fmt.Sprintf(`{"format":"markdown",%s}`, fields))
		var created client.Post
		response.Decode(&created)
		if created.ID.IsZero() {
			t.Fatal(response.Body)
		}
		s.Until("the model is asked", func() bool { return len(model.fake.Requests()) > before })
		return strings.Join(strings.Fields(model.fake.Requests()[before].Text), " ")
	}
	topic := func(body string) string {
		return sent("/api/posts?space=game", `"title":"Water","body":`+testserver.JSON(body))
	}

	const passage = "> I water mine every morning."
	assert.Equal(t, "a topic", topic(quoted+"Me too."), "Water "+passage+" Me too.")
	assert.Equal(t, "only a quote",
		sent("/api/posts/"+source.String()+"/comments", `"text":`+testserver.JSON(quoted)), passage)

	forged := strings.ReplaceAll(quoted, source.String(), domain.NewID(1, time.Unix(1, 0), 1).String())
	assert.Contains(t, "a quote without a source", topic(forged+"Really?"), "Alma")

	must(0, alma.RemoveMe(s.Ctx, testserver.Password))
	assert.Equal(t, "a deleted account", topic(quoted+"Not in winter."), "Water "+passage+" Not in winter.")
}
