package moderation

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// An author's labels are stored next to their decisions, so an evaluation needs no other shard. The row lists grants.
// A label is in force while one of its grants is. Like a strike, a rule's grant is checked against the decisions that
// stand on every read, so an approval, an appeal, a recall and their undo need no bookkeeping.

const tableLabels = 'l' // author id, slug → storedLabels

type storedLabels struct {
	ExternalID string       `cbor:"1,keyasint,omitempty"`
	Grants     []labelGrant `cbor:"2,keyasint,omitempty"` // oldest first
}

// A labelGrant is one reason for a label, or a moderator's removal.
type labelGrant struct {
	// The author, the external ID and the space are left out, because the row has them.
	domain.AuthorLabel `cbor:"1,keyasint"`

	// The remaining fields describe a rule's grant.

	Digest domain.Digest `cbor:"2,keyasint,omitzero"`
	Config domain.Digest `cbor:"3,keyasint,omitzero"`
	// Subject and Rev are the revision that Decision is about.
	Subject domain.ID `cbor:"4,keyasint,omitzero"`
	Rev     uint32    `cbor:"5,keyasint,omitempty"`
	// Stopped says that Decision is stored, and held or rejected the revision.
	Stopped bool `cbor:"6,keyasint,omitempty"`
	// Recalls have withdrawn the grant. See recall_labels.go.
	Recalls []domain.ID `cbor:"7,keyasint,omitempty"`
}

func labelsKey(author domain.ID, space string) shard.Key {
	return shard.KeyOf(tableLabels, author, []byte(space))
}

// authorAndSpace splits a key of tableLabels or tableMessageCounts.
func authorAndSpace(k shard.Key) (domain.ID, string) {
	return domain.ID(k[3:]), string(k[3+len(domain.ID{}):])
}

// loadLabels returns a row without the grants that have expired at a time.
func loadLabels(v *shard.View, k shard.Key, at time.Time) (row storedLabels) {
	v.Get(k, &row)
	row.Grants = slices.DeleteFunc(row.Grants, func(g labelGrant) bool { return g.Expired(at) })
	return row
}

// saveLabels stores a row, or deletes it if it has no grants.
func saveLabels(tx *shard.Tx, k shard.Key, row *storedLabels) {
	if len(row.Grants) == 0 {
		tx.Delete(k)
		return
	}

	if !tx.Has(k) {
		author, _ := authorAndSpace(k)
		markRestricted(tx, author)
	}
	tx.Put(k, row)
}

// inForce returns the grant that lasts longest for each label that is in force, sorted by name.
func (row *storedLabels) inForce(v *shard.View, author domain.ID) (labels []domain.AuthorLabel) {
	for i := range row.Grants {
		g := &row.Grants[i]
		k := indexOfLabel(labels, g.Name)
		switch {
		case k >= 0 && !g.ExpiresAt.After(labels[k].ExpiresAt), !g.stands(v, author):
		case k >= 0:
			labels[k] = g.AuthorLabel
		default:
			labels = append(labels, g.AuthorLabel)
		}
	}

	sortLabels(labels)
	return labels
}

func indexOfLabel(labels []domain.AuthorLabel, name string) int {
	return slices.IndexFunc(labels, func(l domain.AuthorLabel) bool { return l.Name == name })
}

func sortLabels(labels []domain.AuthorLabel) {
	slices.SortFunc(labels, func(a, b domain.AuthorLabel) int { return cmp.Compare(a.Name, b.Name) })
}

// stands reports whether an unexpired grant gives the author its label.
func (g *labelGrant) stands(v *shard.View, author domain.ID) bool {
	return !g.Removed && len(g.Recalls) == 0 && !g.overturned(v, author)
}

// overturned reports whether later decisions about the grant's item have ended it.
func (g *labelGrant) overturned(v *shard.View, author domain.ID) bool {
	if g.Subject.IsZero() {
		return false
	}

	h := historyOfSubject(v, author, g.Subject)
	own := slices.IndexFunc(h, func(d domain.Decision) bool { return d.ID == g.Decision })
	if own < 0 {
		return false
	}
	return g.approvedSince(h, own) || (g.Stopped && g.replaced(h[own:]))
}

// approvedSince reports whether a moderator has approved the item since the grant's decision, h[own]. Dismissing a
// report about content that was never stopped or queued does not count, because it overturns nothing. Neither does
// approving content that was only pre-moderated.
func (g *labelGrant) approvedSince(h itemHistory, own int) bool {
	approved := map[uint32]bool{} // by revision, according to its last human decision
	contested := false
	for _, d := range h[own:] {
		onlyWaits := !g.Stopped && d.OnlyWaits()
		contested = contested || (stopsContent(&d) && !onlyWaits) || d.Review
		if d.HumanLabel() {
			approved[d.Rev] = contested && d.Status == domain.Approved
		}
	}

	// A queued edit joins the item's open ticket, whose outcome is recorded for the ticket's own revision.
	for _, d := range h[:own] {
		if h[own].Review && d.HumanLabel() && d.Rev < g.Rev && !d.At.Before(h[own].At) {
			approved[d.Rev] = d.Status == domain.Approved
		}
	}
	return slices.Contains(slices.Collect(maps.Values(approved)), true)
}

// replaced reports whether a recall or a model's answer has replaced the grant's hold or rejection by a decision that
// does not ask for the label. h starts with the grant's decision.
func (g *labelGrant) replaced(h itemHistory) bool {
	stopped := h[0].Status != domain.Approved // the end of a quarantine or of a raid can have published it in place
	for _, d := range h[1:] {
		origin := d.Origin()
		if !stopped || d.Rev != g.Rev || (origin != domain.OriginRecall && origin != domain.OriginModel) {
			continue
		}
		if !requestsLabel(d.Rules, g.Name) {
			return true
		}
		stopped = d.Status != domain.Approved
	}
	return false
}

// stopsContent reports whether a decision holds or rejects its revision, other than to wait for a model.
func stopsContent(d *domain.Decision) bool {
	return d.Status != domain.Approved && d.ReasonCode() != domain.ReasonModelWait
}

// addAuthorLabels puts the names of the labels that are in force into the item's signals, in place of any that it has.
// It uses the server's time, because a caller of the Moderation API can backdate an item.
func addAuthorLabels(tx *shard.Tx, item *domain.Item) {
	author := item.Author.ID
	row := loadLabels(&tx.View, labelsKey(author, item.Space), tx.Now())

	var names []string
	for _, l := range row.inForce(&tx.View, author) {
		names = append(names, l.Name)
	}
	if names != nil || item.Signals != nil {
		item.EnsureSignals().AuthorLabels = names
	}
}

// changeAuthorLabel applies a moderator's change or an import. It replaces the rules' grants of the label.
func changeAuthorLabel(tx *shard.Tx, c *domain.ChangeAuthorLabel) (none time.Time, err error) {
	l := c.Label
	var faults domain.Fields
	domain.CheckAuthorLabel(&faults, l.Name)
	if err := faults.Err(); err != nil {
		return none, err
	}
	if authorGone(&tx.View, l.Author) {
		return none, domain.Errorf(domain.Conflict, "This author was deleted.")
	}

	key := labelsKey(l.Author, l.Space)
	row := loadLabels(&tx.View, key, tx.At())
	inForce := row.inForce(&tx.View, l.Author)
	switch has := indexOfLabel(inForce, l.Name) >= 0; {
	case l.Removed && !has && !c.Imported:
		return none, domain.Errorf(domain.NotFound, "The author does not have this label.")
	case !l.Removed && !has && len(inForce) >= domain.MaxAuthorLabels:
		return none, domain.Errorf(domain.Conflict, "This author has too many labels. Remove one first.")
	}

	row.ExternalID = cmp.Or(l.ExternalID, row.ExternalID)
	row.Grants = slices.DeleteFunc(row.Grants, func(g labelGrant) bool { return g.Name == l.Name })
	if !l.Expired(tx.At()) {
		l.Author = domain.ID{}
		l.ExternalID = ""
		l.Space = ""
		row.Grants = append(row.Grants, labelGrant{AuthorLabel: l})
	}

	saveLabels(tx, key, &row)
	return l.CreatedAt, nil
}

// authorGone reports whether an account was deleted, or an external author is being erased. Nothing would erase a row
// that is written for them now.
func authorGone(v *shard.View, author domain.ID) bool {
	return accountDeleted(v, author) || v.Has(jobKey(author, domain.ID{}))
}

// eraseEffects deletes an author's labels and message counts in all spaces.
func eraseEffects(tx *shard.Tx, author domain.ID) {
	for _, table := range effectTables() {
		tx.Scan(shard.KeyOf(table, author), func(k shard.Key, _ func(any)) bool {
			tx.Delete(k)
			return true
		})
	}
}

// eraseLabelHistory removes a deleted account's labels from its decisions and their evidence, which outlast it.
func eraseLabelHistory(tx *shard.Tx, author domain.ID) {
	if !mayBeRestricted(tx, author) {
		return
	}

	tx.Scan(shard.KeyOf(tableDecision, author), func(k shard.Key, decode func(any)) bool {
		var d domain.Decision
		decode(&d)
		if d.AddedLabels() != nil {
			d.SetApplied(d.SentMessages(), nil)
			tx.Put(k, &d)
		}

		var e storedEvidence
		if tx.Get(evidenceKey(d.ID), &e) && e.Item.Signals != nil && e.Item.Signals.AuthorLabels != nil {
			e.Item.Signals.AuthorLabels = nil
			tx.Put(evidenceKey(d.ID), &e)
			evidenceChanged(tx, d.ID)
		}
		return true
	})
}
