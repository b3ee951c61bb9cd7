package translation

import (
	"regexp"
	"strings"
)

var (
	literals = regexp.MustCompile("\"(?:[^\"\\\\\\n]|\\\\.)*\"|`[^`]*`")
	values   = regexp.MustCompile(`\$\{[^{}]*\}`)
)

// Script translates the string literals of a script. Interpolated expressions become numbered placeholders.
func Script(source string, say Say) string {
	return literals.ReplaceAllStringFunc(source, func(literal string) string {
		quote := literal[:1]
		text := literal[1 : len(literal)-1]
		found := values.FindAllString(text, -1)
		english := text
		for i, v := range found {
			english = strings.Replace(english, v, placeholder(i+1), 1)
		}
		said := say(english)
		if said == english {
			return literal
		}
		said = strings.ReplaceAll(said, quote, `\`+quote)
		for i, v := range found {
			said = strings.ReplaceAll(said, placeholder(i+1), v)
		}
		return quote + said + quote
	})
}
