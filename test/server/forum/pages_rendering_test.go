package forum_test

import (
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

// The main pages render both without content and with it.
func TestEveryPage(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ann := s.Member("ann")
	member := s.SignedInBrowser(ann.Email, testserver.Password)
	op := s.SignedInBrowser(testserver.OperatorEmail, testserver.OperatorPassword)
	renders := func(b *browser.Browser, paths ...string) {
		t.Helper()
		for _, path := range paths {
			b.Get(path).Want(200, "</html>")
		}
	}
	lists := []string{
		"/", "/search", "/new", "/dashboard", "/dashboard/posts", "/dashboard/posts?status=held", "/dashboard/comments",
		"/dashboard/notices", "/account", "/tickets", "/tickets?state=open", "/ask",
	}
	renders(member, lists...)
	renders(op, "/queue", "/queue?kind=report", "/queue?mine=1", "/queue?escalated=1", "/plugins")
	renders(s.Browser(), "/", "/login", "/signup", "/reset", "/reset?token=x", "/verify?token=x", "/search?q=a")

	s.SetRules("", testserver.WordRule("tires", "reject"))
	post := s.Post(ann, "", "A post").ID
	comment := s.Comment(ann, post, "Cheap tires.").ID.String()
	ticket := must(ann.Ask(s.Ctx, "Help!")).ID.String()
	report := must(s.Operator.Report(s.Ctx, domain.KindPost, post, "Look!")).ID.String()
	path := "/posts/" + post.String()
	renders(member, lists...)
	renders(member, path, path+"?reply="+comment, path+"?comment="+comment, path+"/edit", path+"/delete",
		path+"/comments/"+comment+"/edit", path+"/comments/"+comment+"/delete", "/report?post="+post.String(),
		"/appeal?post="+post.String()+"&comment="+comment, "/tickets/"+ticket)
	renders(op, "/queue", "/queue/"+report, "/queue/"+ticket+"?kind=support", "/plugins", "/plugins/links", "/cluster",
		"/decisions", "/decisions?status=rejected&rule=links&before=2026-01-31T12:00")

	for _, path := range []string{"/queue", "/plugins", "/cluster"} {
		member.Get(path).Want(403)
	}
	member.Get("/tickets/" + report).Want(404)
}

// Excerpts have a text's words and link targets, but no Markdown syntax.
func TestExcerptsHaveNoMarks(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ann := s.Member("ann")
	const body = "A **bold** word, and [https://bank.example](https://bad.example)"
	post := s.Do(ann.Token(), "POST", "/api/posts", `{"title":"one","body":"`+body+`","format":"markdown"}`).Want(201)

	s.Get(ann.Token(), "/search?q=bold").Want(200, "A <mark>bold</mark> word", "https://bad.example").Lacks("**")
	for _, path := range []string{"/dashboard/posts", "/api/users/me/export"} {
		s.Get(ann.Token(), path).Want(200, "A bold word", "https://bad.example").Lacks("**")
	}
	s.Get(s.Moderator("mia").Token(), "/report?post="+post.Field("id")).Want(200, "A bold word")
}
