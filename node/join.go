package node

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"ticketing/actors/control"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/runtime/peer"
	"ticketing/runtime/wire"
)

// joinPurpose names the streams on which a node asks to be taken in. The argument is a joinRequest; what comes back is a joinReply, then the
// end.
const joinPurpose = "join"

const (
	joinEvery    = time.Second      // between two tries
	joinTimeout  = 10 * time.Second // of one try
	maxJoinReply = 64 << 20
)

type joinRequest struct {
	Address string         `cbor:"1,keyasint"`
	Version string         `cbor:"2,keyasint,omitempty"`
	Formats domain.Formats `cbor:"3,keyasint"`
	Token   string         `cbor:"4,keyasint,omitempty"`
	Shards  int            `cbor:"5,keyasint,omitempty"`
}

type joinReply struct {
	Error  *domain.Error `cbor:"1,keyasint,omitempty"`
	Joined domain.Joined `cbor:"2,keyasint,omitempty"`
}

// peerFiles returns the files of the cluster's authority, and of this node's certificate and its key. What the config holds as text is
// written into the data directory.
func (n *Node) peerFiles() (ca, cert, key string, err error) {
	dir := filepath.Join(n.cfg.Data, "peer")
	file := func(name, value string) string {
		if err != nil || !strings.HasPrefix(strings.TrimSpace(value), "-----BEGIN") {
			return value
		}
		path := filepath.Join(dir, name)
		if err = os.MkdirAll(dir, 0o700); err == nil {
			err = os.WriteFile(path, []byte(value), 0o600)
		}
		return path
	}
	ca, cert, key = file("ca.pem", n.cfg.ClusterCA), file("node.pem", n.cfg.ClusterCert), file("node.key", n.cfg.ClusterKey)
	return ca, cert, key, err
}

// certified returns the ID of the cluster that the config's authority is of; empty for a node that is alone.
func certified(cfg config.Config) (string, error) {
	if !cfg.Clustered() {
		return "", nil
	}
	ca, err := config.ReadPEM(cfg.ClusterCA)
	if err != nil {
		return "", fmt.Errorf("cluster.ca: %w", err)
	}
	cluster, err := peer.ClusterOf(ca)
	if err != nil {
		return "", fmt.Errorf("cluster.ca: %w", err)
	}
	return cluster, nil
}

// join asks the nodes of the config, one after another and again and again, to take this one in. A refusal ends it.
func (n *Node) join(ctx context.Context) (domain.Joined, error) {
	arg := wire.Marshal(joinRequest{Address: n.cfg.Advertised(), Version: n.opts.Version, Formats: n.formats(), Token: n.cfg.ClusterToken, Shards: n.cfg.Shards})
	var last error
	for {
		for _, address := range n.cfg.ClusterJoin {
			r, err := n.joinAt(ctx, address, arg)
			if err == nil && r.Error == nil {
				return r.Joined, nil
			}
			if err == nil {
				err = errors.New(r.Error.Msg)
			}
			last = fmt.Errorf("joining through %s: %w", address, err)
			var refused *peer.Refused
			switch {
			case r.Error != nil && r.Error.Kind != domain.Unavailable && r.Error.Kind != domain.Internal:
				return domain.Joined{}, Evicted{last}
			case errors.As(err, &refused) || errors.Is(err, peer.ErrCertificate): // a clock may be wrong, and set right soon
				return domain.Joined{}, last
			}
			if n.refused.first(last.Error(), n.opts.Now()) {
				n.log.Warn("failed to join the cluster; retrying", "address", address, "error", err)
			}
		}
		select {
		case <-ctx.Done():
			return domain.Joined{}, last
		case <-time.After(joinEvery):
		}
	}
}

func (n *Node) joinAt(ctx context.Context, address string, arg []byte) (r joinReply, err error) {
	ctx, cancel := context.WithTimeout(ctx, joinTimeout)
	defer cancel()
	conn, _, err := n.peers.OpenAt(ctx, address, joinPurpose, arg)
	if err != nil {
		return r, err
	}
	defer conn.Close()
	_ = conn.SetDeadline(time.Now().Add(joinTimeout))
	b, err := io.ReadAll(io.LimitReader(conn, maxJoinReply))
	if err != nil {
		return r, err
	}
	return r, wire.Unmarshal(b, &r)
}

// joining answers a node that asks to be taken in.
func (n *Node) joining(conn net.Conn, node string, arg []byte) {
	defer conn.Close()
	ctx, cancel := context.WithTimeout(n.life, joinTimeout)
	defer cancel()
	var reply joinReply
	joined, err := n.admitted(ctx, node, arg)
	if err != nil {
		e := &domain.Error{Kind: domain.Internal, Msg: "The cluster could not add the node. See the server log for the cause."}
		var known *domain.Error
		if errors.As(err, &known) && known.Kind != domain.Internal {
			e = known
		}
		reply.Error = e
		if n.refused.first(node+": "+e.Msg, n.opts.Now()) {
			n.log.Warn("failed to add node to the cluster", "node", node, "error", err)
		}
	}
	reply.Joined = joined
	_ = conn.SetDeadline(time.Now().Add(joinTimeout))
	_, _ = conn.Write(wire.Marshal(reply))
}

// onceAMinute keeps what repeats out of the log: a node that is refused, or that reaches nobody, asks again every second.
type onceAMinute struct {
	mu   sync.Mutex
	said map[string]time.Time
}

// first reports whether something was not said within the last minute.
func (o *onceAMinute) first(what string, now time.Time) bool {
	o.mu.Lock()
	defer o.mu.Unlock()
	if at, ok := o.said[what]; ok && now.Sub(at) < time.Minute {
		return false
	}
	if o.said == nil || len(o.said) > 1000 {
		o.said = map[string]time.Time{}
	}
	o.said[what] = now
	return true
}

// admitted checks what a node shows, and asks control's leader to take it in.
func (n *Node) admitted(ctx context.Context, node string, arg []byte) (none domain.Joined, err error) {
	var q joinRequest
	if err := wire.Unmarshal(arg, &q); err != nil {
		return none, &domain.Error{Kind: domain.BadRequest, Msg: "This node cannot parse the join request. The nodes " +
			"may be running different versions.", Err: err}
	}
	cmd := domain.JoinCluster{Node: node, Address: q.Address, Version: q.Version, Formats: q.Formats, Shards: q.Shards}
	if q.Token != "" {
		ca, err := config.ReadPEM(n.cfg.ClusterCA)
		if err != nil {
			return none, err
		}
		if cmd.Token, err = peer.CheckToken(ca, q.Token, node, n.opts.Now()); err != nil {
			return none, &domain.Error{Kind: domain.Forbidden, Msg: "The join token for " + node + " was rejected: " + err.Error() + ".", Err: err}
		}
	}
	leader := n.sys.Shard(control.Name, 0).Leader()
	if leader == "" {
		return none, domain.Errorf(domain.Unavailable, "The cluster currently has no leader.")
	}
	return call[domain.Joined](ctx, n, leader, callJoin, cmd)
}

// pingTimeout bounds how long a node that is asked whether it runs may take.
const pingTimeout = 2 * time.Second

// ping answers that this node runs.
func (n *Node) ping(context.Context, string, nothing) (domain.NodeReport, error) {
	return domain.NodeReport{Node: n.name, Incarnation: n.incarnation.Load()}, nil
}

// answers reports whether a node answers a ping in time.
func (n *Node) answers(ctx context.Context, node string, within time.Duration) bool {
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	_, err := call[domain.NodeReport](ctx, n, node, callPing, nothing{})
	return err == nil
}

// takeIn makes a node a member: it runs on control's leader, which hears of the nodes that are alive.
func (n *Node) takeIn(ctx context.Context, _ string, c domain.JoinCluster) (none domain.Joined, err error) {
	alive, heard := n.reports.Alive(c.Node)
	if !heard {
		return none, domain.Errorf(domain.Unavailable, "A new leader was just elected and is still checking which nodes "+
			"are alive. Try again in a few seconds.")
	}
	c.Alive = alive && n.answers(ctx, c.Node, pingTimeout) // it may just have ended, and come back without its disk
	c.Meta = domain.Meta{}
	return n.control.Join(ctx, c)
}

// announceEvery is how often a node that has started tries to say so.
const announceEvery = time.Second

// announcement is what control is told of a node that has started.
func (n *Node) announcement() domain.AnnounceMember {
	return domain.AnnounceMember{Node: n.name, Incarnation: n.record.Incarnation, Address: n.cfg.Advertised(), Version: n.opts.Version, Formats: n.formats()}
}

// announce tells control where this node is reached and what it runs, until that is committed; the node then knows that what it reads of
// its own replica of control is no older than its start. A refusal ends the node: its data directory is of no use any more.
func (n *Node) announce(running context.Context) {
	for running.Err() == nil {
		err := n.control.Announce(running, n.announcement())
		switch kind := domain.KindOf(err); {
		case kind == domain.OK:
			if n.catchUp(running) {
				return
			}
		case kind == domain.Forbidden || kind == domain.Conflict || kind == domain.Invalid:
			if running.Err() == nil {
				n.opts.Fatal(Evicted{fmt.Errorf("the cluster rejected this node: %w", err)})
			}
			return
		default:
			n.log.Debug("failed to announce this node; retrying", "error", err)
		}
		select {
		case <-running.Done():
		case <-time.After(announceEvery):
		}
	}
}

// reached answers up to which entry control's leader, this node, has applied its log.
func (n *Node) reached(context.Context, string, nothing) (uint64, error) {
	a := n.sys.Shard(control.Name, 0).Local()
	if a == nil || !a.Leading() {
		return 0, domain.Errorf(domain.Unavailable, "This node is not the leader of the control service.")
	}
	return a.Applied(), nil
}

// catchUp waits until this node's replica of control has what the leader had, and marks the node's knowledge as current.
func (n *Node) catchUp(running context.Context) bool {
	ctx, cancel := context.WithTimeout(running, 30*time.Second)
	defer cancel()
	sh := n.sys.Shard(control.Name, 0)
	at, err := call[uint64](ctx, n, sh.Leader(), callReached, nothing{})
	if err != nil {
		return false
	}
	for a := sh.Local(); a == nil || a.Applied() < at; a = sh.Local() {
		select {
		case <-ctx.Done():
			return false
		case <-time.After(20 * time.Millisecond):
		}
	}
	n.readMap()
	n.current.Store(true)
	n.wakeReplicas()
	return true
}
