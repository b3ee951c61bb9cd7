package node

import (
	"net/http"
	"testing"
	"time"

	"ticketing/actors/posts"
	"ticketing/domain"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/cleanup"
)

// A node that was down when the forum became private must not serve newer content under its outdated settings.
func TestPrivateForumOnANodeThatMissedTheChange(t *testing.T) {
	t.Parallel()
	nodes := three(t)
	reopen := func(old *Node) *Node {
		opts := old.opts
		opts.patience = time.Millisecond
		n := orPanic(Open(t.Context(), old.cfg, opts))
		cleanup.Add(t, func() { closeNode(t, n) })
		return n
	}

	closeNode(t, nodes[0])
	eventually(t, "the forum is private", func() bool {
		_, err := nodes[2].site.ChangeSite(t.Context(), domain.ChangeSite{Private: new(true), IfMatch: domain.AnyMatch,
			By: domain.Principal{ID: domain.ID{1}, Roles: domain.RoleOperator}})
		return err == nil
	})
	closeNode(t, nodes[1])
	closeNode(t, nodes[2])

	outdated := reopen(nodes[0])
	server := serveForPositions(t, outdated)
	get := func(path string) browser.Response {
		return browser.Send(t, http.DefaultClient, "GET", server+path, "")
	}
	get("/api/feed").Want(http.StatusOK) // by itself, the node has only what was public

	outdated.site.failures.Store(leasePatience) // skips the wait for a renewal
	for _, path := range []string{"/", "/api/feed", "/feed.atom", "/robots.txt"} {
		eventually(t, path+" is refused while newer posts can arrive", func() bool {
			outdated.sys.Shard(posts.Name, 0).SetLeader(nodes[2].name)
			return get(path).Status == http.StatusServiceUnavailable
		})
	}
	get("/healthz").Want(http.StatusOK)

	reopen(nodes[2])
	eventually(t, "the node asks visitors to sign in", func() bool {
		return get("/api/feed").Status == http.StatusUnauthorized
	})
}
