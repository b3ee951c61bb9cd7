package tickets

import (
	"cmp"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

const tableHistory = 'W' // author id, subject id (zero for a profile) → reportHistory

// Limits of a reportHistory.
const (
	maxTrackedReports   = 20
	maxTrackedRevisions = 64
)

// A reportHistory records what has happened to an item or a profile since its first report. Every answer to a reporter
// or to the sender of a notice is derived from it. It has none of the content.
type reportHistory struct {
	Reports   []trackedReport   `cbor:"1,keyasint,omitempty"` // oldest first
	Revisions []trackedRevision `cbor:"2,keyasint,omitempty"` // in ascending order
	Parts     []removedPart     `cbor:"3,keyasint,omitempty"` // the latest removal of each part of a profile
	Policy    domain.PolicyRef  `cbor:"4,keyasint,omitzero"`  // of the latest removal, until it is reversed
}

type trackedReport struct {
	Ticket domain.ID `cbor:"1,keyasint"`
	Rev    uint32    `cbor:"2,keyasint,omitempty"` // the newest revision that was reported in the ticket
}

type trackedRevision struct {
	Rev         uint32        `cbor:"1,keyasint,omitempty"`
	Status      domain.Status `cbor:"2,keyasint"`
	Published   bool          `cbor:"3,keyasint,omitempty"` // at present, or until it was hidden or removed
	ByModerator bool          `cbor:"4,keyasint,omitempty"`
	Removal     domain.ID     `cbor:"5,keyasint,omitzero"`  // the ticket of a direct removal of the whole item
	Told        time.Time     `cbor:"6,keyasint,omitzero"`  // of the latest decision
	Retains     []uint32      `cbor:"7,keyasint,omitempty"` // as in [domain.Moderated]
	ByCaller    bool          `cbor:"8,keyasint,omitempty"` // a moderator of the caller made the latest decision
}

type removedPart struct {
	Part domain.OutcomeDetail `cbor:"1,keyasint"`
	At   time.Time            `cbor:"2,keyasint"`
}

// supersedes reports whether the revision keeps readers from seeing the earlier ones.
func (r trackedRevision) supersedes() bool { return r.Published || !r.Removal.IsZero() }

func historyKey(author, subject domain.ID) shard.Key {
	return shard.KeyOf(tableHistory, author, subject[:])
}

// loadHistory returns a history without Reports for content that nobody has reported. For reports from before format 9,
// it begins one from the notices and the open ticket.
func loadHistory(tx *shard.Tx, author, subject domain.ID) *reportHistory {
	h := new(reportHistory)
	if tx.Get(historyKey(author, subject), h) {
		return h
	}

	for _, n := range subjectNotices(tx, author, subject) {
		h.track(n.Ticket, n.Rev)
		if n.Outcome == domain.LegalRemoved {
			*h.revision(n.Rev) = trackedRevision{Rev: n.Rev, Status: domain.Rejected, Published: true}
			h.Policy = n.Policy
		}
	}
	if t, ok := findOpenTicket(tx, author, domain.TicketReport, subject); ok && t.Author == author {
		h.track(t.ID, t.Rev)
	}
	return h
}

func forgetHistory(tx *shard.Tx, author, subject domain.ID) {
	if k := historyKey(author, subject); tx.Has(k) {
		tx.Delete(k)
	}
}

func (h *reportHistory) track(ticket domain.ID, rev uint32) {
	others := slices.DeleteFunc(h.Reports, func(r trackedReport) bool { return r.Ticket == ticket })
	h.Reports = append(others[max(0, len(others)+1-maxTrackedReports):], trackedReport{ticket, rev})
}

// revision returns the entry of a revision, which it adds if necessary.
func (h *reportHistory) revision(rev uint32) *trackedRevision {
	i, found := slices.BinarySearchFunc(h.Revisions, rev, func(r trackedRevision, rev uint32) int {
		return cmp.Compare(r.Rev, rev)
	})
	if !found {
		h.Revisions = slices.Insert(h.Revisions, i, trackedRevision{Rev: rev})
	}
	return &h.Revisions[i]
}

func (h *reportHistory) clone() *reportHistory {
	c := *h
	c.Revisions = slices.Clone(h.Revisions)
	return &c
}

// apply records a decision, unless it was redelivered after a newer one.
func (h *reportHistory) apply(e *domain.Moderated) {
	defer h.trim()

	d := &e.Decision
	r := h.revision(d.Rev)
	r.ByModerator = r.ByModerator || d.Editor != nil
	if len(e.Retains) > 0 {
		r.Retains = e.Retains
	}
	if d.Told.Before(r.Told) {
		return
	}

	r.Told = d.Told
	r.ByCaller = d.Caller
	r.Status = d.Status
	r.Published = d.Status == domain.Approved || d.Basis.Published || d.Reports > 0
	if e.Removal != nil && d.Status == domain.Rejected {
		r.Removal = d.Ticket
	} else if e.Undone && d.Ticket == r.Removal {
		r.Removal = domain.ID{}
	}

	if d.Status == domain.Rejected && r.supersedes() {
		h.Policy = d.Policy
	} else if d.Status == domain.Approved {
		h.Policy = domain.PolicyRef{}
	}
}

// keep records a ticket's approval. For external content, that is about the newest published revision.
func (h *reportHistory) keep(t *domain.Ticket) {
	now := h.stateSince(t.Rev)
	if t.Item == domain.KindText && now.rev > t.Rev && now.status == domain.Approved {
		return
	}

	r := h.revision(t.Rev)
	r.Status = domain.Approved
	r.Published = true
}

// seenRevision returns the revision that a complaint in a ticket is about. A report of external content names the
// newest revision by default. If that was never published, the reporter has seen an earlier one.
func (h *reportHistory) seenRevision(t *domain.Ticket, named uint32) uint32 {
	unpublished := func(r trackedRevision) bool { return r.Rev == named && !r.supersedes() }
	if t.Item != domain.KindText || !slices.ContainsFunc(h.Revisions, unpublished) {
		return max(t.Rev, named)
	}

	seen := t.Rev
	for _, r := range h.Revisions {
		if r.Rev < named && r.supersedes() {
			seen = max(seen, r.Rev)
		}
	}
	return seen
}

// trim drops a revision beyond the limit, preferably one on which no answer depends.
func (h *reportHistory) trim() {
	if len(h.Revisions) <= maxTrackedRevisions {
		return
	}

	current := h.stateSince(0).rev
	i := max(0, slices.IndexFunc(h.Revisions, func(r trackedRevision) bool {
		return !r.supersedes() || (r.Status == domain.Approved && !r.ByModerator && r.Rev != current)
	}))
	h.Revisions = slices.Delete(h.Revisions, i, i+1)
}

// contentState describes an item in relation to a reported revision.
type contentState struct {
	rev     uint32        // the revision that determines what readers see
	status  domain.Status // of rev
	edited  bool          // a moderator's edit has replaced the reported revision
	removed bool          // the reported revision, or one between it and rev, was removed
	intact  bool          // rev is a later revision that has all of the reported one
}

func (h *reportHistory) stateSince(reported uint32) contentState {
	s := contentState{rev: reported, status: domain.Approved}
	for _, r := range h.Revisions {
		if r.Rev == reported {
			s.status = r.Status
		} else if r.Rev > reported && r.supersedes() {
			s = contentState{
				rev:     r.Rev,
				status:  r.Status,
				edited:  s.edited || r.ByModerator,
				removed: s.removed || s.status == domain.Rejected,
				intact:  slices.Contains(r.Retains, reported),
			}
		}
	}
	return s
}

// partRemovedSince returns what was removed from a profile at or after a time, or "".
func (h *reportHistory) partRemovedSince(since time.Time) (part domain.OutcomeDetail) {
	for _, p := range h.Parts {
		switch {
		case p.At.Before(since):
		case part == "":
			part = p.Part
		default:
			return domain.DetailProfile
		}
	}
	return part
}
