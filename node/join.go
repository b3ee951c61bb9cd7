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

// joinPurpose identifies the peer streams on which a node asks to join. The argument is a joinRequest. The response is
// one joinReply, followed by the end of the stream.
const joinPurpose = "join"

const (
	joinEvery    = time.Second      // between attempts
	joinTimeout  = 10 * time.Second // of one attempt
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

// peerFiles returns the paths of the cluster's CA certificate, and of this node's certificate and key. Settings that
// contain inline PEM are written to the data directory first.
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

// join tries the addresses in cluster.join in turn, until one admits this node, one refuses it, or ctx ends.
func (n *Node) join(ctx context.Context) (domain.Joined, error) {
	formats := n.formats()
	formats.Oldest = min(domain.FloorFormat, formats.Newest) // so that a cluster in an older format refuses this node
	arg := wire.Marshal(joinRequest{
		Address: n.cfg.Advertised(),
		Version: n.opts.Version,
		Formats: formats,
		Token:   n.cfg.ClusterToken,
		Shards:  n.cfg.Shards,
	})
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
			// Not Evicted: the cause may be a wrong clock, which can be corrected.
			case errors.As(err, &refused) || errors.Is(err, peer.ErrCertificate):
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

// serveJoin serves another node's join request.
func (n *Node) serveJoin(conn net.Conn, node string, arg []byte) {
	defer conn.Close()
	ctx, cancel := context.WithTimeout(n.life, joinTimeout)
	defer cancel()
	var reply joinReply
	joined, err := n.forwardJoin(ctx, node, arg)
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

// onceAMinute rate-limits repeated log messages. A node that cannot join retries every second.
type onceAMinute struct {
	mu   sync.Mutex
	said map[string]time.Time
}

// first reports whether a message has not been logged within the last minute, and if so records it.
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

// forwardJoin verifies a join request and its token, and forwards it to the control leader.
func (n *Node) forwardJoin(ctx context.Context, node string, arg []byte) (none domain.Joined, err error) {
	var q joinRequest
	if err := wire.Unmarshal(arg, &q); err != nil {
		return none, &domain.Error{
			Kind: domain.BadRequest,
			Msg: "This node cannot parse the join request. The nodes " +
				"may be running different versions.",
			Err: err,
		}
	}
	cmd := domain.JoinCluster{Node: node, Address: q.Address, Version: q.Version, Formats: q.Formats, Shards: q.Shards}
	if q.Token != "" {
		ca, err := config.ReadPEM(n.cfg.ClusterCA)
		if err != nil {
			return none, err
		}
		if cmd.Token, err = peer.CheckToken(ca, q.Token, node, n.opts.Now()); err != nil {
			return none, &domain.Error{
				Kind: domain.Forbidden,
				Msg:  "The join token for " + node + " was rejected: " + err.Error() + ".",
				Err:  err,
			}
		}
	}
	leader := n.sys.Shard(control.Name, 0).Leader()
	if leader == "" {
		return none, domain.Errorf(domain.Unavailable, "The cluster currently has no leader.")
	}
	return call[domain.Joined](ctx, n, leader, callJoin, cmd)
}

// pingTimeout limits a liveness probe.
const pingTimeout = 2 * time.Second

// ping serves a liveness or link probe.
func (n *Node) ping(context.Context, string, nothing) (domain.NodeReport, error) {
	return domain.NodeReport{
		Node:        n.name,
		Incarnation: n.incarnation.Load(),
		StartedAt:   n.started,
		Links:       n.links.Report(),
		Disk:        n.links.DiskReport(),
	}, nil
}

// answers reports whether a node responds to a ping in time.
func (n *Node) answers(ctx context.Context, node string, within time.Duration) bool {
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	_, err := call[domain.NodeReport](ctx, n, node, callPing, nothing{})
	return err == nil
}

// addMember adds a node to the cluster. It runs on the control leader, which knows which nodes are alive.
func (n *Node) addMember(ctx context.Context, _ string, c domain.JoinCluster) (none domain.Joined, err error) {
	alive, heard := n.reports.Alive(c.Node)
	if !heard {
		return none, domain.Errorf(domain.Unavailable, "A new leader was just elected and is still checking which nodes "+
			"are alive. Try again in a few seconds.")
	}
	c.Alive = alive && n.answers(ctx, c.Node, pingTimeout) // it may have just died and lost its disk
	c.Meta = domain.Meta{}
	return n.control.Join(ctx, c)
}

// announceEvery is the retry interval of announce.
const announceEvery = time.Second

// announcement returns this node's address, version and supported formats, for the control service.
func (n *Node) announcement() domain.AnnounceMember {
	return domain.AnnounceMember{
		Node:        n.name,
		Incarnation: n.record.Incarnation,
		Address:     n.cfg.Advertised(),
		Version:     n.opts.Version,
		Formats:     n.formats(),
	}
}

// announce commits this node's announcement, with retries, and then waits for the local control replica to catch up.
// From then on, the local map is at least as new as the node's start. A refusal stops the node, because its data
// directory is obsolete.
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

// controlApplied returns the applied index of the control leader, which must be this node.
func (n *Node) controlApplied(context.Context, string, nothing) (uint64, error) {
	a := n.sys.Shard(control.Name, 0).Local()
	if a == nil || !a.Leading() {
		return 0, domain.Errorf(domain.Unavailable, "This node is not the leader of the control service.")
	}
	return a.Applied(), nil
}

// catchUp waits until the local control replica has reached the leader's applied index, and then sets n.current. It
// reports false if the leader is unreachable or the wait times out.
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
	n.readSite()
	n.wakeReplicas()
	return true
}
