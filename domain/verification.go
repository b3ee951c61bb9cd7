package domain

// VerifyShard selects a comparison of replicas.
type VerifyShard struct {
	Service string `json:"service"`
	Shard   int    `json:"shard"`
	ID      ID     `json:"id,omitzero"` // zero starts a new comparison
}

// VerificationState is the outcome of a comparison of replicas.
type VerificationState string

// The states of a comparison.
const (
	VerificationRunning    VerificationState = "running"
	VerificationConsistent VerificationState = "consistent" // all replicas that were not skipped have the same hash
	VerificationDiverged   VerificationState = "diverged"
	VerificationIncomplete VerificationState = "incomplete" // no difference was found, but a replica has failed
	VerificationSkipped    VerificationState = "skipped"    // fewer than two replicas can take part
)

// ShardVerification is the progress or the result of a comparison of replicas.
type ShardVerification struct {
	ID       ID                `json:"id"`
	Service  string            `json:"service"`
	Shard    int               `json:"shard"`
	State    VerificationState `json:"state"`
	Replicas []ReplicaHash     `json:"replicas"` // one for each voter
	// Diverged lists the nodes that differ from a majority of the voters. It is empty if no majority agrees.
	Diverged []string `json:"diverged,omitempty"`
	Remedy   string   `json:"remedy,omitempty"`
}

// ReplicaHash is one replica's part of a comparison.
type ReplicaHash struct {
	Node  string `cbor:"1,keyasint,omitempty" json:"node"`
	Index uint64 `cbor:"2,keyasint,omitempty" json:"index"`          // of the last log entry in the hashed state
	Bytes uint64 `cbor:"3,keyasint,omitempty" json:"bytes"`          // hashed so far
	Hash  string `cbor:"4,keyasint,omitempty" json:"hash,omitempty"` // hexadecimal; empty until it is complete
	Error string `cbor:"5,keyasint,omitempty" json:"error,omitempty"`
	// Key 6 must not be reused.
}
