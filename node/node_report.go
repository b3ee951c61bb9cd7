package node

import (
	"context"
	"fmt"
	"io/fs"
	"path/filepath"
	"sync"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/actors/control"
	"ticketing/actors/control/placement"
	"ticketing/domain"
	"ticketing/node/membership"
	"ticketing/runtime/shard"
)

const (
	// reportEvery is the interval of heartbeat reports to the control leader.
	reportEvery = time.Second
	// reportOften is the interval while this node has a learner that is catching up, or a group from which a replica is
	// leaving. The next placement step waits for the report that the learner has its data, or that the membership has
	// changed.
	reportOften = 100 * time.Millisecond
	// reportSoon delays the report of a change, such as an opened replica, to batch it with other changes.
	reportSoon = 50 * time.Millisecond
)

// report returns this node's heartbeat report.
func (n *Node) report() domain.NodeReport {
	ready, _ := n.Ready()
	r := domain.NodeReport{
		Node:             n.name,
		Incarnation:      n.incarnation.Load(),
		Version:          n.opts.Version,
		Address:          n.cfg.Advertised(),
		StartedAt:        n.started,
		Clock:            n.opts.Now().UTC(),
		Draining:         n.draining(),
		Ready:            ready,
		DiskUsed:         n.disk.by(func() uint64 { return diskUsed(n.cfg.Data) }),
		DiskError:        n.store.Hanging(),
		DiskFull:         n.store.Full(),
		CertificateError: n.lateCertificates(),
		ProxyError:       n.proxyError(),
	}
	r.DamagedFiles = n.damagedFiles()
	r.PurgeError = n.purgeError()
	r.ClockError = n.clockError()
	r.Links = n.links.Report()
	r.Disk = n.links.DiskReport()
	r.Settings = n.settingsReport()
	r.Replication = n.configuredReplication()
	r.DiskFree, r.DiskTotal = diskSpace(n.cfg.Data)
	if n.rules != nil {
		r.Generation, r.RuleError = n.rules.Prepared()
	}
	for _, g := range n.replicas() {
		r.Groups = append(r.Groups, g.report())
	}
	return r
}

func (g *group) report() domain.GroupReport {
	s := g.replica.Status()
	lag := g.actor.Lag()
	r := domain.GroupReport{
		Service: g.key.service,
		Shard:   g.key.index,
		ID:      g.id,
		State:   s.State,
		Leader:  s.Leader,
		Term:    s.Term,
		Last:    s.Last,
		Commit:  s.Commit,
		Applied: s.Handled,
		Serving: g.actor.Leading(),
		Size:    g.size.by(g.replica.Size),
		Lag:     lag.Age,
		Slowest: lag.Consumer,
	}
	for _, m := range s.Members {
		r.Members = append(r.Members, domain.GroupMember{ID: m.ID, Node: m.Node, Voter: m.Voter})
	}
	return r
}

// measured caches a disk usage measurement.
type measured struct {
	mu    sync.Mutex
	at    time.Time
	bytes uint64
}

// measureEvery is how often the data directory and the shards' states are measured.
const measureEvery = 15 * time.Second

// by returns the cached size, and calls measure first if that is older than measureEvery.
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
	_ = filepath.WalkDir(dir, func(_ string, e fs.DirEntry, err error) error { // skips files deleted meanwhile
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

// diskSpace returns the available and the total bytes of the file system of dir, or zeros if they are unknown.
func diskSpace(dir string) (free, total uint64) {
	u, err := vfs.Default.GetDiskUsage(dir)
	if err != nil {
		return 0, 0
	}
	return u.AvailBytes, u.TotalBytes
}

// logReachability logs once when a node becomes unreachable, and once when it returns. silent holds the state between
// calls.
func (n *Node) logReachability(live map[string]domain.NodeReport, silent map[string]bool) {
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

// runReports sends heartbeat reports to the control leader and applies the replies, until running ends. It also drives
// the lag, quorum and removal monitors.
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
		if node := n.reportTarget(try); node != "" {
			ctx, cancel := context.WithTimeout(running, reportEvery)
			var err error
			r, err = call[reportReply](ctx, n, node, callReport, n.report()) // the next report is the retry
			cancel()
			sh := n.sys.Shard(control.Name, 0)
			if err != nil {
				sh.Doubt(node)
				out.look(running, n)
			} else {
				out.rounds = 0
				if r.Leader != "" {
					sh.SetLeader(r.Leader)
				} else {
					n.clockOffset.Store(int64(r.Ahead))
					n.reports.RememberDiskFailures(r.Sick)
					n.markFullShards(r.Without)
				}
			}
			if r.Unknown {
				n.opts.Fatal(Evicted{fmt.Errorf("node %s was removed from the cluster or has rejoined with another data "+
					"directory; this data directory is obsolete", n.name)})
				return
			}
			n.updateLeaders(r.Leaders)
		}
		t.Reset(shard.UntilMultiple(n.nextReport(r)))
		select {
		case <-running.Done():
			return
		case <-t.C:
		case <-n.reportDue:
			n.pause(running, reportSoon)
		}
	}
}

// nextReport returns the delay until the next report, given the reply to the last one. After a redirect, it reports
// again soon: the leader has not seen the report, and a joining node would otherwise wait a second for its first data.
func (n *Node) nextReport(last reportReply) time.Duration {
	if last.Leader != "" {
		return reportSoon
	}
	m, _ := n.members.Current()
	for i := range m.Placements {
		p := &m.Placements[i]
		here := false
		leaving := false
		for _, r := range p.Replicas {
			// Control is excluded because some of its learners are permanent.
			if r.Node == n.name && r.Stage == domain.StageLearner && p.Service != control.Name {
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

// triggerReport schedules an early report.
func (n *Node) triggerReport() {
	select {
	case n.reportDue <- struct{}{}:
	default:
	}
}

// reportTarget returns the control leader. If that is unknown, it returns another node with a control replica, rotating
// with try, or "" if there is none.
func (n *Node) reportTarget(try int) string {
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

// reportReply is the response to a heartbeat report. Leader redirects the sender if the recipient is not the control
// leader.
type reportReply struct {
	Leader string `cbor:"1,keyasint,omitempty"`
	// Leaders lists the leaders of all shards, so that nodes can route to shards of which they have no replica.
	Leaders []membership.Leader `cbor:"2,keyasint,omitempty"`
	// Unknown means that the sender was removed, or replaced by another incarnation. Only the control leader sets it.
	Unknown bool `cbor:"3,keyasint,omitempty"`
	// Ahead is the sender's clock offset from the majority of nodes.
	Ahead time.Duration `cbor:"4,keyasint,omitempty"`
	// Without lists the unwritable nodes, if any node's disk is full.
	Without []string `cbor:"5,keyasint,omitempty"`
	// Sick lists the disk failures that every node must remember.
	Sick []membership.DiskFailure `cbor:"6,keyasint,omitempty"`
}

// updateLeaders records the leaders of the shards that have no local replica.
func (n *Node) updateLeaders(leaders []membership.Leader) {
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
