package rules_test

import (
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/testserver"
)

// A moderator's Rules page names the rules that operators manage, with their state in the space.
func TestModeratorSeesOtherRules(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"), largeCache)
	must(s.Operator.ChangeSpace(s.Ctx, "chess", domain.SpaceChange{Without: &[]string{"toxicity"}}))

	mo := s.MemberOf("Mo", "moderator", "chess")
	s.Get(mo.Token(), "/moderation/rules?space=chess").
		WantText(200, "Managed by operators", "Spam filter On, inherited from the server", "Toxicity Off on this site")

	gil := s.MemberOf("Gil", "moderator", "golf")
	s.Get(gil.Token(), "/moderation/rules?space=golf").WantText(200, "Toxicity On, inherited from the server")
}
