package replica

import (
	"testing"

	"github.com/hashicorp/raft"

	"ticketing/test/testutil/storetest"
)

// promises is what raft finds of its elections after a power loss that takes all that was not synced.
type promises struct {
	term, voteTerm uint64
	vote           string
}

func promisesOn(t *testing.T, disk *storetest.Disk) promises {
	t.Helper()
	n := openStore(t, disk, nil)
	defer n.Close()
	log, err := openLogStore(n.Log(), 0, func(err error) { t.Error(err) }, &hooks{})
	if err != nil {
		t.Fatal(err)
	}
	term, _ := log.GetUint64(stableTerm)
	voteTerm, _ := log.GetUint64(stableVoteTerm)
	vote, _ := log.Get(stableVoteCand)
	return promises{term, voteTerm, string(vote)}
}

// TestElectionPromisesAreDurable: raft's terms are not synced by themselves. A power loss still forgets neither whom a
// replica has voted for, nor that it has asked for votes in a term.
func TestElectionPromisesAreDurable(t *testing.T) {
	c := newCluster(t, 1)
	c.config = steady
	defer c.stop()
	if err := c.start(); err != nil {
		t.Fatal(err)
	}
	c.lead(0, 0)
	if err := c.converge(0, 1); err != nil {
		t.Fatal(err)
	}
	candidate := c.nodes[1]
	type granted struct {
		disk *storetest.Disk
		want promises
	}
	votes := make(chan granted, 2)
	asks := func(of string, q *raft.RequestVoteRequest, r *raft.RequestVoteResponse) {
		if r != nil && r.Granted {
			votes <- granted{crashClone(c.nodes[of[1]-'0'].fs, 1, 0), promises{q.Term, q.Term, string(q.Addr)}}
		}
	}
	candidate.wires[0].asks.Store(&asks)
	if err := c.nodes[0].groups[0].Transfer("n1"); err != nil {
		t.Fatal(err)
	}
	if v := <-votes; promisesOn(t, v.disk) != v.want {
		t.Errorf("after a vote there is %+v, not %+v", promisesOn(t, v.disk), v.want)
	}
	before := promisesOn(t, crashClone(candidate.fs, 1, 0))
	if err := candidate.groups[0].log.Set(idName, []byte("n1")); err != nil {
		t.Fatal(err)
	}
	if after := promisesOn(t, crashClone(candidate.fs, 1, 0)); after != before || after.vote != "n1" {
		t.Errorf("storing something else has made %+v of %+v", after, before)
	}

	const term = 1000 // which raft stores, and then asks
	if err := candidate.groups[0].log.SetUint64(stableTerm, term); err != nil {
		t.Fatal(err)
	}
	var left *storetest.Disk
	forgets := func(_ string, _ *raft.RequestVoteRequest, r *raft.RequestVoteResponse) {
		if r == nil {
			left = crashClone(candidate.fs, 1, 0)
		}
	}
	candidate.wires[0].asks.Store(&forgets)
	// nobody minds
	old := raft.RequestVoteRequest{RPCHeader: raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax}, Term: 1}
	if err := candidate.groups[0].transport.RequestVote("n0", "n0", &old, &raft.RequestVoteResponse{}); err != nil {
		t.Fatal(err)
	}
	if p := promisesOn(t, left); p.term != term {
		t.Errorf("when it asks for votes in term %d, it may forget all terms after %d", term, p.term)
	}
}
