package domain

import (
	"fmt"
	"regexp"
	"slices"
	"time"
)

// Services with special placement rules.
const (
	ServiceControl    = "control"    // has a replica on every member
	ServiceModeration = "moderation" // has leaders only on nodes that have prepared the rule set
)

// MaxControlVoters limits the voting replicas of the control service. Its replicas on further members are learners.
const MaxControlVoters = 5

// DefaultReplication is the default of the setting cluster.replication.
const DefaultReplication = 3

// FirstFormat is the cluster format of data that was stored before formats were numbered.
const FirstFormat = 1

// FloorFormat is the format of the previous release, and the oldest in which a server runs. Older data is raised to it
// at startup.
const FloorFormat = 11

// Format12 is the cluster format for data that release 4a5242162 would drop or misread. It is the only format that code
// may check for. The first commit after a release raises [FloorFormat], and deletes this constant with its checks.
const Format12 = 12

// NeedsFormat returns a Conflict error if the cluster's format (have) is older than a feature requires (want).
func NeedsFormat(have, want int) error {
	if have >= want {
		return nil
	}
	return Errorf(Conflict, "The cluster uses format %d, but this feature requires format %d. Once every node runs "+
		"the new release, finish the upgrade with: ticketing cluster upgrade.", have, want)
}

var nodeName = regexp.MustCompile(`^[a-z][a-z0-9-]{0,31}$`)

// ValidNode reports whether name is a valid node name: 1 to 32 characters from a-z, 0-9 and -, starting with a letter.
// Dots are excluded to distinguish node names from replica IDs.
func ValidNode(name string) bool { return nodeName.MatchString(name) }

// ReplicaID returns the ID of a replica in its Raft group. The cluster assigns each number only once, so IDs are never
// reused.
func ReplicaID(node string, number uint64) string { return fmt.Sprintf("%s.%d", node, number) }

// MemberState is the desired state of a member. Liveness is tracked separately, and is not committed to the log.
type MemberState uint8

const (
	MemberUp       MemberState = iota + 1 // holds replicas and can lead shards
	MemberDraining                        // keeps its replicas, but leads no shards and gets no new replicas
	MemberLeaving                         // hands over its replicas one by one, then leaves the map
	MemberRemoved                         // is permanently lost; leaves the map once its replicas are removed
)

var memberStateNames = [...]string{"", "up", "draining", "leaving", "removed"}

func (s MemberState) String() string {
	if int(s) < len(memberStateNames) {
		return memberStateNames[s]
	}
	return ""
}

// MarshalText returns the state's name.
func (s MemberState) MarshalText() ([]byte, error) { return []byte(s.String()), nil }

// UnmarshalText parses a state name. It returns an Invalid error for an unknown name.
func (s *MemberState) UnmarshalText(text []byte) error {
	for i, n := range memberStateNames {
		if i > 0 && n == string(text) {
			*s = MemberState(i)
			return nil
		}
	}
	return Errorf(Invalid, "Unknown member state %q.", text)
}

// Stays reports whether a member in this state keeps its replicas.
func (s MemberState) Stays() bool { return s == MemberUp || s == MemberDraining }

// ReplicaStage tracks a replica as it joins and leaves its Raft group. A replica never returns to an earlier stage.
type ReplicaStage uint8

const (
	StageAdding  ReplicaStage = iota + 1 // being opened by its node; not yet known to be in the group
	StageLearner                         // receives the log, but does not vote
	StageVoter                           // votes in the group
	StageLeaving                         // to be removed from the group, after which its node deletes the data
)

var replicaStageNames = [...]string{"", "adding", "learner", "voter", "leaving"}

func (s ReplicaStage) String() string {
	if int(s) < len(replicaStageNames) {
		return replicaStageNames[s]
	}
	return ""
}

// MarshalText returns the stage's name.
func (s ReplicaStage) MarshalText() ([]byte, error) { return []byte(s.String()), nil }

// UnmarshalText parses a stage name. It returns an Invalid error for an unknown name.
func (s *ReplicaStage) UnmarshalText(text []byte) error {
	for i, n := range replicaStageNames {
		if i > 0 && n == string(text) {
			*s = ReplicaStage(i)
			return nil
		}
	}
	return Errorf(Invalid, "Unknown replica stage %q.", text)
}

// Formats is the range of cluster formats that a release supports, within 1 to 255. A cluster has a single format,
// which must be in every member's range.
type Formats struct {
	Oldest int `cbor:"1,keyasint" json:"oldest"`
	Newest int `cbor:"2,keyasint" json:"newest"`
}

// Includes reports whether the format is in the range.
func (f Formats) Includes(format int) bool { return f.Oldest <= format && format <= f.Newest }

// Member is a node of the cluster.
type Member struct {
	Node string `cbor:"1,keyasint" json:"node"`
	// Incarnation is assigned each time the node starts with an empty disk. A cluster never reuses the number.
	Incarnation uint64      `cbor:"2,keyasint" json:"incarnation"`
	Address     string      `cbor:"3,keyasint" json:"address"` // the host:port at which other nodes reach it
	State       MemberState `cbor:"4,keyasint" json:"state"`
	Version     string      `cbor:"5,keyasint,omitempty" json:"version,omitempty"` // the release that it runs
	Formats     Formats     `cbor:"6,keyasint" json:"formats"`
	JoinedAt    time.Time   `cbor:"7,keyasint" json:"joinedAt"`
	BeganAt     time.Time   `cbor:"8,keyasint" json:"beganAt"` // the start of the current incarnation
}

// ReplicaPlace is the actual or planned location of a shard's replica.
type ReplicaPlace struct {
	Node string `cbor:"1,keyasint" json:"node"`
	// ID identifies the replica in its Raft group; see [ReplicaID]. The replica that created the group uses its node's
	// name.
	ID    string       `cbor:"2,keyasint" json:"id"`
	Stage ReplicaStage `cbor:"3,keyasint" json:"stage"`
}

// Placement lists the replicas of one shard in the cluster map.
type Placement struct {
	Service  string         `cbor:"1,keyasint" json:"service"`
	Shard    int            `cbor:"2,keyasint" json:"shard"`
	Replicas []ReplicaPlace `cbor:"3,keyasint" json:"replicas"` // in order of assignment
}

// ClusterMap is a snapshot of the cluster's desired state: its members and replica placement. The leaders of the Raft
// groups report the actual state in [GroupReport].
type ClusterMap struct {
	Version uint64 `cbor:"1,keyasint" json:"version"` // incremented by every change
	Cluster string `cbor:"2,keyasint" json:"cluster"`
	Format  int    `cbor:"3,keyasint" json:"format"`
	// Replication is the number of voters per shard, if there are enough nodes.
	Replication int         `cbor:"4,keyasint" json:"replication"`
	Shards      int         `cbor:"5,keyasint" json:"shards"`     // the shard count of each service except control
	Next        uint64      `cbor:"6,keyasint" json:"next"`       // the next replica or incarnation number
	Members     []Member    `cbor:"7,keyasint" json:"members"`    // sorted by name
	Placements  []Placement `cbor:"8,keyasint" json:"placements"` // sorted by service and shard
	// Recovery numbers the latest recovery from a single surviving node, or is 0 if there was none. Nodes with a lower
	// number are not part of the recovered cluster.
	Recovery uint64 `cbor:"9,keyasint,omitempty" json:"recovery,omitempty"`
}

// Member returns the member with the given name, or nil.
func (m *ClusterMap) Member(node string) *Member {
	for i := range m.Members {
		if m.Members[i].Node == node {
			return &m.Members[i]
		}
	}
	return nil
}

// Common returns the newest format that all members support, or 0 if there are no members.
func (m *ClusterMap) Common() (format int) {
	for i := range m.Members {
		if newest := m.Members[i].Formats.Newest; format == 0 || newest < format {
			format = newest
		}
	}
	return format
}

// Placement returns a shard's placement, or nil.
func (m *ClusterMap) Placement(service string, shard int) *Placement {
	for i := range m.Placements {
		if p := &m.Placements[i]; p.Service == service && p.Shard == shard {
			return p
		}
	}
	return nil
}

// Founding reports whether, according to the map, the shard's replicas have yet to bootstrap their Raft group together.
// An existing group always has a voter.
func (p *Placement) Founding() bool {
	return !slices.ContainsFunc(p.Replicas, func(r ReplicaPlace) bool { return r.Stage == StageLearner || r.Stage == StageVoter })
}

// Replica returns the replica with the given ID, or nil.
func (p *Placement) Replica(id string) *ReplicaPlace {
	for i := range p.Replicas {
		if p.Replicas[i].ID == id {
			return &p.Replicas[i]
		}
	}
	return nil
}
