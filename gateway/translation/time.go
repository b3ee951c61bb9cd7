package translation

import (
	"strings"
	"time"
)

// InFull is the layout of a full timestamp on pages.
const InFull = "2 Jan 2006, 15:04 UTC"

// Time formats t in UTC. The catalog can translate the layout, and the names of days and months.
func (l *Language) Time(t time.Time, layout string) string {
	t = t.UTC()
	if l == nil {
		return t.Format(layout)
	}
	s := t.Format(l.Say(layout))
	for _, names := range []string{"Mon", "Jan"} {
		if strings.Contains(layout, names) {
			name := t.Format(names)
			s = strings.Replace(s, name, l.Say(name), 1)
		}
	}
	return s
}

// readTime parses a timestamp from an English sentence.
func readTime(text string) (time.Time, bool) {
	for _, layout := range []string{InFull, "2 January 2006, 15:04 UTC"} {
		if t, err := time.Parse(layout, text); err == nil {
			return t, true
		}
	}
	return time.Time{}, false
}
