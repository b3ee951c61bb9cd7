package conditions

import (
	"regexp"
	"strconv"
	"strings"
	"unicode/utf8"
)

// MaxFoldedRunes limits the characters that the ranges of all case-insensitive regular expressions cover. The parser
// looks up the other cases of each one, so that a short pattern could otherwise take seconds.
const MaxFoldedRunes = 1_000_000

// lastFoldedRune is where the parser stops looking: the last character that has another case.
const lastFoldedRune = 0x1e943

const wideRune = `(\\x\{[[:xdigit:]]+\}|[^[:ascii:]])`

var (
	ignoreCaseFlag = regexp.MustCompile(`\(\?[a-zA-Z]*i`)
	// wideRange finds the ranges that can end beyond ASCII. It consumes escaped backslashes, which start no escape.
	wideRange = regexp.MustCompile(`\\\\|` + wideRune + `?-` + wideRune)
)

// foldedRunes returns an upper bound, not counting ASCII, of the characters whose cases the parser looks up.
func foldedRunes(pattern string) (n int) {
	if pattern = withoutComments(pattern); !ignoreCaseFlag.MatchString(pattern) {
		return 0
	}
	for _, m := range wideRange.FindAllStringSubmatch(pattern, -1) {
		n += max(min(runeOf(m[2]), lastFoldedRune)-runeOf(m[1]), 0)
	}
	return n
}

// runeOf returns the value of a wideRune, or 0 for "".
func runeOf(token string) int {
	if hex, ok := strings.CutPrefix(token, `\x{`); ok || token == "" {
		r, _ := strconv.ParseInt(strings.TrimSuffix(hex, "}"), 16, 32) // the parser refuses a value out of range
		return int(r)
	}
	r, _ := utf8.DecodeRuneInString(token)
	return int(r)
}

// CheckPatternCost returns an [*Error] if the regular expressions exceed [MaxFoldedRunes]. It does not parse them.
func (c *Config) CheckPatternCost() error {
	total := 0
	exceeds := func(pattern string) bool {
		if len(pattern) <= MaxPattern { // a longer one is refused unparsed
			total += foldedRunes(pattern)
		}
		return total > MaxFoldedRunes
	}
	const problem = "the ranges in case-insensitive regular expressions cover more than %d characters; " +
		`use narrower ranges or a class such as \pL, or remove (?i)`
	for path, pattern := range legacyPatterns(c.Regex) {
		if exceeds(pattern) {
			return errorAt(path, problem, MaxFoldedRunes)
		}
	}
	for path, leaf := range c.Leaves() {
		for _, pattern := range leaf.Strings() {
			if leaf.Op == OpMatches && exceeds(pattern) {
				return errorAt(path+".value", problem, MaxFoldedRunes)
			}
		}
	}
	return nil
}
