//go:build integration

package moderation_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"ticketing/test/testutil/chromium"
)

func TestUrgentReportIsFirstInBrowser(t *testing.T) {
	s := newQueueSite(t)
	s.spamAndDoxxing()
	must(s.Operator.SetRoles(s.ctx, must(s.member("Mona").Me(s.ctx)).ID, "moderator"))
	tab, _ := chromium.Start(t)
	ctx, cancel := context.WithTimeout(tab, 3*time.Minute)
	defer cancel()
	err := chromedp.Do(ctx, chromedp.Navigate(s.URL+"/login?next=/queue"),
		chromedp.SendKeys("#f-email", "mona@example.org"), chromedp.SendKeys("#f-password", queuePassword+"\r"),
		chromedp.WaitVisible("#waiting .rows"))
	if err != nil {
		t.Fatal(err)
	}
	rows := must(chromedp.Run(ctx,
		chromedp.Evaluate[[]string](`[...document.querySelectorAll("#waiting .rows > li")].map(li => li.innerText)`)))
	if len(rows) != 29 {
		t.Fatalf("got %d rows, want 29", len(rows))
	}
	for _, want := range []string{"Urgent", "12 Elm Street", "Private information"} {
		if !strings.Contains(rows[0], want) {
			t.Errorf("the first row lacks %q: %s", want, rows[0])
		}
	}
}
