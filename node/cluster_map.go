package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"strings"
	"time"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/runtime/peer"
	"ticketing/runtime/shard"
	"ticketing/runtime/store"
	"ticketing/runtime/system"
	"ticketing/runtime/wire"
)

type shardKey struct {
	service string
	index   int
}

// admit authorizes a stream from a node with a valid certificate. Only members are admitted, except to join or to
// probe. Until this node has a map, it admits every such node, because it must receive the map from one.
func (n *Node) admit(node, purpose string) error {
	k, known := n.members.Current()
	if !known || purpose == joinPurpose || purpose == recoveryPurpose || purpose == formatPurpose {
		return nil
	}
	switch member := k.Member(node); {
	case member == nil:
		return errors.New("node " + node + " is not a member of this cluster")
	case member.State == domain.MemberRemoved:
		return errors.New("node " + node + " was removed from this cluster")
	}
	return nil
}

// mapEvery is the interval at which the control replica is read again even without a change event.
const mapEvery = time.Second

// followMap keeps the cluster map in sync with the local control replica, until running ends.
func (n *Node) followMap(running context.Context) {
	n.followControl(running, domain.EvClusterChanged, n.readMap)
}

// followControl calls look immediately, after each event of type on in the local control replica, and at least every
// mapEvery, until running ends.
func (n *Node) followControl(running context.Context, on domain.EventType, look func()) {
	c := shard.Consumer{Service: "node", Want: func(ev *domain.Event) bool { return ev.Type == on }}
	for running.Err() == nil {
		a := n.sys.Shard(control.Name, 0).Local()
		if a == nil { // the replica is being replaced
			look()
			n.pause(running, mapEvery)
			continue
		}
		feed := a.Feed()
		head := feed.Head() // before look, so that no event is missed
		look()
		// The result does not matter: an event and a timeout both lead to another look.
		_, _, _ = feed.Poll(running, c, head, head.Seq, shard.UntilMultiple(mapEvery))
	}
}

// readMap installs and persists the map from the local control replica, if that map is newer. It is safe for concurrent
// use.
func (n *Node) readMap() {
	n.mapMu.Lock()
	defer n.mapMu.Unlock()
	a := n.sys.Shard(control.Name, 0).Local()
	if a == nil {
		return
	}
	var m domain.ClusterMap
	found := false
	err := a.Read(func(v *shard.View) error {
		m, found = control.ReadMap(v)
		return nil
	})
	if err != nil {
		n.log.Error("failed to read the cluster map", "error", err)
	}
	if err != nil || !found || m.Version <= n.members.Version() {
		return
	}
	n.members.Set(m)
	if err := n.writeMap(m); err != nil {
		n.opts.Fatal(fmt.Errorf("writing the cluster map: %w", err))
		return
	}
	n.useMap(&m)
}

// useMap applies a new map to routing, peer connections and replicas. It stops the node if the map's format is
// unsupported or the node is no longer a member.
func (n *Node) useMap(m *domain.ClusterMap) {
	if err := errors.Join(n.checkFormat(m), n.checkMembership(m)); err != nil {
		n.opts.Fatal(err)
		return
	}
	all := make([]system.Member, 0, len(m.Members))
	for _, member := range m.Members {
		if member.State != domain.MemberRemoved {
			all = append(all, system.Member{Node: member.Node, Incarnation: member.Incarnation})
		}
	}
	n.sys.SetMembers(all)
	if n.peers != nil {
		n.peers.Expel()
	}
	select {
	case n.mapChanged <- struct{}{}:
	default:
	}
}

// openPeers loads the certificates and prepares the connections to other nodes.
func (n *Node) openPeers(cluster string) (err error) {
	ca, cert, key, err := n.peerFiles()
	if err != nil {
		return err
	}
	n.peers, err = peer.New(peer.Config{
		Cluster: cluster,
		Node:    n.cfg.NodeID,
		CA:      ca,
		Cert:    cert,
		Key:     key,
		Resolve: n.members.Resolve,
		Admit:   n.admit,
		Log:     n.log,
		Now:     n.opts.Now,

		Handshakes: n.opts.Memory.maxHandshakes(),
	})
	if err != nil {
		// Name the settings, because the files may be copies of inline values.
		names := strings.NewReplacer(ca, "cluster.ca", cert, "cluster.cert", key, "cluster.key")
		return errors.New(names.Replace(err.Error()))
	}
	n.network = n.peers.Groups()
	return nil
}

// connect registers the RPC handlers and starts listening for other nodes.
func (n *Node) connect() error {
	n.answerFeeds()
	n.answerBackups()
	answer(n, callOwnership, n.reportOwnership)
	n.answerHashes()
	n.answerCluster()
	return n.sys.Connect(system.Remote{
		Node:        n.name,
		Listen:      n.cfg.ClusterListen,
		Credentials: n.peers.Credentials(),
		Dial:        n.peers.DialContext,
		Holders:     n.members.Holders,
	})
}

// formats returns the cluster formats that this binary supports.
func (n *Node) formats() domain.Formats { return cmp.Or(n.opts.formats, wire.Formats()) }

// checkFormat fails unless this binary supports the cluster's format. A binary that does not must not read any of the
// cluster's data.
func (n *Node) checkFormat(m *domain.ClusterMap) error {
	if known := n.formats(); !known.Includes(m.Format) {
		return fmt.Errorf("cluster %s uses format %d; this binary supports formats %d to %d: %w", m.Cluster, m.Format,
			known.Oldest, known.Newest, wire.ErrTooOld)
	}
	return nil
}

// checkMembership returns an [Evicted] error if the map shows that this node was removed or replaced by a later
// incarnation. A map that predates this node's join proves nothing.
func (n *Node) checkMembership(m *domain.ClusterMap) error {
	self := m.Member(n.name)
	switch {
	case n.record.Incarnation == 0 || n.record.Joining:
		return nil
	case self == nil && m.Next > n.record.Incarnation, self != nil && self.State == domain.MemberRemoved:
		return Evicted{fmt.Errorf("node %s was removed from the cluster; to rejoin, it needs an empty data directory "+
			"and a new join token", n.name)}
	case self != nil && self.Incarnation > n.record.Incarnation:
		return Evicted{fmt.Errorf("node %s has rejoined with another data directory; this data directory is obsolete", n.name)}
	}
	return nil
}

// mapFile stores the newest map that this node has seen. After a crash, the control replica may lack unflushed state,
// which it replays from the log only once there is a leader. To find a leader, the node needs its peers' addresses.
const mapFile = "cluster.map"

func (n *Node) writeMap(m domain.ClusterMap) error {
	return writeFile(n.opts.FS, n.cfg.Data, mapFile, wire.Marshal(m))
}

// loadMap installs the map from mapFile, if that exists.
func (n *Node) loadMap() error {
	b, err := readFile(n.opts.FS, n.cfg.Data, mapFile)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("%s: %w", mapFile, err)
	}
	var m domain.ClusterMap
	if wire.Unmarshal(b, &m) != nil {
		return &store.Damage{Path: n.opts.FS.PathJoin(n.cfg.Data, mapFile)}
	}
	if err := n.checkFormat(&m); err != nil {
		return err
	}
	n.members.Set(m)
	return nil
}
