package moderation_test

import (
	"testing"

	"ticketing/domain"
)

// A moderator's Rules page names the rules that operators manage, with their state in the space.
func TestModeratorSeesOtherRules(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	must(s.Operator.ChangeSpace(s.ctx, "chess", domain.SpaceChange{Without: &[]string{"toxicity"}}))
	s.open(s.user("Mo", "chess", "moderator"), "/moderation/rules?space=chess").expect(200,
		"Managed by operators", "Spam filter On, inherited from the server", "Toxicity Off on this site")
	s.open(s.user("Gil", "golf", "moderator"), "/moderation/rules?space=golf").expect(200,
		"Toxicity On, inherited from the server")
}
