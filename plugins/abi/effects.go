package abi

import (
	"strconv"
	"strings"

	"ticketing/domain"
)

// The labels with which a plugin that has [CanAffectAuthors] asks for an effect. For any other plugin they are ordinary
// labels.
const (
	// NotifyLabel sends the verdict's detail to the author.
	NotifyLabel = "notify:author"
	// AuthorLabelPrefix starts a label such as "author:watch:30d", which gives the author the label watch for 30 days.
	AuthorLabelPrefix = "author:"
)

// ParseAuthorLabel parses a label that starts with [AuthorLabelPrefix]. ok is false if it is malformed, or if its name
// or number of days is invalid.
func ParseAuthorLabel(label string) (r domain.LabelRequest, ok bool) {
	name, duration, _ := strings.Cut(strings.TrimPrefix(label, AuthorLabelPrefix), ":")
	number, hasUnit := strings.CutSuffix(duration, "d")
	days, err := strconv.ParseUint(number, 10, 8)
	if err != nil || !hasUnit || days < 1 || days > domain.MaxRuleLabelDays || !domain.ValidAuthorLabel(name) {
		return r, false
	}
	return domain.LabelRequest{Name: name, Days: int(days)}, true
}
