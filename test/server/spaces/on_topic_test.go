package spaces_test

import (
	"testing"

	"ticketing/client"
	"ticketing/domain"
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
	s := newSite(t)
	s.ownRule("chess", "spam", countLinks)
	post := s.post(s.person("ada", "member", "chess"), "chess", question)
	bob, cy := s.person("bob", "member", "chess"), s.person("cy", "member", "chess")
	cited, other := s.comment(bob, post.ID, answer), s.comment(cy, post.ID, offTopic)
	s.equal("statuses", []domain.Status{cited.Status, other.Status}, "[approved held]")
	s.replays(must(s.Operator.Decisions(s.ctx, cited.ID))[0].ID)

	must(bob.EditComment(s.ctx, post.ID, cited.ID, "*", offTopic))
	s.commentIs(bob, cited, domain.Held)
	dee := s.person("dee", "member", "chess")
	edited := s.comment(dee, post.ID, "Try the Alapin.")
	s.commentIs(dee, must(dee.EditComment(s.ctx, post.ID, edited.ID, "*", answer)), domain.Approved)
}

func TestOnTopicExternalContentMayCiteSources(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.ownRule("chess", "spam", countLinks)
	var actions []string
	for _, check := range []client.JudgedText{line("1", answer), line("2", offTopic), line("3", answer)} {
		if check.ID != "3" {
			check.Parent.ID, check.Parent.Text = "question", question
		}
		actions = append(actions, must(s.Operator.Judge(s.ctx, "chess", check)).Action)
	}
	s.equal("on topic, off topic, and without a parent", actions, "[allow hold hold]")
}
