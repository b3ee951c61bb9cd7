package query

import (
	"encoding/binary"

	"ticketing/domain"
)

// A commentCursor selects a page of a comment tree, or of all comments in top order.
type commentCursor struct {
	order   domain.CommentOrder
	branch  domain.ID // zero for the whole thread
	after   sortKey   // the page begins after this position; zero for the first page
	version int64     // of the like history, in top order
	// readUpTo is the viewer's read marker at the first page, in ms. Only later comments are highlighted as unread.
	readUpTo int64
}

const commentCursorLen = 2 + 16 + placeLen + 4 + 8 + 8

func (c commentCursor) encode(list byte) string {
	b := append(make([]byte, 0, commentCursorLen), list, byte(c.order))
	b = c.after.at.append(append(b, c.branch[:]...))
	b = binary.BigEndian.AppendUint32(b, c.after.likes)
	return afterText.EncodeToString(appendMS(appendMS(b, c.version), c.readUpTo))
}

func parseCommentCursor(list byte, text string) (commentCursor, error) {
	b, err := afterText.DecodeString(text)
	if err != nil || len(b) != commentCursorLen || b[0] != list || b[1] > byte(domain.TopFirst) {
		return commentCursor{}, errInvalidCursor()
	}
	c := commentCursor{order: domain.CommentOrder(b[1]), branch: domain.ID(b[2:18])}
	c.after.at = readPlace(b[18:])
	b = b[18+placeLen:]
	c.after.likes = binary.BigEndian.Uint32(b)
	c.version = readMS(b[4:])
	c.readUpTo = readMS(b[12:])
	return c, nil
}
