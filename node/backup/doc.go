// Package backup creates online backups of a cluster and restores them. It defines the backup format and how shard
// state is carried into a new cluster. The caller provides access to the shards and the destination.
//
// # Consistency
//
// Shards consume each other's events in a cycle, so no order of copying them is consistent by itself. A backup first
// freezes all shards, which pauses event delivery but not commands (see package shard). It then opens a snapshot of
// each shard, unfreezes the shards, and only then reads the snapshots. Every effect in the backup therefore has its
// event in the producer's log, and so does every event that has not yet taken effect. Delivery resumes from there after
// a restore. The backup contains every write that was acknowledged before it began.
//
// Snapshots are opened in descending order of service number, so users is second to last and control is last. Every
// item's author is therefore in the backup, and no moderation shard has a rule set that the control service lacks.
// Within a service, shard 0 is first. It stores the progress of jobs such as recalls, so a restored job repeats some
// work in the other shards instead of skipping it.
//
// # Format
//
// A backup is a directory, or a .tar.zst archive with the same files in this order:
//
//	shards/<service>-<shard>.<part>.cut  shard snapshot in the stream format of package replica, in parts of at most
//	                                     8 MiB; <shard> has at least two digits and <part> has six
//	images/<upload>.<size>               the image files that the moderation snapshots refer to; see package images
//	keys.age                             optional: the cluster's keys, encrypted (age-encryption.org/v1)
//	manifest.json                        the contents of the backup; see [Manifest]
//	manifest.sha256                      checksum of manifest.json, in sha256sum format
//
// manifest.sha256 is written last, so a backup without it is incomplete. The whole backup is rejected if a file is
// missing, unexpected or different from the manifest. An image file is checked against the digest in its record.
// A backup is also rejected if its cluster format is newer than the binary's.
//
// The control service's snapshot omits the session signing keys, because they would let any reader of the backup sign
// in as any user. Without keys.age, a restored cluster generates new keys, and all users have to sign in again.
//
// # Scheduled backups
//
// A [Schedule] stores each backup as one archive, named ticketing-<UTC time>-<cluster ID>.tar.zst. With a recipient,
// the whole archive is also encrypted in the age format, its name ends in .tar.zst.age, and it contains keys.age for
// the same recipient. The schedule deletes only files that have such a name with its own cluster's ID. Its catalog
// records their true order, which of them are unverified, and which are held because they have lost image files. A
// copy of the server has the same ID, so the schedule changes nothing without the permission of package ownership.
//
// # Restore
//
// Every event log starts a new epoch that no reader of the old cluster knows, and cursors are moved to it. If the
// number of shards changes, all pending events are delivered first. Values are then redistributed by the slot at the
// start of their keys, and the logs start empty. Deduplication records are not keyed by slot, so each new shard gets
// the records of every old shard whose slots it overlaps. The erasure index is dropped, and rebuilt after the start.
package backup
