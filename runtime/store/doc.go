// Package store manages a node's Pebble databases. One database holds the Raft logs of all shards, and its writes are
// fsynced. Each service has another database for the state of its shards, without a write-ahead log. The package owns
// the data directory, its lock and the key layout, but does not interpret the values.
//
// # Data directory
//
//	LOCK             held while the node is open, to keep out a second process
//	log/             Pebble: the Raft logs
//	<service>/       Pebble: the state of one service
//	<name>.new/      a database whose creation was interrupted; it is removed and created again
//	damaged-<name>   the name of a damaged table in a database; see [Node.Damaged]
//	spool/           received snapshots that are not yet restored (package replica)
//	checkpoint-*/    a copy of the whole directory; see [Node.Checkpoint]
//
// Other packages may add their own files. A non-empty directory without log/ is rejected as not being a data directory.
//
// # State databases
//
//	shard(2) kind(1) rest           a shard's replicated key range; package shard describes the kinds
//	shard(2) 1 "applied"            8 bytes: index of the last applied command; shares the meta kind with package shard
//	ff ff 1                         the database's format record
//	ff ff 2 shard(2)                8 bytes: the shard's floor
//
// Numbers are big endian. Keys that start with ff ff are local to the node: they are not replicated, and are not part
// of a snapshot or of [Hash]. A shard's floor is a log index up to which the state includes the effects of every entry,
// whether or not the last one was a command. It is written before a flush, so reading it after a crash proves that the
// flush completed.
//
// An entry's effects and its applied index are one batch, and a flush never splits a batch. After a crash, the state
// therefore corresponds to a prefix of the log, and is replayed from there. Commit with pebble.NoSync, because
// pebble.Sync fails without a write-ahead log. Closing a database does not flush it, but [Node.Close] does.
//
// # Log database
//
//	shard(2) 1 index(8)             log entry
//	shard(2) 2 name                 Raft's stable values: term and vote
//	shard(2) 3                      metadata of the newest snapshot
//	ff ff 1                         the database's format record
//
// Package replica documents the values.
//
// # Purge
//
// Deleting a key leaves its bytes in the files until [Node.Purge] runs. The purge reserves Pebble's range keys, and the
// keys from ff ff fe on: neither kind of database may store any.
//
// # Format record
//
// In both kinds of database, the format record is "ticketing", a zero byte, the format version (2 bytes) and the
// database's name. A database is rejected, with no key changed, if the record is missing or has a newer version or a
// different name.
package store
