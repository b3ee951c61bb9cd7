package tickets

import (
	"cmp"
	"context"
	"slices"
	"time"

	"ticketing/actors/totals"
	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// followUpWindow is how long after the closing of a report about a profile a removal still counts as its result. A
// profile has no revisions, so a much later removal is probably about something else.
const followUpWindow = 48 * time.Hour

type profileRemovalCommand struct {
	domain.Meta `cbor:"1,keyasint"`
	User        domain.ID             `cbor:"2,keyasint"`
	Removal     domain.ProfileRemoval `cbor:"3,keyasint"`
}

// RecordProfileRemoval stores the ticket of a removal from a user's profile, counts it, and updates the answers to the
// reports about that profile. It can be repeated.
func (c Client) RecordProfileRemoval(ctx context.Context, user domain.ID, r *domain.ProfileRemoval) error {
	cmd := &profileRemovalCommand{User: user, Removal: *r}
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, user.Slot(), opRecordProfileRemoval, cmd)
	return err
}

func recordProfileRemoval(tx *shard.Tx, c *profileRemovalCommand) (done struct{}, err error) {
	r := &c.Removal
	if tx.Has(key(r.Ticket)) {
		return done, nil
	}

	h := loadHistory(tx, c.User, domain.ID{})
	t := domain.Ticket{
		ID:            r.Ticket,
		Kind:          domain.TicketReport,
		State:         domain.TicketClosed,
		Outcome:       domain.OutcomeReject,
		Author:        c.User,
		CreatedAt:     r.At,
		ClosedAt:      r.At,
		Note:          r.Grounds.Reason,
		DecidedPolicy: r.Grounds.Policy,
		RemovedPart:   r.Part,
		RemovalSource: removalSource(tx, h, r),
	}
	appendEntry(tx, &t, domain.TicketEntry{
		Kind:    domain.EntryClosed,
		Text:    "A moderator removed it.",
		Outcome: t.Outcome,
	})
	saveAndEmit(tx, &t)

	category := cmp.Or(t.DecidedPolicy.Category, domain.PolicyCategoryOther)
	for _, name := range []string{"human/removed", "sources/" + t.RemovalSource, "policyCategories/" + category} {
		totals.Add(tx, t.ID.Slot(), totals.At(r.At, name), 1)
	}

	if len(h.Reports) > 0 {
		answerProfileReports(tx, c.User, h, r)
	}
	return done, nil
}

func followsReport(r *domain.ProfileRemoval, t *domain.Ticket) bool {
	return !r.At.Before(t.CreatedAt) && (t.State == domain.TicketOpen || r.At.Sub(t.ClosedAt) <= followUpWindow)
}

func removalSource(tx *shard.Tx, h *reportHistory, r *domain.ProfileRemoval) string {
	source := domain.SourceOwnInitiative
	for _, report := range h.Reports {
		var t domain.Ticket
		if !tx.Get(key(report.Ticket), &t) || !followsReport(r, &t) {
			continue
		}
		if t.Notices > 0 {
			return domain.SourceNotice
		}
		source = domain.SourceReport
	}
	return source
}

// answerProfileReports adds a removal to the history, and corrects the reports that closed before it.
func answerProfileReports(tx *shard.Tx, user domain.ID, h *reportHistory, r *domain.ProfileRemoval) {
	h.Parts = slices.DeleteFunc(h.Parts, func(p removedPart) bool { return p.Part == r.Part })
	h.Parts = append(h.Parts, removedPart{r.Part, r.At})
	h.Policy = r.Grounds.Policy
	tx.Put(historyKey(user, domain.ID{}), h)

	correctAnswers(tx, user, domain.ID{}, h, func(c complaint, told domain.ReportResult) domain.ReportResult {
		if !followsReport(r, c.ticket) {
			return told
		}
		return h.closingResult(c)
	})
}
