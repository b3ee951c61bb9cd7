package accounts_test

import (
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
)

func TestMoveNotifiesTheAuthor(t *testing.T) {
	t.Parallel()
	f := newForum(t)
	for _, slug := range []string{"open", "vault"} {
		must(f.Operator.CreateSpace(f.ctx, slug, "The "+slug))
	}
	must(f.Operator.ChangeSpace(f.ctx, "open", domain.SpaceChange{Public: new(true)}))
	f.set(f.bob, client.EmailSettings{Spaces: "immediate"})
	f.followSpace(f.bob, "open")
	f.skipped.Add(int64(time.Second))
	post := f.publishPost(f.ann, "Tents", "Which one is light?").ID
	comment, link := f.comment(f.ann, post, top, "For two people."), "/posts/"+post.String()

	must(f.Operator.MovePost(f.ctx, post, "open"))
	must(f.ann.EditPost(f.ctx, post, "*", "Tents", "Which one is the lightest?"))
	f.contains(f.expect("ann: A moderator moved your topic to the site The open · Tents")[0].Text, link)
	f.notices(f.ann, "moved")
	f.contains(f.get(f.ann, "/api/users/me/notices"), `"space":"open"`)
	f.notices(f.bob)

	must(f.Operator.MovePost(f.ctx, post, "vault"))
	mails := f.expect("ann: A moderator moved your topic to a private site · Tents")
	must(f.Operator.EditPost(f.ctx, post, "*", "Secret title", "Secret text"))
	mails = append(mails, f.expect("ann: A moderator edited your post")...)
	must(f.Operator.EditComment(f.ctx, post, comment, "*", "Secret comment"))
	mails = append(mails, f.expect("ann: A moderator edited your comment")...)
	f.notices(f.ann, "edited", "edited", "moved")
	seen := map[string]string{"emails": mails[0].Text + mails[1].Text + mails[2].Text}
	for _, path := range []string{"/dashboard", "/dashboard/notices", "/dashboard/posts", "/dashboard/comments",
		"/api/users/me/notices", "/api/users/me/posts", "/api/users/me/comments", "/api/users/me/export",
		link + "/delete", link + "/comments/" + comment.String() + "/delete"} {
		seen[path] = f.get(f.ann, path)
		if !strings.Contains(seen[path], "Tents") && !strings.Contains(seen[path], "For two people.") {
			t.Errorf("%s lacks the author's own words", path)
		}
	}
	for where, text := range seen {
		for _, hidden := range []string{"Secret", "vault", link + `"`, link + "?", link + "\n"} {
			if strings.Contains(text, hidden) {
				t.Errorf("%s has %q", where, hidden)
			}
		}
	}
	f.contains(seen["/dashboard"], "In a private area that you cannot read")
	f.contains(seen["/api/users/me/posts"], `"inaccessible":true`)

	must(f.Operator.MovePost(f.ctx, post, "-"))
	f.expect("ann: A moderator moved your topic to the main forum · Secret title")
	must(f.ann.DeletePost(f.ctx, post, "*"))
	f.notices(f.ann, "edited")
}

func TestApprovalEmailNamesARemovedThread(t *testing.T) {
	t.Parallel()
	f := newForum(t)
	must(f.bob.CreateComment(f.ctx, "", f.post, top, "There is more about it at bit.ly/abc"))
	held := must(f.Operator.Tickets(f.ctx, client.TicketFilter{State: domain.TicketOpen}, client.Page{})).Items[0]
	must(f.Operator.RemovePost(f.ctx, f.post, "*", "Off topic"))
	f.expect("ann: Your post was removed")
	must(f.Operator.Decide(f.ctx, held.ID, "*", "approve", ""))
	f.contains(f.expect("bob: Your comment was approved, but its topic was removed")[0].Text, "/dashboard/notices")
}

func TestTextForPeopleKeepsItsMeaning(t *testing.T) {
	t.Parallel()
	f := newForum(t)
	const text = `It is ~~not~~ canceled.\n\n| Ann | Bob |\n|-|-|\n| | yes |`
	f.Do(t, f.bob.Token(), "POST", "/api/posts/"+f.post.String()+"/comments", `{"format":"markdown","text":"`+text+`"}`)
	f.contains(f.expect("ann: Bob replied to you · Bicycles")[0].Text, "~~not~~", "> | | yes |")
	f.contains(f.notices(f.ann, "reply")[0].Excerpt, "~~not~~", "| | yes |")
	for _, path := range []string{"/dashboard/notices", "/u/bob", "/search?q=yes"} {
		f.contains(f.get(f.ann, path), "~~not~~")
	}
	made := f.Do(t, f.bob.Token(), "POST", "/api/posts", `{"format":"markdown","title":"A day","body":"`+text+`"}`)
	f.contains(f.get(member{}, strings.TrimPrefix(made.Header.Get("Location"), "/api")),
		`content="It is ~~not~~ canceled. | Ann | Bob | | | yes |"`)
}
