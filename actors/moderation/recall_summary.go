package moderation

import (
	"bytes"
	"cmp"
	"context"
	"slices"

	"ticketing/domain"
)

// A stoppedSummary counts the revisions that match a filter. Summaries of different slots can be merged.
type stoppedSummary struct {
	Candidates []*domain.RecallCandidate `cbor:"1,keyasint,omitempty"`
	// The other fields are only meaningful if the filter names a rule, because a revision counts once for each rule.
	Open     int          `cbor:"2,keyasint,omitempty"` // a recall would evaluate them again
	Reviewed int          `cbor:"3,keyasint,omitempty"`
	Edited   int          `cbor:"4,keyasint,omitempty"`
	Sample   randomSample `cbor:"5,keyasint"` // of the open revisions

	byVersion map[configuredRule]*domain.RecallCandidate
}

// countRevision reports whether the revision is open.
func (s *stoppedSummary) countRevision(reviewed, edited bool) (open bool) {
	switch {
	case reviewed:
		s.Reviewed++
	case edited:
		s.Edited++
	default:
		s.Open++
	}
	return !reviewed && !edited
}

// candidate returns the counts of an outcome's version, which it adds if necessary.
func (s *stoppedSummary) candidate(o *domain.RuleOutcome) *domain.RecallCandidate {
	c := s.byVersion[configurationOf(o)]
	if c == nil {
		if s.byVersion == nil {
			s.byVersion = map[configuredRule]*domain.RecallCandidate{}
		}
		c = &domain.RecallCandidate{
			Rule:    o.Rule,
			Version: o.Version,
			Digest:  o.Digest,
			Config:  o.Config,
			Names:   map[string]int{},
		}
		s.byVersion[configurationOf(o)] = c
		s.Candidates = append(s.Candidates, c)
	}
	return c
}

func countCandidate(c *domain.RecallCandidate, row *stoppedRow) {
	at := row.Decision.Time()
	one := domain.RecallCandidate{Held: 1, First: at, Last: at}
	if row.Rejected {
		one.Held = 0
		one.Rejected = 1
	}
	addCandidate(c, &one)
	if row.Named {
		c.Names[row.Name]++
	}
}

func addCandidate(c, more *domain.RecallCandidate) {
	if c.First.IsZero() || more.First.Before(c.First) {
		c.First = more.First
	}
	if more.Last.After(c.Last) {
		c.Last = more.Last
	}
	c.Held += more.Held
	c.Rejected += more.Rejected
	for name, n := range more.Names {
		c.Names[name] += n
	}
}

// add counts a page, which has a summary if it comes from the index, and otherwise the items of the scan.
func (s *stoppedSummary) add(page *stoppedPage) {
	for _, it := range page.Items {
		if !s.countRevision(it.Reviewed, it.Edited) {
			continue
		}
		for i := range it.Outcomes {
			row := stoppedRow{Decision: it.Decision}
			row.describe(it.Status, &it.Outcomes[i])
			countCandidate(s.candidate(&it.Outcomes[i]), &row)
		}
	}

	if more := page.Summary; more != nil {
		s.Open += more.Open
		s.Reviewed += more.Reviewed
		s.Edited += more.Edited
		for _, c := range more.Candidates {
			addCandidate(s.candidate(&domain.RuleOutcome{
				Rule:    c.Rule,
				Version: c.Version,
				Digest:  c.Digest,
				Config:  c.Config,
			}), c)
		}
		for _, id := range more.Sample.Decisions {
			s.Sample.offer(id)
		}
	}
}

// RecallCandidates implements domain.RecallService.
func (c Client) RecallCandidates(ctx context.Context, f domain.RecallFilter) (all domain.RecallCandidates, err error) {
	var sum stoppedSummary
	all.Coverage, err = c.eachStoppedPage(ctx, stoppedQuery{Filter: f, Summarize: true}, previewTime,
		func(page *stoppedPage) error {
			sum.add(page)
			return nil
		})
	all.Items = sum.sorted()
	return all, domain.Wrap("moderation.RecallCandidates", err)
}

// sorted returns the candidates, the most recently used first.
func (s *stoppedSummary) sorted() (all []domain.RecallCandidate) {
	for _, candidate := range s.Candidates {
		all = append(all, *candidate)
	}
	slices.SortFunc(all, func(a, b domain.RecallCandidate) int {
		return cmp.Or(b.Last.Compare(a.Last), cmp.Compare(a.Rule, b.Rule), bytes.Compare(a.Config[:], b.Config[:]),
			bytes.Compare(a.Digest[:], b.Digest[:]))
	})
	return all
}

// estimateItems is the size of the sample for an estimate. A share is then within about 3 percentage points of the true
// one, with 95% confidence.
const estimateItems = 1_000

// A randomSample keeps the decisions whose IDs end with the lowest hashes, which is a uniform sample in any order of
// arrival (bottom-k sampling).
type randomSample struct {
	Decisions []domain.ID `cbor:"1,keyasint,omitempty"`
	highest   domain.ID   // that was kept by the last trim; zero until one has dropped something
}

func compareHashes(a, b domain.ID) int { return bytes.Compare(a[8:], b[8:]) }

func (s *randomSample) offer(id domain.ID) {
	if !s.highest.IsZero() && compareHashes(id, s.highest) > 0 {
		return
	}
	if s.Decisions = append(s.Decisions, id); len(s.Decisions) == 2*estimateItems {
		s.trim()
	}
}

// trim returns the sample, which has at most estimateItems decisions.
func (s *randomSample) trim() []domain.ID {
	if len(s.Decisions) > estimateItems {
		slices.SortFunc(s.Decisions, compareHashes)
		s.Decisions = s.Decisions[:estimateItems]
		s.highest = s.Decisions[estimateItems-1]
	}
	return s.Decisions
}
