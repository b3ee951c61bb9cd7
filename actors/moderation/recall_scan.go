package moderation

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// A page of the scan ends after the page of evidence that reaches one of these limits.
const (
	scanPageDecisions = 2_048
	scanPageMatches   = 64
)

// A scanCursor is a position in the evidence of all shards. Slot is domain.Slots at the end.
type scanCursor struct {
	Slot  domain.Slot `cbor:"1,keyasint,omitempty"`
	After domain.ID   `cbor:"2,keyasint,omitzero"`
}

func (c scanCursor) percent() int { return int(c.Slot) * 100 / domain.Slots }

type stoppedQuery struct {
	Filter domain.RecallFilter `cbor:"1,keyasint"` // without a rule, all rules of its space match
	From   scanCursor          `cbor:"2,keyasint"`
	// Summarize asks for a summary in place of the items. A shard whose index is not ready returns items anyway.
	Summarize bool `cbor:"290,keyasint,omitempty"`
}

type stoppedPage struct {
	Items []stoppedItem `cbor:"1,keyasint,omitempty"`
	Next  scanCursor    `cbor:"2,keyasint"`

	Summary *stoppedSummary `cbor:"290,keyasint,omitempty"`
	// Dependents are decisions that may rest on a label from the filter's rule. See recall_dependents.go.
	Dependents []domain.ID `cbor:"810,keyasint,omitempty"`
}

// A stoppedItem is a revision whose last automatic decision held or rejected it. The index leaves out Status and
// Outcomes, which only a summary needs.
type stoppedItem struct {
	Decision domain.ID            `cbor:"1,keyasint"`
	Status   domain.Status        `cbor:"2,keyasint"`
	Outcomes []domain.RuleOutcome `cbor:"3,keyasint"`           // that match the filter, with only what identifies them
	Reviewed bool                 `cbor:"4,keyasint,omitempty"` // a moderator has decided since
	Edited   bool                 `cbor:"5,keyasint,omitempty"`
}

// recallable returns the decisions that a recall evaluates again.
func (p *stoppedPage) recallable() (ids []domain.ID) {
	for i := range p.Items {
		if it := &p.Items[i]; !it.Reviewed && !it.Edited {
			ids = append(ids, it.Decision)
		}
	}
	return ids
}

// scanStopped returns a page of the revisions that match a filter, within one shard. A revision with several automatic
// decisions can appear more than once.
func (s *service) scanStopped(v *shard.View, q *stoppedQuery) (stoppedPage, error) {
	p, err := s.matchingPage(v, q)
	if err == nil && !q.Summarize && q.Filter.Rule != "" {
		s.addDependents(v, q, &p)
	}
	return p, err
}

func (s *service) matchingPage(v *shard.View, q *stoppedQuery) (stoppedPage, error) {
	end := slotOf(q.From.Slot.Shard(s.shards)+1, s.shards)
	switch {
	case !v.IndexReady(tableStopped, q.From.Slot):
		return s.scanEvidence(v, q, end)
	case q.Summarize && !q.From.After.IsZero(): // a summary of the rest of the slot could count a revision again
		return s.scanEvidence(v, q, q.From.Slot+1)
	}
	return s.queryStoppedIndex(v, q, end)
}

// scanEvidence answers a query about the slots before end without the index.
func (s *service) scanEvidence(v *shard.View, q *stoppedQuery, end domain.Slot) (p stoppedPage, err error) {
	f := &q.Filter
	p.Next = q.From
	for looked := uint64(0); p.Next.Slot < end && looked < scanPageDecisions && len(p.Items) < scanPageMatches; {
		after := p.Next.After
		if after.IsZero() { // a first page would also count the slot's decisions that have no evidence
			after = domain.NewID(p.Next.Slot, f.From, 1)
		}
		page, err := s.evidence(v, &Query{Slot: p.Next.Slot, After: after, From: f.From, To: f.To, Repeats: true})
		if err != nil {
			return p, err
		}
		for i := range page.Cases {
			if item, ok := s.findStopped(v, f, &page.Cases[i]); ok {
				p.Items = append(p.Items, item)
			}
		}
		looked += page.Looked
		p.Next.After = page.Next
		if page.Next.IsZero() {
			p.Next.Slot++
		}
	}
	return p, nil
}

func (s *service) findStopped(v *shard.View, f *domain.RecallFilter, c *Case) (it stoppedItem, ok bool) {
	item := &c.Evidence.Item
	if (c.Status == domain.Approved && !c.Human) || (f.Space != domain.FirstSpace && item.Space != f.Space) {
		return it, false
	}

	var last domain.Decision
	all, _ := s.decisions(v, &bySubject{item.Author.ID, item.ID})
	for _, d := range all {
		switch {
		case d.Rev > item.Rev:
			it.Edited = true
		case d.Rev < item.Rev:
		case !d.ByPerson():
			last = d
			it.Reviewed = false
		default:
			it.Reviewed = true
		}
	}

	it.Decision = last.ID
	it.Status = last.Status
	it.Outcomes = matchingOutcomes(f, last.Rules)
	inRange := inTimeRange(f, last.ID) || last.Origin() == domain.OriginRecall // then the original is in range
	return it, len(it.Outcomes) > 0 && inRange && !last.InTrial()
}

func inTimeRange(f *domain.RecallFilter, decision domain.ID) bool {
	at := decision.Time()
	return !at.Before(f.From) && (f.To.IsZero() || at.Before(f.To))
}

func matchingOutcomes(f *domain.RecallFilter, outcomes []domain.RuleOutcome) (found []domain.RuleOutcome) {
	for i := range outcomes {
		o := &outcomes[i]
		rule, own := nameIn(f.Space, o)
		if !o.Catches() || !own {
			continue
		}
		short := domain.RuleOutcome{Rule: rule, Version: o.Version, Digest: o.Digest, Config: o.Config}
		name := ""
		if len(o.Matches) > 0 {
			name = o.Matches[0].Name
			short.Matches = []domain.RuleMatch{{Name: name}}
		}
		if anyOr(f.Rule, rule) && anyOr(f.Digest, o.Digest) && anyOr(f.Config, o.Config) && anyOr(f.Name, name) {
			found = append(found, short)
		}
	}
	return found
}

// anyOr reports whether a filter's field is unset or has the given value.
func anyOr[T comparable](want, have T) bool {
	var unset T
	return want == unset || want == have
}

func (c Client) stoppedPage(ctx context.Context, q stoppedQuery) (stoppedPage, error) {
	return queryConcurrently[stoppedPage](ctx, c, q.From.Slot, opScanStopped, &q)
}
