package rules_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// wordConfig is a builder configuration that holds content with a word.
func wordConfig(word string) json.RawMessage {
	const config = `{"rules":[{"name":"Words","when":{"field":"text","op":"containsWord","value":[%q]}}]}`
	return fmt.Appendf(nil, config, word)
}

func TestPreviewCountsMatches(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"), testserver.WithShards(2), largeCache)
	const config = `{"rules":[
		{"name":"New","action":"hold","when":{"all":[{"field":"text","op":"containsWord","value":["zebra","okapi"]},
			{"not":{"field":"author.ageHours","op":"gt","value":24}}]}},
		{"name":"Okapi","action":"reject","when":{"field":"text","op":"containsWord","value":["okapi"]}}]}`

	empty := must(s.Operator.PreviewConditions(s.Ctx, []byte(config)))
	if empty.Evaluated != 0 || empty.Samples == nil || empty.Rules == nil {
		t.Errorf("preview on a new server: %+v", empty)
	}

	s.StoreTexts("chess", "A zebra"+heldLink, "An okapi", "A horse", "Another zebra")
	must(s.Operator.Decide(s.Ctx, s.WantOpenTickets(s.In("chess", s.Operator), 1)[0].ID, "*", "approve", ""))
	var got client.RulePreview
	s.Until("the approval counts", func() bool {
		got = must(s.Operator.PreviewConditions(s.Ctx, []byte(config)))
		return got.Approved == 1
	})
	assert.Equal(t, "the evaluated items", got.Evaluated, 4)
	assert.Equal(t, "the counts", got.MatchCounts, domain.MatchCounts{Matched: 3, Approved: 1, Published: 3})
	if len(got.Rules) != 2 || got.Rules[0].Matched != 3 || got.Rules[1].Name != "Okapi" || got.Rules[1].Matched != 1 {
		t.Errorf("counts by rule: %+v", got.Rules)
	}
	if len(got.Samples) != 3 || !got.Samples[0].Reviewed || got.Samples[0].Kind != domain.KindText {
		t.Errorf("the approved match should come first: %+v", got.Samples)
	}
	if rules := storedRules(s, ""); len(rules) != 0 {
		t.Errorf("the preview saved %+v", rules)
	}

	const labeled = `{"rules":[{"name":"Listed","when":{"field":"score.blocklist","op":"gt","value":0}}]}`
	if got := must(s.Operator.PreviewConditions(s.Ctx, []byte(labeled))); got.Matched != 1 {
		t.Errorf("a condition on another rule's score matched %d, want 1", got.Matched)
	}
}

func TestPreviewShowsOnlyVisibleContent(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"), testserver.WithShards(2), largeCache)
	moderator := s.In("chess", s.MemberOf("mona", "moderator", "chess"))
	member := s.In("chess", s.MemberOf("max", "member", "chess"))
	s.StoreTexts("golf", "A zebra plays golf")
	post := must(member.CreatePost(s.Ctx, "", "Stripes", "A zebra plays chess"))

	preview := func() client.RulePreview { return must(moderator.PreviewConditions(s.Ctx, wordConfig("zebra"))) }
	s.Until("the post is evaluated", func() bool { return preview().Evaluated > 0 })
	if got := preview(); got.Evaluated != 1 || len(got.Samples) != 1 || got.Samples[0].Subject != post.ID {
		t.Errorf("a space's moderator got %+v", got)
	}

	for name, c := range map[string]struct {
		client *client.Client
		status int
	}{
		"member":        {member, http.StatusForbidden},
		"another space": {s.In("golf", moderator), http.StatusForbidden},
		"the server":    {s.In("", moderator), http.StatusForbidden},
	} {
		assert.Equal(t, name, testserver.StatusOf(c.client.PreviewConditions(s.Ctx, wordConfig("zebra"))), c.status)
	}

	must(member.DeletePost(s.Ctx, post.ID, "*"))
	s.Until("the deleted post is left out", func() bool {
		p := preview()
		return p.Evaluated == 0 && len(p.Samples) == 0
	})
}

// The scan finds a space's decisions between long runs of another space's decisions in the same slot.
func TestPreviewSkipsOtherSpaces(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"), largeCache)
	member := s.MemberOf("max", "member", "chess")
	for i := range 40 {
		space := ""
		if i%19 == 0 {
			space = "chess"
		}
		must(s.In(space, member).CreatePost(s.Ctx, "", "Stripes", fmt.Sprint("Zebra number ", i)))
	}

	s.Until("all posts are evaluated", func() bool {
		return must(s.Operator.PreviewConditions(s.Ctx, wordConfig("zebra"))).Matched == 40
	})
	preview := must(s.In("chess", s.Operator).PreviewConditions(s.Ctx, wordConfig("zebra")))
	assert.Equal(t, "the evaluated decisions", preview.Evaluated, 3)
}

func TestPreviewRefusesInvalidConfig(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, largeCache)
	const rule = `{"rules":[{"name":"x","when":{"all":[{"field":"length","op":"gt","value":1},%s]}}]}`
	unknownField := fmt.Sprintf(rule, `{"field":"txt","op":"contains","value":"a"}`)
	unknownList := fmt.Sprintf(rule, `{"field":"text","op":"inList","value":"a"}`)

	for config, want := range map[string]string{
		`[]`:         "must be a JSON object",
		unknownField: `rules[0].when.all[1].field: unknown field "txt"`,
		unknownList:  `rules[0].when.all[1].value`,
	} {
		_, err := s.Operator.PreviewConditions(s.Ctx, json.RawMessage(config))
		assert.Equal(t, "the status for "+config, testserver.StatusOf(nil, err), http.StatusBadRequest)
		assert.Contains(t, "the error for "+config, fmt.Sprint(err), want)
	}
}

// BenchmarkPreview previews over the newest 10,000 of 12,000 decisions, including the pauses that limit its CPU share.
func BenchmarkPreview(b *testing.B) {
	s := testserver.Start(b, testserver.WithSpaces("chess", "golf"), testserver.WithShards(8), largeCache)
	for i, n := range []int{2_000, 10_000} {
		texts := make([]string, n)
		for j := range texts {
			texts[j] = fmt.Sprintf("Comment %d of round %d is about animal%d. It has the length of a usual remark, "+
				"with one more sentence that adds little to what was said before.", j, i, j%100)
		}
		s.StoreTexts("chess", texts...)
	}

	for name, config := range map[string][]byte{
		"words":  wordConfig("animal7"),
		"scores": []byte(`{"rules":[{"name":"Score","when":{"field":"score.toxicity","op":"gt","value":50}}]}`),
	} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				if got := must(s.Operator.PreviewConditions(s.Ctx, config)); got.Evaluated != domain.PreviewDecisions {
					b.Fatalf("evaluated %d", got.Evaluated)
				}
			}
		})
	}
	b.Run("otherSpace", func(b *testing.B) { // examines all decisions, and evaluates none
		for b.Loop() {
			must(s.In("golf", s.Operator).PreviewConditions(s.Ctx, wordConfig("animal7")))
		}
	})
}
