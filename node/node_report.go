package node

import (
	"context"
	"fmt"
	"io/fs"
	"path/filepath"
	"sync"
	"syscall"
	"time"

	"ticketing/actors/control"
	"ticketing/actors/control/placement"
	"ticketing/domain"
	"ticketing/node/membership"
	"ticketing/runtime/shard"
)

const (
	// reportEvery is how often a node tells control's leader how it is.
	reportEvery = time.Second
	// reportOften is how often a node reports that waits for the data of replicas, or that has a group which another replica is to leave: what
	// placement does next waits for the news that it has them, or knows the group's members.
	reportOften = 100 * time.Millisecond
	// reportSoon is how long a change, such as a replica that was opened, waits for others before it is reported.
	reportSoon = 50 * time.Millisecond
)

// report is what this node says of itself.
func (n *Node) report() domain.NodeReport {
	ready, _ := n.Ready()
	r := domain.NodeReport{Node: n.name, Incarnation: n.incarnation.Load(), Version: n.opts.Version, Address: n.cfg.Advertised(),
		StartedAt: n.started, DiskUsed: n.disk.by(func() uint64 { return diskUsed(n.cfg.Data) }),
		DiskFree: diskFree(n.cfg.Data), Clock: n.opts.Now().UTC(), Draining: n.draining(), Ready: ready,
		DiskError: n.store.Hanging(), DiskFull: n.store.Full(), CertificateError: n.lateCertificates()}
	if n.rules != nil {
		r.Generation, r.RuleError = n.rules.Prepared()
	}
	for _, g := range n.replicas() {
		r.Groups = append(r.Groups, g.report())
	}
	return r
}

func (g *group) report() domain.GroupReport {
	s, lag := g.replica.Status(), g.actor.Lag()
	r := domain.GroupReport{Service: g.key.service, Shard: g.key.index, ID: g.id, State: s.State, Leader: s.Leader, Term: s.Term, Last: s.Last,
		Commit: s.Commit, Applied: s.Handled, Serving: g.actor.Leading(), Size: g.size.by(g.replica.Size), Lag: lag.Age, Slowest: lag.Consumer}
	for _, m := range s.Members {
		r.Members = append(r.Members, domain.GroupMember{ID: m.ID, Node: m.Node, Voter: m.Voter})
	}
	return r
}

// measured remembers for a while how many bytes something has on the disk.
type measured struct {
	mu    sync.Mutex
	at    time.Time
	bytes uint64
}

// measureEvery is how often the data directory and the shards' states are measured.
const measureEvery = 15 * time.Second

// by returns what measure found last, or finds now.
func (m *measured) by(measure func() uint64) uint64 {
	m.mu.Lock()
	defer m.mu.Unlock()
	if now := time.Now(); now.Sub(m.at) > measureEvery {
		m.at, m.bytes = now, measure()
	}
	return m.bytes
}

// diskUsed returns the size of all files below a directory.
func diskUsed(dir string) (bytes uint64) {
	_ = filepath.WalkDir(dir, func(_ string, e fs.DirEntry, err error) error { // what is deleted meanwhile does not count
		if err != nil || e.IsDir() {
			return nil
		}
		if info, err := e.Info(); err == nil {
			bytes += uint64(info.Size())
		}
		return nil
	})
	return bytes
}

// diskFree returns the bytes that are left where the data are; 0 if nobody can tell.
func diskFree(dir string) uint64 {
	var s syscall.Statfs_t
	if syscall.Statfs(dir, &s) != nil {
		return 0
	}
	return s.Bavail * uint64(s.Bsize)
}

// silences notes which nodes fall silent and come back, so that the log says so once.
func (n *Node) silences(live map[string]domain.NodeReport, silent map[string]bool) {
	m, ok := n.members.Current()
	if !ok {
		return
	}
	for _, member := range m.Members {
		_, alive := live[member.Node]
		switch {
		case member.State == domain.MemberRemoved || alive != silent[member.Node]:
		case alive:
			n.log.Info("node is reachable again", "node", member.Node)
		default:
			n.log.Warn("node is unreachable", "node", member.Node)
		}
		silent[member.Node] = !alive
	}
}

// runReports tells control's leader how this node is, until running ends.
func (n *Node) runReports(running context.Context) {
	t := time.NewTicker(reportEvery)
	defer t.Stop()
	var out removalDetector
	var most quorumMonitor
	for try := 0; ; try++ {
		var r reportReply
		n.reports.Lead(n.leadsControl())
		n.lag.look(n, time.Now())
		most.look(running, n, time.Now())
		if node := n.whoLeadsControl(try); node != "" {
			ctx, cancel := context.WithTimeout(running, reportEvery)
			var err error
			r, err = call[reportReply](ctx, n, node, callReport, n.report()) // the next one follows
			cancel()
			if sh := n.sys.Shard(control.Name, 0); err != nil {
				sh.Doubt(node)
				out.look(running, n)
			} else if out.rounds = 0; r.Leader != "" {
				sh.SetLeader(r.Leader)
			} else {
				n.ahead.Store(int64(r.Ahead))
				n.reports.RememberDiskFailures(r.Sick)
				n.crowd(r.Without)
			}
			if r.Unknown {
				n.opts.Fatal(Evicted{fmt.Errorf("node %s was removed from the cluster or has rejoined with another data "+
					"directory; this data directory is obsolete", n.name)})
				return
			}
			n.hear(r.Leaders)
		}
		t.Reset(shard.UntilMultiple(n.nextReport(r)))
		select {
		case <-running.Done():
			return
		case <-t.C:
		case <-n.news:
			n.pause(running, reportSoon)
		}
	}
}

// nextReport is the time until the next report if there is no news, by the answer to the last one. Where somebody else leads control, its leader
// has not heard that one: a node that joins would wait a second for its first data.
func (n *Node) nextReport(last reportReply) time.Duration {
	if last.Leader != "" {
		return reportSoon
	}
	m, _ := n.members.Current()
	for i := range m.Placements {
		p := &m.Placements[i]
		here, leaving := false, false
		for _, r := range p.Replicas {
			if r.Node == n.name && r.Stage == domain.StageLearner && p.Service != control.Name { // there are learners of control that stay so
				return reportOften
			}
			here = here || r.Node == n.name
			leaving = leaving || r.Stage == domain.StageLeaving
		}
		if here && leaving {
			return reportOften
		}
	}
	return reportEvery
}

// tell makes the next report come soon.
func (n *Node) tell() {
	select {
	case n.news <- struct{}{}:
	default:
	}
}

// whoLeadsControl returns the node that leads control as far as this one knows, or one that may know; empty: nobody is known.
func (n *Node) whoLeadsControl(try int) string {
	if leader := n.sys.Shard(control.Name, 0).Leader(); leader != "" && (leader != n.name || n.leadsControl()) {
		return leader
	}
	var others []string
	for _, node := range n.members.Holders(control.Name, 0) {
		if node != n.name {
			others = append(others, node)
		}
	}
	if len(others) == 0 {
		return ""
	}
	return others[try%len(others)]
}

func (n *Node) leadsControl() bool {
	a := n.sys.Shard(control.Name, 0).Local()
	return a != nil && a.Leading()
}

// reportReply tells who leads control, if it is another node than the one that was told.
type reportReply struct {
	Leader string `cbor:"1,keyasint,omitempty"`
	// Leaders are the leaders of all shards as control's leader has heard, for nodes without a replica of theirs.
	Leaders []membership.Leader `cbor:"2,keyasint,omitempty"`
	// Unknown says that the node is no member any more, or that another one has its name. Only control's leader says so.
	Unknown bool `cbor:"3,keyasint,omitempty"`
	// Ahead is how far the node's clock is ahead of most, as control's leader has heard.
	Ahead time.Duration `cbor:"4,keyasint,omitempty"`
	// Without are the nodes that store nothing more, if some have no room.
	Without []string `cbor:"5,keyasint,omitempty"`
	// Sick is what every node is to remember.
	Sick []membership.DiskFailure `cbor:"6,keyasint,omitempty"`
}

// hear takes over who leads the shards that this node has no replica of.
func (n *Node) hear(leaders []membership.Leader) {
	for _, l := range leaders {
		if sh := n.sys.Shard(l.Service, l.Shard); sh != nil && sh.Local() == nil {
			sh.SetLeader(l.Node)
		}
	}
}

func (n *Node) reported(_ context.Context, from string, r domain.NodeReport) (reply reportReply, err error) {
	if r.Node != from {
		return reply, domain.Errorf(domain.Forbidden, "A node can only report its own status.")
	}
	if !n.leadsControl() {
		if leader := n.sys.Shard(control.Name, 0).Leader(); leader != n.name {
			reply.Leader = leader
		}
	}
	if m, ok := n.members.Current(); ok && n.leadsControl() && r.Incarnation > 0 && r.Incarnation < m.Next {
		if self := m.Member(r.Node); self == nil || self.Incarnation != r.Incarnation {
			reply.Unknown = true
			return reply, nil
		}
	}
	n.reports.Add(r)
	reply.Leaders, reply.Without = n.reports.Leaders(), n.reports.Unwritable()
	reply.Ahead = placement.Clocks(n.reports.Latest())[r.Node]
	reply.Sick = n.reports.DiskFailures()
	n.placeNow()
	return reply, nil
}
