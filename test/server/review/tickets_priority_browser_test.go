package review_test

import (
	"context"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/chromium"
	"ticketing/test/testutil/testserver"
)

func TestUrgentReportIsFirstInBrowser(t *testing.T) {
	chromium.Need(t)
	s := testserver.Start(t)
	queueSpamAndDoxxing(s, s.Member("Vera"))
	must(s.Operator.SetRoles(s.Ctx, s.Member("Mona").ID, "moderator"))
	tab, _ := chromium.Start(t)
	ctx, cancel := context.WithTimeout(tab, 3*time.Minute)
	defer cancel()
	err := chromedp.Do(ctx, chromedp.Navigate(s.URL+"/login?next=/queue"),
		chromedp.SendKeys("#f-email", "mona@example.org"), chromedp.SendKeys("#f-password", testserver.Password+"\r"),
		chromedp.WaitVisible("#waiting .rows"))
	if err != nil {
		t.Fatal(err)
	}
	rows := must(chromedp.Run(ctx,
		chromedp.Evaluate[[]string](`[...document.querySelectorAll("#waiting .rows > li")].map(li => li.innerText)`)))
	if len(rows) != 29 {
		t.Fatalf("got %d rows, want 29", len(rows))
	}
	assert.Contains(t, "the first row", rows[0], "Urgent", "12 Elm Street", "Private information")
}
