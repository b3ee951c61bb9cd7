package query

import (
	"slices"
	"time"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
)

// A ban that removes its author's content has one notification, and so has its undo. The notifications of the single
// items are left out when they are read. An item does not record why it was removed, so it is recognized by its reason
// and by the time.

// banRemovalTime is how long a ban or its undo may take to reach all items.
const banRemovalTime = 15 * time.Minute

// ownItem reports whether the notification is about a decision on the user's own post or comment.
func (r noticeRef) ownItem() bool { return r.class == classPost || r.class == classComment }

// loadBans finds the bans that may have caused some of the notifications, which are ordered newest first.
func (in *inbox) loadBans(refs []noticeRef) error {
	for _, ref := range slices.Backward(refs) {
		if ref.ownItem() {
			return in.loadBansSince(ref.at.ms - banRemovalTime.Milliseconds())
		}
	}
	return nil
}

func (in *inbox) loadBansSince(ms int64) error {
	it, err := in.p.db.NewIter(&pebble.IterOptions{
		LowerBound: appendNoticeKey(nil, in.user, place{ms: max(ms, 0)}),
		UpperBound: prefixEnd(idKey(kindNotice, in.user)),
	})
	if err != nil {
		return err
	}
	defer it.Close()

	for ok := it.First(); ok; ok = it.Next() {
		if v := it.Value(); len(v) == 0 || v[0] != classSanction {
			continue
		}
		s, err := in.p.sanction(lastPlace(it.Key()).id)
		if err != nil {
			return err
		}
		if s != nil && s.Removal.State != 0 {
			in.bans = append(in.bans, s)
		}
	}
	return it.Error()
}

// followsFromBan reports whether a notification only says that a ban removed the item, or that its undo restored it.
func (in *inbox) followsFromBan(n *domain.Notice) bool {
	var c *domain.Content
	switch {
	case n.Post != nil:
		c = &n.Post.Content
	case n.Comment != nil:
		c = &n.Comment.Content
	default:
		return false
	}

	soonAfter := func(t time.Time) bool { return !c.ReviewedAt.Before(t) && c.ReviewedAt.Sub(t) <= banRemovalTime }
	return slices.ContainsFunc(in.bans, func(s *domain.Sanction) bool {
		removed := n.Kind == domain.NoticeRejected && c.RemovedByBan(s) && soonAfter(s.CreatedAt)
		restored := n.Kind == domain.NoticeApproved && s.Removal.State >= domain.ContentRestoring &&
			soonAfter(s.LiftedAt) && !c.AppearedAt().After(s.CreatedAt) && !c.EditedAt.After(s.CreatedAt)
		return s.Covers(c.Space) && (removed || restored)
	})
}
