package web

import (
	"time"

	"ticketing/gateway/translation"
)

// WhenText is a time in full. Scripts put it into the reader's zone.
func WhenText(t time.Time) string { return t.UTC().Format(translation.InFull) }

// agoText says when something was, as people do. It is right in every zone; times.js, which knows the reader's, also
// says "yesterday" and keeps it current.
func agoText(l *translation.Language, t, now time.Time) string {
	const day = 24 * time.Hour
	t, now = t.UTC(), now.UTC()
	switch age := now.Sub(t); {
	case age < time.Minute:
		return l.Say("just now")
	case age < time.Hour:
		return countText(l, int(age/time.Minute), "min ago", "min ago")
	case age < day:
		return countText(l, int(age/time.Hour), "hour ago", "hours ago")
	case age < 7*day:
		return countText(l, int(age/day), "day ago", "days ago")
	case t.Year() == now.Year():
		return l.Time(t, "2 Jan")
	}
	return l.Time(t, "2 Jan 2006")
}

// periodText names a day, or a week by its first.
func periodText(l *translation.Language, by string, from time.Time) string {
	if by == "month" {
		return l.Time(from, "Jan 2006")
	} else if by == "week" {
		return l.Time(from, "2 Jan 2006")
	}
	return l.Time(from, "Mon 2 Jan")
}
