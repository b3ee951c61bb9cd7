package node

import (
	"testing"

	"ticketing/domain"
	"ticketing/node/rollout"
	"ticketing/test/testutil/cleanup"
)

// What an operator says about the site on one node, all others show, also one that was stopped meanwhile.
func TestSiteIsTheSameEverywhere(t *testing.T) {
	t.Parallel()
	nodes := three(t)
	name := "Elbe Cyclists"
	change := domain.ChangeSite{By: rollout.System, Name: &name, IfMatch: domain.AnyMatch}
	s, err := nodes[1].site.ChangeSite(t.Context(), change)
	if err != nil || nodes[1].site.Site().Name != name {
		t.Fatalf("%+v, %v", s, err)
	}
	for _, n := range nodes {
		eventually(t, n.name+" shows it", func() bool { return n.site.Site().Name == name })
	}
	closeNode(t, nodes[2])
	name = "Elbe and Saale Cyclists"
	if _, err := nodes[0].site.ChangeSite(t.Context(), change); err != nil {
		t.Fatal(err)
	}
	again, err := Open(t.Context(), nodes[2].cfg, Options{compiler: compiler(), Log: nodes[2].log,
		Fatal: func(err error) { t.Error(err) }})
	if err != nil {
		t.Fatal(err)
	}
	cleanup.Add(t, func() { closeNode(t, again) })
	eventually(t, "the node that comes back shows it", func() bool { return again.site.Site().Name == name })
}
