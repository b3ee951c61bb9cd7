package node

import (
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"time"

	"ticketing/actors/control"
	"ticketing/domain"
)

// hashListUser changes and queries the list "scams" through any node.
type hashListUser struct{ t *testing.T }

var hashListOperator = domain.Principal{ID: domain.ID{1}, Roles: domain.RoleOperator}

func numberedHash(n int) (h domain.ImageHash) {
	_, _ = rand.NewChaCha8([32]byte{byte(n), byte(n >> 8), byte(n >> 16)}).Read(h.Value[:])
	return h
}

func (u hashListUser) change(n *Node, mode domain.HashMode, from, to int) {
	c := domain.ChangeHashes{Meta: domain.Meta{At: time.Now()}, By: hashListOperator, Name: "scams", Mode: mode,
		IfMatch: domain.AnyMatch}
	for i := from; i < to; i++ {
		c.Hashes = append(c.Hashes, numberedHash(i))
	}
	for {
		if _, err := n.hashLists.ChangeHashes(u.t.Context(), c); domain.KindOf(err) != domain.Unavailable {
			if err != nil {
				u.t.Error(err)
			}
			return
		}
	}
}

func (u hashListUser) wantMatch(nodes []*Node, hash int, want bool) {
	u.t.Helper()
	for i, n := range nodes {
		images := []domain.Image{{PDQ: numberedHash(hash).Value, Quality: 100}}
		images[0].PDQ[0] ^= 0xff
		if err := n.hashLists.MatchImages(u.t.Context(), "", images); err != nil || (images[0].Matches != nil) != want {
			u.t.Errorf("hash %d on node %d: %+v, %v; want a match: %t", hash, i, images[0].Matches, err, want)
		}
	}
}

func TestHashListsOnThreeNodes(t *testing.T) {
	t.Parallel()
	nodes, u := three(t), hashListUser{t}
	if _, err := nodes[0].hashLists.SaveHashList(t.Context(),
		domain.SaveHashList{Meta: domain.Meta{At: time.Now()}, By: hashListOperator, Name: "scams"}); err != nil {
		t.Fatal(err)
	}
	u.change(nodes[1], domain.AddHashes, 0, 30_000) // several parts, and enough for an index
	u.wantMatch(nodes, 29_999, true)
	u.change(nodes[2], domain.RemoveHashes, 10, 30_000)
	u.wantMatch(nodes, 29_999, false)

	var writers sync.WaitGroup
	for i, n := range nodes {
		writers.Go(func() {
			for k := 100 + i; k < 160; k += len(nodes) {
				u.change(n, domain.AddHashes, k, k+1)
			}
		})
	}
	writers.Wait()
	l, err := nodes[0].hashLists.HashList(t.Context(), "", "scams")
	if err != nil || l.Count != 70 || l.Version != 63 || len(l.Versions) != domain.MaxNamedListVersions {
		t.Fatalf("after concurrent changes: %+v, %v", l.HashListVersion, err)
	}
	if log, err := nodes[0].control.HashLog(t.Context(), &l, 0); err != nil || !log[0].Snapshot {
		t.Errorf("the log was not compacted: %v", err)
	}

	leader := slices.IndexFunc(nodes, func(n *Node) bool { return n.sys.Shard(control.Name, 0).Local().Leading() })
	closeNode(t, nodes[max(leader, 0)])
	nodes = slices.Delete(nodes, max(leader, 0), max(leader, 0)+1)
	u.wantMatch(nodes, 159, true)
	u.change(nodes[0], domain.ReplaceHashes, 5, 15)
	u.wantMatch(nodes, 14, true)
	u.wantMatch(nodes, 159, false)
	oldest := l.Versions[len(l.Versions)-2]
	if hashes, err := nodes[1].hashLists.Hashes(t.Context(), &l, oldest.Version); len(hashes) != oldest.Count {
		t.Errorf("version %d has %d hashes, want %d: %v", oldest.Version, len(hashes), oldest.Count, err)
	}

	closeNode(t, nodes[0])
	u.wantMatch(nodes[1:], 14, true) // without a quorum
}
