// Package wire encodes commands, replies, events and log entries. Domain values are CBOR (RFC 8949) with core
// deterministic encoding, small integer keys and times as RFC 3339 text. Fields may be added but never removed. Golden
// files in testdata pin every stored or transmitted type, and testdata/format-N preserves the bytes that were written
// under cluster format N.
//
// # Log entry
//
// A shard's leader proposes entries in this format, and replicas apply them without running service code:
//
//	format(1) | base uvarint | time varint (ms) | head uvarint | event count uvarint | op…
//	op: 1 set          kind(1) | key length uvarint | key | value length uvarint | value
//	    2 delete       kind(1) | key length uvarint | key
//	    3 delete range kind(1) | from length uvarint | from | to length uvarint | to
//	    4 compressed   one Snappy block that holds all operations of the entry
//
// The format field is the cluster format at the time of evaluation. It is raised only when every member supports it, so
// a binary that meets an unknown format is outdated, and stops.
//
// The base field is the index of the last entry that the leader had applied. The head field is the sequence number of
// the last event before this entry. The entry's own events follow it without a gap, as set operations of the event
// kind. Keys omit the shard and kind prefix that the store adds.
//
// # Event
//
// An event's key is its sequence number (8 bytes), and its value is:
//
//	version 1 | type(2) | time(8, ms) | revision(4) | subject(16) | author(16) | data (CBOR of the type's struct)
//
// All numbers are big endian. The header can be read without decoding the data.
package wire
