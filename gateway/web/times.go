package web

import (
	"time"

	"ticketing/gateway/translation"
)

// WhenText formats a full timestamp in UTC. On pages, scripts convert timestamps to the viewer's time zone.
func WhenText(t time.Time) string { return t.UTC().Format(translation.InFull) }

// agoText formats t relative to now, in words that do not depend on the time zone. In the browser, times.js adds
// "yesterday" and keeps the text current. A time in the future is written in full.
func agoText(l *translation.Language, t, now time.Time) string {
	const day = 24 * time.Hour
	t = t.UTC()
	now = now.UTC()
	switch age := now.Sub(t); {
	case age <= -time.Minute: // less can be the difference between two clocks
		return l.Time(t, translation.InFull)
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

// periodText labels a day, a month, or a week by its first day.
func periodText(l *translation.Language, by string, from time.Time) string {
	if by == "month" {
		return l.Time(from, "Jan 2006")
	} else if by == "week" {
		return l.Time(from, "2 Jan 2006")
	}
	return l.Time(from, "Mon 2 Jan")
}
