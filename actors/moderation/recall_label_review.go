package moderation

import (
	"cmp"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// maxLabelHistory is how many of an author's decisions a recall reads to reconstruct labels that have expired. An
// author with more keeps those labels in the recall.
const maxLabelHistory = 4_096

// A labelReview decides, for one command, which labels a recall ignores: those that were overturned, and those that the
// recall withdraws. The result does not depend on what the recall has already written, so a preview has the same one,
// and content can be recalled in any order.
type labelReview struct {
	service *service
	tx      *shard.Tx
	filter  *domain.RecallFilter
	authors map[string]*authorReview // by the key of the labels
	micros  int                      // that rules have taken
	err     error                    // of the first evaluation that failed; the command must fail with it
}

// An authorReview is the part of a labelReview about one author in one space.
type authorReview struct {
	*labelReview
	id        domain.ID
	space     string
	row       storedLabels
	expired   []labelGrant // nil until they are needed
	withdrawn map[grantID]bool
}

type grantID struct {
	decision          domain.ID
	name, rule, match string
}

// newLabelReview starts a review.
func (s *service) newLabelReview(tx *shard.Tx, filter *domain.RecallFilter) *labelReview {
	return &labelReview{
		service: s,
		tx:      tx,
		filter:  filter,
		authors: map[string]*authorReview{},
	}
}

func (r *labelReview) author(id domain.ID, space string) *authorReview {
	key := labelsKey(id, space)
	if r.authors[string(key)] == nil {
		r.authors[string(key)] = &authorReview{
			labelReview: r,
			id:          id,
			space:       space,
			row:         loadLabels(&r.tx.View, key, r.tx.Now()),
			withdrawn:   map[grantID]bool{},
		}
	}
	return r.authors[string(key)]
}

// withoutIgnored returns the input of the decision d without the labels that the recall ignores, and reports whether
// it had any. e stays unchanged.
func (r *labelReview) withoutIgnored(d *domain.Decision, e *storedEvidence) (_ *storedEvidence, changed bool) {
	if !hasAuthorLabels(&e.Item) {
		return e, false
	}

	author := r.author(d.Author, e.Item.Space)
	at := labelsReadAt(r.tx, d)
	signals := *e.Item.Signals
	signals.AuthorLabels = nil
	for _, name := range e.Item.Signals.AuthorLabels {
		if !author.ignores(name, at) {
			signals.AuthorLabels = append(signals.AuthorLabels, name)
		}
	}

	corrected := *e
	corrected.Item.Signals = &signals
	return &corrected, len(signals.AuthorLabels) < len(e.Item.Signals.AuthorLabels)
}

func hasAuthorLabels(item *domain.Item) bool {
	return item.Signals != nil && len(item.Signals.AuthorLabels) > 0
}

// labelsReadAt returns when the labels in a decision's input were read. A recall and a model's answer reuse those of an
// earlier decision.
func labelsReadAt(tx *shard.Tx, d *domain.Decision) time.Time {
	at := d.ID.Time()
	if d.Origin() == domain.OriginRules {
		return at
	}

	for _, earlier := range revisionDecisions(tx, d.Author, d.Subject, d.Rev) {
		if earlier.ID == d.ID {
			break
		}
		if earlier.Origin() == domain.OriginRules {
			at = earlier.ID.Time()
		}
	}
	return at
}

// ignores reports whether every reason for a label that the author had at a time is gone. A label that has merely
// expired still counts for the content of its time.
func (a *authorReview) ignores(name string, at time.Time) bool {
	grants := grantsAt(a.row.Grants, name, at)
	if grants == nil {
		grants = grantsAt(a.expiredGrants(), name, at)
	}
	if grants == nil { // content can be moderated after the label was set, although it was written before
		grants = grantsAt(a.row.Grants, name, at.Add(domain.ClockLeeway))
	}

	// A moderator's removal has replaced the grants that were in force, and says nothing about earlier terms.
	removal := slices.IndexFunc(a.row.Grants, func(g labelGrant) bool { return g.Removed && g.Name == name })
	if removal >= 0 && (grants == nil || !grants[0].Expired(a.row.Grants[removal].CreatedAt)) {
		return true
	}

	valid := func(g *labelGrant) bool { return g.stands(&a.tx.View, a.id) && !a.withdraws(g) }
	return grants != nil && !slices.ContainsFunc(grants, valid)
}

// grantsAt returns the grants of a label whose term includes a time.
func grantsAt(all []labelGrant, name string, at time.Time) (found []*labelGrant) {
	for i := range all {
		g := &all[i]
		started := !g.CreatedAt.After(at) || (!g.Decision.IsZero() && !g.Decision.Time().After(at))
		if g.Name == name && started && !g.Expired(at) {
			found = append(found, g)
		}
	}
	return found
}

// expiredGrants reconstructs the grants that have left the author's row from the decisions that asked for them.
func (a *authorReview) expiredGrants() []labelGrant {
	if a.expired != nil {
		return a.expired
	}

	var requested []labelGrant
	var added []domain.AddedLabel
	read := 0
	a.tx.Scan(shard.KeyOf(tableDecision, a.id), func(_ shard.Key, decode func(any)) bool {
		var d domain.Decision
		decode(&d)
		if d.Space == a.space && d.Editor == nil && !d.InTrial() {
			requested = append(requested, labeling{decision: &d, stopped: stopsContent(&d)}.grants(d.ID.Time())...)
			added = append(added, d.AddedLabels()...)
		}
		read++
		return read <= maxLabelHistory
	})

	a.expired = []labelGrant{}
	if read > maxLabelHistory {
		return a.expired
	}

	// A request either started a term of the label, or supported the one that was running, and never extended it.
	slices.SortFunc(added, func(x, y domain.AddedLabel) int { return x.ExpiresAt.Compare(y.ExpiresAt) })
	for _, g := range requested {
		term := slices.IndexFunc(added, func(l domain.AddedLabel) bool {
			return l.Name == g.Name && l.ExpiresAt.After(g.CreatedAt)
		})
		if term >= 0 && added[term].ExpiresAt.Before(a.tx.Now()) {
			g.ExpiresAt = added[term].ExpiresAt
			a.expired = append(a.expired, g)
		}
	}
	return a.expired
}

// withdraws reports whether the recall ends a grant: the current rules no longer ask for it, and it is either from the
// recalled rule or the result of another label that the recall ignores.
func (a *authorReview) withdraws(g *labelGrant) bool {
	if g.Subject.IsZero() {
		return g.selectedBy(a.filter)
	}

	id := grantID{g.Decision, g.Name, g.Rule, g.Match}
	if _, known := a.withdrawn[id]; !known {
		a.withdrawn[id] = false // ends the recursion if the grant's own input has the label
		a.withdrawn[id] = a.unfounded(g)
	}
	return a.withdrawn[id]
}

// unfounded is withdraws for the grant of a stored decision.
func (a *authorReview) unfounded(g *labelGrant) bool {
	all := revisionDecisions(a.tx, a.id, g.Subject, g.Rev)
	own := slices.IndexFunc(all, func(d domain.Decision) bool { return d.ID == g.Decision })
	if n := len(all); n > 0 && all[n-1].HumanLabel() && all[n-1].Status == domain.Rejected {
		return false // a recall never overrides a moderator
	}

	selected := g.selectedBy(a.filter)
	e, stored := storedInput(&a.tx.View, g.Decision)
	if own < 0 || !stored {
		return selected
	}

	d := &all[own]
	corrected, changed := a.withoutIgnored(d, &e)
	if !selected && (!changed || !a.stillRequests(d, &e, g.Name)) {
		return false
	}
	return !a.stillRequests(d, corrected, g.Name)
}

// stillRequests reports whether the current rules ask for a label, given an input of a decision. It is also true if a
// rule fails, because that rule might have asked for it.
func (a *authorReview) stillRequests(old *domain.Decision, e *storedEvidence, name string) bool {
	d := a.reconsider(old, e)
	failed := slices.ContainsFunc(d.Rules, func(o domain.RuleOutcome) bool { return o.Failure != "" })
	return failed || requestsLabel(d.Rules, name)
}

// reconsider returns the decision that would replace old, given an input. After an error it returns old.
func (r *labelReview) reconsider(old *domain.Decision, e *storedEvidence) *domain.Decision {
	d, _, err := r.service.reconsider(r.tx, old, e, domain.SpaceRuleName(r.filter.Space, r.filter.Rule))
	if err != nil {
		r.err = cmp.Or(r.err, err)
		return old
	}

	r.micros += ruleMicros(d)
	return d
}
