package links

import (
	"slices"
	"strings"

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
