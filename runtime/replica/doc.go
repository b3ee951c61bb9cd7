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
// # Assumptions about hashicorp/raft
//
// This package relies on the following behavior of version 1.8.0, which its API does not promise. Check each item when
// upgrading the library. The named test covers the safeguard, and issue numbers refer to
// https://github.com/hashicorp/raft/issues.
//
//   - The heartbeat handler changes the term outside the main goroutine, which lets replicas diverge (issue 695). We
//     replace the handler, and assume that the main goroutine accepts heartbeats as ordinary requests.
//     TestDeposedLeaderWritesNothingInTheNewTerm.
//   - LeadershipTransfer can block forever (issue 696). We send TimeoutNow ourselves, and assume that a follower acts
//     on it without a transfer in progress at the leader. TestTransferToSilence and TestHandOver.
//   - A conflicting entry at a snapshot's last index makes a follower install snapshots in a loop (issue 697). We
//     assume that a previous index of 0 turns the check off. TestFollowerContinuesAfterSnapshot.
//   - A snapshot of entries that a follower already has resets its members and its state, so we decline it.
//     TestRedundantSnapshotUndoesNothing and TestOlderSnapshot.
//   - A follower looks for a request's previous entry in its log even if it has compacted that entry.
//     TestLeaderBehindCompaction.
//   - A follower commits up to its own last index, and not up to the request's last entry. TestClamp.
//   - A leader reads the entry before those that it sends from the log, even if that entry ends a snapshot.
//     TestPlaceholder.
//   - VerifyLeader counts responses to earlier requests. TestOldAnswer.
//   - A candidate requests votes before its own vote is stored. TestElectionPromisesAreDurable.
//   - After a failed response, a pipeline's responses are no longer read, but it may still get requests.
//     TestFailedPipelineEnds.
//   - The main goroutine handles one request at a time, and ignores one without a command. A heartbeat has neither a
//     previous entry nor entries. TestLeadersProcessEnds and TestHeartbeatsWhileRaftIsBlocked.
//   - A leader whose requests all fail steps down after LeaderLeaseTimeout. TestResignWithoutATransfer.
//   - Raft keeps handling requests for a moment after Shutdown. TestStopInInstall.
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
// store.Node.SendTables. Installation has these steps:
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
