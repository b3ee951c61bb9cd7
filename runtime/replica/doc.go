// Package replica is the replicated log under every shard. It runs hashicorp/raft on the databases of package store,
// with one [Replica] per shard and node. A proposed entry is committed once a quorum has fsynced it, and a
// [StateMachine] then applies it to the shard's state.
//
// The log is the source of truth. The state corresponds to a prefix of the log, because an entry's effects and its
// index are written as one batch to a database without a write-ahead log. On startup, Raft redelivers entries that may
// be missing, and those already applied are skipped. [Open] checks for inconsistencies that Raft would not detect.
//
// A local snapshot consists only of metadata. It is written after the state is flushed, and the log is then compacted.
// A follower that is too far behind receives the shard's key range as a stream.
//
// # Log entries
//
// An entry is stored under its index (see package store). The value consists of the entry type (1 byte, using Raft's
// numbers, with bit 7 set if there are extensions), the term (uvarint), the length (uvarint) and bytes of the
// extensions if there are any, and the data. Pebble provides the checksums.
//
// # Stable store
//
// Raft stores CurrentTerm, LastVoteTerm and LastVoteCand. This package adds ReplicaID, which identifies the replica
// that owns the data and defaults to the node's name, and Removing, which holds the same value while [Destroy] runs.
//
// # Snapshot metadata
//
// The metadata of the newest snapshot has these fields:
//
//	version          1 or 2
//	uvarints         Raft's metadata version, index, term, configuration index, size, content, tables (version 2 only)
//	length-prefixed  ID, pending, configuration in Raft's encoding (each with a uvarint length)
//
// Content is the applied index of the state. It can be higher than the snapshot's index, because a stream contains the
// sender's newest state. For a received snapshot that has not been restored yet, tables is the number of its SSTables
// and pending is their file name prefix in the spool directory. Version 1 is written when there are no tables. If a
// version 1 record has a pending value, that is the path of a stream spooled by an older release, which is converted to
// tables on startup.
//
// # Installing a snapshot
//
// A snapshot arrives as the byte 2 followed by a stream (package pairs) whose pairs are chunks of SSTables; see
// store.Node.SendTables. In cluster formats before domain.TablesFormat, the stream contains the shard's own pairs
// instead; see [WriteCut]. Installation has these steps:
//
//   - The sink verifies the stream as it arrives, and writes tables named <shard>-<ID>-<number>.sst to the spool
//     directory. After the last frame, it fsyncs the tables and the directory.
//   - One synced batch stores the metadata, with the tables marked as pending, and deletes the log up to the snapshot.
//   - Restore atomically replaces the shard's key range by ingesting links to the tables. It then writes the applied
//     index and the floor, flushes, clears pending with a synced write, and removes the tables.
//
// A replica that is opened with a pending snapshot restores it again before Raft starts. Spooled files that no metadata
// refers to are removed.
package replica
