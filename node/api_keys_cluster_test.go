package node

import (
	"testing"
	"time"

	"ticketing/domain"
)

// A key that is made on one node works on all, until it is ended on any; a node that cannot ask the others does not go
// on with what it knew.
func TestKeysOnAllNodes(t *testing.T) {
	t.Parallel()
	nodes := three(t)
	by := domain.Principal{ID: domain.ID{0, 1}, Roles: domain.RoleOperator}
	meta := func() domain.Meta {
		at := time.Now().UTC()
		return domain.Meta{ID: domain.NewCommandID(at, uint64(at.UnixNano())), At: at}
	}
	create := func(n byte) domain.APIKey {
		k := domain.APIKey{ID: domain.ID{0, n}, Name: "CI", Scopes: domain.ScopeRead,
			Hash: domain.DigestOf([]byte{n})}
		k, err := nodes[0].apiKeys.CreateKey(t.Context(), domain.CreateKey{Meta: meta(), By: by, Key: k})
		if err != nil {
			t.Fatal(err)
		}
		return k
	}
	kind := func(n *Node, k domain.APIKey) domain.Kind {
		_, err := n.apiKeys.KeyOf(t.Context(), k.Hash)
		return domain.KindOf(err)
	}
	first, second := create(1), create(2)
	for _, n := range nodes {
		if got := kind(n, first); got != domain.OK {
			t.Errorf("%s does not know a new key: %v", n.name, got)
		}
	}
	if err := nodes[1].apiKeys.EndKey(t.Context(), domain.EndKey{Meta: meta(), By: by, ID: first.ID}); err != nil {
		t.Fatal(err)
	}
	for _, n := range nodes {
		eventually(t, "the key is over on "+n.name, func() bool { return kind(n, first) == domain.NotFound })
	}
	eventually(t, "its use is noted", func() bool {
		keys, err := nodes[2].apiKeys.APIKeys(t.Context())
		return err == nil && len(keys) == 1 && kind(nodes[0], second) == domain.OK && !keys[0].UsedAt.IsZero()
	})
	closeNode(t, nodes[0])
	if got := kind(nodes[1], second); got != domain.OK {
		t.Errorf("without one node: %v", got)
	}
	closeNode(t, nodes[2])
	eventually(t, "a node alone trusts no key", func() bool { return kind(nodes[1], second) == domain.Unavailable })
}
