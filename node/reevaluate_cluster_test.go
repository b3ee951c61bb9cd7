package node

import (
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/runtime/peer"
)

// During a rolling upgrade, an old node can still approve hidden text, so new nodes keep it off their pages. After the
// last node, the scan runs without an operator's command, and a majority is enough to finish it.
func TestReevaluationAfterRollingUpgrade(t *testing.T) {
	t.Parallel()
	ca, err := peer.NewAuthority("testcluster", time.Now())
	if err != nil {
		t.Fatal(err)
	}
	nodes := []*Node{memberOf(t, ca, "n1", nil, format5(t, vfs.Default))}
	for _, name := range []string{"n2", "n3"} {
		nodes = append(nodes, memberOf(t, ca, name, nodes[0], format5(t, vfs.Default)))
	}
	f := newForum(t, nodes[0])
	m, u := meta(f.random), f.users[1]
	made, err := f.Services().Posts.CreatePost(t.Context(), domain.CreatePost{Meta: m, Title: "Spring",
		ID: domain.NewID(domain.Slots-1, m.At, 1), Author: domain.Author{ID: u.ID, Name: u.Name},
		Body: "Lovely weather.\n\n    kys", Format: domain.Markdown})
	f.check(err)
	visible := func() bool {
		p, err := f.Services().Posts.Post(t.Context(), made.ID)
		f.check(err)
		return p.Visible()
	}
	waitIdle(t, f.Node)
	if !visible() {
		t.Fatal("the post was not approved")
	}
	eventually(t, "every shard has three voters", func() bool { return allVote(f.Node) })

	for i := range nodes {
		if f.Node = nodes[0]; !f.Reevaluating() {
			t.Errorf("pages show hidden text with %d of 3 nodes upgraded", i)
		}
		f.Node = nodes[i]
		f.restart(quietOptions(t, vfs.Default))
		nodes[i] = f.Node
	}
	eventually(t, "every node knows the new releases", func() bool {
		return nodes[1].allUpgraded() && nodes[2].allUpgraded()
	})
	closeNode(t, nodes[0])
	for _, f.Node = range nodes[1:] {
		if f.awaitReevaluation(); visible() {
			t.Error("the post is still visible")
		}
	}
	if ds, err := f.Services().Moderation.Decisions(t.Context(), u.ID, made.ID); len(ds) != 2 || err != nil {
		t.Errorf("%d decisions, %v", len(ds), err)
	}
}

func allVote(n *Node) bool {
	m, _ := n.members.Current()
	for _, p := range m.Placements {
		voters := 0
		for _, r := range p.Replicas {
			if r.Stage == domain.StageVoter {
				voters++
			}
		}
		if voters != len(m.Members) {
			return false
		}
	}
	return len(m.Members) == 3
}
