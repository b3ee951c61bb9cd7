package forum_test

import (
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestConditionalRequestsSeeLikesAndLocks(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	ada := s.MemberOf("ada", "member", "chess")
	post := s.Post(ada, "chess", "A quiet opening")
	comment := s.Comment(ada, post.ID, "A quiet reply")
	postPath := "/api/posts/" + post.ID.String()
	commentPath := postPath + "/comments/" + comment.ID.String()
	tags := map[string]string{}
	for _, path := range []string{postPath, commentPath} {
		tags[path] = s.Get(ada.Token(), path).Header.Get("ETag")
	}

	revalidate := func(path string, status int, text string) {
		t.Helper()
		got := s.Get(ada.Token(), path, "If-None-Match", tags[path]).Want(status, text)
		assert.Equal(t, "the ETag of "+path, got.Header.Get("ETag"), tags[path])
	}

	revalidate(postPath, 304, "")
	must(s.Operator.LockPost(s.Ctx, post.ID))
	revalidate(postPath, 200, `"locked":true`)
	revalidate(commentPath, 304, "")
	must(ada.LikeComment(s.Ctx, post.ID, comment.ID))
	revalidate(commentPath, 200, `"likes":1`)
	must(ada.UnlikeComment(s.Ctx, post.ID, comment.ID))
	revalidate(commentPath, 200, `"likes":0`)
}

func TestEveryListShowsLocksByAge(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	ada := s.MemberOf("ada", "member", "chess")

	oldPost(s, ada, "chess")
	must(s.Operator.ChangeSpace(s.Ctx, "chess", domain.SpaceChange{AutoLockDays: new(9)}))
	assert.Equal(t, "the profile", s.Get(ada.Token(), "/api/profiles/ada").Status, 200)

	for _, path := range []string{"/api/users/me/posts", "/api/profiles/ada", "/api/topics",
		"/api/search?spaces=all&q=news"} {
		assert.Contains(t, path, s.Get(ada.Token(), path).Body, `"locked":true`)
	}

	assert.Contains(t, "the export", strings.ReplaceAll(string(must(ada.Export(s.Ctx))), " ", ""), `"locked":true`)
}

// The forum's lists and summaries are built from other data than a thread is, so each needs its own proof.
func TestForumShowsOnlyPublishedContent(t *testing.T) {
	t.Parallel()
	s := startWithPublicURL(t)
	ada := s.MemberOf("ada", "member", "chess")
	bob := s.MemberOf("bob", "member", "chess")
	must(0, s.Operator.RemoveSpaceMember(s.Ctx, "chess", bob.ID))
	public, hidden := hideContent(s, ada)
	topic := must(bob.Topics(s.Ctx, client.Page{})).Items[0]

	assert.Equal(t, "counts", []int{topic.Post.CommentCount, topic.Unread.Comments}, []int{1, 1})
	thread := "/posts/" + public.String()
	forbidden := []string{secret, "bit.ly", "chess", "editedAt"}
	for _, id := range hidden {
		forbidden = append(forbidden, id.String())
	}

	for _, token := range []string{"", bob.Token()} {
		for _, path := range []string{"/", thread, "/u/ada", "/api/profiles/ada", "/api/topics?sort=active",
			"/api/feed/" + public.String() + "?sort=top", "/api/feed/" + public.String() + "/tree", "/search?q=ada",
			"/api/search?spaces=all&q=ada"} {
			text := s.Get(token, path).Body
			assert.Contains(t, path, text, public.String())
			assert.Lacks(t, path, text, forbidden...)
		}
	}
}
