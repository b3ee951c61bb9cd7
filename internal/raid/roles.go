package raid

import "slices"

// A role says how a term came to be in a text, and therefore how much it proves when two texts share it. The values
// are sent between nodes.
type role uint8

const (
	roleOwn     role = iota // a distinctive word that the author added
	roleCommon              // a common word among the author's own
	roleFrame               // a distinctive word in a conventional sentence, a form's label, or an echo of a newcomer
	roleQuoted              // a word in a quote
	roleAddress             // a page or an email address outside quotes
	rolePolite              // a common word in thanks, a wish or a question
	roleIgnored
)

const (
	maxSalutation = 4 // terms in a clause that only addresses somebody
	maxLabel      = 6 // terms in the label of a form's field
	// maxConventional is the distinctive weight above which a polite phrase no longer makes a sentence conventional.
	maxConventional = 8 * wordWeight
	minAnswer       = 2 * wordWeight // that an author adds to a quote or an echo, and that is more than an edit
)

// assignRoles finds what the author added to the thread. Raiders control quotes and newcomers' posts, so text that is
// taken from those only counts less, and it counts in full if the author added nothing. It reports whether the text has
// a conventional part.
func (p *parser) assignRoles(sources []*source) (conventional bool) {
	for _, s := range sources {
		s.markEchoes(p.terms)
	}
	for i := range p.clauses {
		if c := &p.clauses[i]; c.usages&salutation != 0 && c.to-c.from <= maxSalutation && !p.hasAddress(c) {
			p.ignore(c)
		}
	}
	p.markQuotes()
	isForm := p.markLabels()
	conventional = p.markConventions() || isForm
	added := p.addedWeight()
	if added >= minAnswer || (added > 0 && slices.ContainsFunc(sources, func(s *source) bool { return s.question })) {
		for i := range p.terms {
			if p.terms[i].echo {
				demote(p.terms[i:i+1], roleFrame, roleIgnored)
			}
		}
	}
	return conventional
}

// addedWeight sums the distinctive terms that are neither quoted nor repeated from the thread.
func (p *parser) addedWeight() (weight int) {
	for _, t := range p.terms {
		if !t.echo && (t.role == roleOwn || t.role == roleFrame) {
			weight += int(t.weight)
		}
	}
	return weight
}

func (p *parser) hasAddress(c *clause) bool {
	return slices.ContainsFunc(p.terms[c.from:c.to], func(t term) bool { return t.role == roleAddress })
}

// ignore leaves a clause out of the comparison, except for its links.
func (p *parser) ignore(c *clause) { demote(p.terms[c.from:c.to], roleIgnored, roleIgnored) }

// demote gives the author's distinctive and common words other roles.
func demote(terms []term, ownTo, commonTo role) {
	for i := range terms {
		switch t := &terms[i]; {
		case t.role == roleAddress && ownTo == roleQuoted:
			t.role = ownTo
			t.weight = minNear
		case t.role == roleOwn:
			t.role = ownTo
		case t.role == roleCommon, t.role == rolePolite:
			t.role = commonTo
		}
	}
}

// markQuotes sets quotes apart, unless there is nothing else. A question that the author answers is ignored.
func (p *parser) markQuotes() {
	var unquoted, question, address bool
	var quote, afterQuestion, answer int // weights
	for i := range p.clauses {
		c := &p.clauses[i]
		if c.quoted {
			question, address = question || c.end == '?', address || p.hasAddress(c)
			weight := ownWeight(p.terms[c.from:c.to])
			quote += weight
			afterQuestion += weight
			if c.end == '?' {
				afterQuestion = 0
			}
			continue
		}
		unquoted, answer = true, answer+ownWeight(p.terms[c.from:c.to])
	}
	ownTo := roleQuoted
	commonTo := roleIgnored
	if question && 2*afterQuestion < quote && !address && answer >= minAnswer {
		ownTo = roleIgnored
	} else if quote < minCopy {
		commonTo = roleQuoted
	}
	for i := range p.clauses {
		if c := &p.clauses[i]; c.quoted && unquoted {
			demote(p.terms[c.from:c.to], ownTo, commonTo)
		}
	}
}

// markLabels finds the labels, questions and headings of a form, and reports whether the text is one.
func (p *parser) markLabels() bool {
	const minLabels, minClausesWithHeadings = 2, 4
	isLabel := func(c *clause) bool {
		heading := c.end == '\n' && c.ownLine && c.to-c.from <= maxLabel && len(p.clauses) >= minClausesWithHeadings
		return !c.quoted && c.to < len(p.terms) && (c.end == ':' || c.end == '?' || heading)
	}
	labels := 0
	for i := range p.clauses {
		if isLabel(&p.clauses[i]) {
			labels++
		}
	}
	for i := range p.clauses {
		switch c := &p.clauses[i]; {
		case labels < minLabels || !isLabel(c):
		case c.end == ':' && c.to-c.from <= maxLabel:
			p.ignore(c)
		default:
			p.markConventional(p.terms[c.from:c.to], rolePolite)
		}
	}
	return labels >= minLabels
}

// markConventions finds polite clauses, personal sentences and answers, and reports whether there are any.
func (p *parser) markConventions() (found bool) {
	first := 0 // clause of the sentence
	for i := range p.clauses {
		c := &p.clauses[i]
		if c.usages&courtesy != 0 {
			found = p.markConventional(p.terms[c.from:c.to], rolePolite) || found
		}
		if !c.endsSentence() && i < len(p.clauses)-1 {
			continue
		}
		sentence := p.terms[p.clauses[first].from:c.to]
		if repeatsTrusted(sentence) ||
			slices.ContainsFunc(p.clauses[first:i+1], func(c clause) bool { return c.usages&personal != 0 }) {
			found = p.markConventional(sentence, roleIgnored) || found
		}
		first = i + 1
	}
	return found
}

// repeatsTrusted reports whether a sentence takes up a trusted source, as the answer to a teacher's question does.
func repeatsTrusted(sentence []term) bool {
	weight := 0
	for _, t := range sentence {
		if t.echo && t.role == roleIgnored {
			weight += int(t.weight)
		}
	}
	return weight >= minCopy
}

// markConventional makes some terms part of the frame unless they say too much, and reports whether it did.
func (p *parser) markConventional(terms []term, commonTo role) bool {
	if ownWeight(terms) > maxConventional {
		return false
	}
	demote(terms, roleFrame, commonTo)
	return true
}

func ownWeight(terms []term) (weight int) {
	for _, t := range terms {
		if t.role == roleOwn {
			weight += int(t.weight)
		}
	}
	return weight
}
