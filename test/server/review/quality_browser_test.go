package review_test

import (
	"context"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/chromium"
	"ticketing/test/testutil/testserver"
)

func TestSecondReviewByKeyboard(t *testing.T) {
	chromium.Need(t)
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	ann := s.MemberOf("ann", "member", "chess")
	moe := s.MemberOf("moe", "moderator", "chess")
	reviewer := s.In("chess", moe)

	must(s.Operator.SetQualityRates(s.Ctx, sampleEverything))
	s.Post(ann, "chess", "A good game")
	s.Post(ann, "chess", "Another good game")
	tab, _ := chromium.Start(t)
	ctx, cancel := context.WithTimeout(tab, 3*time.Minute)
	defer cancel()
	press := func(key, then string) {
		t.Helper()
		must(chromedp.Run(ctx, chromedp.Poll[bool](`document.readyState == "complete"`)))
		must(0, chromedp.Do(ctx, chromedp.KeyEvent(key), chromedp.WaitVisible(then)))
	}

	must(0, chromedp.Do(ctx, chromedp.Navigate(s.URL+"/login?next=/quality%3Fspace=chess"),
		chromedp.SendKeys("#f-email", "moe@example.org"), chromedp.SendKeys("#f-password", testserver.Password+"\r"),
		chromedp.WaitVisible(".samples")))

	press("n", "#waiting li:nth-child(2).here")
	press("a", "#notice .notice")
	press("r", "#q-result")
	press("c", "form.decide .pinned")
	s.Ticket(func(t client.Ticket) bool { return t.Kind == domain.TicketReport })
	assert.Equal(t, "reviews", must(reviewer.QualityStatistics(s.Ctx, 0)).Reviewed, 2)
}
