//go:build integration

package spaces_test

import (
	"context"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"ticketing/domain"
	"ticketing/test/testutil/chromium"
)

func TestBanAndUndoTakeTwoClicksEachInBrowser(t *testing.T) {
	s := newSite(t)
	spammer := s.person("sid", "member", "chess")
	s.person("moe", "moderator", "chess")
	post, ticket := s.post(spammer, "chess", "Cheap boards"), s.held(spammer, "chess")
	tab, _ := chromium.Start(t)
	ctx, cancel := context.WithTimeout(tab, 3*time.Minute)
	defer cancel()
	// twoClicks waits for the page's scripts, opens a confirmation, confirms, and waits for the result.
	twoClicks := func(control, state string) {
		must(0, chromedp.Do(ctx, chromedp.WaitVisible(control)))
		must(chromedp.Run(ctx, chromedp.Poll[bool](`document.readyState == "complete"`)))
		must(0, chromedp.Do(ctx, chromedp.Click(control+" summary"),
			chromedp.Click("dialog.confirm button:not(.plain)"),
			chromedp.WaitVisible(`#progress[data-state="`+state+`"]`)))
	}
	must(0, chromedp.Do(ctx, chromedp.Navigate(s.URL+"/login?next=/queue/"+ticket.ID.String()),
		chromedp.SendKeys("#f-email", "moe@example.org"), chromedp.SendKeys("#f-password", password+"\r")))

	twoClicks("#ban-spammer", "removed")
	s.wantStatus(post, domain.Rejected)
	s.ticketsAre(domain.TicketClosed, ticket)

	twoClicks("#undo", "restored")
	s.wantStatus(post, domain.Approved)
	s.ticketsAre(domain.TicketOpen, ticket)
}
