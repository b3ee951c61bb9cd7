package raid

import (
	"bytes"
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/internal/text/words"
)

// A text is short if it has fewer than [domain.RaidMinLength] characters. Unrelated people often write the same short
// text, so short texts form a raid only if many authors vary them, as raiders do to evade duplicate filters.
const (
	minShortLength = 20 // characters
	minShortTerms  = 6  // distinct terms, of which one may be a number
	shortVariants  = 8  // different wordings, each by another author

	shortMark = 0 // the last byte of a short text's sketch, which makes its length odd
)

// courtesies are the terms that mark a short text as a greeting or as thanks. Such a text is never compared. For a
// script without spaces, the term is an entry's last pair of characters.
var courtesies = lastTerms(`hi hello hey howdy greetings welcome morning evening meet glad happy thanks thank thx
	congrats congratulations hallo moin willkommen danke dank glückwunsch hola bienvenido bienvenidos gracias
	bonjour salut bienvenue merci ciao grazie olá obrigado obrigada bedankt cześć dziękuję merhaba teşekkürler
	привет здравствуйте пожаловать спасибо благодарю привіт дякую مرحبا شكرا नमस्ते धन्यवाद
	你好 您好 大家好 欢迎 歡迎 谢谢 謝謝 感谢 感謝 こんにち よろ ありがと 안녕하세요 감사합니다 สวัส ขอบคุณ`)

func lastTerms(entries string) map[string]bool {
	set := map[string]bool{}
	var terms words.Terms
	for entry := range strings.FieldsSeq(entries) {
		last := ""
		terms.Reset(entry)
		for term := terms.Term(); term != nil; term = terms.Term() {
			last = string(term)
		}
		set[last] = true
	}
	return set
}

// worthComparing reports whether a short text says enough to be compared, and is no greeting.
func (s *sketcher) worthComparing(text string) bool {
	s.terms.Reset(text)
	for term := s.terms.Term(); term != nil; term = s.terms.Term() {
		if courtesies[string(term)] {
			return false
		}
	}
	numbers := 0
	for field := range strings.FieldsSeq(text) {
		if field[0] >= '0' && field[0] <= '9' {
			numbers++
		}
	}
	return len(s.hashes)-max(numbers-1, 0) >= minShortTerms
}

func short(e *entry) bool { return len(e.Sketch)%2 == 1 }

// similarAuthors counts the other authors of an entry's near-duplicates. Short texts count only if they are varied.
func similarAuthors(e *entry, similar []*entry) int {
	switch {
	case !short(e) && !slices.ContainsFunc(similar, short), varied(e, similar):
		return otherAuthors(e, similar)
	case short(e):
		return 0
	}
	return otherAuthors(e, slices.DeleteFunc(slices.Clone(similar), short))
}

// varied reports whether an entry and its near-duplicates have [shortVariants] wordings by different authors.
func varied(e *entry, similar []*entry) bool {
	variants := append(make([]*domain.RaidCandidate, 0, shortVariants), e.RaidCandidate)
	for _, o := range similar {
		repeats := func(v *domain.RaidCandidate) bool {
			return v.Copy.Author == o.Copy.Author || bytes.Equal(v.Sketch, o.Sketch)
		}
		if slices.ContainsFunc(variants, repeats) {
			continue
		}
		if variants = append(variants, o.RaidCandidate); len(variants) == shortVariants {
			return true
		}
	}
	return false
}
