package node

import (
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
)

// An edit that is sent twice is no conflict with itself, and one with another text is.
func TestEditSentTwice(t *testing.T) {
	n := open(t, vfs.NewMem(), &later{})
	services := n.Services()
	b := &bench{T: t, users: n.users, at: time.Now().UTC().Truncate(time.Millisecond)}
	ann := b.signUp("ann@example.org", "h", domain.RoleUser)
	author, by := domain.Author{ID: ann.ID, Name: ann.Name}, domain.Principal{ID: ann.ID, Name: ann.Name}
	post := domain.NewID(domain.PostSlot(ann.ID, "a post", nil), b.at, 1)
	_, err := services.Posts.CreatePost(t.Context(), domain.CreatePost{Meta: b.meta(), ID: post, Author: author, Title: "One", Body: "A body."})
	b.must(err)
	comment := domain.NewID(post.Slot(), b.at, 2)
	known := domain.PostRef{ID: post, Author: ann.ID, Rev: 1, Moved: 2, Status: domain.Approved, Shown: true}
	_, err = services.Comments.CreateComment(t.Context(), domain.CreateComment{Meta: b.meta(), ID: comment, Post: post, Known: &known, Author: author, Text: "Hello"})
	b.must(err)

	editPost := func(title string) (domain.Content, error) {
		c, err := services.Posts.EditPost(t.Context(), domain.EditPost{Meta: b.meta(), By: by, ID: post, Title: title, Body: "A body.", IfMatch: 1})
		return c.Post.Content, err
	}
	editComment := func(text string) (domain.Content, error) {
		c, err := services.Comments.EditComment(t.Context(), domain.EditComment{Meta: b.meta(), By: by, ID: comment, Text: text, IfMatch: 1})
		return c.Comment.Content, err
	}
	for _, edit := range []func(string) (domain.Content, error){editPost, editComment} {
		first, err := edit("Two")
		b.must(err)
		again, err := edit("Two")
		b.must(err)
		if first.Rev != 2 || again.Rev != 2 {
			t.Errorf("revisions %d and %d", first.Rev, again.Rev)
		}
		_, err = edit("Three")
		b.kind(err, domain.Precondition)
	}
}

// A comment that is sent twice under a generated id has the same reply, whatever has become of it and of its post.
func TestCommentSentTwice(t *testing.T) {
	n := open(t, vfs.NewMem(), &later{})
	comments := n.Services().Comments
	b := &bench{T: t, users: n.users, at: time.Now().UTC().Truncate(time.Millisecond)}
	ann := b.signUp("ann@example.org", "h", domain.RoleUser)
	post := domain.PostRef{ID: domain.NewID(0, b.at, 1), Rev: 1, Moved: 2, Status: domain.Approved, Shown: true}
	const entropy = 1 << 60
	c := domain.CreateComment{Meta: domain.Meta{ID: domain.NewCommandID(b.at, entropy), At: b.at},
		ID: domain.NewID(0, b.at, entropy), Post: post.ID, Known: &post, Text: "Hello",
		Author: domain.Author{ID: ann.ID, Name: ann.Name}}
	first, err := comments.CreateComment(t.Context(), c)
	b.must(err)
	_, err = comments.DeleteComment(t.Context(), domain.DeleteItem{Meta: b.meta(), ID: c.ID,
		By: domain.Principal{ID: ann.ID}, IfMatch: domain.AnyMatch})
	b.must(err)
	c.Known = &domain.PostRef{ID: post.ID, Moved: 3, Deleted: true}
	again, err := comments.CreateComment(t.Context(), c)
	b.must(err)
	if again.Position = first.Position; again != first {
		t.Errorf("%+v, then %+v", first, again)
	}
	if is, err := comments.Comment(t.Context(), c.ID); err != nil || !is.Deleted {
		t.Errorf("%+v, %v", is, err)
	}
}
