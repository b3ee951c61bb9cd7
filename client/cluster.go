package client

import (
	"context"
	"net/http"
	"net/url"
	"strconv"

	"ticketing/domain"
)

// Cluster returns the status of the nodes and shards. It requires the operator role. If the cluster has no quorum, the
// node responds with its local view, and also accepts a token that has recently expired.
func (c *Client) Cluster(ctx context.Context) (domain.ClusterStatus, error) {
	var s domain.ClusterStatus
	_, err := c.call(ctx, request{method: http.MethodGet, path: "/api/cluster", stale: true}, &s)
	return s, err
}

// Drain moves all shard leadership off a node before maintenance. It returns once the change is committed, without
// waiting for the transfers.
func (c *Client) Drain(ctx context.Context, node string) error {
	return c.setMember(ctx, request{method: http.MethodPost, path: nodePath(node) + "/drain"})
}

// Undrain returns a drained node to service, or cancels the removal of a node that has not left yet.
func (c *Client) Undrain(ctx context.Context, node string) error {
	return c.setMember(ctx, request{method: http.MethodPost, path: nodePath(node) + "/undrain"})
}

// RemoveNode removes a node from the cluster after moving its replicas to other nodes. It returns once the change is
// committed, without waiting for the transfers.
func (c *Client) RemoveNode(ctx context.Context, node string) error {
	return c.RemoveNodeWith(ctx, node, NodeRemoval{})
}

// RemoveDeadNode removes a node that is permanently lost. The server rejects the request if the node is alive.
func (c *Client) RemoveDeadNode(ctx context.Context, node string) error {
	return c.RemoveNodeWith(ctx, node, NodeRemoval{Dead: true})
}

// NodeRemoval holds the options of [Client.RemoveNodeWith].
type NodeRemoval struct {
	// Dead abandons the replicas of a node that is permanently lost, instead of moving them.
	Dead bool
	// AcceptLoss removes the node even if it has the only copy of images, or if shards without a quorum lack its vote.
	AcceptLoss bool
}

// RemoveNodeWith is [Client.RemoveNode] with options.
func (c *Client) RemoveNodeWith(ctx context.Context, node string, o NodeRemoval) error {
	query := url.Values{}
	if o.Dead {
		query.Set("dead", "true")
	}
	if o.AcceptLoss {
		query.Set("acceptLoss", "true")
	}
	return c.setMember(ctx, request{method: http.MethodDelete, path: nodePath(node), query: query})
}

// RaiseReplication raises the number of voting replicas per shard to 3 or 5. It returns once the change is committed,
// without waiting for the new replicas. The number cannot be lowered.
func (c *Client) RaiseReplication(ctx context.Context, replication int) error {
	r := request{method: http.MethodPost, path: "/api/cluster/replication", keyed: true}
	_, err := c.send(ctx, r, map[string]int{"replication": replication}, nil)
	return err
}

// RaiseFormat upgrades the cluster to the newest format that every node's binary supports, and returns that format.
// From then on, the cluster rejects binaries that do not support it.
func (c *Client) RaiseFormat(ctx context.Context) (format int, err error) {
	var out struct {
		Format int `json:"format"`
	}
	_, err = c.call(ctx, request{method: http.MethodPost, path: "/api/cluster/format", keyed: true}, &out)
	return out.Format, err
}

func nodePath(node string) string { return "/api/cluster/nodes/" + url.PathEscape(node) }

func (c *Client) setMember(ctx context.Context, r request) error {
	r.keyed = true
	_, err := c.call(ctx, r, nil)
	return err
}

// DeadLetters returns the events that services failed to process, oldest first.
func (c *Client) DeadLetters(ctx context.Context, limit int) ([]domain.DeadLetter, error) {
	l, err := list[domain.DeadLetter](ctx, c, lettersPath, url.Values{"limit": {strconv.Itoa(limit)}}, Page{})
	return l.Items, err
}

// Redeliver delivers a dead letter to its service again. It returns an error if the service still cannot process it.
func (c *Client) Redeliver(ctx context.Context, id domain.LetterID) error {
	_, err := c.call(ctx, request{
		method: http.MethodPost,
		path:   lettersPath + "/" + url.PathEscape(id.String()) + "/redeliver",
		keyed:  true,
	}, nil)
	return err
}

// RetryJob continues one of [domain.ClusterStatus.StoppedJobs].
func (c *Client) RetryJob(ctx context.Context, id string) error {
	_, err := c.call(ctx, request{
		method: http.MethodPost,
		path:   "/api/cluster/jobs/" + url.PathEscape(id) + "/retry",
	}, nil)
	return err
}

const lettersPath = "/api/cluster/letters"
