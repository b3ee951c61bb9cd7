package spaces_test

import (
	"context"
	"encoding/json"
	"errors"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
)

// comment writes a comment, and returns it when it is decided and listed.
func (s *site) comment(by person, post domain.ID, text string) (c client.Comment) {
	s.t.Helper()
	id := must(by.CreateComment(s.ctx, "", post, domain.ID{}, text)).ID
	s.WaitIdle() // also where the barrier is off, as in benchmarks
	found := must(by.Comments(s.ctx, post, client.Page{IDs: []domain.ID{id}})).Items
	if len(found) != 1 || found[0].Status == domain.Pending {
		s.t.Fatalf("the thread has %+v, want the decided comment", found)
	}
	c = found[0]
	return c
}

// exportedLikes returns the post and comment IDs of the likes in a user's data export.
func (s *site) exportedLikes(p person) []struct{ PostID, CommentID domain.ID } {
	var export struct {
		Likes []struct{ PostID, CommentID domain.ID }
	}
	must(0, json.Unmarshal(must(p.Export(s.ctx)), &export))
	return export.Likes
}

func TestLikes(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada, bob := s.person("ada", "member", "chess"), s.person("bob", "member", "chess")
	post := s.post(ada, "chess", "A quiet opening")
	comment := s.comment(ada, post.ID, "A quiet reply")
	thread := func(p person, position string) client.Thread {
		return must(p.Thread(s.ctx, post.ID, client.Page{Position: position}))
	}
	before, etag := thread(ada, ""), must(ada.Comment(s.ctx, post.ID, comment.ID)).ETag

	must(ada.LikeComment(s.ctx, post.ID, comment.ID))
	must(bob.LikePost(s.ctx, post.ID))
	must(bob.LikeComment(s.ctx, post.ID, comment.ID))
	again := must(bob.LikeComment(s.ctx, post.ID, comment.ID))
	s.equal("a repeated like", []any{again.Likes, again.Liked}, []any{2, true})
	single := must(bob.Comment(s.ctx, post.ID, comment.ID))
	s.equal("the comment", []any{single.Likes, single.Liked, single.ETag}, []any{2, true, etag})
	s.equal("the post", must(bob.Post(s.ctx, post.ID)).Liked, true)
	after := thread(ada, again.Position)
	s.equal("the thread", []any{after.Post.Likes, after.Post.Liked, after.Comments[0].Likes, after.Comments[0].Liked},
		[]any{1, false, 2, true})
	s.equal("versions and activity", []any{after.Post.Version, after.Comments[0].Version, after.Post.ActiveAt},
		[]any{before.Post.Version, before.Comments[0].Version, before.Post.ActiveAt})
	s.equal("exported likes", len(s.exportedLikes(bob)), 2)

	edited := must(ada.EditComment(s.ctx, post.ID, comment.ID, etag, "A quieter reply"))
	s.equal("after an edit", []any{edited.Likes, thread(bob, edited.Position).Comments[0].Likes}, []any{2, 2})
	must(ada.UnlikeComment(s.ctx, post.ID, comment.ID))
	again = must(ada.UnlikeComment(s.ctx, post.ID, comment.ID))
	listed := thread(ada, again.Position).Comments[0]
	s.equal("a repeated unlike", []any{again.Likes, listed.Likes, listed.Liked}, []any{1, 1, false})

	must(0, bob.RemoveMe(s.ctx, password))
	s.until("a deleted account's likes are gone", func() bool {
		now := thread(ada, "")
		return now.Post.Likes == 0 && now.Comments[0].Likes == 0
	})
	must(ada.LikePost(s.ctx, post.ID))
	thread(ada, must(ada.LikeComment(s.ctx, post.ID, comment.ID)).Position)
	must(ada.DeleteComment(s.ctx, post.ID, comment.ID, "*"))
	s.until("a deleted comment's likes are gone", func() bool { return len(s.exportedLikes(ada)) == 1 })
	s.equal("the remaining like", s.exportedLikes(ada)[0], struct{ PostID, CommentID domain.ID }{PostID: post.ID})
	must(ada.DeletePost(s.ctx, post.ID, "*"))
	s.until("a deleted post's likes are gone", func() bool { return len(s.exportedLikes(ada)) == 0 })
}

func TestLikesAndPinsChangeTheOrder(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada := s.person("ada", "member", "chess")
	post, newer := s.post(ada, "chess", "A quiet opening"), s.post(ada, "chess", "A newer opening")
	first, second := s.comment(ada, post.ID, "A quiet reply"), s.comment(ada, post.ID, "A better reply")
	expectTop := func(position string, want domain.ID, liked bool) {
		t.Helper()
		top := client.Page{Top: true, Position: position}
		flat := must(ada.Thread(s.ctx, post.ID, top)).Comments[0]
		row := must(ada.CommentTree(s.ctx, post.ID, top)).Rows[0]
		s.equal("the top comment", []any{flat.ID, row.Comment.ID, row.Comment.Liked}, []any{want, want, liked})
	}
	expectTop("", first.ID, false)
	expectTop(must(ada.LikeComment(s.ctx, post.ID, second.ID)).Position, second.ID, true)
	expectTop(must(ada.UnlikeComment(s.ctx, post.ID, second.ID)).Position, first.ID, false)

	firstTopic := func(after client.Post) domain.ID {
		return must(ada.Topics(s.ctx, client.Page{Position: after.Position})).Items[0].Post.ID
	}
	s.equal("pinned", firstTopic(must(s.Operator.PinPost(s.ctx, post.ID))), post.ID)
	s.equal("unpinned", firstTopic(must(s.Operator.UnpinPost(s.ctx, post.ID))), newer.ID)
}

func TestOnlyPublishedContentCanBeLiked(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada, bob, sam := s.person("ada", "member", "chess"), s.person("bob", "member", "chess"), s.person("sam", "")
	post, heldPost := s.post(ada, "chess", "A quiet opening"), s.post(ada, "chess", shortened)
	comment, held := s.comment(ada, post.ID, "A quiet reply"), s.comment(ada, post.ID, shortened+"d")
	other := s.post(ada, "chess", "Another opening")
	for what, status := range map[string]int{
		"a held post":             statusOf(bob.LikePost(s.ctx, heldPost.ID)),
		"one's own held comment":  statusOf(ada.LikeComment(s.ctx, post.ID, held.ID)),
		"unliking a held comment": statusOf(bob.UnlikeComment(s.ctx, post.ID, held.ID)),
		"a comment of another":    statusOf(bob.LikeComment(s.ctx, other.ID, comment.ID)),
		"a post as a comment":     statusOf(bob.LikeComment(s.ctx, post.ID, post.ID)),
		"a private space":         statusOf(sam.LikeComment(s.ctx, post.ID, comment.ID)),
		"unliking there":          statusOf(sam.UnlikeComment(s.ctx, post.ID, comment.ID)),
	} {
		s.equal(what, status, 404)
	}

	must(ada.LikeComment(s.ctx, post.ID, comment.ID))
	must(bob.LikeComment(s.ctx, post.ID, comment.ID))
	must(s.Operator.RemovePost(s.ctx, post.ID, "*", "Off topic."))
	s.equal("a like in a removed post", statusOf(bob.LikeComment(s.ctx, post.ID, comment.ID)), 404)
	s.equal("the count of hidden content", must(bob.UnlikeComment(s.ctx, post.ID, comment.ID)).Likes, 0)

	must(bob.LikePost(s.ctx, other.ID))
	must(s.Operator.Suspend(s.ctx, bob.id, time.Now().Add(time.Hour), "Spam."))
	s.until("a suspended user cannot like", func() bool { return statusOf(bob.LikePost(s.ctx, other.ID)) == 403 })
	s.equal("but can unlike", must(bob.UnlikePost(s.ctx, other.ID)).Likes, 0)
}

func TestLikeEvents(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada := s.person("ada", "member", "chess")
	post := s.post(ada, "chess", "A quiet opening")
	comment := s.comment(ada, post.ID, "A quiet reply")
	ctx, cancel := context.WithTimeout(s.ctx, 2*time.Minute)
	defer cancel()
	done := errors.New("done")
	err := ada.Events(ctx, post.ID, func(e client.Event) error {
		switch e.Type {
		case "ready":
			must(ada.LikeComment(s.ctx, post.ID, comment.ID))
		case "like":
			s.equal("the event", e, client.Event{Type: "like", ID: comment.ID, PostID: post.ID, Likes: 1})
			return done
		}
		return nil
	})
	s.equal("the stream's end", err, done)
}
