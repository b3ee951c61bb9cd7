package gateway

import (
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/assert"
)

// During a rolling upgrade, users are told that a feature is unavailable, and operators how to finish the upgrade.
func TestWhileUpdating(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	op, owner := s.signedIn("op", domain.RoleOperator), s.signedIn("owner", 0)
	op.do("POST", "/api/spaces", `{"slug":"chess","name":"Chess"}`).want(201)
	op.do("POST", "/api/spaces/chess/members", `{"email":"owner@example.org","role":"operator"}`).want(200)
	s.g.RoleChanged(owner.user)
	s.state.oldFormat.Store(true)

	const rotate = "/api/apps/" + exampleUser + "/rotate"
	detail := owner.do("POST", rotate, "").want(409).str("detail")
	assert.Contains(t, "the error for a space's operator", detail, "being updated")
	assert.Lacks(t, "the error for a space's operator", detail, "format")
	op.do("POST", rotate, "").want(409).contains("ticketing cluster upgrade")
	op.do("GET", "/people/"+owner.user.String(), "").want(200)

	s.state.oldFormat.Store(false)
	op.do("POST", rotate, "").want(404)
}
