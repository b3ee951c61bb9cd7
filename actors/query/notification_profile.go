package query

import (
	"errors"
	"time"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
)

// Classes of notifications about a part of the user's profile that a moderator has removed.
const (
	className    = 'N'
	classBio     = 'B'
	classPicture = 'P'
)

var profileParts = map[byte]string{className: "name", classBio: domain.FieldBio, classPicture: "picture"}

// noticeProfile keeps one notification about the latest removal of each part of a profile.
func (c *change) noticeProfile(b *pebble.Batch, s *userState) error {
	var before domain.ProfileRemovals
	if s.before != nil {
		before = s.before.Removals
	}
	move := func(class byte, from, to time.Time) error {
		subject := domain.ID{class} // keeps the keys of simultaneous removals apart
		return c.notice(b, note{user: s.now.ID, class: class, subject: subject},
			max(from.UnixMilli(), 0), max(to.UnixMilli(), 0))
	}
	now := s.now.Removals
	return errors.Join(move(className, before.Name, now.Name), move(classBio, before.Bio, now.Bio),
		move(classPicture, before.Picture, now.Picture))
}
