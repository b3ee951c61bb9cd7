package ruleitem

import "ticketing/domain"

// The places where an item can be written.
const (
	OriginForum = "forum" // a post or comment in the main forum
	OriginSpace = "site"  // a post or comment in any other space
	OriginAPI   = "api"   // external content
)

// OriginOf returns where an item was written.
func OriginOf(item *domain.Item) string {
	switch {
	case item.ExternalAuthor != "":
		return OriginAPI
	case item.Space != domain.FirstSpace:
		return OriginSpace
	}
	return OriginForum
}
