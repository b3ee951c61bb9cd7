package accounts_test

import (
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestMoveNotifiesTheAuthor(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)

	for _, slug := range []string{"open", "vault"} {
		must(s.Operator.CreateSpace(s.Ctx, slug, "The "+slug))
	}

	s.MakePublic("open")
	setEmailSettings(s, f.bob, client.EmailSettings{Spaces: "immediate"})
	followSpace(s, f.bob, "open")
	s.Advance(time.Second)
	post := wantApproved(t, s.PostWithTitle(f.ann, "", "Tents", "Which one is light?")).ID
	comment := wantApproved(t, s.Comment(f.ann, post, "For two people.")).ID
	link := "/posts/" + post.String()

	must(s.Operator.MovePost(s.Ctx, post, "open"))
	must(f.ann.EditPost(s.Ctx, post, "*", "Tents", "Which one is the lightest?"))
	mail := f.wantEmails("ann: A moderator moved your topic to the site The open · Tents")[0]
	assert.Contains(t, "the email", mail.Text, link)
	wantNotifications(s, f.ann, "moved")
	s.Get(f.ann.Token(), "/api/users/me/notices").Want(200, `"space":"open"`)
	wantNotifications(s, f.bob)

	must(s.Operator.MovePost(s.Ctx, post, "vault"))
	mails := f.wantEmails("ann: A moderator moved your topic to a private site · Tents")
	must(s.Operator.EditPost(s.Ctx, post, "*", "Secret title", "Secret text"))
	mails = append(mails, f.wantEmails("ann: A moderator edited your post")...)
	must(s.Operator.EditComment(s.Ctx, post, comment, "*", "Secret comment"))
	mails = append(mails, f.wantEmails("ann: A moderator edited your comment")...)
	wantNotifications(s, f.ann, "edited", "edited", "moved")

	seen := map[string]string{"emails": mails[0].Text + mails[1].Text + mails[2].Text}
	for _, path := range []string{"/dashboard", "/dashboard/notices", "/dashboard/posts", "/dashboard/comments",
		"/api/users/me/notices", "/api/users/me/posts", "/api/users/me/comments", "/api/users/me/export",
		link + "/delete", link + "/comments/" + comment.String() + "/delete"} {
		seen[path] = s.Get(f.ann.Token(), path).Body
		if !strings.Contains(seen[path], "Tents") && !strings.Contains(seen[path], "For two people.") {
			t.Errorf("%s lacks the author's own words", path)
		}
	}

	for where, text := range seen {
		assert.Lacks(t, where, text, "Secret", "vault", link+`"`, link+"?", link+"\n")
	}

	assert.Contains(t, "the dashboard", seen["/dashboard"], "In a private area that you cannot read")
	assert.Contains(t, "the list of posts", seen["/api/users/me/posts"], `"inaccessible":true`)

	must(s.Operator.MovePost(s.Ctx, post, "-"))
	f.wantEmails("ann: A moderator moved your topic to the main forum · Secret title")
	must(f.ann.DeletePost(s.Ctx, post, "*"))
	wantNotifications(s, f.ann, "edited")
}

func TestApprovalEmailNamesARemovedThread(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)
	must(f.bob.CreateComment(s.Ctx, "", f.post, domain.ID{}, testserver.HeldText))
	ticket := s.OpenTickets()[0]
	must(s.Operator.RemovePost(s.Ctx, f.post, "*", "Off topic"))
	f.wantEmails("ann: Your post was removed")
	must(s.Operator.Decide(s.Ctx, ticket.ID, "*", "approve", ""))
	mail := f.wantEmails("bob: Your comment was approved, but its topic was removed")[0]
	assert.Contains(t, "the email", mail.Text, "/dashboard/notices")
}
