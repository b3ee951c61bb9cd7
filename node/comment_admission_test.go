package node

import (
	"errors"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/test/testutil/cleanup"
)

// The posts service applies a decision before the comments service hears of it. In this test, it never hears of it.
func TestCommentsFollowDecisionsThatAreStillInTransit(t *testing.T) {
	t.Parallel()
	const undecided = "A post that waits for the rules"
	cfg, opts := smallConfig(1), quietOptions(t, vfs.NewMem())
	withPositionOperator(&cfg)
	opts.PasswordMemory = 2048
	opts.wrapComments = func(spec shard.Spec) shard.Spec {
		for _, sub := range spec.Subscriptions {
			delete(sub.On, domain.EvPostModerated)
		}
		return spec
	}
	opts.wrapModeration = func(spec shard.Spec) shard.Spec {
		for _, sub := range spec.Subscriptions {
			evaluate := sub.On[domain.EvPostCreated]
			if evaluate == nil {
				continue
			}
			sub.On[domain.EvPostCreated] = shard.On(func(tx *shard.Tx, ev *domain.Event, e *domain.PostCreated) error {
				if e.Post.Title == undecided {
					return nil
				}
				return evaluate(tx, ev)
			})
		}
		return spec
	}
	n := orPanic(Open(t.Context(), cfg, opts))
	cleanup.Add(t, func() { closeNode(t, n) })
	server := serveForPositions(t, n)
	s, reader := newPositionStory(t, server), orPanic(client.New(server, client.Options{}))
	orPanic(reader.SignUp(t.Context(), "bob@example.org", "a long passphrase", "Bob"))
	orPanic(0, reader.SignIn(t.Context(), "bob@example.org", "a long passphrase"))

	for _, c := range []struct {
		title, body string
		status      domain.Status
		open        bool
	}{
		{"A link", "Look: http://bit.ly/a http://bit.ly/b", domain.Held, false},
		{"Tomatoes", "They grow well on the south wall.", domain.Approved, true},
		{undecided, "Beans need less sun.", domain.Pending, true},
	} {
		post := orPanic(s.author.CreatePost(t.Context(), "", c.title, c.body)).ID
		orPanic(0, n.WaitIdle(t.Context()))
		if status := orPanic(s.author.Post(t.Context(), post)).Status; status != c.status {
			t.Fatalf("%q is %v, want %v", c.title, status, c.status)
		}
		_, err := reader.CreateComment(t.Context(), "", post, domain.ID{}, "I see.")
		refusal, _ := errors.AsType[*client.Error](err)
		if c.open && err != nil || !c.open && (refusal == nil || refusal.Status != 404) {
			t.Errorf("a reader's comment on a post that is %v: %v", c.status, err)
		}
		for name, who := range map[string]*client.Client{"author": s.author, "operator": s.operator} {
			if _, err := who.CreateComment(t.Context(), "", post, domain.ID{}, "One more thing."); err != nil {
				t.Errorf("the %s's comment on a post that is %v: %v", name, c.status, err)
			}
		}
	}
}
