package node

import (
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"golang.org/x/sync/errgroup"

	"ticketing/domain"
	"ticketing/runtime/peer"
)

// After the upgrade of a cluster, the scan runs without an operator's command, and a majority is enough to finish it.
func TestReevaluationAfterClusterUpgrade(t *testing.T) {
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

	for _, n := range nodes {
		closeNode(t, n)
	}
	upgraded := make([]*Node, 2)
	var starts errgroup.Group // concurrently, because each node waits for a majority
	for i := range upgraded {
		starts.Go(func() (err error) {
			if upgraded[i], err = Open(t.Context(), nodes[i].cfg, quietOptions(t, vfs.Default)); err == nil {
				closeAtEnd(t, upgraded[i])
			}
			return err
		})
	}
	f.check(starts.Wait())

	for _, f.Node = range upgraded {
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
