package domain

import (
	"slices"
	"testing"
	"time"
)

// Whoever has put an announcement away knows it by the time when it came: that changes with its text alone.
func TestAnnouncementComesAnew(t *testing.T) {
	at := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	change := func(s Site, later time.Duration, text string, until time.Time) Site {
		t.Helper()
		c := ChangeSite{Announcement: &Announcement{Text: text, Until: until}}
		s, err := c.Apply(s, at.Add(later))
		if err != nil {
			t.Fatal(err)
		}
		return s
	}
	s := change(Site{}, 0, "One.", time.Time{})
	if s = change(s, time.Hour, "One.", at.Add(2*time.Hour)); !s.Announcement.Since.Equal(at) {
		t.Errorf("its end has made it a new one: %+v", s)
	}
	if s.Announcement.Shown(at.Add(2 * time.Hour)) {
		t.Error("it does not end")
	}
	// The form sends everything again, also what is over.
	if s = change(s, 3*time.Hour, "One.", at.Add(2*time.Hour)); !s.Announcement.Since.Equal(at) {
		t.Errorf("%+v", s)
	}
	if s = change(s, 4*time.Hour, "One.", time.Time{}); !s.Announcement.Since.Equal(at.Add(4 * time.Hour)) {
		t.Errorf("the same words a second time are no new announcement: %+v", s)
	}
	if s = change(s, 5*time.Hour, " ", time.Time{}); s.Announcement != (Announcement{}) {
		t.Errorf("%+v", s)
	}
}

// A site that keeps the usual reasons gets those of later programs.
func TestUsualReasons(t *testing.T) {
	usual := (&Site{}).Choices()
	for _, reasons := range [][]string{nil, usual} {
		s, err := (&ChangeSite{Reasons: &reasons}).Apply(Site{Reasons: []string{"Mine."}}, time.Now())
		if err != nil || s.Reasons != nil || !slices.Equal(s.Choices(), usual) {
			t.Errorf("%+v, %v", s, err)
		}
	}
	for _, r := range usual {
		if len(r) > MaxChoice || !Shows(r) {
			t.Errorf("%q is no reason", r)
		}
	}
}
