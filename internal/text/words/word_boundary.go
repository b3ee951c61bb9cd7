package words

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"ticketing/internal/text/unicode15"
)

// IsLetter reports whether a character belongs to a word: letters, digits, and marks on them.
func IsLetter(r rune) bool {
	if r < utf8.RuneSelf {
		return (r >= 'a' && r <= 'z') || (r >= '0' && r <= '9') || (r >= 'A' && r <= 'Z')
	}
	return unicode15.IsLetter(r) || unicode15.IsDigit(r) || unicode15.IsMark(r)
}

// A writing says how a script separates words.
type writing uint8

const (
	spaced   writing = iota // words are separated by spaces or punctuation
	unspaced                // words are not separated
	katakana                // words are not separated, but a run of katakana is one word
	hangul                  // spaces separate groups of a word and its particles
)

// withoutSpaces lists the scripts that do not separate words. Katakana is handled separately.
var withoutSpaces = []*unicode.RangeTable{unicode.Han, unicode.Hiragana, unicode.Bopomofo, unicode.Thai, unicode.Lao,
	unicode.Khmer, unicode.Myanmar, unicode.Tibetan, unicode.Javanese, unicode.Balinese, unicode.New_Tai_Lue,
	unicode.Tai_Le, unicode.Tai_Tham, unicode.Tai_Viet, unicode.Yi}

func writingOf(r rune) writing {
	switch {
	case r < 0xe00:
		return spaced
	case unicode15.Is(unicode.Katakana, r), r == 'ー':
		return katakana
	case unicode15.Is(unicode.Hangul, r):
		return hangul
	case unicode15.In(r, withoutSpaces...):
		return unspaced
	}
	return spaced
}

// sameWord reports whether two adjacent characters belong to the same word.
func sameWord(a, b rune) bool {
	if !IsLetter(a) || !IsLetter(b) {
		return false
	}
	if b >= 0x300 && unicode15.IsMark(b) {
		return true
	}
	wa := writingOf(a)
	wb := writingOf(b)
	return wa == wb && wa != unspaced
}

// particles lists the suffixes that follow a Korean word without a space, alone or in sequence: case and plural
// markers, and forms of "to be", "to do" and "to say".
var particles = strings.Fields("은 는 이 가 을 를 의 에 에서 에게 에게서 께 께서 한테 한테서 도 만 와 과 랑 이랑 하고 로 으로 부터 까지 마다 " +
	"조차 마저 밖에 보다 처럼 같이 같은 나 이나 라도 이라도 든지 이든지 요 이요 야 이야 아 들 님 이다 다 입니다 입니까 이에요 예요 이었다 였다 인 " +
	"인데 이고 고 이며 며 라고 이라고 라는 이라는 란 이란 라면 이라면 냐 이냐 지 이지 네 이네 하다 하는 한 할 하면 하지 해 해요 했다 합니다 짓 질")

// longestParticles is the maximum length of the particles after a word, in bytes.
const longestParticles = 8 * 3

// afterKorean reports whether the rest of a Hangul run, from offset at, consists only of particles.
func afterKorean[T string | []byte](text T, at int) bool {
	rest := string(text[at:min(len(text), at+longestParticles+utf8.UTFMax)])
	for i, r := range rest {
		if writingOf(r) != hangul {
			rest = rest[:i]
			break
		}
	}
	return len(rest) <= longestParticles && areParticles(rest)
}

func areParticles(s string) bool {
	if s == "" {
		return true
	}
	for _, p := range particles {
		if rest, ok := strings.CutPrefix(s, p); ok && areParticles(rest) {
			return true
		}
	}
	return false
}
