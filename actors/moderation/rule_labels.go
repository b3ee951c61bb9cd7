package moderation

import (
	"cmp"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// maxGrantsPerLabel bounds the decisions that support one label, and thereby the cost of reading it.
const maxGrantsPerLabel = 8

// effectsOf returns the effects that an outcome asks for, or nil if it does not count.
func effectsOf(o *domain.RuleOutcome) *domain.RuleEffects {
	if o.Abstain || o.Exempt || o.Failure != "" {
		return nil
	}
	return o.Effects
}

// hasEffects reports whether an outcome that counts asks for an effect.
func hasEffects(outcomes []domain.RuleOutcome) bool {
	for i := range outcomes {
		if effectsOf(&outcomes[i]) != nil {
			return true
		}
	}
	return false
}

// requestsLabel reports whether an outcome that counts asks for a label.
func requestsLabel(outcomes []domain.RuleOutcome, name string) bool {
	named := func(r domain.LabelRequest) bool { return r.Name == name }
	for i := range outcomes {
		if effects := effectsOf(&outcomes[i]); effects != nil && slices.ContainsFunc(effects.Labels, named) {
			return true
		}
	}
	return false
}

// A labeling gives an author the labels that the rules of a decision ask for.
type labeling struct {
	decision   *domain.Decision
	externalID string
	stateless  bool // the decision is not stored
	stopped    bool // see labelGrant
	// earlier are outcomes about the same revision whose requests have been handled, and must not be renewed.
	earlier []domain.RuleOutcome
}

// apply stores the grants, and lists the labels that are new in the decision. The caller stores the decision.
func (l labeling) apply(tx *shard.Tx) {
	d := l.decision
	key := labelsKey(d.Author, d.Space)
	row := loadLabels(&tx.View, key, tx.Now())
	inForce := row.inForce(&tx.View, d.Author)

	changed := false
	added := slices.Clone(d.AddedLabels())
	for _, g := range l.grants(tx.Now()) {
		switch k := indexOfLabel(inForce, g.Name); {
		case k >= 0:
			changed = row.support(&inForce[k], g) || changed
		case len(inForce) < domain.MaxAuthorLabels && !row.removedByModerator(g.Name):
			row.add(g)
			inForce = append(inForce, g.AuthorLabel)
			added = append(added, domain.AddedLabel{Rule: g.Rule, Match: g.Match, Name: g.Name, ExpiresAt: g.ExpiresAt})
			changed = true
		}
	}

	if changed {
		row.ExternalID = cmp.Or(l.externalID, row.ExternalID)
		saveLabels(tx, key, &row)
		d.SetApplied(d.SentMessages(), added)
	}
}

// grants returns a grant for each request of the decision. Of several for one label, the longest comes first.
func (l labeling) grants(now time.Time) (all []labelGrant) {
	d := l.decision
	for i := range d.Rules {
		o := &d.Rules[i]
		effects := effectsOf(o)
		if effects == nil {
			continue
		}

		for _, r := range effects.Labels {
			if requestsLabel(l.earlier, r.Name) {
				continue
			}

			g := labelGrant{
				AuthorLabel: domain.AuthorLabel{Name: r.Name, Rule: o.Rule, Match: r.Match},
				Digest:      o.Digest,
				Config:      o.Config,
			}
			g.SetTerm(now, min(max(r.Days, 1), domain.MaxRuleLabelDays))
			if !l.stateless {
				g.Decision = d.ID
				g.Subject = d.Subject
				g.Rev = d.Rev
				g.Stopped = l.stopped
			}
			all = append(all, g)
		}
	}

	slices.SortStableFunc(all, func(a, b labelGrant) int { return b.ExpiresAt.Compare(a.ExpiresAt) })
	return all
}

func (row *storedLabels) removedByModerator(name string) bool {
	return slices.ContainsFunc(row.Grants, func(g labelGrant) bool { return g.Removed && g.Name == name })
}

// add appends the grant of a label that is not in force. To make room, it drops the oldest of the label's grants, which
// have all been overturned.
func (row *storedLabels) add(g labelGrant) {
	if row.count(g.Name) >= maxGrantsPerLabel {
		oldest := slices.IndexFunc(row.Grants, func(other labelGrant) bool { return other.Name == g.Name })
		row.Grants = slices.Delete(row.Grants, oldest, oldest+1)
	}
	row.Grants = append(row.Grants, g)
}

// support records a further reason for a label in force, so that the label stays if its first decision is overturned.
// It never extends the label, because rules that set each other's labels would renew them forever. It reports whether
// the row has changed.
func (row *storedLabels) support(current *domain.AuthorLabel, g labelGrant) bool {
	if current.Rule == "" { // a moderator's label cannot be overturned
		return false
	}

	for i := range row.Grants {
		other := &row.Grants[i]
		switch {
		case other.Name != g.Name, len(other.Recalls) > 0:
		case other.Subject.IsZero() && other.sameRule(&g): // no approval can end it
			return false
		case other.Subject.IsZero(), other.Subject != g.Subject, other.Stopped != g.Stopped:
		case other.Stopped, other.sameRule(&g):
			return other.followEdit(&g)
		}
	}
	if row.count(g.Name) >= maxGrantsPerLabel {
		return false
	}

	if g.ExpiresAt.After(current.ExpiresAt) {
		g.ExpiresAt = current.ExpiresAt
	}
	row.Grants = append(row.Grants, g)
	return true
}

// followEdit ties a grant to the decision of newer, if that is about a later revision of its item. An item's edits
// then do not use up the label's grants, and an approval of an earlier revision does not end this one.
func (g *labelGrant) followEdit(newer *labelGrant) bool {
	if newer.Rev <= g.Rev {
		return false
	}
	g.Decision = newer.Decision
	g.Rev = newer.Rev
	return true
}

func (g *labelGrant) sameRule(other *labelGrant) bool {
	return g.Rule == other.Rule && g.Match == other.Match && g.Digest == other.Digest && g.Config == other.Config
}

func (row *storedLabels) count(name string) (n int) {
	for i := range row.Grants {
		if row.Grants[i].Name == name {
			n++
		}
	}
	return n
}

// labelAfterReevaluation applies the requests for labels that a stored re-evaluation has and the earlier outcomes lack.
func labelAfterReevaluation(tx *shard.Tx, d *domain.Decision, item *domain.Item, earlier []domain.RuleOutcome) {
	if !hasEffects(d.Rules) || !mayAffectAuthor(tx, d) {
		return
	}

	stopped := d.Status != domain.Approved
	labeling{decision: d, externalID: item.ExternalAuthor, stopped: stopped, earlier: earlier}.apply(tx)
	tx.Put(keyOf(d), d)
}

// mayAffectAuthor reports whether the effects of an automatic decision may be applied. A moderator's edit says nothing
// about the author.
func mayAffectAuthor(tx *shard.Tx, d *domain.Decision) bool {
	return d.Editor == nil && !d.InTrial() && !authorGone(&tx.View, d.Author)
}
