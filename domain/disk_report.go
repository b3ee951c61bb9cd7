package domain

import "time"

// DiskReport describes the speed of a node's disk, and how it compares with the disks of the other members.
type DiskReport struct {
	// SyncTime is how long a recent sync of the Raft log typically took, or 0 if that is unknown.
	SyncTime time.Duration `cbor:"1,keyasint,omitempty"`
	// Slow is set while syncs stay far slower than on another member.
	Slow bool `cbor:"2,keyasint,omitempty"`
	// Yielding is set while a slow disk makes the node give up its shards, which needs a majority with faster disks.
	Yielding bool `cbor:"3,keyasint,omitempty"`
	// Wait is how much longer the disk must keep up before a node that has yielded gets its shards back.
	Wait time.Duration `cbor:"4,keyasint,omitempty"`
}
