package web

import (
	"testing"
	"time"
)

// Times are seen on a Thursday at noon UTC, which is 21:00 in Tokyo.
var noon = time.Date(2026, 3, 12, 12, 0, 0, 0, time.UTC)

var agos = []struct {
	before     time.Duration
	text       string
	inTokyo    string // "": the same
	inTokyoAll string // a part of the tooltip
}{
	{-24 * time.Hour, "13 Mar 2026, 12:00 UTC", "13 Mar 2026, 21:00", "13 March 2026 at 21:00:00"},
	{-5 * time.Second, "just now", "", "12 March 2026 at 21:00:05"}, // the reader's clock is behind
	{59 * time.Second, "just now", "", "12 March 2026 at 20:59:01"},
	{time.Minute, "1 min ago", "", "20:59:00"},
	{59*time.Minute + 59*time.Second, "59 min ago", "", "20:00:01"},
	{time.Hour, "1 hour ago", "", "20:00:00"},
	{23 * time.Hour, "23 hours ago", "", "11 March 2026 at 22:00:00"},
	{24 * time.Hour, "1 day ago", "yesterday", "11 March 2026 at 21:00:00"},
	{46 * time.Hour, "1 day ago", "2 days ago", "10 March 2026 at 23:00:00"},
	{6 * 24 * time.Hour, "6 days ago", "", "6 March 2026"},
	{7 * 24 * time.Hour, "5 Mar", "", "5 March 2026"},
	{71*24*time.Hour - 4*time.Hour, "31 Dec 2025", "1 Jan", "1 January 2026 at 01:00:00"},
	{400 * 24 * time.Hour, "5 Feb 2025", "", "5 February 2025"},
}

func TestAgoText(t *testing.T) {
	for _, c := range agos {
		if got := agoText(nil, noon.Add(-c.before), noon); got != c.text {
			t.Errorf("%v ago is %q, not %q", c.before, got, c.text)
		}
	}
}
