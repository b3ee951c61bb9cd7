package node

import (
	"testing"

	"ticketing/domain"
	"ticketing/node/rollout"
)

// A space's policies reach every node, stay cached through changes of the site, and survive the loss of a node.
func TestSpacePoliciesAreTheSameEverywhere(t *testing.T) {
	t.Parallel()
	nodes, ctx := three(t), t.Context()
	_, err := nodes[0].spaces.CreateSpace(ctx, domain.CreateSpace{By: rollout.System,
		Space: domain.Space{Slug: "chess", Name: "Chess"}})
	if err != nil {
		t.Fatal(err)
	}
	save := func(on *Node, weight int) {
		t.Helper()
		p := domain.Policy{PolicyRef: domain.PolicyRef{ID: "cheating", Name: "Cheating", Weight: weight}}
		_, err := on.site.ChangePolicies(ctx, domain.ChangePolicies{By: rollout.System, Space: "chess", Put: &p})
		if err != nil {
			t.Fatal(err)
		}
	}
	has := func(n *Node, weight int) bool {
		p := n.site.Site().Policies("chess").Find("cheating")
		return p != nil && p.Weight == weight
	}
	if save(nodes[0], 4); !has(nodes[0], 4) {
		t.Error("the node that saved the policy does not have it")
	}
	rename := domain.ChangeSite{By: rollout.System, Name: new("Clubs"), IfMatch: domain.AnyMatch}
	if _, err := nodes[1].site.ChangeSite(ctx, rename); err != nil {
		t.Fatal(err)
	}
	for _, n := range nodes {
		eventually(t, n.name+" has both changes", func() bool { return n.site.Site().Name == "Clubs" && has(n, 4) })
	}
	eventually(t, "every shard has three voters", func() bool { return allVote(nodes[0]) })
	closeNode(t, nodes[0])
	save(nodes[1], 5)
	eventually(t, "the other node has the next version", func() bool { return has(nodes[2], 5) })
	if all, err := nodes[2].site.PolicyVersions(ctx, "chess", "cheating"); err != nil || len(all) != 2 {
		t.Errorf("%+v, %v", all, err)
	}
}
