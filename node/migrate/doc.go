// Package migrate brings the data of earlier releases up to date.
//
// # Raising the format
//
// A server runs only in [domain.FloorFormat] or a later format. A node whose data is older takes these steps at startup,
// and repeats them after a crash:
//
//  1. [AwaitMembers] waits until the old release has stopped on all nodes. No replica is open yet, so the operator can
//     still go back.
//  2. [Checkpoints.Take] keeps the old data for a week.
//  3. The node opens only its control replica, and commits the new format. It then opens the other replicas, and the
//     services that the old data lacks are created.
//
// No row is converted. A Raft entry holds finished writes, and every service reads the rows and events of all releases.
//
// # Jobs
//
// [Jobs] fill in what old data lacks while the server runs. Each is idempotent, and has its own stored marker if it
// needs one. A job must not test the format, because a restore drops that number.
package migrate
