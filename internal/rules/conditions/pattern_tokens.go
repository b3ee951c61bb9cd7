package conditions

import (
	"regexp"
	"strings"
)

// The contents of character classes for \w and \W.
const (
	wordClass    = `\pL\pM\p{Nd}\p{Pc}`
	nonWordClass = `\pC\pS\pZ\p{Nl}\p{No}\p{Pd}\p{Ps}\p{Pe}\p{Pi}\p{Pf}\p{Po}`
)

const commentStart = "(?#"

// The tokens of a pattern: a comment, quoted text, an escape, or a character class; and the tokens within a class.
var (
	patternToken = regexp.MustCompile(
		`(?s)\(\?#[^)]*\)|\\Q.*?(?:\\E|$)|\\.|\[\^?\]?(?:\[:\^?[a-z]+:\]|\\.|[^\]])*\]`)
	classToken = regexp.MustCompile(`(?s)\\.`)
)

// withoutComments removes the comments (?#…), which package regexp does not support.
func withoutComments(pattern string) string {
	if !strings.Contains(pattern, commentStart) {
		return pattern
	}
	return patternToken.ReplaceAllStringFunc(pattern, func(token string) string {
		if strings.HasPrefix(token, commentStart) {
			return ""
		}
		return token
	})
}

// WithUnicodeClasses rewrites \w and \W in a valid pattern so that they cover every script. It reports whether the
// pattern uses one of them, \b or \B.
func WithUnicodeClasses(pattern string) (rewritten string, needed bool) {
	classes := map[string]string{`\w`: wordClass, `\W`: nonWordClass}
	rewritten = patternToken.ReplaceAllStringFunc(pattern, func(token string) string {
		if class, ok := classes[token]; ok {
			return "[" + class + "]"
		}
		needed = needed || token == `\b` || token == `\B`
		if !strings.HasPrefix(token, "[") {
			return token
		}
		return classToken.ReplaceAllStringFunc(token, func(escape string) string {
			if class, ok := classes[escape]; ok {
				return class
			}
			return escape
		})
	})
	return rewritten, needed || rewritten != pattern
}
