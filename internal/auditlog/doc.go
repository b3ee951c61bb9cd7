// Package auditlog makes the audit log tamper-evident. It hashes entries into a Merkle tree (RFC 6962), signs
// checkpoints of the tree, and writes and verifies exports.
//
// # Leaves
//
// A list of strings is encoded by putting the length in bytes, as 4 bytes big endian, before each string. Numbers are
// decimal, and a missing ID is the empty string. An entry's leaf is the list
//
//	"ticketing-audit/1", index, time (Unix ms), action, via, actor, space, target type,
//	name hash, subject hash, erased names, erased subjects
//
// where the last two are indexes separated by commas. The two hashes are the SHA-256 of the lists
//
//	salt, actor's name
//	salt, target, person, then the name and the value of each detail, ordered by name
//
// Erasing a group replaces its salt and its values by its hash, so the leaf stays the same. The erasure is itself
// appended as an entry, and an export is invalid if it has an erased group that no later entry lists.
//
// # Checkpoints
//
// A checkpoint is a signed note (c2sp.org/signed-note) whose text is the log's origin, its size and its root hash
// (c2sp.org/tlog-checkpoint). The key is an Ed25519 key whose name is the origin.
//
// # Exports
//
// An export is JSON Lines: all entries in order, and then a line with a checkpoint and its verifier key. Every line
// has exactly one valid encoding, so no byte can change unnoticed.
package auditlog
