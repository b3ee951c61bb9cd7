package node

import (
	"context"
	"slices"
	"testing"
	"time"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/node/jobs"
)

// The control leader stops right after a deletion. The next leader must erase the space and release its slug.
func TestSpaceIsErasedAfterFailover(t *testing.T) {
	t.Parallel()
	nodes, ctx := three(t), t.Context()
	retry := func(what string, call func(context.Context) error) {
		t.Helper()
		eventually(t, what, func() bool { return succeeds(ctx, call) })
	}
	services, now := nodes[0].Services(), time.Now().UTC().Truncate(time.Millisecond)
	meta := func(step string) domain.Meta { return domain.Meta{ID: domain.DerivedCommandID(step), At: now} }
	create := domain.CreateSpace{Meta: meta("create"), By: jobs.Operator,
		Space: domain.Space{Slug: "blog", Name: "Blog"}}
	retry("the space", func(ctx context.Context) error {
		_, err := services.Spaces.CreateSpace(ctx, create)
		return err
	})
	author := domain.Author{ID: domain.NewID(3, now, 1)}
	held := &domain.Standing{By: domain.NewID(3, now, 2), Status: domain.Held}
	var threads []domain.ID
	for i := range domain.Slot(8) {
		post := domain.CreatePost{ID: domain.NewID(i*128, now, 1), Author: author, Title: "Hello", Space: "blog",
			Import: true, Standing: held}
		threads = append(threads, post.ID)
		retry("a post", func(ctx context.Context) error { _, err := services.Posts.CreatePost(ctx, post); return err })
	}
	waitIdle(t, nodes[0])
	if got := ticketsIn(nodes[0], "blog"); got != len(threads) {
		t.Fatalf("%d tickets, want %d", got, len(threads))
	}
	retry("the export", func(ctx context.Context) error {
		return services.Spaces.MarkExported(ctx, "blog", now)
	})
	var leader int
	eventually(t, "control has a leader", func() bool {
		leader = slices.IndexFunc(nodes, func(n *Node) bool { return n.sys.Shard(control.Name, 0).Local().Leading() })
		return leader >= 0
	})
	deletion := domain.DeleteSpace{Meta: meta("delete"), By: jobs.Operator, Slug: "blog"}
	deletion.At = now.Add(-jobs.DeletionGrace)
	retry("the deletion", func(ctx context.Context) error { return services.Spaces.DeleteSpace(ctx, deletion) })
	closeNode(t, nodes[leader])

	survivor := nodes[(leader+1)%3]
	services, create.Meta = survivor.Services(), domain.Meta{}
	retry("the slug", func(ctx context.Context) error {
		if _, err := services.Spaces.Space(ctx, "blog"); err == nil { // an earlier attempt timed out, but succeeded
			return nil
		}
		_, err := services.Spaces.CreateSpace(ctx, create)
		return err
	})
	for _, id := range threads {
		eventually(t, "the post and its decision are erased", func() bool {
			post, err := services.Posts.Post(ctx, id)
			decisions, failed := services.Moderation.Decisions(ctx, author.ID, id)
			return err == nil && failed == nil && post.Deleted && post.Title == "" && len(decisions) == 0
		})
	}
	eventually(t, "the tickets are erased", func() bool { return ticketsIn(survivor, "blog") == 0 })
}
