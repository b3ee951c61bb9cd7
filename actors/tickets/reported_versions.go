package tickets

import (
	"cmp"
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
	if v == nil {
		return
	}
	var all []domain.ReportedVersion
	tx.Get(reportedKey(t), &all)
	if !slices.Contains(all, *v) {
		tx.Put(reportedKey(t), append(all[:min(len(all), maxReportedVersions-1)], *v))
	}
}

// keepReport records the version that a report or notice is about. For external content, v is nil unless the report
// came with a text of its own, and rev then identifies the version.
func keepReport(tx *shard.Tx, t *domain.Ticket, rev uint32, v *domain.ReportedVersion) {
	if v == nil && t.Outside != nil {
		v = &domain.ReportedVersion{Rev: rev}
	}
	keepReportedVersion(tx, t, v)
}

// reportedAfter returns a ticket's reported versions that are newer than a revision of its external content, in
// ascending order.
func reportedAfter(tx *shard.Tx, t *domain.Ticket, rev uint32) (later []domain.ReportedVersion) {
	tx.Get(reportedKey(t), &later)
	slices.SortStableFunc(later, func(a, b domain.ReportedVersion) int { return cmp.Compare(a.Rev, b.Rev) })
	return slices.DeleteFunc(later, func(v domain.ReportedVersion) bool { return v.Rev <= rev })
}

// expireReportedRevision erases the reported versions when the retention period of a ticket's revision ends. An open
// ticket with reports of newer revisions keeps those, and moves on to the first of them. The caller writes the ticket.
func expireReportedRevision(tx *shard.Tx, t *domain.Ticket) (moved bool) {
	later := reportedAfter(tx, t, t.Rev)
	if len(later) == 0 || t.State != domain.TicketOpen {
		deleteReportedVersions(tx, t)
		return false
	}

	advanceReport(tx, t, later)
	return true
}

// advanceReport moves a report of external content to the first of its later versions. The ticket loses its copy of the
// earlier text, and readers load the stored revision. The caller writes the ticket.
func advanceReport(tx *shard.Tx, t *domain.Ticket, later []domain.ReportedVersion) {
	tx.Delete(outsideTicketKey(t))
	t.Rev = later[0].Rev
	t.Outside = identifiersOf(t.Outside)
	tx.Put(outsideTicketKey(t), t.ID)
	tx.Put(reportedKey(t), later)
}

// deleteReportedVersions writes nothing for a ticket without versions.
func deleteReportedVersions(tx *shard.Tx, t *domain.Ticket) {
	if tx.Has(reportedKey(t)) {
		tx.Delete(reportedKey(t))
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
