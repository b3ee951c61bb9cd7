package tickets

import (
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// Reported versions have rows of their own, so that they are in no event, reply or read model, and deleting the rows
// erases them.
const tableReported = 'V' // author id, subject id (zero for a profile), ticket id → []ReportedVersion

// maxReportedVersions limits the versions of one ticket. Beyond it, the newest replaces the last one.
const maxReportedVersions = 10

func reportedKey(t *domain.Ticket) shard.Key {
	return shard.KeyOf(tableReported, t.Author, t.Subject[:], t.ID[:])
}

// keepReportedVersion adds a version to a report ticket, unless it is nil or the ticket has it already.
func keepReportedVersion(tx *shard.Tx, t *domain.Ticket, v *domain.ReportedVersion) {
	if v == nil || tx.Format() < domain.Format8 {
		return
	}
	var all []domain.ReportedVersion
	tx.Get(reportedKey(t), &all)
	if !slices.Contains(all, *v) {
		tx.Put(reportedKey(t), append(all[:min(len(all), maxReportedVersions-1)], *v))
	}
}

// eraseReportedVersions deletes the versions of a deleted post or comment, or all those of a deleted account.
func eraseReportedVersions(tx *shard.Tx, e *domain.Withdrawn) {
	prefix := shard.KeyOf(tableReported, e.Author)
	if !e.Subject.IsZero() {
		prefix = append(prefix, e.Subject[:]...)
	}
	tx.Scan(prefix, func(k shard.Key, _ func(any)) bool {
		tx.Delete(k)
		return true
	})
}
