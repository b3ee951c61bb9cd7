package web

import (
	"context"
	"fmt"
	"html"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"ticketing/test/testutil/chromium"
)

// Times are seen on a Thursday at noon UTC, which is 21:00 in Tokyo.
var noon = time.Date(2026, 3, 12, 12, 0, 0, 0, time.UTC)

var agos = []struct {
	before     time.Duration
	text       string
	inTokyo    string // "": the same
	inTokyoAll string // a part of the tooltip
}{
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
		if got := AgoText(noon.Add(-c.before), noon); got != c.text {
			t.Errorf("%v ago is %q, not %q", c.before, got, c.text)
		}
	}
}

// Scripts say the same as the server, in the reader's zone, and go on saying it while the page stays open.
func TestTimesInTheBrowser(t *testing.T) {
	script, err := embedded.ReadFile("static/times.js")
	if err != nil {
		t.Fatal(err)
	}
	page := &strings.Builder{}
	fmt.Fprintf(page, `<!doctype html><title>Times</title><body><script>
let now = %d;
Date = class extends Date { constructor(...given) { super(...(given.length ? given : [now])); } };
const format = Intl.DateTimeFormat; // the reader's language is not what this is about
Intl.DateTimeFormat = function (language, options) { return format(language || "en-GB", options); };
const said = () => [...document.querySelectorAll("time")].flatMap((t) => [t.textContent, t.title]);
</script>`, noon.UnixMilli())
	for _, c := range agos {
		at := noon.Add(-c.before)
		fmt.Fprintf(page, `<time datetime="%s">%s</time>`, at.Format(time.RFC3339), html.EscapeString(AgoText(at, noon)))
	}
	fmt.Fprintf(page, `<time class="exact" datetime="%s"></time><script>%s</script>`, noon.Format(time.RFC3339), script)
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "text/html; charset=utf-8")
		_, _ = w.Write([]byte(page.String()))
	}))
	defer s.Close()

	t.Setenv("TZ", "Asia/Tokyo")
	tab, _ := chromium.Start(t)
	ctx, cancel := context.WithTimeout(tab, 3*time.Minute)
	defer cancel()
	if err := chromedp.Do(ctx, chromedp.Navigate(s.URL)); err != nil {
		t.Fatal(err)
	}
	said := ask(ctx, t, `said()`)
	for i, c := range agos {
		want := c.text
		if c.inTokyo != "" {
			want = c.inTokyo
		}
		if said[2*i] != want || !strings.Contains(said[2*i+1], c.inTokyoAll) {
			t.Errorf("%v ago is %q (%s), not %q (%s)", c.before, said[2*i], said[2*i+1], want, c.inTokyoAll)
		}
	}
	if last := said[len(said)-2]; last != "12 Mar 2026, 21:00" {
		t.Errorf("an exact time is %q", last)
	}
	later := ask(ctx, t, `now += 5 * 60000, dispatchEvent(new Event("pageshow")), said()`)
	if !slices.Contains(later, "6 min ago") {
		t.Errorf("five minutes later it says %q", later)
	}
}

func ask(ctx context.Context, t *testing.T, script string) []string {
	t.Helper()
	out, err := chromedp.Run(ctx, chromedp.Evaluate[[]string](script))
	if err != nil {
		t.Fatal(err)
	}
	return out
}
