package conditions

import (
	"errors"
	"regexp"
	"regexp/syntax"
	"unicode/utf8"
)

// branchSize is the size of an instruction that consumes no character. The host advances runs of characters in bulk,
// but follows these one by one.
const branchSize = 8

var lookaround = regexp.MustCompile(`^\(\?<?[=!]`)

// ParsePattern parses a regular expression, without its comments and capture groups.
func ParsePattern(pattern string) (*syntax.Regexp, error) {
	parsed, err := syntax.Parse(withoutComments(pattern), syntax.Perl)
	if e := new(syntax.Error); errors.As(err, &e) {
		return nil, errorAt("", "invalid regular expression: %s: %.64q%s", e.Code, e.Expr, syntaxHint(e))
	} else if err != nil {
		return nil, err
	}
	return withoutCaptures(parsed), nil
}

// syntaxHint returns advice for the syntax of other engines that caused an error, or "".
func syntaxHint(e *syntax.Error) string {
	switch {
	case lookaround.MatchString(e.Expr):
		return `; lookahead and lookbehind are not supported, so use "except" or "not", the built-in rule ` +
			"personal-info for phone numbers, email addresses and card numbers, or a script"
	case e.Code != syntax.ErrInvalidEscape:
		return ""
	case e.Expr == `\u` || e.Expr == `\U`:
		return `; write a code point as \x{00e9}`
	case len(e.Expr) > 2 && e.Expr[1] >= utf8.RuneSelf:
		return "; write this character without a backslash"
	}
	return ""
}

// ParseUnicodePattern is [ParsePattern] for a valid pattern, as the host runs it: see [WithUnicodeClasses].
func ParseUnicodePattern(pattern string) (*syntax.Regexp, error) {
	pattern, _ = WithUnicodeClasses(pattern)
	return ParsePattern(pattern)
}

func withoutCaptures(re *syntax.Regexp) *syntax.Regexp {
	for i := range re.Sub {
		re.Sub[i] = withoutCaptures(re.Sub[i])
	}
	if re.Op == syntax.OpCapture {
		return re.Sub[0]
	}
	return re
}

// PatternSize measures the work that a regular expression can need for one character of text. A character or a class
// counts 1. The pattern itself, and each alternative, optional part, loop and anchor, counts 8. Repetition multiplies.
func PatternSize(pattern string) (int, error) {
	if pattern == "" || len(pattern) > MaxPattern {
		return 0, errorAt("", "a regular expression must have 1 to %d bytes", MaxPattern)
	}
	parsed, err := ParsePattern(pattern)
	if err != nil {
		return 0, err
	}
	prog, err := syntax.Compile(parsed.Simplify())
	if err != nil {
		return 0, err
	}
	size := 0
	for _, inst := range prog.Inst {
		if len(inst.Rune) > 0 {
			size++
		} else if inst.Op != syntax.InstFail {
			size += branchSize
		}
	}
	return size, nil
}
