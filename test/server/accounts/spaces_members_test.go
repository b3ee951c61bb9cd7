package accounts_test

import (
	"testing"

	"ticketing/client"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// Deleting an account ends its memberships. A refused attempt keeps them.
func TestRemovedAccountLeaves(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	ada := s.MemberOf("ada", "operator", "chess", "golf")
	s.MemberOf("bob", "member", "chess")
	count := func(space string) int { return len(must(s.Operator.SpaceMembers(s.Ctx, space, client.Page{})).Items) }

	assert.Equal(t, "a wrong password is refused", ada.RemoveMe(s.Ctx, "another passphrase") != nil, true)
	assert.Equal(t, "members before", []int{count("chess"), count("golf")}, []int{2, 1})
	must(0, ada.RemoveMe(s.Ctx, testserver.Password))
	assert.Equal(t, "members after", []int{count("chess"), count("golf")}, []int{1, 0})
}
