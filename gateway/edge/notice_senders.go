package edge

import (
	"slices"

	"ticketing/domain"
)

// UnknownAuthor stands in [domain.LegalNotice.Concerns] for an author whom the server cannot identify, such as that of
// a blog's page. It is no account's ID.
func UnknownAuthor() domain.ID { return domain.ID{15: 2} }

// ConcernsUnknownAuthor reports whether any member of staff could be an author whom a notice's submission is about.
// Earlier releases list only the known authors.
func ConcernsUnknownAuthor(n *domain.LegalNotice) bool {
	return !n.External && !n.Erased && (len(n.Concerns) == 0 || slices.Contains(n.Concerns, UnknownAuthor()))
}

// hideSenders removes the name and the address from the notices that concern an unknown author. Only the sender can
// reveal them. Attaching a notice does not, because its reader can attach it to anything.
func hideSenders(notices []domain.LegalNotice) {
	for i := range notices {
		if n := &notices[i]; ConcernsUnknownAuthor(n) && !n.Details.Shared {
			n.SenderHidden = true
			n.Details.Name = ""
			n.Details.Email = ""
		}
	}
}
