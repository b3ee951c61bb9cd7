package replica

import (
	"runtime"
	"slices"
	"testing"
	"weak"
)

func TestConnectionsToARemovedReplicaAreReleased(t *testing.T) {
	h, all := trio(t)
	leader := all[0]
	follower := all[1]
	defer h.down(leader)
	defer h.down(follower)
	network := follower.transport.Transport.(*netTransport)
	linkTo := func(id string) *link {
		links := network.layer.outbound()
		if i := slices.IndexFunc(links, func(l *link) bool { return l.id == id }); i >= 0 {
			return links[i]
		}
		return nil
	}
	follower.transport.warmUp("n2.1", "n1.1", "n1")
	follower.transport.warmUp("n2.1", "n3.1", "n3")
	kept := linkTo("n1.1")
	stale := weak.Make(linkTo("n3.1"))

	if err := leader.Remove("n3.1"); err != nil {
		t.Fatal(err)
	}
	h.down(all[2])
	eventually(t, "the follower knows of the removal", func() bool { return len(follower.Members()) == 2 })
	if kept == nil || linkTo("n3.1") == nil {
		t.Fatal("the follower has no pooled connections to prune")
	}

	follower.pruneConnections(network)
	if linkTo("n3.1") != nil {
		t.Error("the connection to the removed replica is still open")
	}
	if !slices.Contains(network.layer.outbound(), kept) {
		t.Error("the connection to a member was closed")
	}
	runtime.GC()
	if stale.Value() != nil {
		t.Error("the pool still holds the connection to the removed replica")
	}
	h.commit(2, leader)
}
