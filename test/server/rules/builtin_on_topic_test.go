package rules_test

import (
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

const (
	question = "Which opening suits beginners against the Sicilian?"
	sources  = " https://a.example/alapin https://b.example/games https://c.example/theory"
	answer   = "Against the Sicilian, beginners do well with the Alapin. The main lines are explained here:" + sources
	offTopic = "For tomatoes in a cold climate, a sheltered wall works well. The details are explained here:" + sources

	countLinks = `{"hold": 30, "allow_sources": true, "points": {"link": 19, "more_links": 10}}`
)

func TestOnTopicCommentsMayCiteSources(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	s.ConfigurePlugin("chess", "spam", countLinks)

	post := s.Post(s.MemberOf("ada", "member", "chess"), "chess", question)
	bob := s.MemberOf("bob", "member", "chess")
	cy := s.MemberOf("cy", "member", "chess")
	cited := s.Comment(bob, post.ID, answer)
	other := s.Comment(cy, post.ID, offTopic)
	assert.Equal(t, "on topic", cited.Status, domain.Approved)
	assert.Equal(t, "off topic", other.Status, domain.Held)
	s.WantSameReplay(must(s.Operator.Decisions(s.Ctx, cited.ID))[0].ID)

	must(bob.EditComment(s.Ctx, post.ID, cited.ID, "*", offTopic))
	s.WantCommentStatus(bob, cited, domain.Held)

	dee := s.MemberOf("dee", "member", "chess")
	edited := s.Comment(dee, post.ID, "Try the Alapin.")
	s.WantCommentStatus(dee, must(dee.EditComment(s.Ctx, post.ID, edited.ID, "*", answer)), domain.Approved)
}

func TestOnTopicExternalContentMayCiteSources(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	s.ConfigurePlugin("chess", "spam", countLinks)

	var actions []string
	for _, check := range []client.JudgedText{testserver.Item("1", answer), testserver.Item("2", offTopic),
		testserver.Item("3", answer)} {
		if check.ID != "3" {
			check.Parent.ID = "question"
			check.Parent.Text = question
		}
		actions = append(actions, must(s.Operator.Judge(s.Ctx, "chess", check)).Action)
	}
	assert.Equal(t, "on topic, off topic, and without a parent", actions, []string{"allow", "hold", "hold"})
}
