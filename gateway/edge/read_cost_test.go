package edge

import (
	"fmt"
	"maps"
	"net/netip"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/valyala/fasthttp"

	"ticketing/domain"
)

// costTest is a gateway behind a trusted proxy, whose handlers take as long as the test says.
type costTest struct {
	*Edge
	t     *testing.T
	clock *clock
	cpu   time.Duration
}

func newCostTest(t *testing.T, scale float64) *costTest {
	g := &costTest{t: t, clock: &clock{t: time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC)}}
	g.Edge = newEdge(Config{
		Dev:     true,
		Hosts:   []string{"forum.test"},
		Proxies: []netip.Prefix{netip.MustParsePrefix("127.0.0.1/32")},
		Limits:  scale,
		Now:     g.clock.now,
	})
	g.meter.processCPU = func() time.Duration { return g.cpu }
	g.Translate = func(_ *Call, _, message string) string { return message }
	g.Mount([]Route{
		{Method: "GET", Pattern: "/api/cheap", Handler: g.takes(4*time.Millisecond, 4*time.Millisecond)},
		{Method: "GET", Pattern: "/api/search", Handler: g.takes(time.Second, time.Second)},
		{Method: "GET", Pattern: "/api/huge", Handler: g.takes(30*time.Second, 30*time.Second)},
		{Method: "GET", Pattern: "/api/waits", Handler: g.takes(time.Second, 0)},
		{Method: "GET", Pattern: "/api/beside", Handler: g.takes(time.Millisecond, time.Second)},
		{Method: "GET", Pattern: "/api/sign-in", Handler: g.takes(0, 0), Preferred: true},
		{Method: "POST", Pattern: "/api/write", Handler: g.takes(time.Second, time.Second)},
	})
	return g
}

func (g *costTest) takes(duration, cpu time.Duration) func(*Call) error {
	return func(*Call) error {
		g.clock.advance(duration)
		g.cpu += cpu
		return nil
	}
}

func (g *costTest) request(address, method, path string) *fasthttp.Response {
	ctx := requestFrom("127.0.0.1", method, path, "X-Forwarded-For", address)
	g.Handle(ctx)
	return &ctx.Response
}

func (g *costTest) want(status int, address, method, path string) {
	g.t.Helper()
	if r := g.request(address, method, path); r.StatusCode() != status {
		g.t.Fatalf("%s %s from %s, want %d: %s", method, path, address, status, r)
	}
}

// shareOfCPU tries a request every 100 ms for ten minutes, and returns the percentage of a core that they get.
func (g *costTest) shareOfCPU(try func(i int)) int {
	began := g.Now()
	before := g.cpu
	for i := 0; g.Now().Sub(began) < 10*time.Minute; i++ {
		try(i)
		g.clock.advance(100 * time.Millisecond)
	}
	return int(100 * (g.cpu - before) / g.Now().Sub(began))
}

func TestOneClientGetsAFractionOfACore(t *testing.T) {
	search := func(address func(i int) string) func(*costTest, int) {
		return func(g *costTest, i int) { g.request(address(i), "GET", "/api/search") }
	}
	signedIn := func(accounts int, roles domain.Roles, access Access) func(*costTest, int) {
		return func(g *costTest, i int) {
			c := &Call{
				RequestCtx: requestFrom("192.0.2.1", "GET", "/"),
				Edge:       g.Edge,
				Route:      &Route{Access: access, Handler: g.takes(time.Second, time.Second)},
				Caller:     &Identity{User: domain.ID{byte(1 + i%accounts)}, Roles: roles},
			}
			_ = c.handleMetered(false)
		}
	}
	oneAddress := search(func(int) string { return "192.0.2.1" })

	for _, tc := range []struct {
		name    string
		scale   float64
		try     func(*costTest, int)
		percent int
	}{
		{"an address", 1, oneAddress, 18},
		{"with twice the limits", 2, oneAddress, 36},
		{"without limits", -1, oneAddress, 90},
		{"an IPv6 /64", 1, search(func(i int) string { return fmt.Sprintf("2001:db8::%x", i) }), 18},
		{"an IPv6 /48", 1, search(func(i int) string { return fmt.Sprintf("2001:db8:0:%x::1", i) }), 36},
		{"a member", 1, signedIn(1, domain.RoleUser, Anyone), 18},
		{"members at one address", 1, signedIn(20, domain.RoleUser, Anyone), 36},
		{"a moderator", 1, signedIn(1, domain.RoleModerator, Anyone), 90},
		{"a staff route", 1, signedIn(1, domain.RoleUser, Moderator), 90},
	} {
		g := newCostTest(t, tc.scale)
		if got := g.shareOfCPU(func(i int) { tc.try(g, i) }); got != tc.percent {
			t.Errorf("%s gets %d%% of a core, want %d%%", tc.name, got, tc.percent)
		}
	}
}

func TestExpensiveReadsLimitOnlyTheirClient(t *testing.T) {
	const crawler = "192.0.2.1"
	g := newCostTest(t, 1)
	g.want(200, crawler, "GET", "/api/huge")

	h := &g.request(crawler, "GET", "/api/cheap").Header
	got := fmt.Sprintf("%d %s %s", h.StatusCode(), h.Peek("Retry-After"), h.Peek("RateLimit"))
	if want := `429 120 "read-cpu";r=0;t=120`; got != want {
		t.Errorf("got %s, want %s", got, want)
	}

	g.want(200, "192.0.2.2", "GET", "/api/search")
	g.want(200, crawler, "GET", "/api/sign-in")
	g.want(200, crawler, "POST", "/api/write")
	member := &Call{
		RequestCtx: requestFrom(crawler, "GET", "/"),
		Edge:       g.Edge,
		Route:      &Route{Handler: g.takes(0, 0)},
		Caller:     &Identity{User: domain.ID{1}},
	}
	if err := member.handleMetered(false); err != nil {
		t.Errorf("a member at the crawler's address: %v", err)
	}

	g.clock.advance(117 * time.Second)
	g.want(429, crawler, "GET", "/api/cheap")
	g.clock.advance(time.Second)
	g.want(200, crawler, "GET", "/api/cheap")

	g.want(200, crawler, "GET", "/api/huge")
	g.clock.advance(-time.Hour)
	g.want(200, crawler, "GET", "/api/cheap")
}

// Without taking turns, all of these would begin before the first is charged.
func TestConcurrentExpensiveReadsCannotOverdraw(t *testing.T) {
	for _, tc := range []struct {
		waits time.Duration
		want  map[domain.Kind]int
	}{
		{time.Millisecond, map[domain.Kind]int{domain.OK: 12, domain.Limited: 88}},
		{4 * time.Second, map[domain.Kind]int{domain.OK: 3, domain.Unavailable: 97}},
	} {
		g := newCostTest(t, 1)
		route := &Route{Expensive: true, Handler: func(c *Call) error {
			time.Sleep(tc.waits) // on the fake clock, until all other requests are waiting
			return g.takes(time.Second, time.Second)(c)
		}}

		var errs []error
		synctest.Test(t, func(*testing.T) {
			g.lanes = newReadLanes()
			errs = make([]error, 100)
			var all sync.WaitGroup
			for i := range errs {
				c := &Call{RequestCtx: requestFrom("192.0.2.1", "GET", "/"), Edge: g.Edge, Route: route}
				all.Go(func() { errs[i] = c.handleMetered(false) })
			}
			all.Wait()
		})

		got := map[domain.Kind]int{}
		for _, err := range errs {
			got[domain.KindOf(err)]++
		}
		if !maps.Equal(got, tc.want) {
			t.Errorf("reads that wait for %v: got %v, want %v", tc.waits, got, tc.want)
		}
	}
}

// Neither cheap reads, nor waiting, nor the work of other goroutines uses up the quota.
func TestOrdinaryReadsCostNothing(t *testing.T) {
	for _, path := range []string{"/api/cheap", "/api/waits", "/api/beside"} {
		g := newCostTest(t, 1)
		for range 600 {
			g.want(200, "192.0.2.1", "GET", path)
		}
	}
}

func TestConcurrentRequestsShareTheCPUTime(t *testing.T) {
	var cpu time.Duration
	m := cpuMeter{processCPU: func() time.Duration { return cpu }}
	now := time.Unix(1_000_000, 0)
	work := func(d time.Duration) {
		cpu += d
		now = now.Add(d)
	}

	work(time.Hour)
	long := m.begin(now)
	work(time.Second)
	short := m.begin(now)
	work(2 * time.Second)
	if a, b := m.end(short, now), m.end(long, now); a != time.Second || b != 2*time.Second {
		t.Errorf("the requests used %v and %v, want 1s and 2s", a, b)
	}
}
