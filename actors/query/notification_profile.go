package query

import (
	"time"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
)

// Classes of notifications about a part of the user's profile that a moderator has removed, and about a promotion.
const (
	className      = 'N'
	classBio       = 'B'
	classPicture   = 'P'
	classPromotion = 'M'
)

var profileParts = map[byte]string{className: "name", classBio: domain.FieldBio, classPicture: "picture"}

// noticeProfile keeps one notification about the latest removal of each part of a profile, and the latest promotion.
func (c *change) noticeProfile(b *pebble.Batch, s *userState) error {
	var before domain.User
	if s.before != nil {
		before = *s.before
	}
	move := func(class byte, from, to time.Time) error {
		subject := domain.ID{class} // keeps the keys of simultaneous removals apart
		return c.updateNotice(b, note{user: s.now.ID, class: class, subject: subject},
			max(from.UnixMilli(), 0), max(to.UnixMilli(), 0))
	}
	was := before.Removals
	now := s.now.Removals
	if err := move(className, was.Name, now.Name); err != nil {
		return err
	}
	if err := move(classBio, was.Bio, now.Bio); err != nil {
		return err
	}
	if err := move(classPicture, was.Picture, now.Picture); err != nil {
		return err
	}
	return move(classPromotion, before.Promotion.At, s.now.Promotion.At)
}
