package words

import (
	"cmp"
	"slices"
	"strings"
)

// The weights of a query word's occurrences, by the kind of match. An exact match has weight 1.
const (
	formWeight   = 0.6
	prefixWeight = 0.3
	// adjacentWeight is added to the score for each word that directly follows the query's previous word.
	adjacentWeight = 0.25
)

// The usual parameters of BM25, and the length in words that stands in for the average text's.
const (
	saturation    = 1.2
	lengthEffect  = 0.75
	typicalLength = 40
)

// functionWords are the frequent function words of the interface languages, as [Units] returns them.
var functionWords = map[string]string{
	"en": " a about an and any anyone are at be but by can could did do doe for from has have how i in is it my of on or " +
		"should that the their there this to was what when where which who why will with would you your ",
	"de": " aber auch auf aus bei das dem den der des die ein eine einem einen einer es fur hat ich im in ist kann man " +
		"mein meine mit nach oder sich sind und vom von warum was welche wie wird wo zu zum zur ",
	"es": " a al como con cual de del donde el en es esta este hay la las lo los mi para por que se sobre un una y ",
	"fr": " a au avec ce comment d dan de des du en est et j je l la le les mon ou pour pourquoi que quel quelle qui sont " +
		"sur un une ",
	"pt": " a as com como da de do dos e em eu meu minha na nas no nos o onde os para por qual que se um uma ",
}

func (u unit) isFunctionWord(language string) bool {
	word := " " + u.text + " "
	return strings.Contains(functionWords["en"], word) || strings.Contains(functionWords[language], word)
}

// WithForms returns a query whose words also match their other [Forms], without function words unless it has nothing
// else. Quoted phrases stay exact. The language is the reader's, such as "de".
func (q *Query) WithForms(language string) *Query {
	with := &Query{version: q.version, phrases: slices.DeleteFunc(slices.Clone(q.phrases), func(p phrase) bool {
		return !p.quoted && len(p.units) == 1 && p.units[0].isFunctionWord(language)
	})}
	if with.Empty() {
		with.phrases = slices.Clone(q.phrases)
	}
	for i, p := range with.phrases {
		if !p.quoted {
			with.phrases[i].forms = newForms(p.units[len(p.units)-1].text, language)
		}
	}
	return with
}

// Keywords returns a query of the longest n words of a title, each once, without function words. Scripts without spaces
// yield pairs of characters.
func Keywords(v Version, title, language string, n int) *Query {
	q, u := &Query{version: v}, Units{folder: NewFolder(v)}
	units := unitsOf(&u, title)
	for i := 0; i < len(units); i++ {
		p := phrase{units: units[i : i+1]}
		if units[i].single && i+1 < len(units) && units[i+1].single && units[i+1].next {
			p.units = units[i : i+2]
			i = i + 1
		} else if !units[i].canBePrefix() || units[i].isFunctionWord(language) {
			continue
		}
		if !slices.ContainsFunc(q.phrases, func(other phrase) bool { return other.in(p.units) }) {
			q.phrases = append(q.phrases, p)
		}
	}
	slices.SortStableFunc(q.phrases, func(a, b phrase) int {
		return cmp.Compare(len(b.units[0].text), len(a.units[0].text))
	})
	q.phrases = q.phrases[:min(n, len(q.phrases))]
	return q
}

// Parts returns a query for each of the words and phrases.
func (q *Query) Parts() (parts []*Query) {
	for i := range q.phrases {
		parts = append(parts, &Query{version: q.version, phrases: q.phrases[i : i+1]})
	}
	return parts
}

// Relevance scores the texts together, and returns how many of the query's words and phrases they contain. The score is
// BM25 without document frequencies, so it depends on no other text, and is the same on every node.
func (q *Query) Relevance(texts ...string) (score float64, matched int) {
	u := Units{folder: NewFolder(q.version)}
	counts := make([]float64, len(q.phrases))
	adjacent := make([]bool, len(q.phrases))
	length := 0
	for _, text := range texts {
		units := unitsOf(&u, text)
		length += len(units)
		for n, p := range q.phrases {
			for i := range units {
				size := p.match(units[i:])
				if size == 0 {
					continue
				}
				counts[n] += p.weight(units[i+size-1].text)
				adjacent[n] = adjacent[n] || (n+1 < len(q.phrases) && q.phrases[n+1].match(units[i+size:]) > 0)
			}
		}
	}
	damping := saturation * (1 - lengthEffect + lengthEffect*float64(length)/typicalLength)
	for n, count := range counts {
		if count > 0 {
			score = score + count/(count+damping)
			matched = matched + 1
		}
		if adjacent[n] {
			score += adjacentWeight
		}
	}
	return score, matched
}

// weight returns the weight of a phrase match that ends in the given word.
func (p phrase) weight(last string) float64 {
	switch {
	case last == p.units[len(p.units)-1].text:
		return 1
	case p.forms.has(last):
		return formWeight
	}
	return prefixWeight
}
