package accounts_test

import (
	"strings"
	"testing"
	"time"

	"ticketing/domain"
)

func TestMentionsStayWithTheirAccount(t *testing.T) {
	t.Parallel()
	f := newForum(t)
	cy, page := f.member("Cy"), "/posts/"+f.post.String()
	rename := func(m member, handle string) {
		must(m.SetHandle(f.ctx, handle))
		f.wantUser(m, func(u domain.User) bool { return u.Handle == handle })
	}
	id := f.comment(f.ann, f.post, top, "Ask ＠Bob/@cy.")
	f.expect("bob: Ann mentioned you · Bicycles", "cy: Ann mentioned you · Bicycles")
	f.contains(f.get(member{}, page), `href="/u/Bob">＠Bob</a>`)

	// Format 6 stored only the accounts.
	legacy := domain.NewID(f.post.Slot(), f.now(), 1)
	must(f.Node.Services().Comments.CreateComment(f.ctx, domain.CreateComment{ID: legacy, Post: f.post,
		Text: "Hello @cy and @bOb", Author: domain.Author{ID: f.ann.id, Name: "Ann"},
		Mentions: &domain.Mentions{List: []domain.Mention{{User: cy.id}, {User: f.bob.id}}}}))
	f.wantStatus(f.post, legacy, domain.Approved)
	f.expect("bob: Ann mentioned you · Bicycles", "cy: Ann mentioned you · Bicycles")
	rename(f.bob, "robert")
	f.contains(f.get(member{}, page), `href="/u/robert">＠Bob</a>`, `href="/u/robert">@bOb</a>`)

	f.skipped.Add(int64(domain.HandleHold + time.Hour))
	dee := f.member("Dee")
	rename(dee, "bob")
	must(0, f.ann.SignIn(f.ctx, f.ann.email, password))
	f.edit(f.ann, id, "Please ask ＠Bob/@cy.")
	f.contains(f.get(member{}, page), `Please ask <a class="mention" href="/u/robert">`)
	f.notices(dee)

	must(0, cy.SignIn(f.ctx, cy.email, password))
	must(0, cy.RemoveMe(f.ctx, password))
	f.wantUser(cy, func(u domain.User) bool { return u.Removed })
	f.equal("a link to a deleted account", strings.Contains(f.get(member{}, page), `href="/u/cy"`), false)
}
