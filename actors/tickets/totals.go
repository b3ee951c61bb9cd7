package tickets

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"time"

	"ticketing/actors/totals"
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// A tally is what one ticket or notice contributes to the monthly totals. A change replaces the old tally with the new
// one, so an undo needs no code of its own.
type tally map[totals.Key]int64

func (t tally) add(at time.Time, name string) { t[totals.At(at, name)]++ }

// decided counts an outcome and its handling time.
func (t tally) decided(section, outcome string, opened, closed time.Time) {
	step, _ := slices.BinarySearch(domain.WaitSteps[:], closed.Sub(opened))
	t.add(closed, section+"/"+outcome)
	t.add(closed, "wait/"+section+"/"+strconv.Itoa(step))
}

func recount(tx *shard.Tx, slot domain.Slot, before, after tally) {
	for k, n := range before {
		after[k] -= n
	}
	for _, k := range slices.Sorted(maps.Keys(after)) {
		totals.Add(tx, slot, k, after[k])
	}
}

func ticketTally(t *domain.Ticket) tally {
	out := tally{}
	section := "appeals"
	approved := "granted"
	rejected := "denied"
	switch {
	case !t.Counted:
		return out
	case t.Kind == domain.TicketAppeal:
		out.add(t.CreatedAt, "appeals/received")
	default:
		section = "reports"
		approved = "kept"
		rejected = "removed"
		out[totals.At(t.CreatedAt, "reports/received")] = int64(len(t.Reporters))
		out.add(t.CreatedAt, "reports/items")
	}

	if t.State == domain.TicketClosed {
		outcome := map[string]string{domain.OutcomeApprove: approved, domain.OutcomeReject: rejected}[t.Outcome]
		if result := t.Result.Outcome; result == domain.LegalRemoved || result == domain.LegalRestored {
			outcome = string(result)
		}
		out.decided(section, cmp.Or(outcome, "closed"), t.CreatedAt, t.ClosedAt)
	}
	return out
}

// countTicket updates the totals for a report or an appeal. A tombstone leaves them unchanged, and a ticket that closed
// before counting began stays out of them.
func countTicket(tx *shard.Tx, before, t *domain.Ticket) {
	countable := t.Kind == domain.TicketAppeal || (t.Kind == domain.TicketReport && len(t.Reporters) > 0)
	closedEarlier := !before.Counted && before.State == domain.TicketClosed && t.State == domain.TicketClosed
	if countable && !closedEarlier {
		t.Counted = true
		recount(tx, t.ID.Slot(), ticketTally(before), ticketTally(t))
	}
}

// reviewResult returns the row that counts a second review with an outcome, or "" while the review is pending.
func reviewResult(outcome domain.LegalOutcome) string {
	switch outcome {
	case "":
		return ""
	case domain.LegalRemoved:
		return "granted"
	case domain.LegalDeleted:
		return "closed"
	}
	return "denied"
}

func noticeTally(n *domain.LegalNotice) tally {
	out := tally{}
	if n.ID.IsZero() || !n.MovedTo.IsZero() {
		return out
	}

	out.add(n.CreatedAt, "notices/items")
	if n.First {
		out.add(n.CreatedAt, "notices/received")
		out.add(n.CreatedAt, "noticeCategories/"+n.Category)
	}
	if n.Outcome == domain.LegalRemoved && n.Policy.Law != "" {
		out.add(n.DecidedAt, "notices/removedByLaw")
	}
	switch {
	case !n.ObjectedAt.IsZero():
		out.decided("notices", string(n.FirstOutcome), n.CreatedAt, n.FirstDecidedAt)
		out.add(n.ObjectedAt, "secondReviews/received")
		switch {
		case n.ReviewResult != "":
			out.decided("secondReviews", n.ReviewResult, n.ObjectedAt, n.DecidedAt)
		case n.Outcome == domain.LegalRemoved: // this case and the next are from before format 9
			out.decided("secondReviews", "granted", n.ObjectedAt, n.DecidedAt)
		case n.Outcome != "":
			out.decided("secondReviews", "denied", n.ObjectedAt, n.DecidedAt)
		}
	case n.Outcome != "":
		out.decided("notices", string(n.Outcome), n.CreatedAt, n.DecidedAt)
	}
	return out
}

// countDecision counts a restriction or its reversal. It reads nothing for content that the rules have published.
func countDecision(tx *shard.Tx, e *domain.Moderated) {
	d := &e.Decision
	count := func(name string) { totals.Add(tx, d.Author.Slot(), totals.At(tx.At(), name), 1) }
	switch {
	case e.Undone:
		count("reversals/undone")
	case d.Status == domain.Approved && !e.Recall.IsZero():
		count("reversals/recalled")
	case d.Status == domain.Approved || d.Status == domain.Pending || e.Imported || d.InTrial() || d.AppealDenied():
	case d.Status == domain.Held:
		premoderated := d.Premoderated()
		if !d.ByPerson() && !premoderated {
			count("automated/held")
		}
	default:
		s := d.Statement()
		switch origin := d.Origin(); {
		case origin == domain.OriginBan || origin == domain.OriginBulk:
			count("human/bulk") // the stored name of a total that reports list as automated
		case d.Automated():
			count("automated/rejected")
		default:
			count("human/" + s.Restriction)
		}
		count("sources/" + cmp.Or(s.Source, domain.SourceOwnInitiative))
		count("policyCategories/" + cmp.Or(d.Policy.Category, domain.PolicyCategoryOther))
	}
}

// countSanction counts a sanction that was applied or lifted here. known is its previous version.
func countSanction(tx *shard.Tx, known, s *domain.Sanction) {
	count := func(at time.Time, name string, n int64) { totals.Add(tx, s.ID.Slot(), totals.At(at, name), n) }
	switch {
	case s.Erased:
	case known.Version == 0 && s.ExportedAt.IsZero():
		count(s.CreatedAt, "sanctions/"+s.Kind.String(), 1)
		if s.Automatic {
			count(s.CreatedAt, "sanctions/automatic", 1)
		}
	case known.LiftedAt.IsZero() && !s.LiftedAt.IsZero() && !s.LiftedElsewhere:
		count(s.LiftedAt, "sanctions/lifted", 1)
	case !known.LiftedAt.IsZero() && s.LiftedAt.IsZero() && !known.LiftedElsewhere: // a granted appeal was undone
		count(known.LiftedAt, "sanctions/lifted", -1)
	}
}
