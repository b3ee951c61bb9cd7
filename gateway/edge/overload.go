package edge

import (
	"errors"
	"hash/maphash"
	"html/template"
	"math"
	"net/http"
	"net/netip"
	"time"

	"github.com/valyala/fasthttp"

	"ticketing/domain"
)

var errOverloaded = &domain.Error{Kind: domain.Unavailable, Code: domain.CodeBusy, RetryAfter: 5 * time.Second}

// overloadPage has neither the site's layout nor assets, which would add to the load.
var overloadPage = template.Must(template.New("overload").Parse(`<!doctype html>
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>{{.}}</title>
<main><h1 id="detail">{{.}}</h1></main>
`))

// queues reports whether the route's requests pass through the read gate.
func (r *Route) queues() bool { return r.Reads() && r.Class != Unlimited }

// awaitTurn delays a read while the CPUs are busy, and returns errOverloaded if that takes too long. It precedes
// authentication, so that access is checked after the wait, and the wait does not count toward the route's timeout.
func (g *Edge) awaitTurn(c *Call) error {
	turn, admitted := g.reads.tryEnter()
	if !admitted {
		if g.nearlyFull() {
			g.reads.shed(min(crowdedReads, g.Config.MaxConns/16))
		}
		turn, admitted = g.reads.enter(g.readerOf(c))
	}
	if !admitted {
		return errOverloaded
	}

	c.turn = turn
	return nil
}

// maxRecentReads returns how many reads the memory limit allows at once. While a shard has no leader, many reads only
// wait for it, and must not hold up the others.
func (g *Edge) maxRecentReads() int {
	if g.Config.MemoryLimit == 0 || g.Behind() {
		return math.MaxInt
	}
	return max(2, 1+int(g.Config.MemoryLimit/memoryPerRead))
}

// readerOf returns the client of a read, and its queue.
func (g *Edge) readerOf(c *Call) reader {
	client, signedIn := g.clientOf(c.RequestCtx, c.At)
	return reader{client: uint64(client), preferred: signedIn || c.Route.Preferred || c.Route.PreSession}
}

// clientOf identifies a client by its account, or else by its network.
func (g *Edge) clientOf(ctx *fasthttp.RequestCtx, now time.Time) (client clientID, signedIn bool) {
	if account, ok := g.presentedAccount(&ctx.Request.Header, now); ok {
		return g.accountClient(account), true
	}
	return g.networkClient(g.clientAddr(ctx)), false
}

func (g *Edge) accountClient(account domain.ID) clientID {
	return clientID(maphash.Comparable(g.limits.seed, account))
}

// networkClient identifies a client by its IPv4 address or IPv6 /48.
func (g *Edge) networkClient(addr netip.Addr) clientID {
	addr = untranslated(addr)
	network := addr.As16()
	if addr.Is6() {
		clear(network[6:])
	}
	return clientID(maphash.Comparable(g.limits.seed, network))
}

// presentedAccount returns the user or API key of a credential that this node can verify without calling a service. A
// cookie that is due for renewal counts. The result must not be used for authorization.
func (g *Edge) presentedAccount(h *fasthttp.RequestHeader, now time.Time) (domain.ID, bool) {
	use, token, err := g.presented(h)
	if err != nil || len(token) == 0 {
		return domain.ID{}, false
	}

	if use == ForKey {
		hash, _ := domain.HashKey(string(token))
		key, found := g.Services.Programs.CachedKey(hash)
		if !found {
			return domain.ID{}, false
		}
		return key.ID, !key.Over(now)
	}

	id, err := g.Tokens.verify(use, token)
	renewable := use == ForBrowser && errors.Is(err, errExpired) && now.Sub(id.Expires) < domain.SessionIdle
	if err != nil && !renewable {
		return domain.ID{}, false
	}

	ended, _ := g.marks.standing(id)
	return id.User, !ended
}

// refuseOverload responds to a read that got no turn. Refusals are counted instead of logged, because they come in
// floods.
func (g *Edge) refuseOverload(c *Call) {
	const status = http.StatusServiceUnavailable
	g.Metrics.limited.WithLabelValues("overload").Inc()
	RetryAfter(c, status, errOverloaded)
	if !c.Route.Page || !wantsPage(c) {
		writeProblem(c.RequestCtx, status, g.localizeError(c, status, errOverloaded))
		return
	}

	c.SetStatusCode(status)
	c.SetContentType("text/html; charset=utf-8")
	_ = overloadPage.Execute(c.RequestCtx, g.Translate(c, "", Details[status])) // writes to memory
}
