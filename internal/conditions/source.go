package conditions

import "ticketing/domain"

// FieldSource says where content was written. It needs cluster format 9.
const FieldSource = "source"

// The values of [FieldSource].
const (
	SourceForum = "forum" // a post or comment in the main forum
	SourceSpace = "site"  // a post or comment in any other space
	SourceAPI   = "api"   // external content
)

var sources = []string{SourceForum, SourceSpace, SourceAPI}

// SourceOf returns an item's value of [FieldSource].
func SourceOf(item *domain.Item) string {
	switch {
	case item.ExternalAuthor != "":
		return SourceAPI
	case item.Space != domain.FirstSpace:
		return SourceSpace
	}
	return SourceForum
}
