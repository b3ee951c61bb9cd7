package host

import (
	"ticketing/internal/text/lists"
	"ticketing/internal/text/words"
)

// addDomain looks for the domain of an entry by all the spellings that links have for it. Stored entries go on to mean
// what they meant: the gateway brings new ones to their one form.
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
