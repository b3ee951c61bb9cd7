package spaces_test

import (
	"net/url"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
)

// lacks checks that no response to a person has any of some strings.
func (s *site) lacks(p person, paths []string, hidden ...string) {
	s.t.Helper()
	for _, path := range paths {
		text := s.page(p.Token(), path)
		for _, h := range hidden {
			if i := strings.Index(text, h); i >= 0 {
				s.t.Errorf("%s has %q: %s", path, h, text[max(0, i-80):min(len(text), i+80)])
			}
		}
	}
}

// ownPaths returns the routes and pages that show a person's own content and tickets.
func (s *site) ownPaths(p person) []string {
	paths := []string{"/dashboard", "/dashboard/notices", "/dashboard/posts", "/dashboard/comments", "/tickets",
		"/account/standing", "/api/tickets", "/api/strikes", "/api/users/me/notices", "/api/users/me/posts",
		"/api/users/me/comments", "/api/users/me/sanctions", "/api/users/me/export"}
	for _, t := range must(p.Tickets(s.ctx, client.TicketFilter{}, client.Page{})).Items {
		paths = append(paths, "/tickets/"+t.ID.String(), "/api/tickets/"+t.ID.String())
	}
	return paths
}

func TestOutsiderAppeals(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada, bob, moe := s.person("ada", ""), s.person("bob", ""), s.person("moe", "moderator", "golf")
	post := s.post(ada, "", "A quiet opening")
	comment := s.comment(bob, post.ID, "Oak is best.")
	b := s.embedding("", domain.GuestsAllowed)
	guest, _ := b.Tokens("guestName", "Gil")
	guests := s.responds("comment", b.Fetch(guest, "POST", commentsOf(post), `{"text":"Pine is cheap."}`), 201).Field("id")
	must(s.Operator.MovePost(s.ctx, post.ID, "golf"))
	must(s.Operator.RemoveComment(s.ctx, post.ID, comment.ID, "*", "Rude"))
	must(s.Operator.RemoveComment(s.ctx, post.ID, must(domain.ParseID(guests)), "*", "Rude"))

	form := url.Values{"post": {post.ID.String()}, "comment": {comment.ID.String()}}
	s.expect(bob.Token(), "GET", "/dashboard/comments", "", 200, "/appeal?post=")
	s.expect(bob.Token(), "GET", "/appeal?"+form.Encode(), "", 200, "Oak is best.", `href="/dashboard/comments">Cancel`)
	s.expect(bob.Token(), "GET", "/report?"+form.Encode(), "", 404)
	s.expect(ada.Token(), "GET", "/appeal?"+form.Encode(), "", 404)
	s.expect(ada.Token(), "POST", "/api/tickets", `{"kind":"appeal","commentId":"`+guests+`","text":"Why?"}`, 404)
	form.Set("text", "It is polite.")
	page, _, _ := strings.Cut(s.redirect(bob.Token(), "/appeal", form), "?")
	appeal := s.ticket(func(t client.Ticket) bool { return t.Subject == comment.ID })
	s.equal("the appeal", []string{page, appeal.Space}, []string{"/tickets/" + appeal.ID.String(), "golf"})
	s.expect(moe.Token(), "POST", "/api"+page+"/notes", `{"text":"Which oak?","visible":true}`, 200)
	s.expect(bob.Token(), "POST", "/api"+page+"/notes", `{"text":"White oak."}`, 200)
	must(moe.Decide(s.ctx, appeal.ID, "*", "approve", ""))
	s.expect(bob.Token(), "GET", page, "", 200, "Oak is best.", "Which oak?", "The comment was approved.")
	s.expect(bob.Token(), "GET", "/api/users/me/notices", "", 200, `"kind":"approved"`)

	made := b.Fetch(guest, "POST", "/api/tickets", `{"kind":"appeal","commentId":"`+guests+`","text":"Why?"}`)
	s.equal("the space in a guest's appeal", strings.Contains(s.responds("appeal", made, 201).Body, "golf"), false)
	must(s.Operator.RemovePost(s.ctx, post.ID, "*", "Off topic"))
	s.expect(ada.Token(), "POST", "/api/tickets", `{"kind":"appeal","postId":"`+post.ID.String()+`","text":"Why?"}`, 201)
	s.equal("the space's appeals",
		len(must(moe.Tickets(s.ctx, client.TicketFilter{State: domain.TicketOpen}, client.Page{})).Items), 2)
}

func TestOutsiderSeesOnlyTheirOwnWords(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada, bob := s.person("ada", "member", "golf"), s.person("bob", "")
	post := s.post(ada, "", "A quiet opening")
	removed, held := s.comment(bob, post.ID, "Oak is best."), s.comment(bob, post.ID, shortened)
	report := must(bob.Report(s.ctx, domain.KindPost, post.ID, "Dull"))
	must(s.Operator.MovePost(s.ctx, post.ID, "golf"))
	must(s.as(s.Operator.Token(), "golf").PutPolicy(s.ctx, "manners", client.NewPolicy{Name: "Bad manners."}))
	must(s.Operator.RemoveComment(s.ctx, post.ID, removed.ID, "*", "Bad manners."))
	must(s.Operator.EditComment(s.ctx, post.ID, held.ID, "*", "Secret comment"))
	must(ada.EditPost(s.ctx, post.ID, "*", "Secret title", "Secret text"))
	must(s.Operator.SetSpaceMember(s.ctx, "golf", client.NewSpaceMember{ID: bob.id, Role: "member"}))
	mute := must(s.Operator.CreateSanction(s.ctx, "golf", client.NewSanction{User: bob.id, Kind: "mute", Reason: "Rude"}))
	s.expect(bob.Token(), "POST", "/api/sanctions/"+mute.ID.String()+"/appeal", `{"text":"Sorry."}`, 201, "golf")
	s.expect(bob.Token(), "GET", "/statements/"+removed.ID.String(), "", 200, "The golf club", "View the content")
	s.expect(s.Operator.Token(), "POST", "/api/tickets/"+report.ID.String()+"/decide", `{"outcome":"answered"}`, 200)
	must(0, s.Operator.RemoveSpaceMember(s.ctx, "golf", bob.id))

	paths := s.ownPaths(bob)
	for _, path := range []string{"/statements/" + removed.ID.String(), "/statements/" + mute.ID.String(),
		"/sanctions/" + mute.ID.String()} {
		paths = append(paths, path, "/api"+path)
	}
	s.lacks(bob, paths, "golf", "Secret", "/posts/"+post.ID.String()+`"`, "/posts/"+post.ID.String()+"?")
	s.expect(bob.Token(), "GET", "/api/tickets", "", 200, shortened)
	s.expect(bob.Token(), "GET", "/api/strikes", "", 200, "Bad manners.")
	s.expect(bob.Token(), "GET", "/sanctions/"+mute.ID.String(), "", 200, "A private site")
	s.expect(bob.Token(), "GET", "/tickets/"+report.ID.String(), "", 200, "The post is not available to you.")
	must(ada.DeletePost(s.ctx, post.ID, "*"))
	s.expect(bob.Token(), "GET", "/tickets/"+report.ID.String(), "", 200, "The post no longer exists.")
}

func TestCommentsOfADeletedThread(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada, bob, rae := s.person("ada", ""), s.person("bob", ""), s.person("rae", "")
	post := s.post(ada, "", "A quiet opening")
	s.comment(bob, post.ID, shortened)
	removed := s.comment(bob, post.ID, "Sand is better.")
	report := must(rae.Report(s.ctx, domain.KindComment, s.comment(bob, post.ID, "Nice gravel.").ID, "Dull"))
	must(s.Operator.RemoveComment(s.ctx, post.ID, removed.ID, "*", "Rude"))
	must(ada.DeletePost(s.ctx, post.ID, "*"))

	link := "/posts/" + post.ID.String()
	s.lacks(rae, s.ownPaths(rae), "gravel", link)
	s.lacks(ada, s.ownPaths(ada), "gravel", link)
	s.lacks(bob, []string{"/dashboard", "/dashboard/notices", "/dashboard/comments", "/statements/" + removed.ID.String()},
		"badge held", "is held", "will see this", link, "/appeal?")
	s.lacks(bob, []string{"/dashboard/comments?status=held", "/api/users/me/comments?status=held"}, shortened)
	s.expect(bob.Token(), "GET", "/dashboard", "", 200, "The topic was deleted.")
	for _, path := range []string{"comments", "notices", "export"} {
		s.expect(bob.Token(), "GET", "/api/users/me/"+path, "", 200, shortened, `"threadStatus":"deleted"`)
	}
	s.expect(rae.Token(), "GET", "/tickets/"+report.ID.String(), "", 200, "The comment no longer exists.")
	appeal := `{"kind":"appeal","commentId":"` + removed.ID.String() + `","text":"Why?"}`
	s.expect(bob.Token(), "POST", "/api/tickets", appeal, 404)
}

func TestCommentsOfARemovedThread(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada, bob, rae := s.person("ada", ""), s.person("bob", ""), s.person("rae", "")
	post := s.post(ada, "", "A quiet opening")
	s.comment(bob, post.ID, shortened)
	held := s.openTickets()[0].ID
	must(rae.Report(s.ctx, domain.KindComment, s.comment(bob, post.ID, "Nice gravel.").ID, "Dull"))
	must(s.Operator.RemovePost(s.ctx, post.ID, "*", "Off topic"))

	s.expect(s.Operator.Token(), "GET", "/queue", "", 200, "The topic was removed.")
	s.expect(s.Operator.Token(), "GET", "/queue/"+held.String(), "", 200, "even if it is approved")
	s.expect(s.Operator.Token(), "GET", "/api/tickets/"+held.String(), "", 200, `"threadStatus":"removed"`)
	must(s.Operator.Decide(s.ctx, held, "*", "approve", ""))
	s.expect(bob.Token(), "GET", "/dashboard/notices", "", 200, "Your comment was approved, but its topic was removed")
	s.expect(bob.Token(), "GET", "/tickets/"+held.String(), "", 200, "The topic was removed.")
	s.lacks(bob, s.ownPaths(bob), "/posts/"+post.ID.String())
	s.lacks(rae, s.ownPaths(rae), "gravel")

	s.expect(ada.Token(), "POST", "/api/tickets", `{"kind":"appeal","postId":"`+post.ID.String()+`","text":"Why?"}`, 201)
	appeal := s.ticket(func(t client.Ticket) bool { return t.Subject == post.ID })
	must(s.Operator.Decide(s.ctx, appeal.ID, "*", "approve", ""))
	s.expect(bob.Token(), "GET", "/dashboard/notices", "", 200, "Your comment was published")
}
