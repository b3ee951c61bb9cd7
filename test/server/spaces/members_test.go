package spaces_test

import (
	"testing"

	"ticketing/client"
)

// Who removes their account is in no list of members any more; an attempt that is refused costs them no place.
func TestRemovedAccountLeaves(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada, _ := s.person("ada", "operator", "chess", "golf"), s.person("bob", "member", "chess")
	count := func(space string) int { return len(must(s.Operator.SpaceMembers(s.ctx, space, client.Page{})).Items) }

	s.equal("a wrong password is refused", ada.RemoveMe(s.ctx, "another passphrase") != nil, true)
	s.equal("members before", []int{count("chess"), count("golf")}, []int{2, 1})
	must(0, ada.RemoveMe(s.ctx, password))
	s.equal("members after", []int{count("chess"), count("golf")}, []int{1, 0})
}
