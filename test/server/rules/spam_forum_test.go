package rules_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

const (
	gardenWords = "roses tulips compost mulch pruning seedlings watering shade frost harvest weeds spade soil roots " +
		"blossom hedge orchard greenhouse slugs bulbs"
	gardenNotes = "My notes on roses, tulips, compost, mulch, pruning, seedlings, frost and slugs: "
	oakArticle  = "Oak tables darken when sunlight reaches the grain. Joiners therefore season their boards for years, " +
		"and seal them with linseed oil. "
)

// importGarden imports a topic of 2020 with 120 replies, which links to seeds.example, and returns its ID.
func importGarden(s *testserver.Site) domain.ID {
	rows := []api.Row{
		{Type: "user", Key: "kim", Name: "Kim"},
		{
			Type:      "post",
			Key:       "garden",
			Author:    "kim",
			Title:     "Our garden",
			Body:      "The bulbs came from https://www.seeds.example/bulbs",
			Status:    "approved",
			CreatedAt: time.Date(2020, 5, 1, 0, 0, 0, 0, time.UTC),
		},
	}
	words := strings.Fields(gardenWords)
	r := rand.New(rand.NewPCG(1, 0))
	for i := range 120 {
		r.Shuffle(len(words), func(i, j int) { words[i], words[j] = words[j], words[i] })
		text := strings.Join(words[:12], " ")
		rows = append(rows,
			api.Row{Type: "comment", Key: fmt.Sprint(i), Post: "garden", Author: "kim", Text: text, Status: "approved"})
	}

	results := must(s.Operator.Import(s.Ctx, rows))
	s.WaitIdle()
	return results[1].ID
}

func TestStoryAForumHoldsATopicThatDoesNotBelong(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("other"))
	topic := func(name, text string) client.Post { return s.PostWithTitle(s.Member(name), "", "Some notes", text) }
	assert.Equal(t, "on a young site", topic("Ann", oakArticle+"https://tables.example/a").Status, domain.Approved)

	garden := importGarden(s)
	assert.Equal(t, "a link to one's own notes", topic("Bob", gardenNotes+"https://bob.example/a").Status, domain.Approved)
	assert.Equal(t, "a familiar domain", topic("Cem", oakArticle+"https://shop.seeds.example/").Status, domain.Approved)
	comment := s.Comment(s.Member("Dan"), garden, "Joiners season their boards, says https://tables.example/b")
	assert.Equal(t, "a comment", comment.Status, domain.Approved)

	eve := s.Member("Eve")
	held := s.PostWithTitle(eve, "", "Some notes",
		"Walnut cabinets warp unless makers clamp their panels overnight: https://tables.example/c")
	assert.Equal(t, "after others have published its domain", held.Status, domain.Held)
	first := s.LastDecision(held.ID)
	assert.Equal(t, "the reason", first.Reason,
		"Flagged because it links to a website that is new here and differs from the usual topics.")

	elsewhere := client.JudgedText{ID: "1", Title: "Some notes", Text: oakArticle + "https://tables.example/d"}
	elsewhere.Author.ID = "1"
	assert.Equal(t, "on another site", must(s.Operator.Judge(s.Ctx, "other", elsewhere)).Action, "allow")

	s.Decide(held.ID, "approve", "")
	later := topic("Fay", "Upholstered benches squeak whenever their springs loosen inside: https://tables.example/e")
	assert.Equal(t, "after a moderator's approval", later.Status, domain.Approved)
	s.WantSameReplay(first.ID)

	unseen := s.Comment(eve, garden, "My other shop is https://chairs.example/a")
	assert.Equal(t, "a comment by its author", unseen.Status, domain.Approved)
	later = topic("Gus", "Velvet cushions flatten unless somebody shakes their feathers daily: https://chairs.example/b")
	assert.Equal(t, "a domain that no moderator has seen", later.Status, domain.Held)
}

func TestRulesKnowNewDomainsAndTheTopicsAge(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("other"), largeCache)
	activateScript(s, "echo", `export default item => ({ action: "flag",
		detail: JSON.stringify([item.newDomains, item.topicAgeHours && item.topicAgeHours > 24]) })`, "{}")
	garden := importGarden(s)
	ann := s.Member("Ann")
	recent := s.Post(ann, "", "Where do you keep your tools?").ID
	const links = "See https://seeds.example/a, https://en.wikipedia.org/wiki/Rose, https://a.tools.example and " +
		"https://b.tools.example."

	assert.Equal(t, "a new topic", echoedTopic(s, recent), "[0,0]")
	assert.Equal(t, "a reply to an imported topic", echoedTopic(s, s.Comment(ann, garden, links).ID), "[1,true]")
	assert.Equal(t, "a dry run", tryItem(s, "echo", `{"newDomains": 3, "topic": {"ageHours": 25}}`).Detail, "[3,true]")

	s.SetRules("", `{"name": "Two new domains", "action": "reject",
			"when": {"field": "links.newDomains", "op": "gte", "value": 2},
			"tests": [{"match": true, "item": {"text": "a.com and b.com"}},
				{"match": false, "item": {"text": "a.com and b.com", "newDomains": 1}}]}`,
		`{"name": "Old topic", "when": {"field": "topic.ageHours", "op": "gt", "value": 720},
			"tests": [{"match": true, "item": {"topic": {"ageHours": 721}}}, {"match": false, "item": {}}]}`)
	status := func(post domain.ID, text string) domain.Status {
		return replayedStatus(s, s.Comment(ann, post, text).ID)
	}
	assert.Equal(t, "in an old topic", status(garden, "Thank you."), domain.Held)
	assert.Equal(t, "with one new domain", status(recent, "Compare seeds.example/a with tools.example/a"), domain.Approved)

	elsewhere := client.JudgedText{ID: "1", Text: links, Author: client.Writer{ID: "1"}}
	assert.Equal(t, "on another site", must(s.Operator.Judge(s.Ctx, "other", elsewhere)).Action, "reject")

	must(s.Operator.DeletePost(s.Ctx, garden, "*"))
	s.WaitIdle()
	assert.Equal(t, "after an erasure", status(recent, "Is seeds.example/b better than tools.example/b?"), domain.Rejected)

	s.Advance(721 * time.Hour)
	s.RenewSessions(ann)
	assert.Equal(t, "a month later", status(recent, "Thank you all."), domain.Held)
}

func TestPublishedSpamDoesNotMakeItsScriptFamiliar(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("blog"))
	for i := range 60 {
		submitForm(s, "blog", fmt.Sprint(i), client.Writer{ID: fmt.Sprint(i)}, "I agree with that.", 0)
	}

	for _, established := range []bool{false, true} {
		for i := range 4 {
			id := fmt.Sprint(established, i)
			submitForm(s, "blog", id, client.Writer{ID: id, Established: established}, russianText, 0)
		}
		s.Advance(time.Minute) // a busy site repeats its last answer for some seconds

		id := fmt.Sprint("link", established)
		v := submitForm(s, "blog", id, client.Writer{ID: id}, russianLink, 0)
		assert.Equal(t, fmt.Sprint("allowed if the authors were established: ", established), v.Action == "allow", established)
	}
}
