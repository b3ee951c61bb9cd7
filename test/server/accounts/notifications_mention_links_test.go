package accounts_test

import (
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/test/testutil/testserver"
)

func TestMentionsStayWithTheirAccount(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)
	cy := s.Verify(s.Member("Cy"))
	page := "/posts/" + f.post.String()
	rename := func(m testserver.Member, handle string) {
		must(m.SetHandle(s.Ctx, handle))
		wantUser(s, m, func(u domain.User) bool { return u.Handle == handle })
	}

	comment := wantApproved(t, s.Comment(f.ann, f.post, "Ask ＠Bob/@cy."))
	f.wantEmails("bob: Ann mentioned you · Bicycles", "cy: Ann mentioned you · Bicycles")
	s.Get("", page).Want(200, `href="/u/Bob">＠Bob</a>`)

	// Format 6 stored only the accounts.
	legacy := domain.NewID(f.post.Slot(), s.Now(), 1)
	must(s.Node.Services().Comments.CreateComment(s.Ctx, domain.CreateComment{
		ID:       legacy,
		Post:     f.post,
		Text:     "Hello @cy and @bOb",
		Author:   domain.Author{ID: f.ann.ID, Name: "Ann"},
		Mentions: &domain.Mentions{List: []domain.Mention{{User: cy.ID}, {User: f.bob.ID}}},
	}))
	s.WantListedStatus(f.post, legacy, domain.Approved)
	f.wantEmails("bob: Ann mentioned you · Bicycles", "cy: Ann mentioned you · Bicycles")

	rename(f.bob, "robert")
	s.Get("", page).Want(200, `href="/u/robert">＠Bob</a>`, `href="/u/robert">@bOb</a>`)

	s.Advance(domain.HandleHold + time.Hour)
	dee := s.Verify(s.Member("Dee"))
	rename(dee, "bob")
	s.RenewSessions(f.ann, cy)
	s.EditComment(f.ann, comment, "Please ask ＠Bob/@cy.")
	s.WantListedStatus(f.post, comment.ID, domain.Approved)
	s.Get("", page).Want(200, `Please ask <a class="mention" href="/u/robert">`)
	wantNotifications(s, dee)

	must(0, cy.RemoveMe(s.Ctx, testserver.Password))
	wantUser(s, cy, func(u domain.User) bool { return u.Removed })
	s.Get("", page).Want(200).Lacks(`href="/u/cy"`)
}
