package accounts_test

import (
	"testing"

	"ticketing/client"
)

// The policy withholds roles from sessions. It must not make their owners look like members to others.
func TestStaffPolicyKeepsTheRankOfSpaceStaff(t *testing.T) {
	s := newServer(t)
	host := s.signUp("host@example.org")
	s.join("club", host)
	must(s.Operator.SetSpaceMember(t.Context(), "club", client.NewSpaceMember{Email: host.email, Role: "operator"}))
	key := must(s.Operator.CreateKey(t.Context(),
		client.NewKey{Name: "Bot", Space: "club", Scopes: []string{"moderate"}})).Key
	s.requireStaffMFA()
	s.do(key, "POST", "/api/spaces/club/sanctions", object{"user": host.id, "kind": "ban", "reason": "No."}).want(403)
}
