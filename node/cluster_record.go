package node

import (
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"path/filepath"
	"runtime"
	"strings"
	"time"

	"github.com/KimMachineGun/automemlimit/memlimit"
	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/config"
	"ticketing/runtime/store"
)

// clusterFile stores the clusterRecord in the data directory.
const clusterFile = "cluster.json"

// formatVersion is the version of the data directory's layout.
const formatVersion = 1

// soleNode is the default node name.
const soleNode = "n1"

// clusterRecord identifies the cluster and the node that a data directory belongs to. It is written before any other
// data.
type clusterRecord struct {
	Format  int       `json:"format"`
	Shards  int       `json:"shards"`
	Created time.Time `json:"created"`
	// Creating is set until every shard's Raft group exists. A missing group may be bootstrapped only while it is set.
	Creating bool `json:"creating,omitempty"`
	// Cluster is the cluster's ID, and Node is this node's name. Directories from releases without clustering get both
	// at their next start.
	Cluster string `json:"cluster,omitempty"`
	Node    string `json:"node,omitempty"`
	// Incarnation is this member's incarnation, or 0 until the control service has assigned one. If the map has a
	// different one, this directory is obsolete.
	Incarnation uint64 `json:"incarnation,omitempty"`
	// Control is the ID of this node's control replica. Empty means the node's name.
	Control string `json:"control,omitempty"`
	// Restoring is set during a restore into the directory, and Recovery during a recovery from quorum loss. The node
	// refuses to start while either is set.
	Restoring bool      `json:"restoring,omitempty"`
	Recovery  *recovery `json:"recovery,omitempty"`
	// Joining is set until the node's control replica has received its first data.
	Joining bool `json:"joining,omitempty"`
}

func (r clusterRecord) control() string {
	if r.Control != "" {
		return r.Control
	}
	return r.Node
}

// defaultShards returns the shard count of a new cluster. A Raft entry costs as much as ten commands, so a small
// machine does better with few shards, while more machines can use more shards. Each shard also has its own
// instance of every rule, and eight of those do not fit into the smallest supported memory.
func defaultShards(cfg config.Config) int {
	const smallMemory = 512 << 20
	cgroup, err := memlimit.FromCgroup()
	small := (cfg.Memory > 0 && int64(cfg.Memory)<<20 < smallMemory/2) || (err == nil && cgroup < smallMemory)
	if small || runtime.GOMAXPROCS(0) <= 4 { // respects a container's CPU limit
		return 4
	}
	return 8
}

// readCluster reads a directory's record. found is false if there is none. An unsupported layout version is an error.
func readCluster(fsys vfs.FS, dir string) (r clusterRecord, found bool, err error) {
	path := fsys.PathJoin(dir, clusterFile)
	b, err := readFile(fsys, dir, clusterFile)
	if errors.Is(err, fs.ErrNotExist) {
		return r, false, nil
	}
	switch {
	case err != nil:
		return r, false, fmt.Errorf("%s: %w", path, err)
	case json.Unmarshal(b, &r) != nil, r.Format <= formatVersion && r.isGarbled():
		return r, false, &store.Damage{Path: path}
	case r.Format != formatVersion:
		return r, false, fmt.Errorf("%s has format %d; this version supports format %d", path, r.Format, formatVersion)
	}
	return r, true, nil
}

// complete fills in the fields that releases without clustering did not write, and validates the record against the
// config. changed reports whether the record must be written back.
func (r *clusterRecord) complete(cfg config.Config, cluster string) (changed bool, err error) {
	before := *r
	switch {
	case r.Restoring:
		return false, fmt.Errorf("the restore into %s did not finish: run it again", cfg.Data)
	case r.Recovery != nil:
		return false, fmt.Errorf("the recovery of %s did not finish: run ticketing cluster recover again", cfg.Data)
	}
	if r.Node == "" {
		r.Node = soleNode // the name that its Raft groups already use
	}
	if r.Cluster == "" {
		r.Cluster = cluster
		if cluster == "" {
			r.Cluster = newClusterID()
		}
	}
	switch {
	case cfg.Shards != 0 && r.Shards != cfg.Shards:
		return false, fmt.Errorf("%s was created with %d shards, but the config specifies %d; the shard count cannot be changed", cfg.Data, r.Shards, cfg.Shards)
	case cluster != "" && cluster != r.Cluster:
		return false, fmt.Errorf("%s belongs to cluster %s, but the certificate is for cluster %s", cfg.Data, r.Cluster, cluster)
	case cfg.NodeID != "" && cfg.NodeID != r.Node:
		return false, fmt.Errorf("%s belongs to node %s, but the config specifies %s; a node cannot be renamed", cfg.Data, r.Node, cfg.NodeID)
	}
	return *r != before, nil
}

// newCluster returns the record of a new cluster.
func newCluster(cfg config.Config, cluster string) clusterRecord {
	r := clusterRecord{
		Format:   formatVersion,
		Shards:   cfg.Shards,
		Created:  time.Now().UTC(),
		Creating: true,
		Cluster:  cluster,
		Node:     cfg.NodeID,
	}
	if r.Shards == 0 {
		r.Shards = defaultShards(cfg)
	}
	if r.Cluster == "" {
		r.Cluster = newClusterID()
	}
	if r.Node == "" {
		r.Node = soleNode
	}
	return r
}

func newClusterID() string { return strings.ToLower(rand.Text()[:16]) }

// InitCluster creates a single-node cluster with the ID cluster in an empty data directory, as serve --dev does
// implicitly. It returns the shard count, and fails if the directory already contains a cluster.
func InitCluster(cfg config.Config, cluster string, log *slog.Logger, fatal func(error)) (shards int, err error) {
	n := &Node{cfg: cfg, opts: Options{FS: vfs.Default, Fatal: fatal}, log: log}
	if n.cfg.Data, err = filepath.Abs(cfg.Data); err != nil {
		return 0, err
	}
	if _, found, err := readCluster(vfs.Default, n.cfg.Data); err != nil || found {
		return 0, errors.Join(err, fmt.Errorf("%s already contains a cluster", n.cfg.Data))
	}
	if n.store, err = store.Open(n.storeOptions(n.cfg)); err != nil { // creates and locks the directory
		return 0, err
	}
	if err := n.checkUnused(); err != nil {
		return 0, errors.Join(fmt.Errorf("%s already contains data: %w", n.cfg.Data, err), n.store.Close())
	}
	r := newCluster(n.cfg, cluster)
	return r.Shards, errors.Join(writeCluster(n.opts.FS, n.cfg.Data, r), n.store.Close())
}

// Existing describes the cluster that a data directory belongs to.
type Existing struct {
	Cluster string // the ID; if empty, the directory predates IDs and adopts that of its first certificate
	Node    string
	Shards  int // per sharded service
}

// ReadExisting reads a data directory's cluster record, and validates it as [Open] would. It opens no database, so the
// node may be running.
func ReadExisting(cfg config.Config) (Existing, error) {
	r, found, err := readCluster(vfs.Default, cfg.Data)
	if err == nil && !found {
		err = fmt.Errorf("%s contains no cluster", cfg.Data)
	}
	if err != nil {
		return Existing{}, err
	}
	e := Existing{r.Cluster, r.Node, r.Shards}
	if _, err := r.complete(cfg, r.Cluster); err != nil {
		return Existing{}, err
	}
	e.Node = r.Node
	return e, nil
}

func writeCluster(fsys vfs.FS, dir string, r clusterRecord) error {
	b, err := json.Marshal(r)
	if err != nil {
		return err
	}
	return writeFile(fsys, dir, clusterFile, append(b, '\n'))
}

func readFile(fsys vfs.FS, dir, name string) ([]byte, error) {
	return store.ReadFile(fsys, fsys.PathJoin(dir, name))
}

// writeFile replaces a file atomically and durably.
func writeFile(fsys vfs.FS, dir, name string, content []byte) error {
	return store.WriteFile(fsys, dir, name, content)
}

// recovery is the persistent state of an unfinished recovery.
type recovery struct {
	Number uint64 `json:"number"` // in the new replicas' IDs; also the new epoch of the event logs
	// With names the other survivors. Copying is set until this node has their shards.
	With    []string `json:"with,omitempty"`
	Copying bool     `json:"copying,omitempty"`
}
