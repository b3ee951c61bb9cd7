package control_test

import (
	"slices"
	"testing"

	"ticketing/actors/control"
	"ticketing/domain"
)

// New services are spread over the nodes that are up, as often as the cluster wishes; what the map has stays. Until the
// groups exist no node has the only copy of anything in them.
func TestExtend(t *testing.T) {
	c, _ := founded(t, 2, posts)
	ctx := t.Context()
	for _, node := range []string{"n2", "n3"} {
		_, err := c.Join(ctx, joining(node, "token of "+node))
		must(t, err)
	}
	must(t, c.SetMember(ctx, domain.SetMember{By: operator, Node: "n3", State: domain.MemberDraining}))
	before := mapOf(t, c)
	extend := domain.ExtendCluster{Services: []domain.ServiceShards{{Service: control.Name, Shards: 1}, posts,
		{Service: "ledger", Shards: 2}}, Nodes: []string{"n1", "n2", "n3", "n9"}}
	for range 2 {
		must(t, c.Extend(ctx, extend))
	}
	after := mapOf(t, c)
	if after.Version != before.Version+1 || len(after.Placements) != len(before.Placements)+2 {
		t.Errorf("version %d with %d shards, was %d with %d", after.Version, len(after.Placements), before.Version,
			len(before.Placements))
	}
	var ids []string
	for i := range 2 {
		p := after.Placement("ledger", i)
		if !p.Founding() || len(p.Replicas) != 2 || p.Replicas[0].Node == p.Replicas[1].Node {
			t.Errorf("%+v", p)
		}
		for _, r := range p.Replicas {
			if ids = append(ids, r.ID); r.Node == "n3" || r.Stage != domain.StageAdding {
				t.Errorf("%+v", r)
			}
		}
	}
	if slices.Sort(ids); len(slices.Compact(ids)) != 4 || after.Placement("posts", 0).Founding() {
		t.Errorf("the replicas %v; %+v", ids, after.Placement("posts", 0))
	}
	_, err := c.Join(ctx, joining("n2", "")) // with an empty disk
	must(t, err)
	extend.Services[2].Service, extend.Nodes = "another", []string{"n3"}
	refused(t, c.Extend(ctx, extend), domain.Conflict, "Cannot place the new services")
}
