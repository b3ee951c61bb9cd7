package query

import (
	"encoding/binary"
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
)

// rareMentions is the flag of a comment's value that says that mentions follow its other rare fields.
const rareMentions = 1 << 7

func appendMentions(b []byte, mentions *domain.Mentions) []byte {
	b = binary.AppendUvarint(b, uint64(len(mentions.List)))
	for _, m := range mentions.List {
		b = appendTime(binary.AppendUvarint(append(b, m.User[:]...), uint64(m.Rev)), m.At)
	}
	for _, h := range mentions.Handles { // up to the end of the value
		b = appendText(append(b, h.User[:]...), h.Handle)
	}
	return b
}

func (r *reader) mentions() *domain.Mentions {
	mentions := new(domain.Mentions)
	for n := r.uvarint(); n > 0 && !r.bad; n-- {
		mentions.List = append(mentions.List, domain.Mention{User: r.id(), Rev: uint32(r.uvarint()), At: r.time()})
	}
	for len(r.b) > 0 && !r.bad {
		mentions.Handles = append(mentions.Handles, domain.HandleBinding{User: r.id(), Handle: r.string()})
	}
	return mentions
}

// mentioned returns the time of the item's notification for a user, in ms, or 0 if no published revision mentions them.
func (s itemSummary) mentioned(user domain.ID) int64 {
	for _, m := range s.mentions.All() {
		if m.User == user && s.visible && m.Rev <= s.shown {
			return max(m.At.UnixMilli(), s.appeared)
		}
	}
	return 0
}

// changedMentions lists the users whose mention notification differs between two states of an item.
func changedMentions(before, now itemSummary, except ...domain.ID) (users []domain.ID) {
	for _, m := range slices.Concat(before.mentions.All(), now.mentions.All()) {
		if before.mentioned(m.User) != now.mentioned(m.User) && !slices.Contains(except, m.User) &&
			!slices.Contains(users, m.User) {
			users = append(users, m.User)
		}
	}
	return users
}

// noticeMentions updates the mention notifications of the item that n describes. The item's author and the recipient
// of a reply get none, and are passed in except.
func (c *change) noticeMentions(b *pebble.Batch, n note, before, now itemSummary, except ...domain.ID) error {
	for _, n.user = range changedMentions(before, now, except...) {
		if err := c.updateNotice(b, n, before.mentioned(n.user), now.mentioned(n.user)); err != nil {
			return err
		}
	}
	return nil
}

func mentionHints(space string, before, now itemSummary, add func(hint)) {
	for _, user := range changedMentions(before, now) {
		add(hint{Hint: domain.Hint{Kind: domain.HintNotice, Space: space}, user: user})
	}
}
