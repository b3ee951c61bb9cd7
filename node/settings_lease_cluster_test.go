package node

import (
	"net/http"
	"testing"
	"time"

	"ticketing/actors/posts"
	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/cleanup"
)

func TestSettingsExpireWithoutAMajority(t *testing.T) {
	t.Parallel()
	nodes := three(t)
	reopen := func(old *Node) *Node {
		opts := old.opts
		opts.patience = time.Millisecond
		n := orPanic(Open(t.Context(), old.cfg, opts))
		cleanup.Add(t, func() { closeNode(t, n) })
		return n
	}
	n := nodes[0]
	server := serveForPositions(t, n)
	get := func(path string) browser.Response {
		return browser.Send(t, http.DefaultClient, "GET", server+path, "")
	}
	isConfirmed := func() bool { return get("/quorumz").Status == http.StatusOK && !n.site.unconfirmed.present.Load() }

	key := orPanic(n.apiKeys.CreateKey(t.Context(), domain.CreateKey{
		By:  domain.Principal{ID: domain.ID{0, 1}, Roles: domain.RoleOperator},
		Key: domain.APIKey{ID: domain.ID{0, 2}, Name: "CI", Scopes: domain.ScopeRead, Hash: domain.DigestOf([]byte{1})},
	}))
	eventually(t, "the node has a quorum", isConfirmed)
	closeNode(t, nodes[1])
	closeNode(t, nodes[2])

	eventually(t, "the lease expires", n.site.Frozen)
	get("/quorumz").Want(http.StatusServiceUnavailable)
	get("/readyz").Want(http.StatusOK)
	for _, path := range []string{"/", "/api/topics", "/feed.atom", "/sitemap.xml"} {
		assert.Equal(t, "Stale of "+path, get(path).Want(http.StatusOK).Header.Get("Stale"), "1")
	}
	eventually(t, "the key stops working for stale reads", func() bool {
		ctx, _ := domain.AllowStale(t.Context())
		_, err := n.apiKeys.KeyOf(ctx, key.Hash)
		return domain.KindOf(err) == domain.Unavailable
	})

	n.contentArriving(posts.Name, 0, shard.Cursor{}) // from the node's own replica
	get("/").Want(http.StatusOK)
	n.contentArriving(posts.Name, 0, shard.Cursor{Seq: 1 << 40}) // from another node
	get("/").Want(http.StatusServiceUnavailable)

	closeNode(t, n)
	n = reopen(n)
	n.site.failures.Store(leasePatience) // skips the wait for a renewal
	server = serveForPositions(t, n)
	get("/").Want(http.StatusServiceUnavailable)

	reopen(nodes[1])
	eventually(t, "the quorum is back", isConfirmed)
	get("/").Want(http.StatusOK)
}
