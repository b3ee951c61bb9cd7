package cluster

import (
	"net/http"
	"slices"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// clusterView is the data of the cluster page.
type clusterView struct {
	domain.ClusterStatus
	Cards    []*nodeCard
	Services []serviceGrid
}

// Tolerance says how many failed nodes the cluster survives now, or returns "" if that is unknown.
func (v *clusterView) Tolerance() string {
	switch {
	case v.FailuresTolerated == nil:
		return ""
	case *v.FailuresTolerated == 0:
		return "Right now, the cluster cannot tolerate a node failure."
	}
	return "Right now, the cluster tolerates " + web.Count(*v.FailuresTolerated, "node failure", "node failures") + "."
}

// nodeCard describes one node on the cluster page.
type nodeCard struct {
	domain.NodeStatus
	Silent string // formatted time since the last contact; empty if the node is alive or was never seen
}

// Full returns the used disk space as a percentage of used plus free space, or 0 if both are unknown.
func (n *nodeCard) Full() int {
	if n.DiskUsed+n.DiskFree == 0 {
		return 0
	}
	return max(1, int(float64(n.DiskUsed)/float64(n.DiskUsed+n.DiskFree)*100))
}

// CanDrain reports whether the page offers to drain the node. Like the other Can methods, it considers only the node's
// own state, so the cluster may still refuse.
func (n *nodeCard) CanDrain() bool { return n.State == domain.MemberUp && n.Alive }

// CanReturn reports whether the node is draining or leaving, and can thus be returned to service.
func (n *nodeCard) CanReturn() bool {
	return n.State == domain.MemberDraining || n.State == domain.MemberLeaving
}

// CanLeave reports whether the node can hand over its replicas and leave.
func (n *nodeCard) CanLeave() bool { return n.State.Stays() && n.Alive }

// CanGiveUp reports whether the node can be removed as dead.
func (n *nodeCard) CanGiveUp() bool { return n.State != domain.MemberRemoved && !n.Alive }

// serviceGrid is a service's shards and nodes, with a cell for each pair.
type serviceGrid struct {
	Service string
	Shards  []shardHead
	Nodes   []gridRow
}

type shardHead struct {
	Shard int
	Fault string // describes the shard's problem; empty if it is healthy
}

type gridRow struct {
	Node  string
	Cells []gridCell
}

// gridCell shows a node's replica of a shard as a letter, a CSS class and a description.
type gridCell struct{ Mark, Class, Words string }

func (g *Handlers) ClusterPage(c *edge.Call) error {
	s, err := g.ClusterStatus(c)
	if err != nil {
		return err
	}
	out := clusterView{ClusterStatus: s, Services: grids(&s)}
	for i := range s.Nodes {
		out.Cards = append(out.Cards, &nodeCard{s.Nodes[i], timeSinceSeen(&s.Nodes[i], c.At)})
	}
	return g.Render(c, http.StatusOK, "cluster.html", web.View{Title: "Cluster", Tab: "cluster", Data: &out})
}

func timeSinceSeen(n *domain.NodeStatus, now time.Time) string {
	if n.Alive || n.SeenAt.IsZero() {
		return ""
	}
	d := max(0, now.Sub(n.SeenAt))
	switch {
	case d < time.Minute:
		return web.Count(int(d/time.Second), "second", "seconds")
	case d < time.Hour:
		return web.Count(int(d/time.Minute), "minute", "minutes")
	}
	return web.Count(int(d/time.Hour), "hour", "hours")
}

// grids groups the shards by service, and preserves their order.
func grids(s *domain.ClusterStatus) []serviceGrid {
	var all []serviceGrid
	for i := range s.Groups {
		group := &s.Groups[i]
		at := slices.IndexFunc(all, func(g serviceGrid) bool { return g.Service == group.Service })
		if at < 0 {
			at = len(all)
			all = append(all, newGrid(group.Service, s.Nodes))
		}
		all[at].add(group)
	}
	return all
}

func newGrid(service string, nodes []domain.NodeStatus) serviceGrid {
	g := serviceGrid{Service: service}
	for i := range nodes {
		g.Nodes = append(g.Nodes, gridRow{Node: nodes[i].Node})
	}
	return g
}

// add appends a shard's column.
func (g *serviceGrid) add(s *domain.ShardStatus) {
	h := shardHead{Shard: s.Shard}
	switch {
	case s.QuorumLost:
		h.Fault = "quorum lost"
	case s.Leader == "":
		h.Fault = "no leader"
	case !s.Serving:
		h.Fault = "leader not serving yet"
	}
	g.Shards = append(g.Shards, h)
	for i := range g.Nodes {
		row := &g.Nodes[i]
		at := slices.IndexFunc(s.Replicas, func(r domain.ReplicaStatus) bool { return r.Node == row.Node })
		cell := gridCell{Words: "no replica"}
		if at >= 0 {
			cell = cellOf(&s.Replicas[at], s.Leader == row.Node)
		}
		row.Cells = append(row.Cells, cell)
	}
}

func cellOf(r *domain.ReplicaStatus, leads bool) gridCell {
	var c gridCell
	switch {
	case leads:
		c = gridCell{"L", "leader", "leader"}
	case !r.Alive && r.Stage != domain.StageAdding && r.Stage != domain.StageLeaving:
		c = gridCell{"!", "missing", r.Stage.String() + ", missing"}
	case r.Stage == domain.StageVoter:
		c = gridCell{"V", "voter", "voter"}
	case r.Stage == domain.StageLearner:
		c = gridCell{"N", "learner", "learner (non-voting)"}
	case r.Stage == domain.StageAdding:
		c = gridCell{"+", "moving", "being added"}
	default:
		c = gridCell{"−", "moving", "being removed"}
	}
	if r.Lag > 0 {
		c.Words += ", " + web.Count(r.Lag, "entry", "entries") + " behind"
	}
	return c
}

// memberChange describes a membership change that a form can request. Name is a segment of the page's path.
type memberChange struct {
	Name, Title, Button string
	Danger              bool
	State               domain.MemberState
	Says                []string // the consequences, for the confirmation page
	notice              string
}

var memberChanges = []memberChange{
	{Name: "drain", Title: "Drain", Button: "Drain", State: domain.MemberDraining, notice: "draining",
		Says: []string{"The node transfers leadership of all its shards. It leads no shards until it is restarted or " +
			"returned to service.", "It keeps its replicas, and users are not affected."}},
	{Name: "undrain", Title: "Return to service", Button: "Return to service", State: domain.MemberUp,
		notice: "undrained",
		Says:   []string{"The node can lead shards and receive new replicas again."}},
	{Name: "remove", Title: "Remove", Button: "Remove", Danger: true, State: domain.MemberLeaving, notice: "leaving",
		Says: []string{"The node's replicas are moved to other nodes, one at a time. The node then leaves the cluster, " +
			"and you can stop it.", "You can cancel the removal until then."}},
	{Name: "give-up", Title: "Force remove", Button: "Force remove", Danger: true, State: domain.MemberRemoved, notice: "given-up",
		Says: []string{"Use this only for a node that is permanently lost, for example after a disk or machine failure. " +
			"Its replicas are rebuilt from the other nodes.",
			"You cannot force remove a node that still responds. This cannot be undone: if the node comes back, it must " +
				"join as a new node."}},
}

// memberChangeView is the data of the page that confirms a membership change.
type memberChangeView struct {
	memberChange
	Node string
}

// memberChangeOf finds the change that the path names.
func memberChangeOf(c *edge.Call) (memberChange, error) {
	name, _ := c.UserValue("change").(string)
	i := slices.IndexFunc(memberChanges, func(m memberChange) bool { return m.Name == name })
	if i < 0 {
		return memberChange{}, edge.NotFound()
	}
	return memberChanges[i], nil
}

func (g *Handlers) MemberPage(c *edge.Call) error {
	m, err := memberChangeOf(c)
	if err != nil {
		return err
	}
	return g.confirmMemberChange(c, http.StatusOK, m, nil)
}

// confirmMemberChange renders the confirmation page for a membership change.
func (g *Handlers) confirmMemberChange(c *edge.Call, status int, m memberChange, f *web.FormErrors) error {
	node, _ := c.UserValue("node").(string)
	s, err := g.ClusterStatus(c)
	if err != nil {
		return err
	}
	if !slices.ContainsFunc(s.Nodes, func(n domain.NodeStatus) bool { return n.Node == node }) {
		return edge.NotFound()
	}
	node = strings.Clone(node)
	out := memberChangeView{m, node}
	return g.Render(c, status, "member.html", web.View{
		Title:  m.Title + " " + node + "?",
		Tab:    "cluster",
		Errors: f,
		Data:   &out,
	})
}

func (g *Handlers) MemberForm(c *edge.Call) error {
	m, err := memberChangeOf(c)
	if err != nil {
		return err
	}
	if _, err := c.Form(); err != nil {
		return err
	}
	if _, err := g.setMember(c, domain.SetMember{State: m.State}); err != nil {
		return g.RedisplayForm(c, err, func(status int,
			f *web.FormErrors) error {
			return g.confirmMemberChange(c, status, m, f)
		})
	}
	return web.RedirectWithFlash(c, "/cluster", m.notice)
}
