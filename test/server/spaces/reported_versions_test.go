package spaces_test

import (
	"strings"
	"testing"

	"ticketing/domain"
)

const reportedVersion = "show the reported version"

func TestTicketShowsTheReportedBio(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann, bob, cid, operator := s.person("ann", ""), s.person("bob", ""), s.person("cid", ""), s.Operator.Token()
	s.post(ann, domain.FirstSpace, "Hello")
	report := func(by person) string {
		return s.Do(t, by.Token(), "POST", "/api/users/"+ann.id.String()+"/report", `{"text":"The bio."}`).Field("ticket")
	}
	must(ann.SetBio(s.ctx, "Bob lives at the mill."))
	ticket := report(bob)
	versions := func(texts ...string) int {
		return strings.Count(s.pageShows(operator, "en", "/queue/"+ticket, texts...), reportedVersion)
	}
	report(cid)
	s.equal("an unchanged bio", versions("the mill"), 0)
	must(ann.SetBio(s.ctx, "Cid owes me a bicycle."))
	s.equal("a changed bio", versions("the mill", "a bicycle"), 1)
	report(cid)
	must(ann.SetBio(s.ctx, ""))
	s.equal("an emptied bio", versions("the mill", "a bicycle"), 2)
	s.equal("the reporter's page", strings.Contains(s.page(cid.Token(), "/tickets/"+ticket), "the mill"), false)

	must(0, ann.RemoveMe(s.ctx, password))
	s.equal("a deleted account", versions(), 0)
}

func TestTicketShowsTheReportedTags(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada, bob, operator := s.person("ada", ""), s.person("bob", ""), s.Operator.Token()
	post := s.decidedPost(must(ada.CreateTaggedPost(s.ctx, "", "The shed", "It needs paint.", "unsorted")))
	must(s.Operator.SetTags(s.ctx, post.ID, "*", "bob-owes-money"))
	s.expect(bob.Token(), "POST", "/report", "post="+post.ID.String()+"&text=The+tag.", 303)
	path := "/queue/" + s.openTicketAbout(s.Operator, post.ID).ID.String()
	s.equal("unchanged tags", strings.Contains(s.page(operator, path), reportedVersion), false)

	must(s.Operator.SetTags(s.ctx, post.ID, "*", "garden"))
	s.pageShows(operator, "en", path, reportedVersion, "<bdi>bob-owes-money</bdi>", "<bdi>garden</bdi>")
	must(ada.EditPost(s.ctx, post.ID, "*", "The shed", "It needs a roof."))
	s.pageShows(operator, "en", path, "<bdi>bob-owes-money</bdi>", "It needs paint.", "It needs a roof.")
}
