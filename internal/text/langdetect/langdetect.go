// Package langdetect identifies the language of a comment.
//
// The library whatlanggo names the language, from the script and from trigram profiles. Trigrams say little about a
// few words, and alone they mistake many short English comments for another language. A text that consists mostly of
// common English words therefore never reaches the library, which also keeps English cheap. README.md has
// the error rates.
package langdetect

import (
	"slices"
	"strings"
	"sync"
	"unicode"

	"github.com/RadhiFadlillah/whatlanggo"
)

// Undetermined is the result for a text in a non-Latin script whose language the library cannot name.
const Undetermined = "und"

const (
	// minEnglishWords is how many English words it takes to call a text English. Other languages borrow a few.
	minEnglishWords = 3
	// minUnknownWords is how many other words it takes to suspect another language, rather than a name or a typo.
	minUnknownWords = 2
	// maxProfiled bounds the bytes that the library reads.
	maxProfiled = 300
	// The confidence that it takes to replace an expected language, and a common one that is listed earlier.
	expectedMargin, commonMargin = 0.5, 0.03
)

// Widely used languages win over their relatives when a text is too short to tell them apart. The library considers a
// language only for text in its script.
var (
	commonLatin    = strings.Fields("es pt fr de it nl pl tr id vi sv ro cs hu fi tl")
	commonNonLatin = strings.Fields("ru uk ar fa hi he")
)

// byCode maps ISO 639-1 codes to the library's languages.
var byCode = sync.OnceValue(func() map[string]whatlanggo.Lang {
	langs := make(map[string]whatlanggo.Lang, len(whatlanggo.Langs))
	for lang := range whatlanggo.Langs {
		langs[code(lang)] = lang
	}
	return langs
})

// Knows reports whether [Detect] can return a code, other than [Undetermined].
func Knows(code string) bool {
	_, ok := byCode()[code]
	return ok
}

// Detect returns the language of a text as an ISO 639 code such as "de", or [Undetermined]. It returns "" if the text
// is too short or too ambiguous to tell. English and the expected languages get the benefit of the doubt.
//
// The result depends on the arguments alone. Only the beginning of a long text is read.
func Detect(text string, expected ...string) string {
	var buffer [maxWords]string
	s := newSample(Words(buffer[:0], text, openingWords))
	if clearlyEnglish := s.englishWords >= openingWords-2; !clearlyEnglish && len(s.words) == openingWords {
		s = newSample(Words(buffer[:0], text, maxWords))
	}
	switch {
	case s.nonLatin > s.english+s.unknown:
		if lang := identify(s.join(nonLatin), expected, 0); lang != "" {
			return lang
		}
		return Undetermined
	case s.english >= s.unknown && s.englishWords >= minEnglishWords:
		return "en"
	case s.english >= s.unknown || s.unknownWords < minUnknownWords:
		return ""
	}
	// The more of the text is English, the more clearly the trigrams must match another language.
	margin := 0.1 + float64(s.englishWords)/float64(s.englishWords+s.unknownWords)
	if s.unknownWords == minUnknownWords {
		margin += 0.2
	}
	if lang := identify(s.join(latin), append([]string{"en"}, expected...), margin); lang != "en" {
		return lang
	}
	return ""
}

// identify asks the library. Without a reliable result it compares candidates in pairs, in a fixed order: the library
// reports only the winner of a comparison, and breaks ties at random. To replace English, another language must win
// with a confidence above margin.
func identify(text string, preferred []string, margin float64) string {
	top := whatlanggo.Detect(text)
	if top.IsReliable() {
		return code(top.Lang)
	}
	best := ""
	common := commonNonLatin
	if top.Script == unicode.Latin {
		common = commonLatin
	}
	for _, candidate := range slices.Concat(preferred, common) {
		lang, ok := byCode()[candidate]
		if !ok || candidate == best {
			continue
		}
		pair := map[whatlanggo.Lang]bool{lang: true}
		needed := commonMargin
		if best != "" {
			pair[byCode()[best]] = true
		}
		if best == "en" {
			needed = margin
		} else if slices.Contains(preferred, best) {
			needed = expectedMargin
		}
		info := whatlanggo.DetectWithOptions(text, whatlanggo.Options{Whitelist: pair})
		if info.Lang == lang && info.Confidence > needed {
			best = candidate
			if lang == top.Lang { // no language scores higher
				break
			}
		}
	}
	return best
}

// code returns the two-letter code of a language, or its three-letter code if it has none.
func code(lang whatlanggo.Lang) string {
	if short := lang.Iso6391(); short != "" {
		return short
	}
	return lang.Iso6393()
}
