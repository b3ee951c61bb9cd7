// Package simulation tests a cluster of the shard layer in one process. Three to five nodes run real replicas
// (hashicorp/raft on Pebble) and shard actors. Their in-memory disks can crash, and their network drops, duplicates,
// reorders and delays messages and can be partitioned. The package contains only tests.
//
// # Virtual time
//
// A run executes in a testing/synctest bubble. Time jumps to the next timer whenever every goroutine in the bubble is
// blocked, so simulating a minute costs only the work done in it. Raft and Pebble block on channels, timers and
// condition variables, which the bubble recognizes. Waiting for a mutex does not count as blocked, so no code here may
// sleep while it holds a contended mutex. That includes file system calls, which Pebble makes with its mutexes held.
//
// Work takes no virtual time, so a crash between two timers would always hit an idle node. To crash a node in the
// middle of its work, the simulation counts file system operations from a random moment instead.
//
// # Randomness
//
// The seed determines the cluster's shape, the network's behavior and the fault schedule. It does not control goroutine
// scheduling, so a failing seed may need many runs to fail again.
//
// # Checks
//
// During a run:
//
//   - Each log index has the same content on every replica that applies it.
//   - Event sequence numbers have no gaps, and each has one content.
//   - All replies to one command are identical.
//   - A reply, also an early one, reflects everything that was acknowledged before the request.
//   - No node reaches an impossible state.
//
// At the end, after all faults are healed:
//
//   - Every command took effect at most once, and every acknowledged command exactly once. Only the mark of a
//     command with an early reply may be lost, and not after a query has seen it.
//   - Every event took effect exactly once in its consumer, or is in its dead-letter list once.
//   - No cursor is past the head of its log.
//   - All replicas of a shard are byte-for-byte identical, and agree on the commit index and the members.
//
// TestCheckersTurnRed verifies that these checks can fail, using build tags that disable one safeguard at a time.
package simulation
