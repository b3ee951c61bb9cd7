package domain

// ServiceShards is a service with the number of its shards.
type ServiceShards struct {
	Service string `cbor:"1,keyasint"`
	Shards  int    `cbor:"2,keyasint"`
}

// FoundCluster writes a new cluster's first map. Its single member holds the only replica of every shard, with the node
// name as the replica ID. The command is idempotent, but fails with Conflict if it is repeated with a different cluster
// ID.
type FoundCluster struct {
	Meta        `cbor:"1,keyasint"`
	Cluster     string          `cbor:"2,keyasint"`
	Node        string          `cbor:"3,keyasint"`
	Address     string          `cbor:"4,keyasint"`
	Version     string          `cbor:"5,keyasint,omitempty"`
	Formats     Formats         `cbor:"6,keyasint"`
	Format      int             `cbor:"7,keyasint"`
	Replication int             `cbor:"8,keyasint"`
	Shards      int             `cbor:"9,keyasint"`
	Services    []ServiceShards `cbor:"10,keyasint"`
}

// JoinCluster admits a new member, or readmits a member that starts with an empty disk. The caller must have verified
// the node's claims against its certificate and join token.
type JoinCluster struct {
	Meta    `cbor:"1,keyasint"`
	Node    string  `cbor:"2,keyasint"`
	Address string  `cbor:"3,keyasint"`
	Version string  `cbor:"4,keyasint,omitempty"`
	Formats Formats `cbor:"5,keyasint"`
	Token   string  `cbor:"6,keyasint,omitempty"` // the ID of a valid join token for this node name, if any
	Shards  int     `cbor:"7,keyasint,omitempty"` // the node's configured shard count; 0 accepts the cluster's
	Alive   bool    `cbor:"8,keyasint,omitempty"` // whether the caller sees a running member with this name
}

// Joined is the reply to [JoinCluster]. It has the data that the node needs to start.
type Joined struct {
	Incarnation uint64     `cbor:"1,keyasint"`
	Control     string     `cbor:"2,keyasint"` // the ID of the node's control replica
	Map         ClusterMap `cbor:"3,keyasint"` // includes the new member
}

// AnnounceMember records a member's address and release after it starts. It writes nothing if they are unchanged.
type AnnounceMember struct {
	Meta        `cbor:"1,keyasint"`
	Node        string  `cbor:"2,keyasint"`
	Incarnation uint64  `cbor:"3,keyasint"`
	Address     string  `cbor:"4,keyasint"`
	Version     string  `cbor:"5,keyasint,omitempty"`
	Formats     Formats `cbor:"6,keyasint"`
}

// SetMember changes a member's desired state. [MemberUp] cancels a drain or an unfinished departure. [MemberRemoved] is
// for nodes that are permanently lost.
type SetMember struct {
	Meta  `cbor:"1,keyasint"`
	By    Principal   `cbor:"2,keyasint"`
	Node  string      `cbor:"3,keyasint"`
	State MemberState `cbor:"4,keyasint"`
	Alive bool        `cbor:"5,keyasint,omitempty"` // whether the caller sees the member running
	// Loss describes what the member's removal would lose, as far as the caller knows. If it is not empty, the removal
	// fails with Conflict unless AcceptLoss is set.
	Loss       string `cbor:"6,keyasint,omitempty"`
	AcceptLoss bool   `cbor:"7,keyasint,omitempty"`
}

// RaiseFormat upgrades the cluster to the newest format that all members support, and returns the cluster's format. The
// upgrade is irreversible: releases that do not support the format are refused afterward. The command fails with
// Conflict if only some members support a newer format.
type RaiseFormat struct {
	Meta `cbor:"1,keyasint"`
	By   Principal `cbor:"2,keyasint"`
}

// RaiseReplication raises the number of voters per shard to 3 or 5. The missing replicas are added in the background,
// as far as there are nodes for them. The current number is accepted, and changes nothing.
type RaiseReplication struct {
	Meta        `cbor:"1,keyasint"`
	By          Principal `cbor:"2,keyasint"`
	Replication int       `cbor:"3,keyasint"`
}

// ExtendCluster adds missing services to the cluster map, and leaves existing services unchanged. It spreads the new
// shards over Nodes. Each shard gets as many replicas as the replication factor and the number of nodes allow, and
// those replicas bootstrap its Raft group.
type ExtendCluster struct {
	Meta     `cbor:"1,keyasint"`
	Services []ServiceShards `cbor:"2,keyasint"`
	Nodes    []string        `cbor:"3,keyasint"`
}

// AssignReplica adds a replica to a shard, and returns its [ReplicaPlace].
type AssignReplica struct {
	Meta    `cbor:"1,keyasint"`
	Service string `cbor:"2,keyasint"`
	Shard   int    `cbor:"3,keyasint"`
	Node    string `cbor:"4,keyasint"`
	// ID, if set, names a replica that has left the shard, but that the node still runs with all its data.
	ID string `cbor:"5,keyasint,omitempty"`
}

// StageReplica advances a replica from stage From to the later stage To. It also succeeds if the replica is already in
// To.
type StageReplica struct {
	Meta    `cbor:"1,keyasint"`
	Service string       `cbor:"2,keyasint"`
	Shard   int          `cbor:"3,keyasint"`
	ID      string       `cbor:"4,keyasint"`
	From    ReplicaStage `cbor:"5,keyasint"`
	To      ReplicaStage `cbor:"6,keyasint"`
}

// DropReplica deletes a replica in [StageLeaving] from the map, after its Raft group has committed the removal. An
// unknown replica is not an error.
type DropReplica struct {
	Meta    `cbor:"1,keyasint"`
	Service string `cbor:"2,keyasint"`
	Shard   int    `cbor:"3,keyasint"`
	ID      string `cbor:"4,keyasint"`
}

// FinishMember deletes a leaving or removed member from the map once it holds no replicas. An unknown member is not an
// error.
type FinishMember struct {
	Meta        `cbor:"1,keyasint"`
	Node        string `cbor:"2,keyasint"`
	Incarnation uint64 `cbor:"3,keyasint"`
}
