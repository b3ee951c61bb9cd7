package conditions

import "ticketing/domain"

// FieldOrigin says where content was written. It needs cluster format 9.
const FieldOrigin = "origin"

// The values of [FieldOrigin].
const (
	OriginForum = "forum" // a post or comment in the main forum
	OriginSpace = "site"  // a post or comment in any other space
	OriginAPI   = "api"   // external content
)

var origins = []string{OriginForum, OriginSpace, OriginAPI}

// Origins returns the values of [FieldOrigin]. Decisions record positions in this list. Callers must not modify it.
func Origins() []string { return origins }

// OriginOf returns an item's value of [FieldOrigin].
func OriginOf(item *domain.Item) string {
	switch {
	case item.ExternalAuthor != "":
		return OriginAPI
	case item.Space != domain.FirstSpace:
		return OriginSpace
	}
	return OriginForum
}
