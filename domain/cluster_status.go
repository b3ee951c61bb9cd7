package domain

import (
	"slices"
	"time"
)

// The Raft states of a replica, for [GroupReport.State].
const (
	GroupLeader    = "leader"
	GroupFollower  = "follower"
	GroupCandidate = "candidate"
	GroupStopped   = "stopped"
)

// GroupMember is a replica in a group's Raft configuration, which may not be committed yet.
type GroupMember struct {
	ID    string `cbor:"1,keyasint" json:"id"`
	Node  string `cbor:"2,keyasint" json:"node"`
	Voter bool   `cbor:"3,keyasint,omitempty" json:"voter"`
}

// GroupReport is a node's status report for one of its replicas. Last, Commit and Applied are Raft log indexes.
type GroupReport struct {
	Service string `cbor:"1,keyasint" json:"service"`
	Shard   int    `cbor:"2,keyasint" json:"shard"`
	ID      string `cbor:"3,keyasint" json:"id"`
	State   string `cbor:"4,keyasint" json:"state"`
	Leader  string `cbor:"5,keyasint,omitempty" json:"leader,omitempty"` // the leader's node, as known to this replica
	Term    uint64 `cbor:"6,keyasint" json:"term"`
	Last    uint64 `cbor:"7,keyasint" json:"last"`
	Commit  uint64 `cbor:"8,keyasint" json:"commit"`
	Applied uint64 `cbor:"9,keyasint" json:"applied"`
	// Serving reports whether the replica is the leader and its actor accepts requests.
	Serving bool `cbor:"10,keyasint,omitempty" json:"serving"`
	// Members is the Raft configuration, as known to this replica.
	Members []GroupMember `cbor:"11,keyasint,omitempty" json:"members,omitempty"`
	// Size is a recent estimate of the state's size on disk, in bytes.
	Size uint64 `cbor:"12,keyasint,omitempty" json:"size"`
	// Lag is the age of the oldest event that a consumer has not received. Only the leader reports it.
	Lag time.Duration `cbor:"13,keyasint,omitempty" json:"lag,omitempty"`
	// Slowest is the consumer with that lag, such as tickets/2.
	Slowest string `cbor:"14,keyasint,omitempty" json:"slowest,omitempty"`
}

// NodeReport is the status that a node reports once per second. It is not committed to any log.
type NodeReport struct {
	Node        string    `cbor:"1,keyasint" json:"node"`
	Incarnation uint64    `cbor:"2,keyasint" json:"incarnation"`
	Version     string    `cbor:"3,keyasint,omitempty" json:"version,omitempty"`
	Address     string    `cbor:"4,keyasint" json:"address"`
	StartedAt   time.Time `cbor:"5,keyasint" json:"startedAt"`
	DiskUsed    uint64    `cbor:"6,keyasint" json:"diskUsed"` // the size of the data directory, in bytes
	DiskFree    uint64    `cbor:"7,keyasint" json:"diskFree"` // the free space on its file system, in bytes
	Draining    bool      `cbor:"8,keyasint,omitempty" json:"draining"`
	Ready       bool      `cbor:"9,keyasint,omitempty" json:"ready"`
	// Generation is the newest rule set generation that the node has prepared.
	Generation uint64 `cbor:"10,keyasint,omitempty" json:"generation"`
	// RuleError is the error from preparing a newer generation.
	RuleError string        `cbor:"11,keyasint,omitempty" json:"ruleError,omitempty"`
	Groups    []GroupReport `cbor:"12,keyasint,omitempty" json:"groups"`
	// Clock is the node's time when it made the report.
	Clock time.Time `cbor:"13,keyasint,omitzero" json:"clock,omitzero"`
	// DiskError is set while the disk is unresponsive.
	DiskError string `cbor:"14,keyasint,omitempty" json:"diskError,omitempty"`
	// DiskFull is set if there is too little disk space for new data.
	DiskFull bool `cbor:"15,keyasint,omitempty" json:"diskFull,omitempty"`
	// CertificateError describes the node's certificates that are overdue for renewal.
	CertificateError string `cbor:"16,keyasint,omitempty" json:"certificateError,omitempty"`
	// DiskTotal is the size of the data directory's file system, in bytes, or 0 if it is unknown.
	DiskTotal uint64 `cbor:"17,keyasint,omitempty" json:"-"`
	// ProxyError describes a misconfigured reverse proxy in front of the node.
	ProxyError string `cbor:"18,keyasint,omitempty" json:"-"`
	// ClockError describes how the node's clock disagrees with the stored time.
	ClockError string `cbor:"22,keyasint,omitempty" json:"-"`
	// DamagedFiles lists the paths of the node's database files that are known to be damaged.
	DamagedFiles string `cbor:"27,keyasint,omitempty" json:"-"`
	// PurgeError is the latest error of a purge of deleted data that keeps failing.
	PurgeError string `cbor:"28,keyasint,omitempty" json:"-"`
	// Links is empty on a standalone node.
	Links    LinkReport     `cbor:"29,keyasint,omitzero" json:"-"`
	Settings SettingsReport `cbor:"30,keyasint,omitzero" json:"-"`
	Disk     DiskReport     `cbor:"31,keyasint,omitzero" json:"-"`
	// Replication is the node's setting cluster.replication.
	Replication int `cbor:"32,keyasint,omitempty" json:"-"`
}

// LinkReport is a node's view of its connections to the other members. A member whose link has only just stopped
// working is in neither list.
type LinkReport struct {
	// Working lists the members that the node can connect to.
	Working []string `cbor:"1,keyasint,omitempty"`
	// Broken lists the members that it has failed to connect to for several seconds.
	Broken []string `cbor:"2,keyasint,omitempty"`
	// HalfConnected is set while broken links make the node give up its shards.
	HalfConnected bool `cbor:"3,keyasint,omitempty"`
	// Recovering is set for a while after that, so that a flapping link does not move leaders back and forth.
	Recovering bool `cbor:"4,keyasint,omitempty"`
}

// ClusterStatus is the operator's view of the cluster.
type ClusterStatus struct {
	Cluster     string        `cbor:"1,keyasint" json:"cluster"`
	Version     uint64        `cbor:"2,keyasint" json:"version"` // the cluster map's version
	Replication int           `cbor:"3,keyasint" json:"replication"`
	Shards      int           `cbor:"4,keyasint" json:"shards"`
	Nodes       []NodeStatus  `cbor:"5,keyasint" json:"nodes"`
	Groups      []ShardStatus `cbor:"6,keyasint" json:"groups"`
	// Moves lists the replicas that are being added or removed.
	Moves []ReplicaStatus `cbor:"7,keyasint" json:"moves"`
	// Faults describes each problem of the nodes and shards in a sentence. It is empty if they are healthy.
	Faults []string `cbor:"8,keyasint" json:"faults"`
	Format int      `cbor:"9,keyasint" json:"format"`
	Common int      `cbor:"10,keyasint" json:"commonFormat"` // the newest format that all nodes support
	// StoppedJobs are added by the node that answers. Each also has a fault.
	StoppedJobs []StoppedJob `cbor:"-" json:"stoppedJobs,omitempty"`
	// FailuresTolerated is the number of further nodes that can fail now, whichever they are, before a shard loses its
	// quorum. It is nil in a node's local view.
	FailuresTolerated *int `cbor:"11,keyasint,omitempty" json:"failuresTolerated,omitempty"`
	// Warnings describes the problems of the configuration. They are separate from Faults, because clients wait for the
	// faults to end, for example in a rolling restart.
	Warnings []string `cbor:"12,keyasint,omitempty" json:"warnings,omitempty"`
	// Notices describes unfinished changes that are not problems yet, such as a rolling change of a setting.
	Notices []string `cbor:"13,keyasint,omitempty" json:"notices,omitempty"`
}

// Problems returns the faults, followed by the warnings.
func (s *ClusterStatus) Problems() []string { return slices.Concat(s.Faults, s.Warnings) }

// NodeStatus combines a member's entry in the map with its latest report.
type NodeStatus struct {
	Node    string      `cbor:"1,keyasint" json:"node"`
	State   MemberState `cbor:"2,keyasint" json:"state"`
	Address string      `cbor:"3,keyasint" json:"address"`
	Version string      `cbor:"4,keyasint,omitempty" json:"version,omitempty"`
	Alive   bool        `cbor:"5,keyasint,omitempty" json:"alive"`
	// SeenAt is the time of the last report, or zero if none has arrived since the control leader took over.
	SeenAt    time.Time `cbor:"6,keyasint,omitzero" json:"seenAt,omitzero"`
	StartedAt time.Time `cbor:"7,keyasint,omitzero" json:"startedAt,omitzero"`
	// Replicas is the number of replicas assigned to the node.
	Replicas int `cbor:"8,keyasint,omitempty" json:"replicas"`
	// Leaders is the number of shards that the node leads.
	Leaders int `cbor:"9,keyasint,omitempty" json:"leaders"`
	// Lag is the largest lag of any of its replicas, in log entries.
	Lag      uint64 `cbor:"10,keyasint,omitempty" json:"lag"`
	DiskUsed uint64 `cbor:"11,keyasint,omitempty" json:"diskUsed"` // bytes
	DiskFree uint64 `cbor:"12,keyasint,omitempty" json:"diskFree"` // bytes
	Ready    bool   `cbor:"13,keyasint,omitempty" json:"ready"`
	// Generation is the rule set generation that the node has prepared.
	Generation uint64 `cbor:"14,keyasint,omitempty" json:"generation"`
	RuleError  string `cbor:"15,keyasint,omitempty" json:"ruleError,omitempty"`
	// ClockAhead is the offset of the node's clock from that of most nodes, in seconds. It is negative if the clock is
	// behind.
	ClockAhead float64 `cbor:"16,keyasint,omitempty" json:"clockAhead"`
	// DiskError is set if the disk is unresponsive, or was when the node last reported.
	DiskError string `cbor:"17,keyasint,omitempty" json:"diskError,omitempty"`
	// DiskFull is set if there is too little disk space for new data.
	DiskFull bool `cbor:"18,keyasint,omitempty" json:"diskFull,omitempty"`
	// CertificateError describes a live node's certificates that are overdue for renewal.
	CertificateError string `cbor:"19,keyasint,omitempty" json:"certificateError,omitempty"`
	// DiskTotal, ProxyError and ClockError are those of a live node's [NodeReport]. Only the health checks show them.
	DiskTotal  uint64 `cbor:"20,keyasint,omitempty" json:"-"`
	ProxyError string `cbor:"21,keyasint,omitempty" json:"-"`
	ClockError string `cbor:"25,keyasint,omitempty" json:"-"`
	// DamagedFiles and PurgeError are those of the last [NodeReport], even if the node has stopped since. Only the
	// health checks show them.
	DamagedFiles string `cbor:"27,keyasint,omitempty" json:"-"`
	PurgeError   string `cbor:"28,keyasint,omitempty" json:"-"`
}

// ShardStatus is a shard with its replicas.
type ShardStatus struct {
	Service string `cbor:"1,keyasint" json:"service"`
	Shard   int    `cbor:"2,keyasint" json:"shard"`
	// Leader is the leader's node, or empty if unknown.
	Leader   string          `cbor:"3,keyasint,omitempty" json:"leader,omitempty"`
	Term     uint64          `cbor:"4,keyasint,omitempty" json:"term"`
	Serving  bool            `cbor:"5,keyasint,omitempty" json:"serving"`
	Replicas []ReplicaStatus `cbor:"6,keyasint" json:"replicas"`
	// Size is a recent estimate of the state's size on the leader's disk, in bytes.
	Size uint64 `cbor:"7,keyasint,omitempty" json:"size"`
	// QuorumLost is set if the shard cannot elect a leader until unreachable nodes return. It is never set in a node's
	// local view.
	QuorumLost bool `cbor:"8,keyasint,omitempty" json:"quorumLost,omitempty"`
}

// ReplicaStatus combines a replica's entry in the map with the nodes' reports.
type ReplicaStatus struct {
	Service string       `cbor:"1,keyasint" json:"service"`
	Shard   int          `cbor:"2,keyasint" json:"shard"`
	Node    string       `cbor:"3,keyasint" json:"node"`
	ID      string       `cbor:"4,keyasint" json:"id"`
	Stage   ReplicaStage `cbor:"5,keyasint" json:"stage"`
	Alive   bool         `cbor:"6,keyasint,omitempty" json:"alive"`
	// Lag is the number of entries behind the leader's commit index, or 0 if unknown.
	Lag uint64 `cbor:"7,keyasint,omitempty" json:"lag"`
}
