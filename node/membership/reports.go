package membership

import (
	"slices"
	"sync"
	"time"

	"ticketing/actors/control/placement"
	"ticketing/domain"
)

// aliveFor is how long a heartbeat report stays valid. A node that is silent for longer counts as dead, but only for
// placement.
const aliveFor = 4 * time.Second

// Reports are the latest heartbeat reports of all nodes, on the leader of the control service. A new leader starts with
// none.
type Reports struct {
	mu         sync.Mutex
	now        func() time.Time
	all        func() []string // returns the members, or nil if they are unknown
	since      time.Time       // when this node became the control leader; zero if it is not
	last       map[string]heard
	progress   progress
	remembered []DiskFailure // as last received from the control leader
}

// NewReports returns an empty set. members lists the nodes that are expected to report.
func NewReports(now func() time.Time, members func() []string) *Reports {
	return &Reports{now: now, all: members}
}

// DiskFailure is a node's report of a stalled disk, or of images that only its disk has. Every node keeps a copy, because
// a new control leader would never get the report from a node that has failed.
type DiskFailure struct {
	Node        string    `cbor:"1,keyasint"`
	Incarnation uint64    `cbor:"2,keyasint"`
	At          time.Time `cbor:"3,keyasint"`
	DiskError   string    `cbor:"4,keyasint"`
	LocalImages bool      `cbor:"5,keyasint,omitempty"`
}

type heard struct {
	at     time.Time
	report domain.NodeReport
	behind map[string]bool // see placement.ReceivedReport
}

// Lead records whether this node is the control leader. A change of leadership discards all reports.
func (r *Reports) Lead(leading bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	switch {
	case !leading:
		r.since = time.Time{}
		r.last = nil
	case r.since.IsZero():
		r.since = r.now()
		r.last = map[string]heard{}
		r.progress = newProgress()
	}
}

// warm reports whether every live node has had a chance to report: this node has led for longer than aliveFor, or all
// members have reported. r.mu must be held.
func (r *Reports) warm() bool {
	if r.since.IsZero() {
		return false
	}
	if r.now().Sub(r.since) > aliveFor {
		return true
	}
	var all []string
	if r.all != nil {
		all = r.all()
	}
	return len(all) > 0 && !slices.ContainsFunc(all, func(node string) bool { return r.last[node].at.IsZero() })
}

// Add records a report. It does nothing unless this node is the control leader.
func (r *Reports) Add(report domain.NodeReport) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.last != nil {
		now := r.now()
		r.last[report.Node] = heard{now, report, r.progress.observe(report, now)}
	}
}

// Amend replaces the state of one Raft group in a node's latest report. It does not count as a heartbeat.
func (r *Reports) Amend(node string, g domain.GroupReport) {
	r.mu.Lock()
	defer r.mu.Unlock()
	h, ok := r.last[node]
	i := slices.IndexFunc(h.report.Groups, func(old domain.GroupReport) bool {
		return old.ID == g.ID && old.Service == g.Service && old.Shard == g.Shard
	})
	if !ok || i < 0 {
		return
	}
	h.report.Groups = slices.Clone(h.report.Groups) // copy on write: readers share the old slice
	h.report.Groups[i] = g
	r.last[node] = h
}

// Alive reports whether a node has reported recently. known is false until this node has led for long enough to tell.
func (r *Reports) Alive(node string) (Alive, known bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	h, ok := r.last[node]
	Alive = ok && r.now().Sub(h.at) < aliveFor
	return Alive, Alive || r.warm()
}

// Fresh returns the unexpired reports by node. ok is false until every live node has had a chance to report.
func (r *Reports) Fresh() (live map[string]domain.NodeReport, ok bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	live = map[string]domain.NodeReport{}
	for node, h := range r.last {
		if r.now().Sub(h.at) < aliveFor {
			live[node] = h.report
		}
	}
	return live, r.warm()
}

// diskFailures returns the disk failures in the latest reports, and the remembered ones of nodes that have not reported
// to this leader. r.mu must be held.
func (r *Reports) diskFailures() (all []DiskFailure) {
	for node, h := range r.last {
		if said := &h.report; said.DiskError != "" || said.Settings.LocalImages {
			all = append(all, DiskFailure{node, said.Incarnation, h.at, said.DiskError, said.Settings.LocalImages})
		}
	}
	for _, w := range r.remembered {
		if _, ok := r.last[w.Node]; !ok {
			all = append(all, w)
		}
	}
	return all
}

// DiskFailures returns the disk failures that all nodes must remember, in case they become the control leader.
func (r *Reports) DiskFailures() []DiskFailure {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.diskFailures()
}

// RememberDiskFailures stores the disk failures that the control leader has sent.
func (r *Reports) RememberDiskFailures(remembered []DiskFailure) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.remembered = remembered
}

// Latest returns every node's latest report, including expired ones.
func (r *Reports) Latest() map[string]placement.ReceivedReport {
	r.mu.Lock()
	defer r.mu.Unlock()
	out := map[string]placement.ReceivedReport{}
	for _, w := range r.diskFailures() {
		said := domain.NodeReport{Node: w.Node, Incarnation: w.Incarnation, DiskError: w.DiskError}
		said.Settings.LocalImages = w.LocalImages
		out[w.Node] = placement.ReceivedReport{Report: said, At: w.At.UTC()}
	}
	for node, h := range r.last {
		out[node] = placement.ReceivedReport{
			Report: h.report,
			At:     h.at.UTC(),
			Alive:  r.now().Sub(h.at) < aliveFor,
			Behind: h.behind,
		}
	}
	return out
}

// Leader names the node that leads a shard.
type Leader struct {
	Service string `cbor:"1,keyasint"`
	Shard   int    `cbor:"2,keyasint"`
	Node    string `cbor:"3,keyasint"`
}

// Leaders returns the shard leaders according to the unexpired reports.
func (r *Reports) Leaders() (out []Leader) {
	live, _ := r.Fresh()
	for node, report := range live {
		for _, g := range report.Groups {
			if g.Serving {
				out = append(out, Leader{g.Service, g.Shard, node})
			}
		}
	}
	return out
}

// Unwritable returns the nodes that are full or unreachable. It returns nil unless at least one live node is full.
func (r *Reports) Unwritable() (nodes []string) {
	full := false
	for node, h := range r.Latest() {
		full = full || (h.Alive && h.Report.DiskFull)
		if !h.Alive || h.Report.DiskFull {
			nodes = append(nodes, node)
		}
	}
	if !full {
		return nil
	}
	return nodes
}
