package node

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/test/testutil/cleanup"
	"ticketing/test/testutil/storetest"
)

// holding lists the values of a database that hold a text.
func holding(t *testing.T, db *pebble.DB, text string) (keys []string) {
	t.Helper()
	it, err := db.NewIter(nil)
	if err != nil {
		t.Fatal(err)
	}
	for it.First(); it.Valid(); it.Next() {
		if bytes.Contains(it.Key(), []byte(text)) || bytes.Contains(it.Value(), []byte(text)) {
			keys = append(keys, fmt.Sprintf("%x", it.Key()))
		}
	}
	if err := errors.Join(it.Error(), it.Close()); err != nil {
		t.Fatal(err)
	}
	return keys
}

// openPurging starts a standalone node that purges often.
func openPurging(t *testing.T, opts Options) *Node {
	t.Helper()
	opts.PurgeInterval = 200 * time.Millisecond
	n, err := Open(t.Context(), smallConfig(1), opts)
	if err != nil {
		t.Fatal(err)
	}

	cleanup.Add(t, func() {
		if err := n.Close(context.Background()); err != nil {
			t.Error(err)
		}
	})
	return n
}

// writeAndDelete lets a member with the marker in their name and address write a post, a comment and a support request
// that contain it, warns them with it, and then deletes everything. The requests have idempotency keys, as those of the
// pages do. It returns a function that retries the deletions.
func writeAndDelete(t *testing.T, n *Node, at time.Time, marker string) (retry func()) {
	ctx, services := t.Context(), n.Services()
	b := &bench{T: t, users: services.Users, at: at}
	u := b.signUp(marker+"@example.org", marker, domain.RoleUser)
	keyed := func(key string) domain.Meta { return domain.Meta{ID: domain.KeyCommandID(u.ID, "test", key), At: at} }
	by := domain.Principal{ID: u.ID, Name: marker, Roles: u.Roles}
	author := domain.Author{ID: u.ID, Name: marker}
	post := domain.NewID(u.ID.Slot(), at, 1)
	comment := domain.NewID(post.Slot(), at, 2)

	b.must(second(services.Users.SetName(ctx, domain.SetName{Meta: keyed("name"), User: u.ID, Name: marker})))
	b.must(second(services.Posts.CreatePost(ctx,
		domain.CreatePost{Meta: keyed("post"), ID: post, Author: author, Title: "Open", Body: marker})))
	waitIdle(t, n)
	b.must(second(services.Comments.CreateComment(ctx,
		domain.CreateComment{Meta: keyed("comment"), ID: comment, Author: author, Post: post, Text: marker})))

	edited := marker + ", please"
	b.must(second(services.Comments.EditComment(ctx,
		domain.EditComment{Meta: keyed("edit comment"), ID: comment, By: by, Text: edited, IfMatch: domain.AnyMatch})))
	b.must(second(services.Posts.EditPost(ctx,
		domain.EditPost{Meta: keyed("edit post"), ID: post, By: by, Title: "Open", Body: edited,
			IfMatch: domain.AnyMatch})))
	b.must(second(services.Tickets.OpenTicket(ctx, domain.OpenTicket{
		Meta: keyed("ticket"),
		ID:   domain.NewID(u.ID.Slot(), at, 3),
		Kind: domain.TicketSupport,
		By:   by,
		Text: marker,
	})))
	b.must(second(services.Sanctions.ApplySanction(ctx, domain.ApplySanction{
		Meta: keyed("warning"),
		Sanction: domain.Sanction{
			ID:     domain.NewID(u.ID.Slot(), at, 5),
			Kind:   domain.SanctionWarn,
			Author: u.ID,
			Reason: marker,
		},
	})))
	waitIdle(t, n)

	retry = func() {
		b.must(second(services.Comments.DeleteComment(ctx,
			domain.DeleteItem{Meta: keyed("delete comment"), ID: comment, By: by, IfMatch: domain.AnyMatch})))
		b.must(second(services.Posts.DeletePost(ctx,
			domain.DeleteItem{Meta: keyed("delete post"), ID: post, By: by, IfMatch: domain.AnyMatch})))
	}
	retry()
	b.must(second(services.Users.RemoveUser(ctx,
		domain.RemoveUser{Meta: keyed("leave"), User: u.ID, PasswordHash: marker})))
	eventually(t, "the support request is erased", func() bool {
		return len(holding(t, n.store.State(queryFolder()), marker)) == 0
	})
	return retry
}

// The test calls no job, so it also fails if a standalone node does not start one.
func TestDeletedMeansDeleted(t *testing.T) {
	const marker = "zqsesame"
	clock, fs := &later{}, vfs.NewMem()
	copyTemplate(t, fs, 1)
	opts := quietOptions(t, fs)
	opts.Now = clock.now
	n := openPurging(t, opts)
	retryDeletions := writeAndDelete(t, n, clock.now().UTC().Truncate(time.Millisecond), marker)

	clock.by.Add(int64(24*time.Hour - purgeInterval))
	storetest.AwaitPurge(t, fs, "/data", marker)
	retryDeletions()
}
