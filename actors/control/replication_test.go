package control_test

import (
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/assert"
)

func TestReplicationOnlyRises(t *testing.T) {
	c, _ := founded(t, 1, posts)
	raise := func(to int) error {
		return c.RaiseReplication(t.Context(), domain.RaiseReplication{By: operator, Replication: to})
	}
	before := mapOf(t, c).Version

	moderator := domain.Principal{Roles: domain.RoleUser | domain.RoleModerator}
	err := c.RaiseReplication(t.Context(), domain.RaiseReplication{By: moderator, Replication: 5})
	refused(t, err, domain.Forbidden, "operator")
	for _, invalid := range []int{-1, 0, 2, 4, 7} {
		assert.Equal(t, "an invalid number", domain.KindOf(raise(invalid)), domain.Invalid)
	}

	for _, to := range []int{1, 3, 5, 5} {
		must(t, raise(to))
		assert.Equal(t, "the replication factor", mapOf(t, c).Replication, to)
	}
	refused(t, raise(3), domain.Conflict, "is 5, and cannot be lowered")
	assert.Equal(t, "changes of the map", mapOf(t, c).Version-before, 2)
}

func TestRemovalMustAcceptALoss(t *testing.T) {
	c, _ := founded(t, 3, posts)
	_, err := c.Join(t.Context(), joining("n2", "token"))
	must(t, err)

	for _, to := range []domain.MemberState{domain.MemberLeaving, domain.MemberRemoved} {
		removal := domain.SetMember{By: operator, Node: "n2", State: to, Loss: "It has images."}
		refused(t, c.SetMember(t.Context(), removal), domain.Conflict, "It has images. To remove the node anyway")
		removal.AcceptLoss = true
		must(t, c.SetMember(t.Context(), removal))
		m := mapOf(t, c)
		assert.Equal(t, "the state", m.Member("n2").State, to)
	}
}

func TestOnlyCopyOfAShardIsNeverGivenUp(t *testing.T) {
	c, _ := founded(t, 3, posts)
	_, err := c.Join(t.Context(), joining("n2", "token"))
	must(t, err)

	removal := domain.SetMember{By: operator, Node: "n1", State: domain.MemberRemoved, AcceptLoss: true}
	refused(t, c.SetMember(t.Context(), removal), domain.Conflict, "holds the only copy of")
}
