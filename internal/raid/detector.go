// Package raid detects raids: several newcomers who post near-duplicates of one text or image, or link to one
// domain.
//
// A text is split into clauses and terms (clauses.go, terms.go). Each term gets a role that says whether the author
// added it, or took it from a quote, the thread, a form or a polite phrase (roles.go). The weaker the evidence that two
// texts are copies, the more authors it takes to make a raid (compare.go).
//
// Every node has one [Detector], which keeps the fingerprints of newcomers' recent content in memory. The node's
// moderation shards consult it without waiting for the network, and it learns about other nodes' content from the event
// logs. Its view may lag, so it only advises: the tickets service receives every fingerprint exactly once, decides
// which copies form a raid, and stores that.
package raid

import (
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"ticketing/domain"
	"ticketing/internal/text/links"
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
	// The runtime keeps a used pool until the second collection. If the pool were embedded, it would keep the detector
	// too, and everything that Config refers to.
	sketchers *sync.Pool

	mu    sync.Mutex
	index index // held: mu

	findSource atomic.Pointer[SourceFinder]
	sourcesMu  sync.Mutex
	sources    map[domain.ID]*source // held: sourcesMu
}

// NewDetector returns a detector that has seen nothing.
func NewDetector(c Config) *Detector {
	return &Detector{
		Config:    c,
		sketchers: &sync.Pool{New: func() any { return new(sketcher) }},
		index:     index{known: map[revision]*entry{}},
		sources:   map[domain.ID]*source{},
	}
}

// A Match describes how a candidate relates to the content before it.
type Match struct {
	// SimilarAuthors and DomainAuthors count the other newcomers who posted a near-duplicate, or linked to one of the
	// candidate's domains. Both stop at 64.
	SimilarAuthors, DomainAuthors int

	Raid     bool            // the candidate is part of a raid; the fields below are zero otherwise
	Approved bool            // a moderator has dismissed the raid as a false positive
	Domain   string          // set if only a shared domain ties the candidate to the raid, which hides nothing
	Image    bool            // an image ties the candidate to the raid, and its text does not
	First    domain.RaidCopy // identifies the raid on this node
	// Copies are the candidate and the recent copies that it matches, as far as they are committed. They are read-only.
	Copies []*domain.RaidCandidate
	// SameAddress are the other Copies that link to the same page as the candidate. It is set along with Domain.
	SameAddress []*domain.RaidCandidate
}

// Holds reports whether the candidate must not be published before a review.
func (m *Match) Holds() bool { return m.Raid && m.Domain == "" && !m.Approved }

// Fingerprint returns the candidate for a newcomer's revision, without its Copy, or nil if nothing is counted. Every
// quoted line must start with ">". parents are texts that external content replies to.
func (d *Detector) Fingerprint(item *domain.Item, parents ...string) *domain.RaidCandidate {
	s := d.sketchers.Get().(*sketcher)
	defer func() {
		s.counted = nil // refers to the detector and the item
		d.sketchers.Put(s)
	}()

	sources := d.sourcesOf(&s.parser, item)
	for _, text := range parents {
		if text != "" {
			sources = append(sources, s.newSource(Source{Text: text}))
		}
	}
	s.counted = func(l link) bool { return !d.trusts(links.ASCII(l.host), item.Space, sources) }
	text := item.Text
	if item.Title != "" {
		text = item.Title + "\n" + text
	}
	c := &domain.RaidCandidate{Space: item.Space, Domains: linkedDomains(text, maxDomains, s.counted)}
	s.sketch(c, item.Text, sources) // a new title does not make a new text
	if c.Sketch == nil && item.Title != "" {
		s.sketch(c, text, sources)
	}
	if c.Images = imageHashes(item); len(c.Sketch) == 0 && len(c.Domains) == 0 && len(c.Images) == 0 {
		return nil
	}
	return c
}

// trusts reports whether a host belongs to this site, to a trusted domain, or to a link in a trusted source.
func (d *Detector) trusts(host, space string, sources []*source) bool {
	return slices.ContainsFunc(d.Site().TrustedDomains, func(t string) bool { return within(host, t) }) ||
		slices.ContainsFunc(d.Addresses(space), func(a string) bool { return sameSite(host, a) }) ||
		slices.ContainsFunc(sources, func(s *source) bool {
			return len(s.domains) > 0 && slices.Contains(s.domains, links.Registered(host))
		})
}

// Trusts reports whether a host is the site's own, or one that its operator has named as trusted.
func (d *Detector) Trusts(host, space string) bool { return d.trusts(host, space, nil) }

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
	// The entry keeps the fingerprint that its keys were made of. The event's may lack the roles, or come from a second
	// evaluation of the revision.
	committed := *e.RaidCandidate
	committed.Copy = c.Copy
	committed.Held = c.Held
	committed.Rejected = c.Rejected
	e.RaidCandidate = &committed
	e.committed = true
	if !added && e.group == nil && e.linkGroup == nil && !c.Held {
		return Match{}
	}
	return d.match(e)
}

// Review records whether the raid of some copies is approved, so that later copies of a false positive are not held.
func (d *Detector) Review(c *domain.RaidChanged) {
	if c.DomainOnly || c.RejectedByRules {
		return
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	for i := range c.Copies {
		if e := d.index.known[revisionOf(&c.Copies[i])]; e != nil && e.group != nil {
			e.group.approved = c.Outcome == domain.OutcomeApprove
			e.group.ticket = c.Ticket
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
		if data.Recalled == 0 {
			d.Add(data)
		}
	case *domain.RaidChanged:
		d.Review(data)
	}
}

// match counts an entry's neighbors, and groups it with them if they form a raid. held: mu
func (d *Detector) match(e *entry) (m Match) {
	similar := d.withoutAllowedRaids(e, d.index.similarTo(e))
	name, linked := d.index.linkedWith(e)
	m.DomainAuthors = otherAuthors(e, linked)
	var copies []*entry
	copies, m.SimilarAuthors, m.Raid = textRaid(e, similar)
	sameImage := d.index.withSameImage(e)
	if !m.Raid && len(sameImage) > 0 && otherAuthors(e, sameImage)+1 >= domain.RaidTextAuthors {
		copies = sameImage
		m.Raid = true
		m.Image = true
	}
	if e.Held && !m.Raid { // another node has seen more, or runs release bfddd1e7, and the candidate must get a ticket
		held := filter(slices.Concat(similar, linked, sameImage), func(o *entry) bool { return o.Held })
		copies = append(copies, held...)
		m.Image = len(sameImage) > len(similar)
	}
	if m.Raid || e.Held || e.group != nil {
		m.join(e, copies, "", func(o *entry) **group { return &o.group })
		return m
	}
	linked = filter(linked, func(o *entry) bool { return o.group == nil })
	if otherAuthors(e, linked)+1 >= domain.RaidDomainAuthors || e.linkGroup != nil {
		m.join(e, linked, name, func(o *entry) **group { return &o.linkGroup })
		for _, o := range related(similar, sameAddress) {
			m.SameAddress = append(m.SameAddress, o.RaidCandidate)
		}
	}
	return m
}

// join makes the match a raid, and puts an entry and its copies into the first group that one of them already has.
// groupOf selects the kind of group.
func (m *Match) join(e *entry, copies []*entry, name string, groupOf func(*entry) **group) {
	copies = slices.Insert(copies, 0, e)
	g := &group{first: e.Copy, domain: name}
	i := slices.IndexFunc(copies, func(o *entry) bool {
		return *groupOf(o) != nil && (o == e || (*groupOf(o)).domain == name)
	})
	if i >= 0 {
		g = *groupOf(copies[i])
	}
	for _, o := range copies {
		if *groupOf(o) == nil {
			*groupOf(o) = g
		}
		if o.committed {
			m.Copies = append(m.Copies, o.RaidCandidate)
		}
	}
	m.Raid = true
	m.Approved = g.approved
	m.First = g.first
	m.Domain = g.domain
}
