package forum_test

import (
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestQuotesSurviveEditsUnderPremoderation(t *testing.T) {
	t.Parallel()
	const typo = "Tomatoes need six hours of sun evry day."
	s := testserver.Start(t)
	version := must(s.Operator.Site(s.Ctx)).Version
	must(s.Operator.ChangeSite(s.Ctx, version, client.SiteChange{Hold: new(domain.HoldAll)}))
	ann := s.Member("Ann")
	bob := s.Member("Bob")
	post := s.Post(s.Owner(), "", "Growing tomatoes").ID

	source := markdownComment(s, ann, post, domain.ID{}, typo)
	s.Decide(source.ID, "approve", "")
	reply := markdownComment(s, bob, post, domain.ID{}, quoteOf(s, bob, source.ID, typo)+"Mine get less.")
	s.Decide(reply.ID, "approve", "")

	s.EditComment(ann, source, "Tomatoes need six hours of sun every day.")
	s.Decide(source.ID, "approve", "")
	s.Get("", commentPath(reply)).Want(200, typo)

	assert.Equal(t, "a suspicious edit only waits", s.EditComment(ann, source, testserver.HeldText).Premoderated, false)
	s.Decide(source.ID, "approve", "")
	s.Get("", commentPath(reply)).Want(200, hiddenQuote)
}
