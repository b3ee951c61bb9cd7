package investigations

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"ticketing/actors/moderation"
	"ticketing/domain"
	"ticketing/internal/text/links"
)

const (
	maxFacetValues = 10_000
	domainsPerItem = 8
	maxPeriods     = 60
)

// A summary collects the result of a search in bounded memory.
type summary struct {
	search *domain.InvestigationSearch
	out    domain.InvestigationResult // its Items are the newest so far, and one more
	times  timeline

	commentsByOthers func(post domain.ID) (int, error)

	authors, domains, rules, spaces, statuses facet
}

func newSummary(s *domain.InvestigationSearch) *summary {
	return &summary{search: s, out: domain.InvestigationResult{Items: []domain.InvestigationMatch{}}}
}

func (s *summary) add(p *matchPage) {
	c := &s.out.Coverage
	oldest := time.UnixMilli(p.Oldest).UTC()
	if p.Examined > 0 && (c.Examined == 0 || oldest.Before(c.Since)) {
		c.Since = oldest
	}
	c.Examined, c.Failed = c.Examined+p.Examined, c.Failed+p.failed
	candidates := p.Candidates
	for i := range p.matches {
		m := &p.matches[i]
		for candidates[0].Decision != m.Decision { // both are in the same order
			candidates = candidates[1:]
		}
		if before := s.search.Before; !before.IsZero() && moderation.NewestFirst(before, position(m)) >= 0 {
			continue
		}
		item := &candidates[0].Item
		for _, name := range links.Domains(item.Title+"\n"+item.Text, domainsPerItem) {
			s.domains.add(name, "")
		}
		s.count(m)
		s.keep(m)
		s.groupCopies(m)
	}
}

func (s *summary) count(m *domain.InvestigationMatch) {
	s.out.Matched++
	s.times.add(m.At)
	s.authors.add(m.AuthorID, m.AuthorName)
	s.spaces.add(m.Space, "")
	s.statuses.add(m.Status.String(), "")
	for _, rule := range m.Rules {
		s.rules.add(rule, "")
	}
	hidden := 0
	if s.search.CountHidden && m.Kind == domain.KindPost {
		hidden, _ = s.commentsByOthers(m.Subject) // the preview is still useful without it
	}
	preview := func(action domain.BulkKind, p *domain.BulkPreview) {
		switch {
		case !s.search.Changes(action, m):
		case m.Reviewed:
			p.Reviewed++
			p.HiddenReviewed += uint64(hidden)
		default:
			p.Changes++
			p.Hidden += uint64(hidden)
		}
	}
	preview(domain.BulkReview, &s.out.Review)
	preview(domain.BulkRemove, &s.out.Remove)
}

// position orders matches by the time at which they were written. That is never after their first decision, by which
// the scan proceeds, but for imported content it is long before.
func position(m *domain.InvestigationMatch) domain.ID {
	return domain.NewID(0, m.At, domain.Hash64(m.Decision[:]))
}

func (s *summary) keep(m *domain.InvestigationMatch) {
	compare := func(have domain.InvestigationMatch, id domain.ID) int {
		return moderation.NewestFirst(position(&have), id)
	}
	at, _ := slices.BinarySearchFunc(s.out.Items, position(m), compare)
	if at <= s.search.Limit {
		s.out.Items = slices.Insert(s.out.Items[:min(len(s.out.Items), s.search.Limit)], at, *m)
	}
}

// result ends the summary. Everything from the horizon on was examined; a zero horizon means all content.
func (s *summary) result(horizon domain.ID) domain.InvestigationResult {
	r := s.out
	if len(r.Items) > s.search.Limit {
		r.Items = r.Items[:s.search.Limit]
		if last := position(&r.Items[len(r.Items)-1]); horizon.IsZero() || last.Time().After(horizon.Time()) {
			r.Next = last // otherwise the next page could skip matches
		}
	}
	if r.Coverage.Complete = horizon.IsZero(); !r.Coverage.Complete {
		r.Coverage.Since = horizon.Time().UTC()
		if horizon.Time().Equal(endOfTime.Time()) { // some buckets were not reached
			r.Coverage.Since = time.Time{}
		}
	}
	r.Timeline, r.Authors, r.Domains = s.times.periods(), s.authors.top(), s.domains.top()
	r.Rules, r.Spaces, r.Statuses = s.rules.top(), s.spaces.top(), s.statuses.top()
	return r
}

// A facet counts values. When it is full, it drops the rarer half of them.
type facet struct {
	values map[string]domain.InvestigationFacet
}

func (f *facet) add(value, name string) {
	if f.values == nil {
		f.values = map[string]domain.InvestigationFacet{}
	}
	v, known := f.values[value]
	if !known && len(f.values) == maxFacetValues {
		for _, rare := range f.sorted()[maxFacetValues/2:] {
			delete(f.values, rare.Value)
		}
	}
	f.values[value] = domain.InvestigationFacet{Value: value, Name: cmp.Or(v.Name, name), Count: v.Count + 1}
}

func (f *facet) sorted() []domain.InvestigationFacet {
	return slices.SortedFunc(maps.Values(f.values), func(a, b domain.InvestigationFacet) int {
		if a.Count != b.Count {
			return cmp.Compare(b.Count, a.Count)
		}
		return cmp.Compare(a.Value, b.Value)
	})
}

func (f *facet) top() []domain.InvestigationFacet {
	return append([]domain.InvestigationFacet{}, f.sorted()[:min(len(f.values), domain.InvestigationFacets)]...)
}

// periodMinutes are the lengths of a timeline's periods. Each is a multiple of the one before, so counts can be merged.
var periodMinutes = [...]int64{1, 5, 15, 60, 3 * 60, 12 * 60, 24 * 60, 7 * 24 * 60, 28 * 24 * 60, 364 * 24 * 60,
	100 * 364 * 24 * 60}

// A timeline counts times in the shortest periods of which at most maxPeriods cover them all.
type timeline struct {
	level       int                  // in periodMinutes
	counts      map[time.Time]uint64 // by the start of the period, in UTC
	first, last time.Time
}

func (t *timeline) length() time.Duration { return time.Duration(periodMinutes[t.level]) * time.Minute }

func (t *timeline) add(at time.Time) {
	at = at.UTC()
	if t.counts == nil {
		t.counts = map[time.Time]uint64{}
		t.first = at
		t.last = at
	} else if at.Before(t.first) {
		t.first = at
	} else if at.After(t.last) {
		t.last = at
	}
	for t.level < len(periodMinutes)-1 && (t.last.Unix()-t.first.Unix())/60 > (maxPeriods-1)*periodMinutes[t.level] {
		t.level++
		merged := map[time.Time]uint64{}
		for from, n := range t.counts {
			merged[from.Truncate(t.length())] += n
		}
		t.counts = merged
	}
	t.counts[at.Truncate(t.length())]++
}

func (t *timeline) periods() []domain.InvestigationPeriod {
	all := []domain.InvestigationPeriod{}
	for from := t.first.Truncate(t.length()); t.counts != nil && !from.After(t.last); from = from.Add(t.length()) {
		all = append(all, domain.InvestigationPeriod{From: from, To: from.Add(t.length()), Count: t.counts[from]})
	}
	return all
}
