package replica

import (
	"bytes"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"ticketing/test/testutil/storetest"
)

// scriptedLeader is a transport through which a test plays the leader n9. Requests arrive in the order of the calls.
type scriptedLeader struct {
	nullTransport
	requests chan raft.RPC
	fastPath func(raft.RPC)
}

func newScriptedLeader() *scriptedLeader {
	return &scriptedLeader{nullTransport: nullTransport{addr: "n0"}, requests: make(chan raft.RPC)}
}

func (l *scriptedLeader) Consumer() <-chan raft.RPC { return l.requests }

func (l *scriptedLeader) SetHeartbeatHandler(fn func(raft.RPC)) { l.fastPath = fn }

func (l *scriptedLeader) header() raft.RPCHeader {
	return raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: []byte("n9"), Addr: []byte("n9")}
}

// openFollower opens an empty replica that never starts an election.
func (l *scriptedLeader) openFollower(t *testing.T) *single {
	t.Helper()
	s, err := trySingle(t, storetest.NewDisk(), func(c *Config) {
		c.Bootstrap = false
		c.Single = false
		c.Join = true
		c.Transport = l
		c.Heartbeat = time.Hour
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.close)
	return s
}

// append sends a request, and returns a function that waits for the response and reports whether it is a success.
func (l *scriptedLeader) append(a raft.AppendEntriesRequest) (accepted func() bool) {
	a.RPCHeader = l.header()
	response := make(chan raft.RPCResponse, 1)
	l.requests <- raft.RPC{Command: &a, RespChan: response}
	return func() bool { return (<-response).Response.(*raft.AppendEntriesResponse).Success }
}

// install is like append for a snapshot, in which the group has the members n9 and n0.
func (l *scriptedLeader) install(stream []byte, index, term uint64) (accepted func() bool) {
	q := &raft.InstallSnapshotRequest{RPCHeader: l.header(), SnapshotVersion: raft.SnapshotVersionMax, Term: term,
		LastLogIndex: index, LastLogTerm: term, Configuration: encodeVoters("n9", "n0"), ConfigurationIndex: 1,
		Size: int64(len(stream))}
	response := make(chan raft.RPCResponse, 1)
	l.requests <- raft.RPC{Command: q, Reader: bytes.NewReader(stream), RespChan: response}
	return func() bool { return (<-response).Response.(*raft.InstallSnapshotResponse).Success }
}

// heartbeat delivers a heartbeat on the caller's goroutine, as a connection does.
func (l *scriptedLeader) heartbeat(term uint64) *raft.AppendEntriesResponse {
	response := make(chan raft.RPCResponse, 1)
	l.fastPath(raft.RPC{Command: &raft.AppendEntriesRequest{RPCHeader: l.header(), Term: term}, RespChan: response})
	return (<-response).Response.(*raft.AppendEntriesResponse)
}

func encodeVoters(ids ...raft.ServerID) []byte {
	var c raft.Configuration
	for _, id := range ids {
		c.Servers = append(c.Servers, raft.Server{ID: id, Address: raft.ServerAddress(id)})
	}
	return raft.EncodeConfiguration(c)
}

// noops returns a log of n entries of one term.
func noops(n, term uint64) (log []*raft.Log) {
	for i := range n {
		log = append(log, &raft.Log{Index: i + 1, Term: term, Type: raft.LogNoop})
	}
	return log
}
