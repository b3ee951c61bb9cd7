package spaces_test

import (
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
)

func TestConditionalRequestsSeeLikesAndLocks(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada := s.person("ada", "member", "chess")
	post := s.post(ada, "chess", "A quiet opening")
	comment := s.comment(ada, post.ID, "A quiet reply")
	postPath := "/api/posts/" + post.ID.String()
	commentPath := postPath + "/comments/" + comment.ID.String()
	tags := map[string]string{}
	for _, path := range []string{postPath, commentPath} {
		tags[path] = s.download(ada.Token(), path).Header.Get("ETag")
	}
	expect := func(path string, status int, text string) {
		t.Helper()
		got := s.download(ada.Token(), path, "If-None-Match", tags[path])
		s.equal(path, []any{got.Status, got.Header.Get("ETag"), strings.Contains(got.Body, text)},
			[]any{status, tags[path], true})
	}
	expect(postPath, 304, "")
	must(s.Operator.LockPost(s.ctx, post.ID))
	expect(postPath, 200, `"locked":true`)
	expect(commentPath, 304, "")
	must(ada.LikeComment(s.ctx, post.ID, comment.ID))
	expect(commentPath, 200, `"likes":1`)
	must(ada.UnlikeComment(s.ctx, post.ID, comment.ID))
	expect(commentPath, 200, `"likes":0`)
}

func TestEveryListShowsLocksByAge(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada := s.person("ada", "member", "chess")
	s.oldPost(ada, "chess")
	must(s.Operator.ChangeSpace(s.ctx, "chess", domain.SpaceChange{AutoLockDays: new(9)}))
	s.equal("the profile", s.download(ada.Token(), "/api/profiles/ada").Status, 200)
	for _, path := range []string{"/api/users/me/posts", "/api/profiles/ada", "/api/topics",
		"/api/search?spaces=all&q=news"} {
		s.contains(path, s.download(ada.Token(), path).Body, `"locked":true`)
	}
	s.contains("the export", strings.ReplaceAll(string(must(ada.Export(s.ctx))), " ", ""), `"locked":true`)
}

// The forum's lists and summaries are built from other data than a thread is, so each needs its own proof.
func TestForumShowsOnlyPublishedContent(t *testing.T) {
	t.Parallel()
	s := newPublicSite(t)
	ada, bob := s.person("ada", "member", "chess"), s.person("bob", "member", "chess")
	must(0, s.Operator.RemoveSpaceMember(s.ctx, "chess", bob.id))
	public, hidden := s.hideContent(ada)
	topic := must(bob.Topics(s.ctx, client.Page{})).Items[0]
	s.equal("counts", []int{topic.Post.CommentCount, topic.Unread.Comments}, []int{1, 1})
	thread := "/posts/" + public.String()
	forbidden := []string{secret, "bit.ly", "chess", "editedAt"}
	for _, id := range hidden {
		forbidden = append(forbidden, id.String())
	}
	for _, token := range []string{"", bob.Token()} {
		for _, path := range []string{"/", thread, "/u/ada", "/api/profiles/ada", "/api/topics?sort=active",
			"/api/feed/" + public.String() + "?sort=top", "/api/feed/" + public.String() + "/tree", "/search?q=ada",
			"/api/search?spaces=all&q=ada"} {
			text := s.download(token, path).Body
			s.contains(path, text, public.String())
			for _, word := range forbidden {
				s.equal(path+" reveals "+word, strings.Contains(text, word), false)
			}
		}
	}
}
