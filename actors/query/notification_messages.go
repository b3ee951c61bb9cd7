package query

import "ticketing/domain"

// An item has one notification for all messages from rules, at the time of the latest.

// messageSubject converts between an item's ID and the subject of its message notification. They differ because an
// approval and its messages have the same time, and would otherwise have the same key.
func messageSubject(id domain.ID) domain.ID {
	id[len(id)-1] ^= 2
	return id
}

// messaged loads the user's own post or comment that rules have sent messages about.
func (in *inbox) messaged(ref noticeRef) (n domain.Notice, err error) {
	ref.at.id = messageSubject(ref.at.id)
	ref.class = classComment
	if ref.post.IsZero() {
		ref.class = classPost
	}

	n, err = in.own(ref)
	if n.Post != nil || n.Comment != nil {
		n.Kind = domain.NoticeMessage
	}
	in.restrict(&n)
	return n, err
}
