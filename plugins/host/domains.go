package host

import (
	"ticketing/internal/text/lists"
	"ticketing/internal/text/words"
)

// addDomain adds a domain to a word set, in every spelling that links can use for it (with words.Oldest, only as
// written). Hits report number as the entry's index. It does not normalize the entry, so that stored entries keep their
// meaning. The gateway normalizes new ones.
func addDomain(l *words.List, v words.Version, set, number int, entry string) error {
	spellings := []string{entry}
	if v != words.Oldest {
		spellings = lists.Spellings(entry)
	}
	for _, spelled := range spellings {
		if err := l.Add(set, number, spelled, true); err != nil {
			return err
		}
	}
	return nil
}
