package node

import (
	"bytes"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/actors/comments"
	"ticketing/actors/posts"
	"ticketing/domain"
)

// hasReplacedRevision reports whether a service stores the text that an approved edit of an item replaced.
func (f *forum) hasReplacedRevision(service string, id domain.ID) (found bool) {
	rows, err := f.store.State(service).NewIter(nil)
	f.check(err)
	for rows.First(); rows.Valid() && !found; rows.Next() {
		found = bytes.HasSuffix(rows.Key(), append([]byte{id[0], id[1], 'r'}, id[:]...))
	}
	f.check(rows.Close())
	return found
}

func TestDeletionErasesTheRevisionThatAnEditReplaced(t *testing.T) {
	t.Parallel()
	f := newRaidedForum(t, openShards(t, vfs.NewMem(), 1))
	f.openThread(time.Hour, "A thread.")
	comment := f.say(0, "The first version", domain.Approved)
	post, err := f.Services().Posts.Post(t.Context(), f.thread)
	f.check(err)
	author := domain.Principal{ID: post.Author.ID, Roles: domain.RoleUser}
	f.edit(comment, "More at"+heldLink)
	f.check(second(f.Services().Posts.EditPost(t.Context(), domain.EditPost{Meta: meta(f.random), By: author,
		ID: post.ID, Title: post.Title, Body: "See" + heldLink, IfMatch: domain.AnyMatch})))
	waitIdle(t, f.Node)
	if open := f.openTickets(); len(open) != 2 {
		t.Fatalf("%d edits are held, want 2", len(open))
	}
	for _, ticket := range f.openTickets() {
		f.check(f.decide(f.moderator, ticket.ID, domain.OutcomeApprove))
	}
	waitIdle(t, f.Node)
	if !f.hasReplacedRevision(posts.Name, post.ID) || !f.hasReplacedRevision(comments.Name, comment) {
		t.Fatal("an earlier revision was not saved")
	}

	f.check(second(f.Services().Comments.DeleteComment(t.Context(), domain.DeleteItem{Meta: meta(f.random),
		By: f.writerOf(comment), ID: comment, IfMatch: domain.AnyMatch})))
	f.check(second(f.Services().Posts.DeletePost(t.Context(), domain.DeleteItem{Meta: meta(f.random), By: author,
		ID: post.ID, IfMatch: domain.AnyMatch})))
	waitIdle(t, f.Node)
	if f.hasReplacedRevision(posts.Name, post.ID) || f.hasReplacedRevision(comments.Name, comment) {
		t.Error("an earlier revision was not erased")
	}
}
