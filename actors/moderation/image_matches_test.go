package moderation

import (
	"encoding/json"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/plugins/rules"
	"ticketing/test/testutil/hosttest"
)

func newWorldThatAllows(t *testing.T) *world {
	w := newWorld(t)
	for _, b := range rules.Builtin() {
		if b.Name == "blocklist" {
			w.rules(rule(b.Name, b.Module, string(b.Config)))
		}
	}
	return w
}

// commentWithImage returns the decision about a comment without text, whose image has the given matches.
func (w *world) commentWithImage(by domain.Author, matches ...domain.ImageMatch) domain.Decision {
	w.t.Helper()
	w.n++
	c := domain.Comment{ID: domain.NewID(0, w.at, w.n), Post: domain.NewID(0, noon, 1), Author: by,
		Content: domain.Content{Rev: 1, CreatedAt: w.at, Images: domain.NewImages([]domain.Image{{Matches: matches}})}}
	w.emit("comments", &domain.CommentCreated{Comment: c})
	return w.last(by.ID, c.ID, 1)
}

func TestImageMatchesDecide(t *testing.T) {
	w := newWorldThatAllows(t)
	member := w.author(0)
	w.later(domain.NewcomerAge)
	type matches = []domain.ImageMatch
	for _, tc := range []struct {
		name    string
		matches matches
		want    domain.Status
	}{
		{"no match", nil, domain.Approved},
		{"exact", matches{{Exact: true}}, domain.Rejected},
		{"near, at distance 0", matches{{}}, domain.Held},
		{"near in a restricted list", matches{{Distance: 31, Restricted: true}}, domain.Rejected},
		{"exact in a list that holds", matches{{Exact: true, Action: domain.HashListHold}}, domain.Held},
		{"exact in a list for rules", matches{{Exact: true, Action: domain.HashListNone}}, domain.Approved},
		{"near and exact", matches{{Distance: 4}, {Exact: true}}, domain.Rejected},
	} {
		d := w.commentWithImage(member, tc.matches...)
		if d.Status != tc.want {
			t.Errorf("%s: %v, want %v", tc.name, d.Status, tc.want)
		}
		if r := w.replay(d.ID); !r.Same || !r.SameFuel || len(r.Rules) != len(d.Rules) {
			t.Errorf("%s: the replay differs: %+v", tc.name, r)
		}
	}
}

func TestAuthorsCannotTellANearMatch(t *testing.T) {
	w := newWorldThatAllows(t)
	newcomer := w.author(0)
	plain := w.commentWithImage(newcomer)
	near := w.commentWithImage(newcomer, domain.ImageMatch{List: "scams", Distance: 17})
	if plain.Status != domain.Held || plain.Reason != domain.ImageHeldReason {
		t.Errorf("a newcomer's image: %v, %q", plain.Status, plain.Reason)
	}
	if got := near.Deciding().Matches; len(got) != 1 || !strings.Contains(got[0].Conditions[0], "17") {
		t.Errorf("moderators see %+v", got)
	}
	if a, b := plain.ForAuthor(), near.ForAuthor(); a.Reason != b.Reason || len(a.Rules) != len(b.Rules) {
		t.Errorf("the author can tell %+v from %+v", b, a)
	}
	exact := w.commentWithImage(newcomer, domain.ImageMatch{List: "scams", Exact: true})
	if seen, _ := json.Marshal(exact.ForAuthor()); strings.Contains(string(seen), "scams") {
		t.Errorf("the author learns the list: %s", seen)
	}
	if d := w.comment(newcomer, "Hello."); d.Status != domain.Approved {
		t.Errorf("a newcomer's text is %v", d.Status)
	}
}

func TestImageMatchesDecideExternalContent(t *testing.T) {
	w := newWorldThatAllows(t)
	text := outsideText("1", true)
	text.NewUntilEstablished, text.Text.Images = true, domain.NewImages([]domain.Image{{Quality: 100}})
	if d, err := w.judgeOne(text); err != nil || d.Status != domain.Approved {
		t.Errorf("a new author's image without a match: %v, %v", d.Status, err)
	}
	text.Text.Key, text.Text.Images = "2", domain.NewImages([]domain.Image{{Matches: []domain.ImageMatch{{Distance: 3}}}})
	if d, err := w.judgeOne(text); err != nil || d.Status != domain.Held {
		t.Errorf("a near match: %v, %v", d.Status, err)
	}
}

func TestImageMatchOutranksAHoldingRule(t *testing.T) {
	w := newWorld(t, hosttest.HoldAll)
	w.rules(rule("hold", hosttest.HoldAll, ""))
	d := w.commentWithImage(w.author(0), domain.ImageMatch{Exact: true})
	if d.Status != domain.Rejected || d.Reason != domain.ImageRejectedReason {
		t.Errorf("%v, %q", d.Status, d.Reason)
	}
}
