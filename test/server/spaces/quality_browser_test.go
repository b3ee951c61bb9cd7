//go:build integration

package spaces_test

import (
	"context"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/chromium"
)

func TestSecondReviewByKeyboard(t *testing.T) {
	s := newSite(t)
	ann, moe := s.person("ann", "member", "chess"), s.person("moe", "moderator", "chess")
	reviewer := s.as(moe.Token(), "chess")
	must(s.Operator.SetQualityRates(s.ctx, sampleEverything))
	s.post(ann, "chess", "A good game")
	s.post(ann, "chess", "Another good game")
	tab, _ := chromium.Start(t)
	ctx, cancel := context.WithTimeout(tab, 3*time.Minute)
	defer cancel()
	press := func(key, then string) {
		t.Helper()
		must(chromedp.Run(ctx, chromedp.Poll[bool](`document.readyState == "complete"`)))
		must(0, chromedp.Do(ctx, chromedp.KeyEvent(key), chromedp.WaitVisible(then)))
	}
	must(0, chromedp.Do(ctx, chromedp.Navigate(s.URL+"/login?next=/quality%3Fspace=chess"),
		chromedp.SendKeys("#f-email", "moe@example.org"), chromedp.SendKeys("#f-password", password+"\r"),
		chromedp.WaitVisible(".samples")))

	press("n", "#waiting li:nth-child(2).here")
	press("a", "#notice .notice")
	press("r", "#q-result")
	press("c", "form.decide .pinned")
	s.ticket(func(t client.Ticket) bool { return t.Kind == domain.TicketReport })
	s.equal("reviews", must(reviewer.QualityStatistics(s.ctx, 0)).Reviewed, 2)
}
