package forum_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// exportedLikes returns the post and comment IDs of the likes in a user's data export.
func exportedLikes(s *testserver.Site, p testserver.Member) []struct{ PostID, CommentID domain.ID } {
	var export struct {
		Likes []struct{ PostID, CommentID domain.ID }
	}
	must(0, json.Unmarshal(must(p.Export(s.Ctx)), &export))
	return export.Likes
}

func TestLikes(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	ada := s.MemberOf("ada", "member", "chess")
	bob := s.MemberOf("bob", "member", "chess")
	post := s.Post(ada, "chess", "A quiet opening")
	comment := s.Comment(ada, post.ID, "A quiet reply")

	thread := func(p testserver.Member, position string) client.Thread {
		return must(p.Thread(s.Ctx, post.ID, client.Page{Position: position}))
	}

	before := thread(ada, "")
	etag := must(ada.Comment(s.Ctx, post.ID, comment.ID)).ETag

	must(ada.LikeComment(s.Ctx, post.ID, comment.ID))
	must(bob.LikePost(s.Ctx, post.ID))
	must(bob.LikeComment(s.Ctx, post.ID, comment.ID))
	again := must(bob.LikeComment(s.Ctx, post.ID, comment.ID))
	assert.Equal(t, "likes after a repeated like", again.Likes, 2)
	assert.Equal(t, "liked after a repeated like", again.Liked, true)

	single := must(bob.Comment(s.Ctx, post.ID, comment.ID))
	assert.Equal(t, "the comment's likes", single.Likes, 2)
	assert.Equal(t, "the comment is liked", single.Liked, true)
	assert.Equal(t, "the comment's ETag", single.ETag, etag)
	assert.Equal(t, "the post", must(bob.Post(s.Ctx, post.ID)).Liked, true)

	after := thread(ada, again.Position)
	assert.Equal(t, "the listed post's likes", after.Post.Likes, 1)
	assert.Equal(t, "Ada likes the listed post", after.Post.Liked, false)
	assert.Equal(t, "the listed comment's likes", after.Comments[0].Likes, 2)
	assert.Equal(t, "Ada likes the listed comment", after.Comments[0].Liked, true)
	assert.Equal(t, "the post's version", after.Post.Version, before.Post.Version)
	assert.Equal(t, "the comment's version", after.Comments[0].Version, before.Comments[0].Version)
	assert.Equal(t, "the last activity", after.Post.ActiveAt, before.Post.ActiveAt)
	assert.Equal(t, "exported likes", len(exportedLikes(s, bob)), 2)

	edited := must(ada.EditComment(s.Ctx, post.ID, comment.ID, etag, "A quieter reply"))
	assert.Equal(t, "likes after an edit", edited.Likes, 2)
	assert.Equal(t, "listed likes after an edit", thread(bob, edited.Position).Comments[0].Likes, 2)

	must(ada.UnlikeComment(s.Ctx, post.ID, comment.ID))
	again = must(ada.UnlikeComment(s.Ctx, post.ID, comment.ID))
	listed := thread(ada, again.Position).Comments[0]
	assert.Equal(t, "likes after a repeated unlike", again.Likes, 1)
	assert.Equal(t, "likes after a repeated unlike", listed.Likes, 1)
	assert.Equal(t, "liked after a repeated unlike", listed.Liked, false)

	must(0, bob.RemoveMe(s.Ctx, testserver.Password))
	s.Until("a deleted account's likes are gone", func() bool {
		now := thread(ada, "")
		return now.Post.Likes == 0 && now.Comments[0].Likes == 0
	})
	must(ada.LikePost(s.Ctx, post.ID))
	thread(ada, must(ada.LikeComment(s.Ctx, post.ID, comment.ID)).Position)
	must(ada.DeleteComment(s.Ctx, post.ID, comment.ID, "*"))
	s.Until("a deleted comment's likes are gone", func() bool { return len(exportedLikes(s, ada)) == 1 })
	assert.Equal(t, "the remaining like", exportedLikes(s, ada)[0],
		struct{ PostID, CommentID domain.ID }{PostID: post.ID})

	must(ada.DeletePost(s.Ctx, post.ID, "*"))
	s.Until("a deleted post's likes are gone", func() bool { return len(exportedLikes(s, ada)) == 0 })
}

func TestLikesAndPinsChangeTheOrder(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	ada := s.MemberOf("ada", "member", "chess")
	post := s.Post(ada, "chess", "A quiet opening")
	newer := s.Post(ada, "chess", "A newer opening")
	first := s.Comment(ada, post.ID, "A quiet reply")
	second := s.Comment(ada, post.ID, "A better reply")

	wantTop := func(position string, want domain.ID, liked bool) {
		t.Helper()
		top := client.Page{Top: true, Position: position}
		flat := must(ada.Thread(s.Ctx, post.ID, top)).Comments[0]
		row := must(ada.CommentTree(s.Ctx, post.ID, top)).Rows[0]
		assert.Equal(t, "the list's top comment", flat.ID, want)
		assert.Equal(t, "the tree's top comment", row.Comment.ID, want)
		assert.Equal(t, "the top comment is liked", row.Comment.Liked, liked)
	}

	wantTop("", first.ID, false)
	wantTop(must(ada.LikeComment(s.Ctx, post.ID, second.ID)).Position, second.ID, true)
	wantTop(must(ada.UnlikeComment(s.Ctx, post.ID, second.ID)).Position, first.ID, false)

	firstTopic := func(after client.Post) domain.ID {
		return must(ada.Topics(s.Ctx, client.Page{Position: after.Position})).Items[0].Post.ID
	}

	assert.Equal(t, "pinned", firstTopic(must(s.Operator.PinPost(s.Ctx, post.ID))), post.ID)
	assert.Equal(t, "unpinned", firstTopic(must(s.Operator.UnpinPost(s.Ctx, post.ID))), newer.ID)
}

func TestOnlyPublishedContentCanBeLiked(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	ada := s.MemberOf("ada", "member", "chess")
	bob := s.MemberOf("bob", "member", "chess")
	sam := s.Member("sam")
	post := s.Post(ada, "chess", "A quiet opening")
	heldPost := s.Post(ada, "chess", testserver.HeldText)
	comment := s.Comment(ada, post.ID, "A quiet reply")
	held := s.Comment(ada, post.ID, testserver.HeldText+"d")
	other := s.Post(ada, "chess", "Another opening")

	for what, status := range map[string]int{
		"a held post":             testserver.StatusOf(bob.LikePost(s.Ctx, heldPost.ID)),
		"one's own held comment":  testserver.StatusOf(ada.LikeComment(s.Ctx, post.ID, held.ID)),
		"unliking a held comment": testserver.StatusOf(bob.UnlikeComment(s.Ctx, post.ID, held.ID)),
		"a comment of another":    testserver.StatusOf(bob.LikeComment(s.Ctx, other.ID, comment.ID)),
		"a post as a comment":     testserver.StatusOf(bob.LikeComment(s.Ctx, post.ID, post.ID)),
		"a private space":         testserver.StatusOf(sam.LikeComment(s.Ctx, post.ID, comment.ID)),
		"unliking there":          testserver.StatusOf(sam.UnlikeComment(s.Ctx, post.ID, comment.ID)),
	} {
		assert.Equal(t, what, status, 404)
	}

	must(ada.LikeComment(s.Ctx, post.ID, comment.ID))
	must(bob.LikeComment(s.Ctx, post.ID, comment.ID))
	must(s.Operator.RemovePost(s.Ctx, post.ID, "*", "Off topic."))
	assert.Equal(t, "a like in a removed post", testserver.StatusOf(bob.LikeComment(s.Ctx, post.ID, comment.ID)), 404)
	assert.Equal(t, "the count of hidden content", must(bob.UnlikeComment(s.Ctx, post.ID, comment.ID)).Likes, 0)

	must(bob.LikePost(s.Ctx, other.ID))
	must(s.Operator.Suspend(s.Ctx, bob.ID, s.Now().Add(time.Hour), "Spam."))
	s.Until("a suspended user cannot like", func() bool {
		return testserver.StatusOf(bob.LikePost(s.Ctx, other.ID)) == 403
	})
	assert.Equal(t, "but can unlike", must(bob.UnlikePost(s.Ctx, other.ID)).Likes, 0)
}

func TestLikeEvents(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	ada := s.MemberOf("ada", "member", "chess")
	post := s.Post(ada, "chess", "A quiet opening")
	comment := s.Comment(ada, post.ID, "A quiet reply")

	ctx, cancel := context.WithTimeout(s.Ctx, 2*time.Minute)
	defer cancel()
	done := errors.New("done")
	err := ada.Events(ctx, post.ID, func(e client.Event) error {
		switch e.Type {
		case "ready":
			must(ada.LikeComment(s.Ctx, post.ID, comment.ID))
		case "like":
			assert.Equal(t, "the event", e, client.Event{Type: "like", ID: comment.ID, PostID: post.ID, Likes: 1})
			return done
		}
		return nil
	})
	if !errors.Is(err, done) {
		t.Errorf("the stream ended with %v before the like", err)
	}
}

func TestStoryLikesAreGroupedAndBookmarksPrivate(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	ann := s.MemberOf("Ann", "member", "chess")
	bob := s.MemberOf("Bob", "member", "chess")
	cy := s.MemberOf("Cy", "member", "chess")
	post := s.Post(ann, "chess", "An opening.").ID
	like := "/api/posts/" + post.String() + "/like"

	wantNotices := func(oneOf ...string) (got string) {
		t.Helper()
		s.Until(fmt.Sprintf("the notifications are one of %q", oneOf), func() bool {
			got = ""
			for _, n := range must(ann.Notices(s.Ctx, client.Page{})).Items {
				got += fmt.Sprint(n.Kind, " ", n.By.Name, " ", n.Likes)
			}
			return slices.Contains(oneOf, got)
		})
		return got
	}

	for _, p := range []testserver.Member{bob, cy, ann} {
		s.Do(p.Token(), "PUT", like, "").Want(200)
	}

	// Likes from the same millisecond have no order, so either member may be named.
	named, other, otherName := cy, bob, "Bob"
	if wantNotices("like Cy 2", "like Bob 2") == "like Bob 2" {
		named, other, otherName = bob, cy, "Cy"
	}

	s.Get(ann.Token(), "/dashboard/notices").Want(200, "and one other member liked your post")
	s.Do(named.Token(), "DELETE", like, "").Want(200)
	wantNotices("like " + otherName + " 1")

	must(0, ann.Mute(s.Ctx, other.ID))
	wantNotices("")

	assert.Equal(t, "an outsider's bookmark", testserver.StatusOf(nil, s.Member("Dee").AddBookmark(s.Ctx, post)), 404)
	must(0, bob.AddBookmark(s.Ctx, post))
	assert.Equal(t, "the bookmark", must(bob.Bookmarks(s.Ctx, client.Page{})).Items[0].Post.Body, "An opening.")
	assert.Equal(t, "the bookmarks of another member", len(must(cy.Bookmarks(s.Ctx, client.Page{})).Items), 0)
	s.Get(bob.Token(), "/bookmarks").Want(200, "An opening.", "The chess club")

	must(0, bob.LeaveSpace(s.Ctx, "chess"))
	s.Until("the bookmark is hidden", func() bool {
		return must(bob.Bookmarks(s.Ctx, client.Page{})).Items[0].Post == nil
	})
	s.Get(bob.Token(), "/bookmarks").Want(200, "no longer available")

	must(0, bob.RemoveBookmark(s.Ctx, post))
	assert.Equal(t, "the bookmarks after the removal", len(must(bob.Bookmarks(s.Ctx, client.Page{})).Items), 0)
}
