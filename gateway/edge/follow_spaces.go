package edge

import (
	"slices"

	"ticketing/domain"
)

// SlugOf returns the slug for the name of a space in a request, where [FirstSpaceName] is the default space.
func SlugOf(name string) string {
	if name == FirstSpaceName {
		return domain.FirstSpace
	}
	return name
}

// FollowsSpace reports whether a list of follows includes a space.
func FollowsSpace(follows []domain.Follow, slug string) bool {
	return slices.ContainsFunc(follows, func(f domain.Follow) bool { return f.OfSpace() && f.Space == slug })
}

// FollowSpace makes the caller follow a space, and sets the response's position. A space that the caller cannot read
// is NotFound. Like the other functions for follows of spaces, it also accepts a [domain.CategoryKey].
func (c *Call) FollowSpace(slug string) error {
	if err := c.CheckFollowable(slug); err != nil {
		return err
	}
	return c.changeFollows(domain.ChangeFollows{
		Follow:   domain.SpaceFollowID(slug),
		Space:    slug,
		Unfollow: c.deletedFollows(),
	})
}

// CheckFollowable returns NotFound unless the caller can read a space or a category.
func (c *Call) CheckFollowable(slug string) (err error) {
	if category, ok := domain.ParseCategoryKey(slug); ok {
		_, err = c.Category(category)
	} else {
		_, err = c.In(slug)
	}
	return err
}

// UnfollowSpace reverses [Call.FollowSpace]. It succeeds even if the space is gone or closed to the caller.
func (c *Call) UnfollowSpace(slug string) error {
	return c.changeFollows(domain.ChangeFollows{Unfollow: []domain.ID{domain.SpaceFollowID(slug)}})
}

// FollowOwnSite makes the caller follow the space of a site that they have added, and turns on immediate emails about
// its new and held content.
func (c *Call) FollowOwnSite(slug string) error {
	const op = "gateway.FollowOwnSite"

	// The request's idempotency key belongs to the command that added the site. Both of these are idempotent.
	notifications := c.Edge.Services.Notifications
	user := c.Caller.User
	_, err := notifications.ChangeFollows(c.Context(), domain.ChangeFollows{
		Meta:   c.FreshMeta(),
		User:   user,
		Follow: domain.SpaceFollowID(slug),
		Space:  slug,
	})
	if err != nil {
		return domain.Wrap(op, err)
	}

	_, err = notifications.ChangeEmailSettings(c.Context(), domain.ChangeEmailSettings{
		Meta: c.FreshMeta(),
		User: user,
		To:   domain.EmailSettings{Immediate: domain.EmailSpaces | domain.EmailHeld},
	})
	return domain.Wrap(op, err)
}
