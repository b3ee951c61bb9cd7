package review_test

import (
	"net/url"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestUndo(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ann, mia, max := s.Member("ann"), s.Moderator("mia"), s.Moderator("max")
	ticket := holdComments(s, ann, 1)[0]
	undo := "/api/tickets/" + ticket.ID.String() + "/undo"

	s.Do(ann.Token(), "POST", undo, "").Want(403)
	must(mia.Decide(s.Ctx, ticket.ID, "*", "reject", ""))
	s.Do(max.Token(), "POST", undo, "").Want(403, "Only the moderator who made this decision")
	s.Do(mia.Token(), "POST", undo, "", "Idempotency-Key", "key-00000001").Want(200, `"state":"open"`, `"claimedUntil"`)

	// A retry gets the first response.
	must(mia.Decide(s.Ctx, ticket.ID, "*", "reject", ""))
	s.Do(mia.Token(), "POST", undo, "", "Idempotency-Key", "key-00000001").Want(200, `"state":"open"`)

	must(ann.EditComment(s.Ctx, ticket.PostID, ticket.Subject, "*", "Another text."))
	s.Do(mia.Token(), "POST", undo, "").Want(409, "The comment has since been edited or deleted")
}

// The decision of a report applies to the published text, even if that is newer than the report, and can be undone.
func TestUndoReportOfEdited(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ann, bob, mia := s.Member("ann"), s.Member("bob"), s.Moderator("mia")
	comment := s.Comment(ann, s.Post(ann, "", "A title").ID, "You are wrong.")
	report := must(bob.Report(s.Ctx, domain.KindComment, comment.ID, "Rude."))
	s.EditComment(ann, comment, "You are still wrong.")

	for _, outcome := range []string{"answered", "approve", "reject"} {
		must(mia.Decide(s.Ctx, report.ID, "*", outcome, ""))
		must(mia.Undo(s.Ctx, report.ID))
	}

	must(mia.Decide(s.Ctx, report.ID, "*", "reject", ""))
	s.EditComment(ann, comment, "You may be right.")
	s.Decide(comment.ID, "approve", "")
	assert.Equal(t, "the undo after a later edit was published", testserver.StatusOf(mia.Undo(s.Ctx, report.ID)), 409)
}

// The page after a decision offers to undo it without JavaScript, and keeps the queue's filter.
func TestUndoOnPages(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	path := "/queue/" + holdComments(s, s.Member("ann"), 1)[0].ID.String()
	b := s.SignedInBrowser(s.Moderator("mia").Email, testserver.Password)

	decided := b.Submit(b.Get(path+"?kind=held"), path+"/decide?kind=held", url.Values{"outcome": {"approve"}})
	assert.Equal(t, "the undo form", decided.Want(200).Link("/undo"), path+"/undo?kind=held")
	b.Get("/queue").Want(200).Lacks("/undo")
	b.Get(path).Want(200, `action="`+path+"/undo")

	b.DisableRedirects()
	undone := b.Submit(decided, path+"/undo?kind=held", url.Values{})
	assert.Equal(t, "the next page", undone.Want(303).Location(), path+"?kind=held")
	b.Get(path).Want(200, "Your decision was undone").Lacks("/undo")
}
