package node

import (
	"sync"
	"testing"

	"ticketing/actors/tickets"
	"ticketing/domain"
)

// Thirty copies arrive at once, and the node that leads the raid's ticket stops in the middle. test/cluster has the
// same raid with a killed process and a time limit.
func TestRaidSurvivesTheLossOfANode(t *testing.T) {
	t.Parallel()
	nodes := three(t)
	var victim, survivor *Node
	eventually(t, "the raid's shard has a leader", func() bool {
		victim = nil
		for _, n := range nodes {
			a := n.sys.Shard(tickets.Name, domain.RaidSlot(domain.FirstSpace).Shard(n.cfg.Shards)).Local()
			if victim == nil && a != nil && a.Leading() {
				victim = n
			} else {
				survivor = n
			}
		}
		return victim != nil
	})
	f := newRaidedForum(t, survivor)
	ids := f.copies(0, 2)
	var raiders sync.WaitGroup
	for i := len(ids); i < 30; i++ {
		c := f.draft(raidCopy(i))
		ids = append(ids, c.ID)
		raiders.Go(func() {
			for t.Context().Err() == nil {
				_, err := f.Services().Comments.CreateComment(t.Context(), c)
				if domain.KindOf(err) != domain.Unavailable {
					if err != nil {
						t.Error(err)
					}
					return
				}
				c.Fresh = false
			}
		})
		if i == 15 {
			raiders.Go(func() { closeNode(t, victim) })
		}
	}
	raiders.Wait()
	for _, id := range ids { // the barrier does not cover the raid detectors, which learn of other nodes' copies later
		eventually(t, "the copy is held", func() bool { return f.stored(id).Status == domain.Held })
	}
	eventually(t, "one ticket has all copies", func() bool {
		open := f.openTickets()
		return len(open) == 1 && isRaid(open[0]) && int(open[0].Raid.Copies) == len(ids)
	})
	f.check(f.decide(f.moderator, f.openTickets()[0].ID, domain.OutcomeReject))
	for _, id := range ids {
		f.wantStatus(id, domain.Rejected)
	}
}
