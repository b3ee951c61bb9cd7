package review_test

import (
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

const reportedVersion = "show the reported version"

func TestTicketShowsTheReportedBio(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess")) // without a space, reports skip the visibility check
	ann := s.Member("ann")
	bob := s.Member("bob")
	cid := s.Member("cid")
	operator := s.Operator.Token()

	s.Post(ann, domain.FirstSpace, "Hello")
	report := func(by testserver.Member) string {
		return s.Do(by.Token(), "POST", "/api/users/"+ann.ID.String()+"/report", `{"text":"The bio."}`).Field("ticket")
	}

	must(ann.SetBio(s.Ctx, "Bob lives at the mill."))
	ticket := report(bob)
	versions := func(texts ...string) int {
		return strings.Count(s.Get(operator, "/queue/"+ticket).Want(200, texts...).Body, reportedVersion)
	}

	report(cid)
	assert.Equal(t, "an unchanged bio", versions("the mill"), 0)
	must(ann.SetBio(s.Ctx, "Cid owes me a bicycle."))
	assert.Equal(t, "a changed bio", versions("the mill", "a bicycle"), 1)
	report(cid)
	must(ann.SetBio(s.Ctx, ""))
	assert.Equal(t, "an emptied bio", versions("the mill", "a bicycle"), 2)
	s.Get(cid.Token(), "/tickets/"+ticket).Want(200).Lacks("the mill")

	must(0, ann.RemoveMe(s.Ctx, testserver.Password))
	assert.Equal(t, "a deleted account", versions(), 0)
}

func TestTicketShowsTheReportedTags(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ada := s.Member("ada")
	bob := s.Member("bob")
	operator := s.Operator.Token()

	post := must(ada.CreatePost(s.Ctx, "", "The shed", "It needs paint.", client.WithTags("unsorted")))
	listed := must(s.Operator.Feed(s.Ctx, client.Page{IDs: []domain.ID{post.ID}})).Items
	if len(listed) != 1 || listed[0].Version <= post.Version {
		t.Fatalf("the feed has %+v, want the decided revision", listed)
	}

	must(s.Operator.SetTags(s.Ctx, post.ID, "*", "bob-owes-money"))
	s.Do(bob.Token(), "POST", "/report", "post="+post.ID.String()+"&text=The+tag.").WantRedirect()
	path := reviewPathOf(s.TicketAbout(post.ID))
	s.Get(operator, path).Want(200).Lacks(reportedVersion)

	must(s.Operator.SetTags(s.Ctx, post.ID, "*", "garden"))
	s.Get(operator, path).Want(200, reportedVersion, "<bdi>bob-owes-money</bdi>", "<bdi>garden</bdi>")
	must(ada.EditPost(s.Ctx, post.ID, "*", "The shed", "It needs a roof."))
	s.Get(operator, path).Want(200, "<bdi>bob-owes-money</bdi>", "It needs paint.", "It needs a roof.")
}
