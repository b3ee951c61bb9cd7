package membership

import (
	"slices"
	"sync"
	"time"

	"ticketing/actors/control/placement"
	"ticketing/domain"
)

// aliveFor is how long a report is believed. A node that is silent for longer counts as dead for placement only.
const aliveFor = 4 * time.Second

// Reports are the latest heartbeat reports of all nodes, on the leader of the control service. A new leader starts with
// none.
type Reports struct {
	mu    sync.Mutex
	now   func() time.Time
	all   func() []string // the members; nil: not known
	since time.Time       // when this node began to lead control; zero: it does not
	last  map[string]heard
	words []DiskFailure // of nodes that a leader before this one has heard
}

// NewReports returns an empty set. members lists the nodes that are expected to report.
func NewReports(now func() time.Time, members func() []string) *Reports {
	return &Reports{now: now, all: members}
}

// DiskFailure is what a node said about its disk. Every node keeps them, because a node that dies of its disk may have
// led, or may make another one lead, who has not heard it.
type DiskFailure struct {
	Node        string    `cbor:"1,keyasint"`
	Incarnation uint64    `cbor:"2,keyasint"`
	At          time.Time `cbor:"3,keyasint"`
	DiskError   string    `cbor:"4,keyasint"`
}

type heard struct {
	at     time.Time
	report domain.NodeReport
}

// Lead says whether this node leads control; who begins to has heard nothing yet.
func (r *Reports) Lead(leading bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	switch {
	case !leading:
		r.since, r.last = time.Time{}, nil
	case r.since.IsZero():
		r.since, r.last = r.now(), map[string]heard{}
	}
}

// warm reports whether this node has heard of everybody who is alive: it has led control for long enough, or all members have reported. held: mu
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

// Add notes a report.
func (r *Reports) Add(report domain.NodeReport) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.last != nil {
		r.last[report.Node] = heard{r.now(), report}
	}
}

// Amend replaces what a node said last about one of its groups. That the node is alive is known from its own reports only.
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
	h.report.Groups = slices.Clone(h.report.Groups) // others read the one before
	h.report.Groups[i] = g
	r.last[node] = h
}

// Alive reports whether a node was heard of lately; known is false while this node cannot tell.
func (r *Reports) Alive(node string) (Alive, known bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	h, ok := r.last[node]
	Alive = ok && r.now().Sub(h.at) < aliveFor
	return Alive, Alive || r.warm()
}

// Fresh returns the reports that are believed, by node; ok is false while this node has not listened for long enough.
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

// sick returns what nodes said last whose disk did not answer. held: mu
func (r *Reports) sick() (all []DiskFailure) {
	for node, h := range r.last {
		if h.report.DiskError != "" {
			all = append(all, DiskFailure{node, h.report.Incarnation, h.at, h.report.DiskError})
		}
	}
	for _, w := range r.words {
		if _, ok := r.last[w.Node]; !ok {
			all = append(all, w)
		}
	}
	return all
}

// DiskFailures returns what others are to remember if this node leads no longer.
func (r *Reports) DiskFailures() []DiskFailure {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.sick()
}

// RememberDiskFailures keeps what control's leader has told.
func (r *Reports) RememberDiskFailures(words []DiskFailure) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.words = words
}

// Latest returns what every node said last.
func (r *Reports) Latest() map[string]placement.Heard {
	r.mu.Lock()
	defer r.mu.Unlock()
	out := map[string]placement.Heard{}
	for _, w := range r.sick() {
		said := domain.NodeReport{Node: w.Node, Incarnation: w.Incarnation, DiskError: w.DiskError}
		out[w.Node] = placement.Heard{Report: said, At: w.At.UTC()}
	}
	for node, h := range r.last {
		out[node] = placement.Heard{Report: h.report, At: h.at.UTC(), Alive: r.now().Sub(h.at) < aliveFor}
	}
	return out
}

// Leader names the node that leads a shard.
type Leader struct {
	Service string `cbor:"1,keyasint"`
	Shard   int    `cbor:"2,keyasint"`
	Node    string `cbor:"3,keyasint"`
}

// Leaders returns who leads, by the reports.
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

// Unwritable returns the nodes that store nothing more because they are full, or silent while another one is full.
func (r *Reports) Unwritable() (nodes []string) {
	full := false
	for node, h := range r.Latest() {
		full = full || h.Alive && h.Report.DiskFull
		if !h.Alive || h.Report.DiskFull {
			nodes = append(nodes, node)
		}
	}
	if !full {
		return nil
	}
	return nodes
}
