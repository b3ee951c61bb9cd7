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
	with := &Query{
		version: q.version,
		phrases: slices.DeleteFunc(slices.Clone(q.phrases), func(p phrase) bool {
			return !p.quoted && len(p.units) == 1 && p.units[0].isFunctionWord(language)
		}),
	}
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

// Exact returns a query whose words match neither other forms nor longer words.
func (q *Query) Exact() *Query {
	exact := &Query{version: q.version, phrases: slices.Clone(q.phrases)}
	for i := range exact.phrases {
		exact.phrases[i].open = false
		exact.phrases[i].forms = nil
	}
	return exact
}

// Keywords returns a query of the longest n words of a title, each once, without function words. Scripts without spaces
// yield pairs of characters.
func Keywords(v Version, title, language string, n int) *Query {
	q, u := &Query{version: v}, Units{folder: NewFolder(v)}
	units := unitsOf(&u, title)
	for i := 0; i < len(units); i++ {
		p := phrase{units: units[i : i+1], joins: true}
		if units[i].single && i+1 < len(units) && units[i+1].single && units[i+1].next {
			p.units = units[i : i+2]
			i++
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

// Relevance scores a title and texts together, and returns how many of the query's words and phrases they contain. In
// the title, only a word's best match counts. The score is BM25 without document frequencies, so it depends on no other
// text, and is the same on every node.
func (q *Query) Relevance(title string, texts ...string) (score float64, matched int) {
	if title == "" && len(texts) == 0 {
		return 0, 0
	}

	s := q.splitter()
	found := make([]occurrences, len(q.phrases))
	length := q.count(found, s.split(title))
	for n := range found {
		found[n].sum = found[n].best
	}
	for _, text := range texts {
		length += q.count(found, s.split(text))
	}

	damping := saturation * (1 - lengthEffect + lengthEffect*float64(length)/typicalLength)
	for _, o := range found {
		if o.sum > 0 {
			score += o.sum / (o.sum + damping)
			matched++
		}
		if o.adjacent {
			score += adjacentWeight
		}
	}
	return score, matched
}

// occurrences summarizes the matches of one phrase.
type occurrences struct {
	sum, best float64 // of their weights
	adjacent  bool    // the query's next phrase directly follows one
}

// count adds the matches of each phrase in a text to found, and returns the text's length.
func (q *Query) count(found []occurrences, text []unit) int {
	for n := range q.phrases {
		o := &found[n]
		for i := range text {
			size, weight := q.phrases[n].match(text[i:])
			if size == 0 {
				continue
			}

			o.sum += weight
			o.best = max(o.best, weight)
			if !o.adjacent && n+1 < len(q.phrases) {
				following, _ := q.phrases[n+1].match(text[i+size:])
				o.adjacent = following > 0
			}
		}
	}
	return len(text)
}
