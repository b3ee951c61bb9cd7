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

	"ticketing/gateway/web/static"
	"ticketing/test/testutil/chromium"
)

// Scripts say the same as the server, in the reader's zone, and go on saying it while the page stays open.
func TestTimesInTheBrowser(t *testing.T) {
	chromium.Need(t)
	script, err := static.Files.ReadFile("times.js")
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
		fmt.Fprintf(page, `<time datetime="%s">%s</time>`, at.Format(time.RFC3339), html.EscapeString(agoText(nil, at, noon)))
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
