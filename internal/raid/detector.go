// Package raid detects raids: several newcomers who post near-duplicates of one text, or link to one domain.
//
// Every node has one [Detector], which keeps the fingerprints of newcomers' recent content in memory. The node's
// moderation shards consult it without waiting for the network, and it learns about other nodes' content from the event
// logs. Its view may lag, so it only advises: the tickets service receives every fingerprint exactly once, decides
// which copies form a raid, and stores that.
package raid

import (
	"slices"
	"sync"
	"time"

	"ticketing/domain"
)

// Config tells a Detector about its site. Its functions must not block.
type Config struct {
	Site func() *domain.Site
	// Addresses returns the URLs or hosts of the site and of a space. Links to those are not counted.
	Addresses func(space string) []string
}

// A Detector finds raids among recent content. It is safe for concurrent use.
type Detector struct {
	Config
	sketchers sync.Pool

	mu    sync.Mutex
	index index // held: mu
}

// NewDetector returns a detector that has seen nothing.
func NewDetector(c Config) *Detector {
	return &Detector{Config: c, sketchers: sync.Pool{New: func() any { return new(sketcher) }},
		index: index{known: map[revision]*entry{}}}
}

// A Match describes how a candidate relates to the content before it.
type Match struct {
	// SimilarAuthors and DomainAuthors count the other newcomers who posted a near-duplicate, or linked to one of the
	// candidate's domains. Both stop at 64.
	SimilarAuthors, DomainAuthors int

	Raid     bool            // the candidate is part of a raid; the fields below are zero otherwise
	Approved bool            // a moderator has dismissed the raid as a false positive
	Domain   string          // that ties the candidate to the raid; empty if its text does
	First    domain.RaidCopy // identifies the raid on this node
	// Copies are the candidate and the recent copies that it matches, as far as they are committed. They are read-only.
	Copies []*domain.RaidCandidate
}

// Fingerprint returns the candidate for a newcomer's revision, without its Copy, or nil if nothing is counted.
func (d *Detector) Fingerprint(item *domain.Item) *domain.RaidCandidate {
	text := item.Text
	if item.Title != "" {
		text = item.Title + "\n" + text
	}
	domains := linkedDomains(text, func(host string) bool {
		return slices.ContainsFunc(d.Site().TrustedDomains, func(t string) bool { return within(host, t) }) ||
			slices.ContainsFunc(d.Addresses(item.Space), func(a string) bool { return sameSite(host, a) })
	})
	s := d.sketchers.Get().(*sketcher)
	defer d.sketchers.Put(s)
	sketch := s.sketch(item.Text) // a new title does not make a new text
	if sketch == nil && item.Title != "" {
		sketch = s.sketch(text)
	}
	if len(sketch) == 0 && len(domains) == 0 {
		return nil
	}
	return &domain.RaidCandidate{Space: item.Space, Sketch: sketch, Domains: domains}
}

// Observe records a candidate whose decision is not committed yet, and returns its match. It is idempotent.
func (d *Detector) Observe(c domain.RaidCandidate, at time.Time) Match {
	d.mu.Lock()
	defer d.mu.Unlock()
	e, _ := d.index.insert(&c, at)
	return d.match(e)
}

// Add records a candidate from an event log, and returns its match if it is part of a raid. It is idempotent.
func (d *Detector) Add(c *domain.RaidCandidate) Match {
	d.mu.Lock()
	defer d.mu.Unlock()
	e, added := d.index.insert(c, c.Copy.Decision.Time())
	// A trusted domain may have been added between two evaluations of the revision. The keys are those of the first.
	committed := *c
	committed.Sketch, committed.Domains = e.Sketch, e.Domains
	e.RaidCandidate, e.committed = &committed, true
	if !added && e.group == nil && !c.Held {
		return Match{}
	}
	return d.match(e)
}

// Review records whether the raid of some copies is approved, so that later copies of a false positive are not held.
func (d *Detector) Review(c *domain.RaidChanged) {
	d.mu.Lock()
	defer d.mu.Unlock()
	for i := range c.Copies {
		if e := d.index.known[revisionOf(&c.Copies[i])]; e != nil && e.group != nil {
			e.group.approved = c.Outcome == domain.OutcomeApprove
		}
	}
}

// Wants reports whether [Detector.Apply] needs an event, by its header.
func Wants(ev *domain.Event) bool {
	return ev.Type == domain.EvRaidCandidate || ev.Type == domain.EvRaidChanged
}

// Apply records an event of the moderation or tickets service.
func (d *Detector) Apply(ev *domain.Event) {
	switch data := ev.Data.(type) {
	case *domain.RaidCandidate:
		d.Add(data)
	case *domain.RaidChanged:
		d.Review(data)
	}
}

// match counts an entry's neighbors, and groups it with them if they form a raid. held: mu
func (d *Detector) match(e *entry) Match {
	similar := d.index.similarTo(e)
	name, linked := d.index.linkedWith(e)
	m := Match{SimilarAuthors: similarAuthors(e, similar), DomainAuthors: otherAuthors(e, linked)}
	byText := m.SimilarAuthors+1 >= domain.RaidTextAuthors || slices.ContainsFunc(similar, grouped)
	byDomain := m.DomainAuthors+1 >= domain.RaidDomainAuthors
	if e.Held && !byText && !byDomain { // another node has seen more, and the candidate must get a ticket
		byText, byDomain = len(similar) > 0 || len(linked) == 0, len(similar) == 0
	}
	copies := []*entry{e}
	if byDomain {
		copies, m.Domain = append(copies, linked...), name
	}
	switch {
	case byText:
		copies, m.Domain = slices.Insert(copies, 1, similar...), ""
	case !byDomain && e.group == nil:
		return m
	case !byDomain: // a later entry has completed the raid
		m.Domain = e.group.domain
	}
	g := &group{first: e.Copy, domain: m.Domain}
	if i := slices.IndexFunc(copies, grouped); i >= 0 {
		g = copies[i].group
	}
	for _, o := range copies {
		if o.group == nil {
			o.group = g
		}
		if o.committed {
			m.Copies = append(m.Copies, o.RaidCandidate)
		}
	}
	m.Raid, m.Approved, m.First = true, g.approved, g.first
	return m
}

func grouped(e *entry) bool { return e.group != nil }
