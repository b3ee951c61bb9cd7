package edge

import (
	"hash/maphash"
	"time"
)

// freeReadCPU is the CPU time that the limit on the number of reads covers. Only the rest counts toward [readCPU], so
// ordinary pages cost nothing.
const freeReadCPU = 5 * time.Millisecond

// networkReadCPU is the factor by which the quota of a network exceeds that of one client in it.
const networkReadCPU = 2

// A readPayer is a bucket that pays for a read's CPU time.
type readPayer struct {
	key   limitKey
	quota quota
}

// readLanes are the locks for [Route.Expensive]. Networks whose hashes collide share one.
type readLanes [256]chan struct{}

func newReadLanes() *readLanes {
	lanes := new(readLanes)
	for i := range lanes {
		lanes[i] = make(chan struct{}, 1)
	}
	return lanes
}

// handleMetered runs the route's handler. It charges a visitor or a member for the CPU time of an expensive read, and
// refuses their reads while they have used more than their quota. It measures instead of estimating, because the cost
// of most routes depends on the site's content.
func (c *Call) handleMetered(wasFrozen bool) error {
	if !c.paysForCPU() {
		return c.handleConfirmed(wasFrozen)
	}

	g := c.Edge
	client, network := c.readPayers()
	if c.Route.Expensive {
		lane := g.lanes[maphash.Comparable(g.limits.seed, network.key)%uint64(len(g.lanes))]
		leave, err := c.enterLane(lane)
		defer leave()
		if err != nil {
			return err
		}
	}

	now := g.Now()
	payers := [...]readPayer{client, network}
	for _, p := range payers {
		if err := c.limited(p.quota, g.limits.debt(p.key, p.quota, now)); err != nil {
			return err
		}
	}

	began := g.meter.begin(now)
	defer func() {
		excess := g.meter.end(began, g.Now()) - freeReadCPU
		if excess <= 0 {
			return
		}
		for _, p := range payers {
			g.limits.spend(p.key, p.quota, float64(excess)/float64(time.Millisecond))
		}
	}()
	return c.handleConfirmed(wasFrozen)
}

// enterLane waits until no other read is in a lane. The caller must call leave, also after an error.
func (c *Call) enterLane(lane chan struct{}) (leave func(), err error) {
	exit := func() { <-lane }
	select {
	case lane <- struct{}{}:
		return exit, nil
	default:
	}

	leave = func() {}
	err = c.waitIdly(func(evicted <-chan struct{}) bool {
		select {
		case lane <- struct{}{}:
			leave = exit
			return true
		case <-time.After(c.Edge.Config.RequestTimeout):
		case <-evicted:
		}
		return false
	})
	return leave, err
}

// paysForCPU leaves out the work of staff, and the cheap reads that a visitor at a limited address needs to sign in.
func (c *Call) paysForCPU() bool {
	r := c.Route
	if c.Edge.limits.scale <= 0 || c.class() != Reads || r.Preferred || r.PreSession {
		return false
	}
	return r.Access < Moderator && (c.Caller == nil || !c.Self().Roles.Moderates())
}

// readPayers returns the buckets of the client, and of its IPv4 address or IPv6 /48. The second keeps further accounts
// or addresses from multiplying the quota. Members and visitors have separate ones, so a crawler limits no member.
func (c *Call) readPayers() (client, network readPayer) {
	addr := untranslated(c.Edge.clientAddr(c.RequestCtx))
	client = readPayer{addressKey(readCPU, addr), c.Edge.limits.of(readCPU)}

	network = client
	network.key.kind = 'n'
	network.quota.burst *= networkReadCPU
	if addr.Is6() {
		clear(network.key.who[6:])
	}

	if c.Caller != nil {
		client.key = limitKey{class: readCPU, kind: 'u', who: c.Caller.User}
		network.key.kind = 'm'
	}
	return client, network
}
