package links

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"ticketing/internal/text/words"
)

// Find folds a text, and returns its links as conditions count them.
func Find(text string) []Link {
	var folder words.Folder
	folded := folder.Append(nil, text)
	return Refine(Append(nil, folded), folded)
}

// Domains returns up to limit distinct hosts of a text's links, without a leading "www.".
func Domains(text string, limit int) (hosts []string) {
	for _, l := range Find(text) {
		host := strings.TrimPrefix(l.Host(), "www.")
		if len(hosts) < limit && !slices.Contains(hosts, host) {
			hosts = append(hosts, strings.Clone(host))
		}
	}
	return hosts
}

// Possible reports whether a text may have a link: it has a scheme, a full-width dot, or a dot before two letters. It is
// much faster than [Find]. Recorded decisions replay through it, so its results must not change.
func Possible(text string) bool {
	if strings.Contains(text, "://") || strings.Contains(text, "．") {
		return true
	}

	for text != "" {
		_, text, _ = strings.Cut(text, ".")
		first, size := utf8.DecodeRuneInString(text)
		second, _ := utf8.DecodeRuneInString(text[size:])
		if unicode.IsLetter(first) && unicode.IsLetter(second) {
			return true
		}
	}
	return false
}
