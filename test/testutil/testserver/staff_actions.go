package testserver

import (
	"slices"
	"time"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
)

// Ban bans a member from a space, or from the whole server if the space is empty.
func (s *Site) Ban(space string, m Member) client.Sanction {
	return Must(s.Operator.CreateSanction(s.Ctx, space, client.NewSanction{User: m.ID, Kind: "ban", Reason: "Spam."}))
}

// Suspend suspends an account for 30 days, with the reason "Private detail."
func (s *Site) Suspend(m Member) {
	Must(s.Operator.Suspend(s.Ctx, m.ID, s.Now().Add(30*24*time.Hour), "Private detail."))
}

// AwaitSanctionContent waits until the job that removes or restores the content of a banned author has a state.
func (s *Site) AwaitSanctionContent(sanction domain.ID, state string) (removed, restored uint32) {
	s.T.Helper()
	s.Until("the content is "+state, func() bool {
		content := Must(s.Operator.Sanction(s.Ctx, sanction)).Content
		removed = content.Removed
		restored = content.Restored
		return content.State == state
	})
	return removed, restored
}

// AwaitRecall waits until a recall has ended.
func (s *Site) AwaitRecall(by *client.Client, r domain.Recall) domain.RecallCounts {
	s.T.Helper()
	s.Until("the recall ends", func() bool {
		r = Must(by.Recall(s.Ctx, r.ID))
		return !r.State.Active()
	})
	return r.Counts
}

// AwaitBulkAction waits until a bulk action or its undo has ended.
func (s *Site) AwaitBulkAction(by *client.Client, a domain.BulkAction) domain.BulkAction {
	s.T.Helper()
	s.Until("the bulk action ends", func() bool {
		a = Must(by.BulkAction(s.Ctx, a.ID))
		return !a.State.Active()
	})
	return a
}

// AuditEntries returns all entries of the audit log that a client finds, oldest first.
func (s *Site) AuditEntries(by *client.Client, filter client.AuditFilter) []api.AuditEntry {
	var all []api.AuditEntry
	page := client.Page{Limit: 50}
	for {
		found := Must(by.AuditLog(s.Ctx, filter, page))
		all = append(all, found.Items...)
		if found.Next == "" {
			slices.Reverse(all)
			return all
		}
		page.Cursor = found.Next
	}
}
