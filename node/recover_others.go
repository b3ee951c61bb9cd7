package node

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"ticketing/config"
	"ticketing/node/images"
	"ticketing/runtime/replica"
	"ticketing/runtime/shard"
	"ticketing/runtime/store"
	"ticketing/runtime/system"
)

// A stoppedNode is a survivor's data directory. Only the store of its node is open.
type stoppedNode struct {
	n      *Node
	record clusterRecord
}

func openStopped(cfg config.Config, opts Options) (s *stoppedNode, err error) {
	s = &stoppedNode{n: &Node{cfg: cfg, opts: opts, log: opts.Log}}
	if s.n.cfg.Data, err = filepath.Abs(cfg.Data); err != nil {
		return nil, err
	}

	found := false
	if s.record, found, err = readCluster(opts.FS, s.n.cfg.Data); err != nil {
		return nil, err
	}
	switch {
	case !found:
		return nil, fmt.Errorf("%s contains no cluster; a data directory has the file %s", cfg.Data, clusterFile)
	case s.record.Creating || s.record.Joining || s.record.Restoring:
		return nil, fmt.Errorf("%s never finished joining a cluster: there is nothing to recover", cfg.Data)
	}
	if s.record.Node == "" {
		s.record.Node = soleNode
	}

	s.n.cfg.Shards = s.record.Shards
	if err := s.n.loadMap(); err != nil { // the map says which services exist
		return nil, err
	}
	s.n.store, err = store.Open(s.n.storeOptions(s.n.cfg))
	return s, err
}

// epoch returns the newest epoch of the node's event logs. Every restore and recovery raises it.
func (s *stoppedNode) epoch() (epoch uint64, err error) {
	for _, service := range s.n.existing() {
		for i := range service.shards {
			m, err := shard.ReadMeta(s.n.store.State(service.name), store.NewShardID(service.number, i))
			if err != nil {
				return 0, err
			}
			epoch = max(epoch, m.Epoch)
		}
	}
	return epoch, nil
}

// otherCache is the block cache of another survivor, in MiB. Its data is read only once.
const otherCache = 4

// openOthers opens the other survivors' data directories, and adopts the newest of their cluster maps.
func (r *recoveryRun) openOthers(dirs []string) error {
	for _, dir := range dirs {
		cfg := r.n.cfg
		cfg.Data = dir
		cfg.Cache = otherCache
		path, _ := filepath.Abs(dir)
		if path == r.n.cfg.Data {
			return fmt.Errorf("%s is the data directory of this node; name only those of the other survivors", dir)
		}
		if slices.ContainsFunc(r.others, func(other *stoppedNode) bool { return other.n.cfg.Data == path }) {
			return fmt.Errorf("%s is named twice", dir)
		}

		other, err := openStopped(cfg, r.n.opts)
		if err != nil {
			return err
		}
		err = r.checkOther(other)
		r.others = append(r.others, other)
		if err != nil {
			return err
		}
	}

	if begun := r.record.Recovery; begun != nil {
		if err := r.resumeWith(begun); err != nil {
			return err
		}
	}

	for _, other := range r.others {
		if m, ok := other.n.members.Current(); ok && m.Version > r.n.members.Version() {
			r.n.members.Set(m)
		}
	}
	if m, ok := r.n.members.Current(); ok && m.Member(r.record.Node) == nil {
		return fmt.Errorf("node %s was removed from the cluster; recover another survivor, and pass this data "+
			"directory with --with", r.record.Node)
	}
	return nil
}

// checkOther refuses a data directory whose logs cannot be compared with this node's.
func (r *recoveryRun) checkOther(other *stoppedNode) error {
	dir := other.n.cfg.Data
	name := other.record.Node
	switch {
	case other.record.Cluster != r.record.Cluster:
		return fmt.Errorf("%s belongs to cluster %s, not to cluster %s", dir, other.record.Cluster, r.record.Cluster)
	case name == r.record.Node || slices.Contains(r.otherNames(), name):
		return fmt.Errorf("%s is a second data directory of node %s; use only the newest one", dir, name)
	case other.record.Recovery != nil:
		return fmt.Errorf("a recovery was begun in %s; finish that one", dir)
	case r.record.Recovery != nil && !r.record.Recovery.Copying:
		return nil // this node's epoch may have changed, and resumeWith sets the others aside
	}

	theirs, err := other.epoch()
	if err != nil {
		return err
	}
	ours, err := r.epoch()
	switch {
	case err != nil:
		return err
	case theirs < ours:
		return fmt.Errorf("%s predates a recovery or a restore of this node, so their data cannot be combined", dir)
	case theirs > ours:
		return fmt.Errorf("%s was recovered or restored without this node, so their data cannot be combined", dir)
	}
	return nil
}

// resumeWith checks the other survivors against those of an interrupted recovery. It needs all of those until their
// shards are copied, and can take no others afterward.
func (r *recoveryRun) resumeWith(begun *recovery) error {
	given := r.otherNames()
	if begun.Copying {
		if slices.ContainsFunc(begun.With, func(node string) bool { return !slices.Contains(given, node) }) {
			return fmt.Errorf("the interrupted recovery was copying shards from %s; pass their data directories again "+
				"with --with", strings.Join(begun.With, ", "))
		}
		return nil
	}

	for _, node := range given {
		if !slices.Contains(begun.With, node) {
			return fmt.Errorf("the interrupted recovery has gone too far to take shards from node %s; finish it without "+
				"that node", node)
		}
	}
	return r.closeOthers()
}

func (r *recoveryRun) otherNames() (names []string) {
	for _, other := range r.others {
		names = append(names, other.record.Node)
	}
	return names
}

func (r *recoveryRun) closeOthers() (err error) {
	for _, other := range r.others {
		err = errors.Join(err, other.n.store.Close())
	}
	r.others = nil
	return err
}

// copyFromOthers gives this node the most complete replica of every shard, and the images that only the others have.
func (r *recoveryRun) copyFromOthers(ctx context.Context, progress func(shard, from string)) error {
	if m, ok := r.n.members.Current(); ok {
		if err := r.n.writeMap(m); err != nil {
			return err
		}
	}

	for i := range r.shards {
		one := &r.shards[i]
		if one.source == nil || one.source == r.stoppedNode {
			continue
		}
		if err := ctx.Err(); err != nil {
			return err
		}

		name := system.Name(one.service.name, one.index)
		if progress != nil {
			progress(name, one.source.record.Node)
		}
		if err := replica.Copy(r.n.store, one.source.n.store, one.service.name, one.id); err != nil {
			return fmt.Errorf("%s from %s: %w", name, one.source.n.cfg.Data, err)
		}
	}

	for _, other := range r.others {
		if err := r.copyImages(ctx, other); err != nil {
			return fmt.Errorf("the images in %s: %w", other.n.cfg.Data, err)
		}
	}

	r.record.Recovery.Copying = false
	return writeCluster(r.n.opts.FS, r.n.cfg.Data, r.record)
}

// copyImages copies the files that a converted node has not moved to a bucket.
func (r *recoveryRun) copyImages(ctx context.Context, other *stoppedNode) error {
	from := images.Directory{FS: r.n.opts.FS, Data: other.n.cfg.Data}
	to := images.Directory{FS: r.n.opts.FS, Data: r.n.cfg.Data}
	err := from.Walk(func(f images.File) error {
		if to.Reader(f) != nil {
			return nil
		}
		data, err := from.Get(f)
		if err != nil {
			return err
		}
		return errors.Join(to.Write(f, data), ctx.Err())
	})
	return errors.Join(err, to.Sync())
}
