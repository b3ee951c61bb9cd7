package moderation_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
)

// heldLink makes the default rules hold a text.
const heldLink = " at bit.ly/abc"

func TestPreviewCountsMatches(t *testing.T) {
	t.Parallel()
	s := newSite(t, 2)
	const config = `{"rules":[
		{"name":"New","action":"hold","when":{"all":[{"field":"text","op":"containsWord","value":["zebra","okapi"]},
			{"not":{"field":"author.ageHours","op":"gt","value":24}}]}},
		{"name":"Okapi","action":"reject","when":{"field":"text","op":"containsWord","value":["okapi"]}}]}`
	empty := must(s.Operator.PreviewConditions(s.ctx, []byte(config)))
	if empty.Evaluated != 0 || empty.Samples == nil || empty.Rules == nil {
		t.Errorf("preview on a new server: %+v", empty)
	}
	s.store("chess", "A zebra"+heldLink, "An okapi", "A horse", "Another zebra")
	must(s.Operator.Decide(s.ctx, s.ticket("chess").ID, "*", "approve", ""))
	var got client.RulePreview
	s.eventually("the approval counts", func() bool {
		got = must(s.Operator.PreviewConditions(s.ctx, []byte(config)))
		return got.Approved == 1
	})
	if want := (domain.MatchCounts{Matched: 3, Approved: 1, Published: 3}); got.Evaluated != 4 || got.MatchCounts != want {
		t.Errorf("got %+v, want %+v of 4", got, want)
	}
	if len(got.Rules) != 2 || got.Rules[0].Matched != 3 || got.Rules[1].Name != "Okapi" || got.Rules[1].Matched != 1 {
		t.Errorf("counts by rule: %+v", got.Rules)
	}
	if len(got.Samples) != 3 || !got.Samples[0].Reviewed || got.Samples[0].Kind != domain.KindText {
		t.Errorf("the approved match should come first: %+v", got.Samples)
	}
	if rules := s.rules(""); len(rules) != 0 {
		t.Errorf("the preview saved %+v", rules)
	}
	const labeled = `{"rules":[{"name":"Listed","when":{"field":"score.blocklist","op":"gt","value":0}}]}`
	if got := must(s.Operator.PreviewConditions(s.ctx, []byte(labeled))); got.Matched != 1 {
		t.Errorf("a condition on another rule's score matched %d, want 1", got.Matched)
	}
}

func TestPreviewShowsOnlyVisibleContent(t *testing.T) {
	t.Parallel()
	s := newSite(t, 2)
	moderator, member := s.user("mona", "chess", "moderator"), s.user("max", "chess", "member")
	s.store("golf", "A zebra plays golf")
	post := must(member.CreatePost(s.ctx, "", "Stripes", "A zebra plays chess"))
	preview := func() client.RulePreview { return must(moderator.PreviewConditions(s.ctx, wordRule("zebra"))) }
	s.eventually("the post is evaluated", func() bool { return preview().Evaluated > 0 })
	if got := preview(); got.Evaluated != 1 || len(got.Samples) != 1 || got.Samples[0].Subject != post.ID {
		t.Errorf("a space's moderator got %+v", got)
	}
	for name, c := range map[string]struct {
		client *client.Client
		status int
	}{
		"member":        {member, http.StatusForbidden},
		"another space": {s.Client(moderator.Token(), "golf"), http.StatusForbidden},
		"the server":    {s.Client(moderator.Token(), ""), http.StatusForbidden},
	} {
		if got := statusOf(c.client.PreviewConditions(s.ctx, wordRule("zebra"))); got != c.status {
			t.Errorf("%s: status %d, want %d", name, got, c.status)
		}
	}
	must(member.DeletePost(s.ctx, post.ID, "*"))
	s.eventually("the deleted post is left out", func() bool {
		p := preview()
		return p.Evaluated == 0 && len(p.Samples) == 0
	})
}

// The scan finds a space's decisions between long runs of another space's decisions in the same slot.
func TestPreviewSkipsOtherSpaces(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	member := s.user("max", "chess", "member")
	for i := range 40 {
		space := ""
		if i%19 == 0 {
			space = "chess"
		}
		must(s.Client(member.Token(), space).CreatePost(s.ctx, "", "Stripes", fmt.Sprint("Zebra number ", i)))
	}
	s.eventually("all posts are evaluated", func() bool {
		return must(s.Operator.PreviewConditions(s.ctx, wordRule("zebra"))).Matched == 40
	})
	if got := must(s.Client(s.Operator.Token(), "chess").PreviewConditions(s.ctx, wordRule("zebra"))); got.Evaluated != 3 {
		t.Errorf("evaluated %d decisions, want 3", got.Evaluated)
	}
}

func TestPreviewRefusesInvalidConfig(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	const rule = `{"rules":[{"name":"x","when":{"all":[{"field":"length","op":"gt","value":1},%s]}}]}`
	for config, want := range map[string]string{
		`[]`: "must be a JSON object",
		fmt.Sprintf(rule, `{"field":"txt","op":"contains","value":"a"}`): `rules[0].when.all[1].field: unknown field "txt"`,
		fmt.Sprintf(rule, `{"field":"text","op":"inList","value":"a"}`):  `rules[0].when.all[1].value`,
	} {
		_, err := s.Operator.PreviewConditions(s.ctx, json.RawMessage(config))
		if statusOf(nil, err) != http.StatusBadRequest || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", config, err, want)
		}
	}
}

// BenchmarkPreview previews over the newest 10,000 of 12,000 decisions, including the pauses that limit its CPU share.
func BenchmarkPreview(b *testing.B) {
	s := newSite(b, 8)
	for i, n := range []int{2_000, 10_000} {
		texts := make([]string, n)
		for j := range texts {
			texts[j] = fmt.Sprintf("Comment %d of round %d is about animal%d. It has the length of a usual remark, "+
				"with one more sentence that adds little to what was said before.", j, i, j%100)
		}
		s.store("chess", texts...)
	}
	for name, config := range map[string][]byte{"words": wordRule("animal7"),
		"scores": []byte(`{"rules":[{"name":"Score","when":{"field":"score.toxicity","op":"gt","value":50}}]}`)} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				if got := must(s.Operator.PreviewConditions(s.ctx, config)); got.Evaluated != domain.PreviewDecisions {
					b.Fatalf("evaluated %d", got.Evaluated)
				}
			}
		})
	}
	b.Run("otherSpace", func(b *testing.B) { // examines all decisions, and evaluates none
		for b.Loop() {
			must(s.Client(s.Operator.Token(), "golf").PreviewConditions(s.ctx, wordRule("animal7")))
		}
	})
}
