package spaces_test

import (
	"testing"

	"ticketing/client"
	"ticketing/domain"
)

const neutralReason = "A moderator reviews your content before it is published."

func (s *site) hold(mode domain.HoldMode) {
	s.equal("the mode", must(s.Operator.ChangeSite(s.ctx, must(s.Operator.Site(s.ctx)).Version,
		client.SiteChange{Hold: &mode})).Hold, mode)
}

func TestHoldFirstComments(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	op := s.Operator.Token()
	ada := s.person("ada", "member", "chess")
	s.equal("the default", must(s.Operator.Site(s.ctx)).Hold, domain.HoldSuspicious)
	s.hold(domain.HoldFirst)

	topic := s.post(s.soleOwner(), "", "Welcome to the garden")
	s.equal("staff", topic.Status, domain.Approved)
	s.equal("another site", s.post(ada, "chess", "Openings for beginners").Status, domain.Approved)
	s.expect(ada.Token(), "POST", "/account/profile", "name=ada&bio=I+grow+beans", 303)
	s.equal("tickets about a bio", len(s.openTickets()), 0)

	first := s.comment(ada, topic.ID, "Glad to be here")
	second := s.post(ada, "", "When do you sow beans?")
	s.equal("the first reason", first.Reason, neutralReason)
	s.equal("before the first approval", second.Reason, neutralReason)
	s.contains("a real reason", s.comment(ada, topic.ID, "You are a fucking moron").Reason, "insulting")

	d := s.lastDecision(second)
	s.equal("a rule objects", d.StoppedByRules(), false)
	s.equal("cites no policy", d.Policy.IsZero(), true)
	s.pageShows(op, "en", "/queue/"+s.ticketAbout(second).ID.String(), "your choice under",
		"Pre-moderation of first comments")

	ticket := s.ticketAbout(second).ID
	must(s.Operator.Decide(s.ctx, ticket, "*", "approve", ""))
	s.sendAnyVersion(op, "POST", "/api/tickets/"+ticket.String()+"/undo", map[string]any{})
	third := s.comment(ada, topic.ID, "Is anybody there?")
	s.equal("after an undo", third.Reason, neutralReason)
	s.approveHeld(third)
	third = must(s.Operator.Comment(s.ctx, topic.ID, third.ID))
	must(s.Operator.RemoveComment(s.ctx, topic.ID, third.ID, third.ETag, "Off topic."))
	s.equal("after a removal", s.comment(ada, topic.ID, "Sorry about that").Reason, neutralReason)

	s.approveHeld(first)
	s.equal("after an approval", s.comment(ada, topic.ID, "Thanks for the welcome").Status, domain.Approved)
	s.equal("an edit", s.rewriteComment(ada.Token(), first, "Very glad to be here").Status, domain.Approved)

	s.hold(domain.HoldAll)
	s.equal("a regular", s.comment(ada, topic.ID, "The peas are up").Reason, neutralReason)
	s.equal("an edit of all", s.rewriteComment(ada.Token(), first, "So glad to be here").Status, domain.Held)
	s.hold(domain.HoldSuspicious)
	s.equal("afterward", s.comment(ada, topic.ID, "Rain at last").Status, domain.Approved)
	s.replays(d.ID)
}

func TestHoldModeFollowsTheRules(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	op := s.Operator.Token()
	s.setRules("", `{"name":"No golf","action":"reject","when":{"field":"text","op":"containsWord","value":"bunker"}}`)
	s.hold(domain.HoldAll)
	ada := s.person("ada", "member")
	s.equal("another rule", s.post(ada, "", "Mind the bunker").Status, domain.Rejected)
	s.equal("for members", must(ada.Site(s.ctx)).Hold, domain.HoldAll)

	s.expect(op, "POST", "/moderation/rules", "do=off&name=Pre-moderation+of+all+comments", 303)
	s.equal("after the builder's switch", must(s.Operator.Site(s.ctx)).Hold, domain.HoldSuspicious)

	s.expect(op, "PATCH", "/api/site", `{"name":"Renamed","hold":"some"}`, 400, "suspicious, first or all")
	s.expect(op, "PATCH", "/api/site", `{"purpose":"none","hold":"all"}`, 400)
	after := must(s.Operator.Site(s.ctx))
	s.equal("a refused request changes something", after.Name == "Renamed" || after.Hold == domain.HoldAll, false)
}
