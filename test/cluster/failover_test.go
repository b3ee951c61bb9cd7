package cluster

import (
	"context"
	"slices"
	"testing"
	"time"
)

// failoverLimit is how long a shard may take no writes after its leader was killed, where make chaos
// has the machine for itself.
const failoverLimit = 3 * time.Second

// A leader that is killed under load is replaced, and nothing that was acknowledged is lost.
func TestLeaderIsKilled(t *testing.T) {
	parallel(t)
	c := Start(t, Options{})
	l := c.NewLoad("failover")
	var outages []time.Duration
	for round := range rounds(failovers) {
		victim := c.Leader("comments", round%c.shards)
		lost := c.ledBy(victim, "comments")
		ctx, cancel := context.WithCancel(t.Context())
		done := make(chan struct{})
		go func() {
			defer close(done)
			l.Run(ctx, 8, func() *Node { return c.anyBut(victim) })
		}()
		began := time.Now()
		c.until("the load runs", func() bool { return l.since(began) > 100 })
		killed := time.Now()
		victim.Kill()
		c.until("every shard takes writes again", func() bool { return l.everyShard(killed) })
		again := time.Now()
		c.until("the load goes on", func() bool { return l.since(again) > 500 || time.Since(again) > 20*time.Second })
		cancel()
		<-done
		for _, shard := range lost {
			outage := l.outage(shard, killed)
			outages = append(outages, outage)
			if chaotic() && outage > failoverLimit {
				t.Errorf("round %d: after %s was killed, shard %d of comments took no write for %v", round, victim.Name,
					shard, outage)
			}
		}
		victim.Start()
		victim.WaitReady()
		c.WaitSettled()
	}
	l.Finish(t)
	l.Verify(t, c.Nodes()...)
	a := c.Audit()
	a.Has(l)
	slices.Sort(outages)
	t.Logf("fail-over: %v; %d acknowledged writes; %d pairs of replicas are the same bytes", outages,
		l.Acked(), a.Replicas)
}
