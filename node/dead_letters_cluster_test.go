package node

import (
	"math/rand/v2"
	"testing"

	"ticketing/domain"
	"ticketing/node/rollout"
)

// TestLetters: any node lists the events that shards could not take, wherever they lead, and lets them take one again.
func TestLetters(t *testing.T) {
	t.Parallel()
	nodes := three(t)
	var leader *group
	key := shardKey{"moderation", 1}
	eventually(t, "moderation/1 leads", func() bool {
		for _, n := range nodes {
			if g := n.replicaOf(key); g != nil && g.actor.Leading() {
				leader = g
				return true
			}
		}
		return false
	})
	c := parkedComment(t, nodes, key)

	asked := nodes[0]
	if leader.replica.Status().Leader == asked.name {
		asked = nodes[1]
	}
	letters, err := asked.DeadLetters(t.Context(), 10)
	if err != nil || len(letters) != 1 || letters[0].ID.String() != "moderation.1.comments.0.9000" || letters[0].Subject != c.ID {
		t.Fatalf("%+v, %v", letters, err)
	}
	again := domain.Redeliver{Meta: meta(rand.New(rand.NewPCG(5, 5))), By: rollout.System, Letter: letters[0].ID}
	again.Fresh = false // it is sent twice; a node that has become the leader would not look a fresh command up
	for range 2 {
		if err := asked.Redeliver(t.Context(), again); err != nil {
			t.Error(err)
		}
	}
	ds, err := asked.Services().Moderation.Decisions(t.Context(), c.Author.ID, c.ID)
	if err != nil || len(ds) != 1 || ds[0].Status != domain.Approved {
		t.Errorf("%+v, %v", ds, err)
	}
	if letters, err := asked.DeadLetters(t.Context(), 10); err != nil || len(letters) != 0 {
		t.Errorf("%+v, %v", letters, err)
	}
}
