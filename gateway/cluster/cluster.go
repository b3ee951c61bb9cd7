package cluster

import (
	"log/slog"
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

func (g *Handlers) DrainNode(c *edge.Call) error {
	return g.changeMember(c, domain.SetMember{State: domain.MemberDraining})
}

func (g *Handlers) UndrainNode(c *edge.Call) error {
	return g.changeMember(c, domain.SetMember{State: domain.MemberUp})
}

// RemoveNode asks a node to leave the cluster. With ?dead=true, it removes a node that has failed permanently. With
// ?acceptLoss=true, it also removes a node whose data the cluster still needs.
func (g *Handlers) RemoveNode(c *edge.Call) error {
	dead, err := queryFlag(c, "dead")
	if err != nil {
		return err
	}
	acceptLoss, err := queryFlag(c, "acceptLoss")
	if err != nil {
		return err
	}

	change := domain.SetMember{State: domain.MemberLeaving, AcceptLoss: acceptLoss}
	if dead {
		change.State = domain.MemberRemoved
	}
	return g.changeMember(c, change)
}

// queryFlag returns a query parameter that is true, false or absent.
func queryFlag(c *edge.Call, name string) (bool, error) {
	s, err := c.Query(name)
	if err != nil {
		return false, err
	}
	if s != "" && s != "true" && s != "false" {
		return false, domain.InvalidField(name, "Must be true or false.")
	}
	return s == "true", nil
}

// formatView is the response to a format upgrade.
type formatView struct {
	Format int `json:"format"`
}

func (g *Handlers) RaiseFormat(c *edge.Call) error {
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

func (g *Handlers) changeMember(c *edge.Call, change domain.SetMember) error {
	node, err := g.setMember(c, change)
	if err != nil {
		return err
	}
	return c.Reply(200, memberView{node, change.State})
}

// setMember sets the desired state of the node in the request's path. It adds the node and the caller to change.
func (g *Handlers) setMember(c *edge.Call, change domain.SetMember) (node string, err error) {
	node, _ = c.UserValue("node").(string)
	if !domain.ValidNode(node) {
		return "", edge.NotFound()
	}
	node = string([]byte(node)) // copy, because the request's buffer is reused
	meta, err := c.Meta()
	if err != nil {
		return "", err
	}
	if !meta.Fresh { // one path serves two states, so bind the idempotency key to the requested state
		meta.Body = domain.Hash64(c.IdempotentBody(), []byte(change.State.String()))
	}

	change.Meta = meta
	change.By = c.Caller.Principal()
	change.Node = node
	if err := g.Services.Cluster.SetMember(c.Context(), change); err != nil {
		return "", domain.Wrap("gateway.setMember", err)
	}
	g.Audit(c, slog.LevelWarn, memberEvents[change.State], c.Caller.User, slog.String("node", node))
	return node, nil
}
