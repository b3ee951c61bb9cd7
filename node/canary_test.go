package node

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/node/rollout"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/shortrun"
)

// say makes everybody say something.
func (w *backupFixture) say(r *rand.Rand, text string) {
	w.t.Helper()
	waitIdle(w.t, w.Node) // so that the comments service knows the posts
	for _, u := range w.users {
		m, post := meta(r), w.posts[r.IntN(len(w.posts))]
		c := domain.CreateComment{Meta: m, ID: domain.NewID(post.Slot(), m.At, r.Uint64()), Post: post, Author: domain.Author{ID: u.ID, Name: u.Name}, Text: text}
		if _, err := w.Services().Comments.CreateComment(w.t.Context(), c); err != nil {
			w.t.Fatal(err)
		}
	}
}

// half is a canary's share with which it judges half of the people.
func (w *backupFixture) half(rule string) *domain.Candidate {
	w.t.Helper()
	for c := (domain.Candidate{Share: 1}); c.Share < domain.CanaryShares; c.Share++ {
		n := 0
		for _, u := range w.users {
			if c.Chosen(rule, u.ID) {
				n++
			}
		}
		if n == len(w.users)/2 {
			return &c
		}
	}
	w.t.Fatal("no share chooses half of the people")
	return nil
}

// ruleNow returns a rule as it is.
func ruleNow(t *testing.T, n *Node, name string) domain.Rule {
	t.Helper()
	set, err := n.rules.RuleSet(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range set.Rules {
		if r.Name == name {
			return r
		}
	}
	t.Fatalf("there is no rule %s", name)
	return domain.Rule{}
}

// stands waits until a version of a plugin is in a state.
func stands(t *testing.T, n *Node, name string, d domain.Digest, want domain.VersionState) {
	t.Helper()
	eventually(t, fmt.Sprintf("%s %v is %s", name, d, want), func() bool {
		all, err := n.rules.Plugins(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		return slices.ContainsFunc(all, func(v domain.PluginVersion) bool { return v.Name == name && v.Digest == d && v.State == want })
	})
}

// The server itself promotes a canary that did well, and takes away one that decides otherwise, costs too much or fails; the active version
// then judges everybody again, and what became of the canary is told.
func TestCanaryEnds(t *testing.T) {
	shortrun.Skip(t, "runs a canary for each way in which it can end")
	n := openShards(t, vfs.NewMem(), 2)
	w := newBackupFixture(t, n)
	r, said := rand.New(rand.NewPCG(5, 6)), 0
	for _, tc := range []struct {
		name, text, why string
		active, canary  []byte
		state           domain.VersionState
	}{
		{"worthy", "a thought", "canary promoted: ", hosttest.ApproveAll, hosttest.Empty, domain.VersionActive},
		{"other", "a thought", "canary rolled back: it decides too differently", hosttest.RejectAll, hosttest.Empty, domain.VersionStandby},
		{"dear", "a thought", "canary rolled back: it costs too much", hosttest.ApproveAll, hosttest.Boom, domain.VersionStandby},
		{"broken", "boom", "", hosttest.ApproveAll, hosttest.Boom, domain.VersionQuarantined},
	} {
		old, next := domain.DigestOf(tc.active), domain.DigestOf(tc.canary)
		for _, module := range [][]byte{tc.active, tc.canary} {
			if v, _, err := n.rules.Upload(t.Context(), domain.UploadPlugin{By: rollout.System, Name: tc.name, Module: module}); err != nil || v.State != domain.VersionProbed {
				t.Fatalf("%+v %v", v, err)
			}
		}
		c := domain.SetRule{By: rollout.System, Name: tc.name, Active: old, IfMatch: domain.AnyMatch, Limits: domain.RuleLimits{WallMicros: 500_000},
			OnFailure: domain.FailReject, Scope: []domain.ItemKind{domain.KindComment}}
		c.Canary = w.half(tc.name)
		c.Canary.Digest, c.Canary.Auto, c.Canary.MinJudged, c.Canary.MinSeconds = next, true, 12, 1
		if tc.state == domain.VersionActive {
			c.Shadow = &domain.Candidate{Digest: next} // the promotion must end it
		}
		if _, err := n.rules.SetRule(t.Context(), c); err != nil {
			t.Fatal(err)
		}
		now := ruleNow(t, n, tc.name)
		for left := 3_000; now.Canary != nil; now = ruleNow(t, n, tc.name) {
			if left--; left < 0 {
				t.Fatalf("%s: the canary does not end: %+v", tc.name, now)
			}
			w.say(r, fmt.Sprint(tc.text, " ", left))
			said += len(w.users)
			n.pause(t.Context(), 20*time.Millisecond)
		}
		want := old
		if tc.state == domain.VersionActive {
			want = next
			stands(t, n, tc.name, old, domain.VersionStandby)
		}
		if now.Active != want || now.OnFailure != c.OnFailure || now.Limits != c.Limits || len(now.Scope) != 1 {
			t.Errorf("%s: %+v", tc.name, now)
		}
		if now.Shadow != nil {
			t.Errorf("%s: the active version is its own shadow", tc.name)
		}
		stands(t, n, tc.name, next, tc.state)
		steps, err := n.rules.History(t.Context(), tc.name, 10)
		if err != nil {
			t.Fatal(err)
		}
		told := false
		for _, s := range steps {
			told = told || s.Digest == next && s.From == domain.VersionCanary && s.To == tc.state && strings.HasPrefix(s.Why, tc.why) && s.By.IsZero()
		}
		if !told {
			t.Errorf("%s: %+v", tc.name, steps)
		}
		if _, err := n.rules.SetRule(t.Context(), domain.SetRule{By: rollout.System, Name: tc.name, IfMatch: domain.AnyMatch}); err != nil {
			t.Fatal(err)
		}
	}
	wantDecided(t, n, uint64(len(w.posts)+said))
	for _, u := range w.users {
		decidedOnce(t, n, u)
	}
}
