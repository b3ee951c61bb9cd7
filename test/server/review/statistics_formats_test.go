package review_test

import (
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// Statistics are available as a page, as JSON, and as CSV in which a spreadsheet finds no formulas.
func TestStatisticsStory(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ann := s.Member("ann")
	mod := s.MemberWithEmail("=HYPERLINK(1)", "mod@example.org")
	must(s.Operator.SetRoles(s.Ctx, mod.ID, "user", "moderator"))
	noon := s.Now().Truncate(24 * time.Hour).Add(36 * time.Hour)
	s.Advance(noon.Sub(s.Now())) // so that the test stays within one day
	s.RenewSessions(ann, mod)

	s.Post(ann, "", "Hello")
	held := holdComments(s, ann, 5)[0]
	s.Decide(held.Subject, "reject", "No.")
	appeal := must(ann.Appeal(s.Ctx, domain.KindComment, held.Subject, "Look again."))
	must(mod.Decide(s.Ctx, appeal.ID, "*", "approve", ""))

	s.Get(mod.Token(), "/api/statistics?by=day").Want(200, `"appealsWon":1`, `"halfWithin":900`)
	s.Get(mod.Token(), "/api/statistics?by=month").Want(400)
	s.Get(mod.Token(), "/api/statistics?format=xml").Want(400)
	csv := s.Get(mod.Token(), "/api/statistics?by=week&format=moderators.csv").Want(200, `,'=HYPERLINK(1),`)
	assert.Contains(t, "the content type", csv.Header.Get("Content-Type"), "text/csv")
	for _, path := range []string{"/statistics", "/statistics?by=week"} {
		s.Get(mod.Token(), path).Want(200, "1 of 1", "5 comments, 2 posts")
	}
	s.Get(ann.Token(), "/api/statistics").Want(403)
}
