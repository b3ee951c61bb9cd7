package moderation

import (
	"slices"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// Sanctions are stored next to their author's decisions, so a sanction is ordered with the evaluations that it affects.
// Every change emits the whole sanction. The tickets service relays that event to the read model, and back to this
// shard, where it drives the removal of content (sanction_removal.go).

const tableSanction = 'S'

// Kinds of rows in tableSanction, which follow the table in the key.
const (
	rowSanction   = 's' // slot, sanction id → Sanction
	rowSanctioned = 'a' // slot, author id → sanctionedAuthor
	rowHistory    = 'h' // slot, author id, sanction id → true
	rowRestricted = 'f' // slot → authorFilter
)

// maxSanctionsListed is how many of an author's sanctions are listed, in addition to older active ones.
const maxSanctionsListed = 100

func sanctionKey(row byte, id domain.ID, rest ...[]byte) shard.Key {
	return append(shard.KeyAt(tableSanction, id.Slot(), []byte{row}, id[:]), slices.Concat(rest...)...)
}

// sanctionedAuthor is what an evaluation needs to know about an author's sanctions.
type sanctionedAuthor struct {
	// Active has the kind, scope and times of the sanctions that were active when it was last written.
	Active []domain.Sanction `cbor:"1,keyasint,omitempty"`
	// Suspended is the end of the account's suspension, as the users service last reported it.
	Suspended time.Time `cbor:"2,keyasint,omitzero"`
	// Exempted counts the chat events that passed because they were older than a sanction.
	Exempted domain.WindowCounter `cbor:"460,keyasint,omitzero"`
}

func (s *service) sanctionHandlers() []shard.Handler {
	return []shard.Handler{
		shard.Command(opApplySanction, func(tx *shard.Tx, c *domain.ApplySanction) (domain.Sanction, error) {
			return imposeSanction(tx, c.Sanction)
		}),
		shard.Command(opLiftSanction, liftSanction),
		shard.Query(opSanction, func(v *shard.View, q *byID) (domain.Sanction, error) { return findSanction(v, q.ID) }),
		shard.Query(opSanctionsOf, func(v *shard.View, q *byID) ([]domain.Sanction, error) {
			return sanctionsOf(v, q.ID), nil
		}),
		shard.Command(opFollowSuspension, followSuspension),
		shard.Command(opSuspensionSynced, suspensionSynced),
		shard.Command(opRestoreSanction, restoreSanction),
		shard.Command(opRestoreStrike, restoreStrike),
	}
}

// imposeSanction creates a sanction, whose ID must be in its author's slot. If one with that ID exists, it is returned.
func imposeSanction(tx *shard.Tx, s domain.Sanction) (none domain.Sanction, err error) {
	if existing, err := findSanction(&tx.View, s.ID); err == nil {
		return existing, nil
	}
	s.CreatedAt = tx.At()
	s.Reason = strings.TrimSpace(s.Reason)
	s.Version = 0
	if s.Kind == domain.SanctionWarn && s.Until.IsZero() {
		s.Until = s.CreatedAt.Add(domain.DefaultWarningDuration)
	}
	if err := s.Validate(); err != nil {
		return none, err
	}
	if err := checkRoom(tx, &s); err != nil {
		return none, err
	}
	createSanction(tx, &s)
	return s, nil
}

// checkRoom refuses a sanction that the author's active ones in the same scope leave no room for.
func checkRoom(tx *shard.Tx, s *domain.Sanction) error {
	n := 0
	for _, other := range activeSanctions(&tx.View, s.Author) {
		if !other.Active(tx.At()) || other.Space != s.Space || other.ServerWide != s.ServerWide {
			continue
		}
		n++
		if s.Removal.State != 0 && other.Removal.State != 0 {
			return domain.Errorf(domain.Conflict, "This author is already banned, and their content was removed.")
		}
	}
	if n >= domain.MaxActiveSanctions {
		return domain.Errorf(domain.Conflict, "This author has too many active sanctions. Lift one first.")
	}
	return nil
}

func createSanction(tx *shard.Tx, s *domain.Sanction) {
	if s.Basis.Locale == "" {
		s.Basis.Locale = authorLocale(&tx.View, s.Author)
	}
	indexSanction(tx, s)
	s.SuspensionStale = s.Suspends() && !s.FromSuspension
	saveSanction(tx, s, domain.SanctionCreated)
}

// indexSanction adds a new sanction to its author's history, and to the filter of restricted authors.
func indexSanction(tx *shard.Tx, s *domain.Sanction) {
	if s.Kind >= domain.SanctionPremoderate {
		markRestricted(tx, s.Author)
	}
	tx.Put(sanctionKey(rowHistory, s.Author, s.ID[:]), true)
}

func liftSanction(tx *shard.Tx, c *domain.LiftSanction) (domain.Sanction, error) {
	s, err := findSanction(&tx.View, c.ID)
	if err == nil {
		endSanction(tx, &s, c.By, c.Restore)
	}
	return s, err
}

// endSanction lifts a sanction if it is active and, with restore, begins to restore the content that it removed.
func endSanction(tx *shard.Tx, s *domain.Sanction, by domain.ID, restore bool) {
	var change domain.SanctionChange
	if s.Active(tx.At()) {
		s.LiftedAt = tx.At()
		s.LiftedBy = by
		s.SuspensionStale = s.Suspends()
		change = domain.SanctionLifted
	}
	restore = restore && (s.Removal.State == domain.ContentRemoving || s.Removal.State == domain.ContentRemoved)
	if restore {
		s.Removal = domain.ContentRemoval{
			State:     domain.ContentRestoring,
			Removed:   s.Removal.Removed,
			OwnsPages: s.Removal.OwnsPages,
		}
	}
	if restore || change != 0 {
		saveSanction(tx, s, change)
	}
}

// saveSanction stores and emits a changed sanction, and updates its author's summary.
func saveSanction(tx *shard.Tx, s *domain.Sanction, change domain.SanctionChange) {
	var author sanctionedAuthor
	key := sanctionKey(rowSanctioned, s.Author)
	tx.Get(key, &author)
	author.Active = slices.DeleteFunc(author.Active, func(other domain.Sanction) bool {
		return other.ID == s.ID || !other.Active(tx.At())
	})
	if s.Active(tx.At()) {
		author.Active = append(author.Active, domain.Sanction{
			ID:         s.ID,
			Kind:       s.Kind,
			Space:      s.Space,
			ServerWide: s.ServerWide,
			CreatedAt:  s.CreatedAt,
			Until:      s.Until,
			Removal:    domain.ContentRemoval{State: s.Removal.State, OwnsPages: s.Removal.OwnsPages},
		})
	}
	if len(author.Active) == 0 && author.Suspended.IsZero() {
		tx.Delete(key)
	} else {
		tx.Put(key, &author)
	}
	if s.Erased {
		tx.Delete(sanctionKey(rowHistory, s.Author, s.ID[:]))
		tx.Delete(sanctionKey(rowSanction, s.ID))
		*s = domain.Sanction{ID: s.ID, Version: s.Version + 1, Erased: true}
	} else {
		s.Version++
		tx.Put(sanctionKey(rowSanction, s.ID), s)
	}
	if change == domain.SanctionCreated && s.Kind == domain.SanctionBan && s.Active(tx.At()) {
		discardUnattachedImages(tx, s)
	}
	tx.Emit(&domain.SanctionChanged{Sanction: *s, Change: change})
}

func findSanction(v *shard.View, id domain.ID) (s domain.Sanction, err error) {
	if !v.Get(sanctionKey(rowSanction, id), &s) {
		err = domain.Errorf(domain.NotFound, "Sanction not found.")
	}
	return s, err
}

// activeSanctions returns [sanctionedAuthor.Active].
func activeSanctions(v *shard.View, author domain.ID) []domain.Sanction {
	var a sanctionedAuthor
	v.Get(sanctionKey(rowSanctioned, author), &a)
	return a.Active
}

// sanctionHistory returns the IDs of all sanctions of an author, oldest first.
func sanctionHistory(v *shard.View, author domain.ID) (ids []domain.ID) {
	prefix := sanctionKey(rowHistory, author)
	v.Scan(prefix, func(k shard.Key, _ func(any)) bool {
		ids = append(ids, domain.ID(k[len(prefix):]))
		return true
	})
	return ids
}

// sanctionsOf returns an author's active and recent sanctions, newest first.
func sanctionsOf(v *shard.View, author domain.ID) []domain.Sanction {
	all := []domain.Sanction{}
	active := activeSanctions(v, author)
	for _, id := range slices.Backward(sanctionHistory(v, author)) {
		if len(all) >= maxSanctionsListed &&
			!slices.ContainsFunc(active, func(s domain.Sanction) bool { return s.ID == id }) {
			continue
		}
		if s, err := findSanction(v, id); err == nil {
			all = append(all, s)
		}
	}
	return all
}

// scrubSanctions erases an author's sanctions. Those that keep reports as needed stay in force, without the reason and
// the external ID, so that an erasure does not end a ban.
func scrubSanctions(tx *shard.Tx, author domain.ID, keep func(*domain.Sanction) bool) {
	for _, id := range sanctionHistory(&tx.View, author) {
		s, err := findSanction(&tx.View, id)
		s.Erased = !(s.Active(tx.At()) && keep(&s)) && !s.Removal.State.InProgress() && !s.SuspensionStale
		if err == nil && (s.Erased || s.Reason != "" || s.ExternalID != "") {
			s.Reason = ""
			s.ExternalID = ""
			saveSanction(tx, &s, 0)
		}
	}
}

// hasErasedSanction implements [shard.Spec.HasDeletedData], for a sanction whose reason has been erased.
func hasErasedSanction(v *shard.View, reply shard.EncodedReply) bool {
	var s domain.Sanction
	if !reply.Is(&s) || s.Reason == "" {
		return false
	}

	current, _ := findSanction(v, s.ID) // zero if it was erased
	return current.Reason == ""
}

// sanctionInSpace reports whether a row of tableSanction is a sanction in a space.
func sanctionInSpace(slug string, k shard.Key, decode func(any)) bool {
	var s domain.Sanction
	if k[3] == rowSanction {
		decode(&s)
	}
	return k[3] == rowSanction && s.Space == slug
}

// eraseSanction deletes the sanction under a key, with the rows that refer to it.
func eraseSanction(tx *shard.Tx, k shard.Key) {
	var s domain.Sanction
	if tx.Get(k, &s) {
		s.Erased = true
		saveSanction(tx, &s, 0)
	}
}

// sanctionAppealed records an appeal against a sanction, and follows its ticket: approving the appeal lifts the
// sanction and restores the content, and undoing that approval applies the sanction again.
func sanctionAppealed(tx *shard.Tx, t *domain.Ticket) {
	s, err := findSanction(&tx.View, t.Sanction)
	if err != nil || !advanceTicketVersion(tx, t) {
		return
	}

	approved := t.Outcome == domain.OutcomeApprove
	switch {
	case approved:
		s.Appeal = t.ID
		s.LiftedOnAppeal = s.Active(tx.At())
		endSanction(tx, &s, t.DecidedBy, true)
	case s.LiftedOnAppeal:
		s.LiftedOnAppeal = false
		s.LiftedAt = time.Time{}
		s.LiftedBy = domain.ID{}
		s.SuspensionStale = s.Suspends()
		if s.Removal.State != 0 {
			s.Removal = domain.ContentRemoval{
				State:     domain.ContentRemoving,
				Removed:   s.Removal.Removed - min(s.Removal.Restored, s.Removal.Removed),
				OwnsPages: s.Removal.OwnsPages,
			}
		}
		saveSanction(tx, &s, domain.SanctionCreated)
	case s.Appeal != t.ID:
		s.Appeal = t.ID
		saveSanction(tx, &s, 0)
	}
}
