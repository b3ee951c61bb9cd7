package domain

import (
	"slices"
	"time"
)

const (
	// MaxLockdown is the longest duration of a lockdown.
	MaxLockdown = 7 * 24 * time.Hour
	// LockdownAge is the age below which a lockdown holds an account's content however much of it was approved.
	// Raiders have often published a lot by the time that a moderator starts the lockdown.
	LockdownAge = 24 * time.Hour
)

// A Lockdown holds all content from newcomers for review until a set time.
type Lockdown struct {
	Space string    `cbor:"1,keyasint,omitempty"` // empty: every space
	Until time.Time `cbor:"2,keyasint,omitzero"`
}

// LockdownUntil returns the end of a space's own lockdown, or the zero time if none is active. For [FirstSpace] it is
// the server-wide lockdown.
func (s *Site) LockdownUntil(space string, at time.Time) time.Time {
	for _, l := range s.Lockdowns {
		if l.Space == space && at.Before(l.Until) {
			return l.Until
		}
	}
	return time.Time{}
}

// InLockdown reports whether a space's own lockdown or the server-wide one is active.
func (s *Site) InLockdown(space string, at time.Time) bool {
	return !s.LockdownUntil(space, at).IsZero() || !s.LockdownUntil(FirstSpace, at).IsZero()
}

// LockdownHolds reports whether a lockdown applies to an item. It needs the item's Counts.
func (s *Site) LockdownHolds(it *Item) bool {
	young := it.ByNewAccount() && it.AuthorAge < LockdownAge.Milliseconds()
	return (young || it.ByNewcomer()) && s.InLockdown(it.Space, it.At)
}

// Permitted reports whether the caller may make the change. Moderators may only change lockdowns and allowed texts.
func (c *ChangeSite) Permitted() bool {
	if c.Quality != nil {
		only := ChangeSite{Meta: c.Meta, By: c.By, IfMatch: c.IfMatch, Quality: c.Quality}
		return *c == only && c.By.Operates(c.Quality.Space)
	}
	if c.AllowedText != nil {
		only := ChangeSite{Meta: c.Meta, By: c.By, IfMatch: c.IfMatch, AllowedText: c.AllowedText}
		return *c == only && c.By.Moderates(c.AllowedText.Entry.Space)
	}
	if c.Lockdown == nil {
		return c.By.Roles.Has(RoleOperator)
	}
	only := ChangeSite{Meta: c.Meta, By: c.By, IfMatch: c.IfMatch, Lockdown: c.Lockdown}
	return *c == only && c.By.Moderates(c.Lockdown.Space)
}

// Format returns the cluster format that the change needs.
func (c *ChangeSite) Format() int {
	if c.DeleteUnreviewedSpam != nil || (c.Embed != nil && c.Embed.Listed) {
		return Format12
	}
	return FloorFormat
}

// applyRaidSettings applies the fields about raid detection and lockdown, and drops lockdowns that have ended.
func (c *ChangeSite) applyRaidSettings(s *Site, at time.Time) error {
	if c.RaidDetection != nil {
		s.RaidDetectionOff = !*c.RaidDetection
	}
	if c.TrustedDomains != nil {
		if s.TrustedDomains = slices.Clone(*c.TrustedDomains); len(s.TrustedDomains) > MaxTrustedDomains {
			return InvalidField("trustedDomains", "Enter at most %d domains.", MaxTrustedDomains)
		}
	}
	if next := c.Lockdown; next != nil {
		others := slices.DeleteFunc(slices.Clone(s.Lockdowns), func(l Lockdown) bool { return l.Space == next.Space })
		s.Lockdowns = slices.DeleteFunc(append(others, *next), func(l Lockdown) bool { return !at.Before(l.Until) })
	}
	return c.AllowedText.apply(s)
}
