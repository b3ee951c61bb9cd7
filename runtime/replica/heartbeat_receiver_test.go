package replica

import (
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"ticketing/test/testutil/storetest"
)

// openOldLeader opens a leader that only the scripted leader can depose.
func openOldLeader(t *testing.T) (*single, *scriptedLeader) {
	t.Helper()
	successor := newScriptedLeader()
	s := openSingle(t, storetest.NewDisk(), func(c *Config) {
		c.Transport = successor
		c.Heartbeat = time.Hour
	})
	t.Cleanup(s.close)
	return s, successor
}

// An entry that a deposed leader wrote in its successor's term would pass for the successor's entry at that index.
func TestDeposedLeaderWritesNothingInTheNewTerm(t *testing.T) {
	s, successor := openOldLeader(t)
	s.propose(1, 3)
	term := s.raft.CurrentTerm()

	successor.heartbeat(term + 1)
	_, _, _ = s.Propose(command(4)) // may be refused, or appended in the old term

	var last raft.Log
	if err := s.log.GetLog(s.raft.LastIndex(), &last); err != nil {
		t.Fatal(err)
	}
	if last.Term != term {
		t.Errorf("the leader of term %d wrote entry %d in term %d", term, last.Index, last.Term)
	}
}

// While Raft's main goroutine is blocked, heartbeats get responses and reveal the leader, but the term does not change.
func TestHeartbeatsWhileRaftIsBlocked(t *testing.T) {
	s, successor := openOldLeader(t)
	term := s.raft.CurrentTerm()
	blocked := make(chan raft.RPCResponse) // Raft waits until its response is read
	s.transport.inbox <- raft.RPC{RespChan: blocked}

	if r := successor.heartbeat(term - 1); r.Success || r.Term != term {
		t.Errorf("response to an old term: %+v", r)
	}
	for range 5 {
		if r := successor.heartbeat(term + 1); !r.Success || r.Term != term+1 {
			t.Errorf("response to a new term: %+v", r)
		}
	}
	if node, self := s.Leader(); node != "n9" || self {
		t.Errorf("the leader is %q, want n9", node)
	}
	if s.raft.CurrentTerm() != term {
		t.Error("the term changed outside Raft's main goroutine")
	}

	<-blocked
	eventually(t, "it follows the new leader", func() bool {
		_, leader := s.raft.LeaderWithID()
		return leader == "n9" && s.raft.State() == raft.Follower && s.raft.CurrentTerm() == term+1
	})
}

// A voter whose disk stalls has already raised its term when the winner's first heartbeat arrives.
func TestLeaderIsKnownWhileAVoteIsBlocked(t *testing.T) {
	s, successor := openOldLeader(t)
	term := s.raft.CurrentTerm() + 1
	blocked := make(chan raft.RPCResponse) // Raft waits until its response is read
	defer func() { <-blocked }()
	header := raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, Addr: []byte("n9")}
	s.transport.inbox <- raft.RPC{RespChan: blocked,
		Command: &raft.RequestVoteRequest{RPCHeader: header, Term: term, LeadershipTransfer: true}}
	eventually(t, "the term is raised", func() bool { return s.raft.CurrentTerm() == term })

	successor.heartbeat(term)
	if node, _ := s.Leader(); node != "n9" {
		t.Errorf("the leader is %q, want n9", node)
	}
}
