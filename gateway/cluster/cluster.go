package cluster

import (
	"log/slog"
	"strconv"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// memberView is the response to a membership change.
type memberView struct {
	Node  string             `json:"node"`
	State domain.MemberState `json:"state"`
}

// memberEvents are the log messages for membership changes.
var memberEvents = map[domain.MemberState]string{
	domain.MemberUp:       "node taken back",
	domain.MemberDraining: "node drained",
	domain.MemberLeaving:  "node told to leave",
	domain.MemberRemoved:  "dead node removed",
}

// ClusterStatus returns the cluster's status. Times are truncated to milliseconds, as everywhere in the API.
func (g *Handlers) ClusterStatus(c *edge.Call) (domain.ClusterStatus, error) {
	if g.Services.Cluster == nil {
		return domain.ClusterStatus{}, edge.NotFound()
	}
	s, err := g.Services.Cluster.ClusterStatus(c.Context())
	if err != nil {
		return s, domain.Wrap("gateway.clusterStatus", err)
	}
	nodes := make([]domain.NodeStatus, len(s.Nodes)) // copy, because the service's slice may be shared
	for i, n := range s.Nodes {
		n.SeenAt = n.SeenAt.UTC().Truncate(time.Millisecond)
		n.StartedAt = n.StartedAt.UTC().Truncate(time.Millisecond)
		nodes[i] = n
	}
	s.Nodes = nodes
	return s, nil
}

func (g *Handlers) GetCluster(c *edge.Call) error {
	s, err := g.ClusterStatus(c)
	return c.Respond(&s, err)
}

func (g *Handlers) DrainNode(c *edge.Call) error { return g.changeMember(c, domain.MemberDraining) }

func (g *Handlers) UndrainNode(c *edge.Call) error { return g.changeMember(c, domain.MemberUp) }

// RemoveNode asks a node to leave the cluster. With ?dead=true, it removes a node that has failed permanently.
func (g *Handlers) RemoveNode(c *edge.Call) error {
	s, err := c.Query("dead")
	if err != nil {
		return err
	}
	becomes := domain.MemberLeaving
	switch s {
	case "", strconv.FormatBool(false):
	case strconv.FormatBool(true):
		becomes = domain.MemberRemoved
	default:
		return domain.InvalidField("dead", "Must be true or false.")
	}
	return g.changeMember(c, becomes)
}

// formatView is the response to a format upgrade.
type formatView struct {
	Format int `json:"format"`
}

func (g *Handlers) RaiseFormat(c *edge.Call) error {
	if g.Services.Cluster == nil {
		return edge.NotFound()
	}
	meta, err := c.Meta()
	if err != nil {
		return err
	}
	before := g.Format()
	format, err := g.Services.Cluster.RaiseFormat(c.Context(), domain.RaiseFormat{Meta: meta, By: c.Caller.Principal()})
	if err != nil {
		return domain.Wrap("gateway.raiseFormat", err)
	}
	if format != before {
		g.Audit(c, slog.LevelWarn, "format raised", c.Caller.User, slog.Int("format", format))
	}
	return c.Reply(200, formatView{format})
}

func (g *Handlers) changeMember(c *edge.Call, becomes domain.MemberState) error {
	node, err := g.setMember(c, becomes)
	if err != nil {
		return err
	}
	return c.Reply(200, memberView{node, becomes})
}

// setMember sets the desired state of the node in the request's path.
func (g *Handlers) setMember(c *edge.Call, becomes domain.MemberState) (node string, err error) {
	node, _ = c.UserValue("node").(string)
	if g.Services.Cluster == nil || !domain.ValidNode(node) {
		return "", edge.NotFound()
	}
	node = string([]byte(node)) // copy, because the request's buffer is reused
	meta, err := c.Meta()
	if err != nil {
		return "", err
	}
	if !meta.Fresh { // one path serves two states, so bind the idempotency key to the requested state
		meta.Body = domain.Hash64(c.IdempotentBody(), []byte(becomes.String()))
	}
	err = g.Services.Cluster.SetMember(c.Context(), domain.SetMember{
		Meta:  meta,
		By:    c.Caller.Principal(),
		Node:  node,
		State: becomes,
	})
	if err != nil {
		return "", domain.Wrap("gateway.setMember", err)
	}
	g.Audit(c, slog.LevelWarn, memberEvents[becomes], c.Caller.User, slog.String("node", node))
	return node, nil
}
