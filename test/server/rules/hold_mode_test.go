package rules_test

import (
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

const neutralReason = "A moderator reviews your content before it is published."

func setHoldMode(s *testserver.Site, mode domain.HoldMode) {
	s.T.Helper()
	version := must(s.Operator.Site(s.Ctx)).Version
	changed := must(s.Operator.ChangeSite(s.Ctx, version, client.SiteChange{Hold: &mode}))
	assert.Equal(s.T, "the mode", changed.Hold, mode)
}

func TestHoldFirstComments(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	op := s.Operator.Token()
	ada := s.MemberOf("ada", "member", "chess")
	assert.Equal(t, "the default", must(s.Operator.Site(s.Ctx)).Hold, domain.HoldSuspicious)
	setHoldMode(s, domain.HoldFirst)

	topic := s.Post(s.Owner(), "", "Welcome to the garden")
	assert.Equal(t, "staff", topic.Status, domain.Approved)
	assert.Equal(t, "another site", s.Post(ada, "chess", "Openings for beginners").Status, domain.Approved)
	s.Do(ada.Token(), "POST", "/account/profile", "name=ada&bio=I+grow+beans").WantRedirect()
	assert.Equal(t, "tickets about a bio", len(s.OpenTickets()), 0)

	first := s.Comment(ada, topic.ID, "Glad to be here")
	second := s.Post(ada, "", "When do you sow beans?")
	assert.Equal(t, "the first reason", first.Reason, neutralReason)
	assert.Equal(t, "before the first approval", second.Reason, neutralReason)
	assert.Contains(t, "a real reason", s.Comment(ada, topic.ID, "You are a fucking moron").Reason, "insulting")

	d := s.LastDecision(second.ID)
	assert.Equal(t, "a rule objects", d.StoppedByRules(), false)
	assert.Equal(t, "cites no policy", d.Policy.IsZero(), true)
	s.Get(op, "/queue/"+s.TicketAbout(second.ID).ID.String()).
		Want(200, "Pre-moderation of first comments").Lacks(`class="reason cause"`)

	ticket := s.TicketAbout(second.ID).ID
	must(s.Operator.Decide(s.Ctx, ticket, "*", "approve", ""))
	s.Do(op, "POST", "/api/tickets/"+ticket.String()+"/undo", "{}", "If-Match", "*").WantSuccess()
	third := s.Comment(ada, topic.ID, "Is anybody there?")
	assert.Equal(t, "after an undo", third.Reason, neutralReason)
	s.Decide(third.ID, "approve", "")
	third = must(s.Operator.Comment(s.Ctx, topic.ID, third.ID))
	must(s.Operator.RemoveComment(s.Ctx, topic.ID, third.ID, third.ETag, "Off topic."))
	assert.Equal(t, "after a removal", s.Comment(ada, topic.ID, "Sorry about that").Reason, neutralReason)

	s.Decide(first.ID, "approve", "")
	assert.Equal(t, "after an approval", s.Comment(ada, topic.ID, "Thanks for the welcome").Status, domain.Approved)
	assert.Equal(t, "an edit", s.EditComment(ada, first, "Very glad to be here").Status, domain.Approved)

	setHoldMode(s, domain.HoldAll)
	assert.Equal(t, "a regular", s.Comment(ada, topic.ID, "The peas are up").Reason, neutralReason)
	assert.Equal(t, "an edit of all", s.EditComment(ada, first, "So glad to be here").Status, domain.Held)
	setHoldMode(s, domain.HoldSuspicious)
	assert.Equal(t, "afterward", s.Comment(ada, topic.ID, "Rain at last").Status, domain.Approved)
	s.WantSameReplay(d.ID)
}

func TestHoldModeFollowsTheRules(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	op := s.Operator.Token()
	s.SetRules("", `{"name":"No golf","action":"reject","when":{"field":"text","op":"containsWord","value":"bunker"}}`)
	setHoldMode(s, domain.HoldAll)
	ada := s.Member("ada")
	assert.Equal(t, "another rule", s.Post(ada, "", "Mind the bunker").Status, domain.Rejected)
	assert.Equal(t, "for members", must(ada.Site(s.Ctx)).Hold, domain.HoldAll)

	s.Do(op, "POST", "/moderation/rules", "do=off&name=Pre-moderation+of+all+comments").WantRedirect()
	assert.Equal(t, "after the builder's switch", must(s.Operator.Site(s.Ctx)).Hold, domain.HoldSuspicious)

	s.Do(op, "PATCH", "/api/site", `{"name":"Renamed","hold":"some"}`).Want(400, "suspicious, first or all")
	s.Do(op, "PATCH", "/api/site", `{"purpose":"none","hold":"all"}`).Want(400)
	after := must(s.Operator.Site(s.Ctx))
	assert.Equal(t, "a refused request changed the name", after.Name == "Renamed", false)
	assert.Equal(t, "the mode after a refused request", after.Hold, domain.HoldSuspicious)
}
