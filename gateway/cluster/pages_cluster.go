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

// clusterView is what the page of the cluster shows.
type clusterView struct {
	domain.ClusterStatus
	Cards    []*nodeCard
	Services []serviceGrid
	Proven   bool
	Here     string
}

// nodeCard is a node.
type nodeCard struct {
	domain.NodeStatus
	Silent string // how long it has said nothing, for people; empty if it is alive, or was never heard of
}

// Full returns how much of the disk is used by all that is known to be on it, in percent; 0 if nothing is known.
func (n *nodeCard) Full() int {
	if n.DiskUsed+n.DiskFree == 0 {
		return 0
	}
	return max(1, int(float64(n.DiskUsed)/float64(n.DiskUsed+n.DiskFree)*100))
}

// CanDrain and the others say which changes the page offers: those that the cluster would not refuse for the node's state alone.
func (n *nodeCard) CanDrain() bool { return n.State == domain.MemberUp && n.Alive }

// CanReturn is about draining and leaving nodes.
func (n *nodeCard) CanReturn() bool {
	return n.State == domain.MemberDraining || n.State == domain.MemberLeaving
}

// CanLeave is about nodes that can hand their replicas over.
func (n *nodeCard) CanLeave() bool { return n.State.Stays() && n.Alive }

// CanGiveUp is about dead nodes.
func (n *nodeCard) CanGiveUp() bool { return n.State != domain.MemberRemoved && !n.Alive }

// serviceGrid is a service's shards and nodes, with a cell for each pair.
type serviceGrid struct {
	Service string
	Shards  []shardHead
	Nodes   []gridRow
}

type shardHead struct {
	Shard int
	Fault string // what is wrong with it, in words; empty: nothing
}

type gridRow struct {
	Node  string
	Cells []gridCell
}

// gridCell is what a node has of a shard: a letter for the eye, a class for its looks, and words.
type gridCell struct{ Mark, Class, Words string }

func (g *Handlers) ClusterPage(c *edge.Call) error {
	s, err := g.ClusterStatus(c)
	if err != nil {
		return err
	}
	out := clusterView{ClusterStatus: s, Services: grids(&s), Proven: c.Proven(), Here: "/cluster"}
	for i := range s.Nodes {
		out.Cards = append(out.Cards, &nodeCard{s.Nodes[i], silence(&s.Nodes[i], c.At)})
	}
	return g.Render(c, http.StatusOK, "cluster.html", web.View{Title: "Cluster", Tab: "cluster", Data: &out})
}

func silence(n *domain.NodeStatus, now time.Time) string {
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

// grids sorts the shards by service, in the order in which they come.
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

// memberChange is a change of a node that a form asks for. Its name is in the page's path.
type memberChange struct {
	Name, Title, Button string
	Danger              bool
	State               domain.MemberState
	Says                []string // what happens then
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

// memberQuestion is what the page shows that asks before a node is changed.
type memberQuestion struct {
	memberChange
	Node   string
	Proven bool
	Here   string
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
	return g.askMember(c, http.StatusOK, m, nil)
}

// askMember asks before a node is changed.
func (g *Handlers) askMember(c *edge.Call, status int, m memberChange, f *web.Faults) error {
	node, _ := c.UserValue("node").(string)
	s, err := g.ClusterStatus(c)
	if err != nil {
		return err
	}
	if !slices.ContainsFunc(s.Nodes, func(n domain.NodeStatus) bool { return n.Node == node }) {
		return edge.NotFound()
	}
	node = strings.Clone(node)
	out := memberQuestion{m, node, c.Proven(), "/cluster/" + node + "/" + m.Name}
	return g.Render(c, status, "member.html", web.View{Title: m.Title + " " + node + "?", Tab: "cluster", Faults: f, Data: &out})
}

func (g *Handlers) MemberForm(c *edge.Call) error {
	m, err := memberChangeOf(c)
	if err != nil {
		return err
	}
	if _, err := c.Form(); err != nil {
		return err
	}
	if _, err := g.setMember(c, m.State); err != nil {
		return g.ShowAgain(c, err, func(status int, f *web.Faults) error { return g.askMember(c, status, m, f) })
	}
	return web.SeeNotice(c, "/cluster", m.notice)
}
