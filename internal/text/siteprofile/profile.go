// Package siteprofile summarizes the domains and the words of a site's published texts, to tell whether a new text
// belongs there. A profile has only hashes, and its size is bounded.
package siteprofile

import (
	"slices"
)

const (
	// MaxTexts is the most texts that a profile is built from.
	MaxTexts = 2_000
	// MinTexts is the number of texts from which a profile judges words. A site with fewer is young.
	MinTexts = 100

	minWords      = 8    // different words of a text whose fit is measured
	textsPerUse   = 200  // a familiar word occurs in one of this many texts, and in at least two
	lowFit        = 0.75 // a text does not fit below this share of the site's median fit
	highestCutoff = 0.7  // a text always fits with this share of familiar words
)

// A Text is a published post or comment.
type Text struct {
	words, domains []uint32
	// Trusted says that a moderator or a known author stands behind the text.
	Trusted bool
}

// Read returns the words and the linked domains of a title and a text.
func Read(title, text string) Text {
	t := Text{words: wordsOf(title, text)}
	for _, name := range Domains(title, text) {
		t.domains = append(t.domains, hash(name))
	}
	return t
}

// A Profile has the familiar words and domains of a site. It is immutable. The zero value is that of an empty site.
type Profile struct {
	words, domains []uint32 // sorted
	// cutoff is the share of familiar words below which a text does not fit. It is 0 for a young site.
	cutoff float64
}

// Build returns the profile of a site from its texts, which are ordered from the oldest to the newest.
//
// Published spam must not make itself familiar. Only trusted texts therefore add domains. Other texts add their words
// only if they link to no new domain, and fit the texts that were accepted before.
func Build(texts []Text) *Profile {
	b := builder{uses: map[uint32]int{}, profile: new(Profile)}
	var domains []uint32
	for _, t := range texts {
		if t.Trusted {
			b.add(t)
			domains = append(domains, t.domains...)
		}
	}
	slices.Sort(domains)
	b.profile.domains = slices.Clone(slices.Compact(domains))
	b.summarize()

	summarized := len(b.accepted)
	for _, t := range texts {
		if t.Trusted || slices.ContainsFunc(t.domains, b.profile.isNew) || !b.profile.fits(t.words) {
			continue
		}

		b.add(t)
		if n := len(b.accepted); n == MinTexts || n >= max(2*summarized, MinTexts) {
			b.summarize()
			summarized = n
		}
	}

	if len(b.accepted) > summarized {
		b.summarize()
	}
	return b.profile
}

// IsNew reports whether no trusted text links to one of the results of [Domains].
func (p *Profile) IsNew(domain string) bool { return p.isNew(hash(domain)) }

// Fits reports whether a title and a text have enough familiar words. Every text fits a young site, and a very short
// text fits every site.
func (p *Profile) Fits(title, text string) bool {
	return p.cutoff == 0 || p.fits(wordsOf(title, text))
}

// Size returns the profile's memory, in bytes.
func (p *Profile) Size() int { return 4 * (cap(p.words) + cap(p.domains)) }

func (p *Profile) isNew(domain uint32) bool { return !has(p.domains, domain) }

func (p *Profile) fits(words []uint32) bool {
	return len(words) < minWords || share(words, func(w uint32) bool { return has(p.words, w) }) >= p.cutoff
}

type builder struct {
	accepted [][]uint32     // the words of each text
	uses     map[uint32]int // by word, the number of texts
	profile  *Profile
}

func (b *builder) add(t Text) {
	b.accepted = append(b.accepted, t.words)
	for _, w := range t.words {
		b.uses[w]++
	}
}

// summarize sets the profile's words and its cutoff. How many words are familiar depends on the language and on the
// breadth of the site, so the cutoff follows from how well the site's own texts fit one another.
func (b *builder) summarize() {
	if len(b.accepted) < MinTexts {
		return
	}

	needed := max(len(b.accepted)/textsPerUse, 2)
	var fits []float64
	for _, words := range b.accepted {
		if len(words) >= minWords {
			fits = append(fits, share(words, func(w uint32) bool { return b.uses[w]-1 >= needed }))
		}
	}
	if len(fits) < MinTexts/2 {
		return
	}
	slices.Sort(fits)
	b.profile.cutoff = min(lowFit*fits[len(fits)/2], highestCutoff)

	var familiar []uint32
	for w, n := range b.uses {
		if n >= needed {
			familiar = append(familiar, w)
		}
	}
	slices.Sort(familiar)
	b.profile.words = slices.Clone(familiar)
}

func share(words []uint32, isFamiliar func(uint32) bool) float64 {
	n := 0
	for _, w := range words {
		if isFamiliar(w) {
			n++
		}
	}
	return float64(n) / float64(len(words))
}

func has(sorted []uint32, value uint32) bool {
	_, found := slices.BinarySearch(sorted, value)
	return found
}
