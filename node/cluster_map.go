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
	"ticketing/runtime/system"
	"ticketing/runtime/wire"
)

type shardKey struct {
	service string
	index   int
}

// admit decides what a node with a valid certificate may open here. Before this node knows the map, whoever has one may: it is how the
// node gets to know it.
func (n *Node) admit(node, purpose string) error {
	k, known := n.members.Current()
	if !known || purpose == joinPurpose || purpose == recoveryPurpose {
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

// mapEvery is how often the map, and whatever else is followed, is read again even if nobody says that it has changed.
const mapEvery = time.Second

// followMap keeps the map up to date with this node's replica of control, until running ends.
func (n *Node) followMap(running context.Context) {
	n.followControl(running, domain.EvClusterChanged, n.readMap)
}

// followControl looks at this node's replica of control now, after every event of a type, and once in a while in any
// case, until running ends.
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
		head := feed.Head() // before looking, so that nothing is missed
		look()
		// An event and the timeout are both reasons to look.
		_, _, _ = feed.Poll(running, c, head, head.Seq, shard.UntilMultiple(mapEvery))
	}
}

// readMap takes over the map from this node's replica of control, if it has a newer one. Several may ask for it at once.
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

// useMap tells whoever depends on it that there is a new map.
func (n *Node) useMap(m *domain.ClusterMap) {
	if err := errors.Join(n.understood(m), n.belongs(m)); err != nil {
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

// openPeers prepares the connections with other nodes.
func (n *Node) openPeers(cluster string) (err error) {
	ca, cert, key, err := n.peerFiles()
	if err != nil {
		return err
	}
	n.peers, err = peer.New(peer.Config{Cluster: cluster, Node: n.cfg.NodeID, CA: ca, Cert: cert, Key: key,
		Resolve: n.members.Resolve, Admit: n.admit, Log: n.log, Now: n.opts.Now})
	if err != nil {
		names := strings.NewReplacer(ca, "cluster.ca", cert, "cluster.cert", key, "cluster.key") // the files may be ours, and the mistake in the config
		return errors.New(names.Replace(err.Error()))
	}
	n.network = n.peers.Groups()
	return nil
}

// connect starts to listen to other nodes.
func (n *Node) connect() error {
	n.answerFeeds()
	n.answerBackups()
	n.answerCluster()
	return n.sys.Connect(system.Remote{Node: n.name, Listen: n.cfg.ClusterListen, Credentials: n.peers.Credentials(), Dial: n.peers.DialContext,
		Holders: n.members.Holders})
}

// formats are the cluster formats that this program knows.
func (n *Node) formats() domain.Formats { return cmp.Or(n.opts.formats, wire.Formats()) }

// understood checks that this program knows the cluster's format. One that does not must not even look at what the cluster has stored.
func (n *Node) understood(m *domain.ClusterMap) error {
	if known := n.formats(); !known.Includes(m.Format) {
		return fmt.Errorf("cluster %s uses format %d; this binary supports formats %d to %d: %w", m.Cluster, m.Format,
			known.Oldest, known.Newest, wire.ErrTooOld)
	}
	return nil
}

// belongs reports whether this node is the member that the map has under its name. A map that is older than the member is no reason to doubt.
func (n *Node) belongs(m *domain.ClusterMap) error {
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

// mapFile names this node's copy of the newest map that it knew. After a crash its replica of control may lack what was not flushed, and
// gets it back from the log only once there is a leader; to find one, the node must know where the others are.
const mapFile = "cluster.map"

func (n *Node) writeMap(m domain.ClusterMap) error {
	return writeFile(n.opts.FS, n.cfg.Data, mapFile, wire.Marshal(m))
}

// loadMap takes over the copy of the map, if there is one.
func (n *Node) loadMap() error {
	b, err := readFile(n.opts.FS, n.cfg.Data, mapFile)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	var m domain.ClusterMap
	if err == nil {
		err = wire.Unmarshal(b, &m)
	}
	if err != nil {
		return fmt.Errorf("%s: %w", mapFile, err)
	}
	if err := n.understood(&m); err != nil {
		return err
	}
	n.members.Set(m)
	return nil
}
