package raid

import (
	"slices"
	"time"

	"ticketing/domain"
)

const (
	echoTerms     = 3 // consecutive terms that a text must share with a source to repeat it
	maxSources    = 1024
	sourceMaxAge  = time.Minute // after which an edit of a source is noticed
	maxSourceText = 64 << 10    // bytes
)

// A Source is a text that replies may repeat: a thread's opening post, or a parent comment.
type Source struct {
	Text string
	// Trusted means that a raider cannot have written it, because its author is staff or has an older account.
	Trusted bool
}

// A SourceFinder returns a published post, or one of its published comments. It must not wait for the network.
type SourceFinder func(post, id domain.ID) (Source, bool)

// UseSources lets the detector look up what comments reply to. Until then, it only recognizes marked quotes.
func (d *Detector) UseSources(find SourceFinder) { d.findSource.Store(&find) }

// A source is a parsed [Source]. It is read-only.
type source struct {
	shingles []uint32 // sorted hashes of every run of echoTerms terms
	domains  []string // that a trusted source links to
	trusted  bool
	question bool // replies are likely to repeat it and add a single word
	loaded   time.Time
}

func (p *parser) newSource(s Source) *source {
	text := s.Text[:min(len(s.Text), maxSourceText)]
	p.counted = func(link) bool { return true }
	p.parse(text)
	out := &source{
		trusted:  s.Trusted,
		question: slices.ContainsFunc(p.clauses, func(c clause) bool { return c.end == '?' }),
	}
	for i := 0; i+echoTerms <= len(p.terms); i++ {
		out.shingles = append(out.shingles, shingle(p.terms[i:]))
	}
	slices.Sort(out.shingles)
	if s.Trusted {
		out.domains = linkedDomains(text, maxLinks, p.counted)
	}
	return out
}

func shingle(terms []term) uint32 {
	var hash uint64
	for _, t := range terms[:echoTerms] {
		hash = hash*0x9e3779b97f4a7c15 + t.hash
	}
	return uint32(hash >> 32)
}

// markEchoes marks the terms that repeat the source, and ignores them if it is trusted.
func (s *source) markEchoes(terms []term) {
	for i := 0; i+echoTerms <= len(terms); i++ {
		if _, found := slices.BinarySearch(s.shingles, shingle(terms[i:])); !found {
			continue
		}
		for k := i; k < i+echoTerms; k++ {
			terms[k].echo = true
			if s.trusted {
				terms[k].role = roleIgnored
			}
		}
	}
}

// sourcesOf returns the opening post and the parent of a comment, as far as this node has them.
func (d *Detector) sourcesOf(p *parser, item *domain.Item) (found []*source) {
	if d.findSource.Load() == nil || item.Post.IsZero() {
		return nil
	}
	for _, id := range [...]domain.ID{item.Post, item.Parent} {
		if id.IsZero() {
			continue
		}
		d.sourcesMu.Lock()
		s := d.sources[id]
		d.sourcesMu.Unlock()
		if s == nil || item.At.Sub(s.loaded).Abs() > sourceMaxAge {
			s = d.loadSource(p, item, id)
		}
		if s != nil {
			found = append(found, s)
		}
	}
	return found
}

func (d *Detector) loadSource(p *parser, reply *domain.Item, id domain.ID) *source {
	text, ok := (*d.findSource.Load())(reply.Post, id)
	if !ok {
		return nil
	}
	s := p.newSource(text)
	s.loaded = reply.At
	d.sourcesMu.Lock()
	defer d.sourcesMu.Unlock()
	if len(d.sources) >= maxSources {
		clear(d.sources)
	}
	d.sources[id] = s
	return s
}
