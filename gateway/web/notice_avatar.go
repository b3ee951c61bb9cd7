package web

import "ticketing/domain"

// Actor returns the member whom the headline names, or nil. A moderator's decision has no actor.
func (n NoticeView) Actor() *domain.Author {
	switch {
	case n.Kind == domain.NoticeLike:
		return &n.Liker
	case !n.Kind.FromOthers():
		return nil
	case n.Post != nil:
		return &n.Post.Author
	case n.Comment != nil:
		return &n.Comment.Author
	}
	return nil
}

// Icon names the icon that replaces the avatar of a notification without an actor.
func (n NoticeView) Icon() string {
	switch {
	case n.Kind == domain.NoticeApproved:
		return "check"
	case n.Ticket != nil:
		return "inbox"
	}
	return "shield"
}
