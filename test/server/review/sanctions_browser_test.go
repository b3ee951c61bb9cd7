package review_test

import (
	"context"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"ticketing/domain"
	"ticketing/test/testutil/chromium"
	"ticketing/test/testutil/testserver"
)

func TestBanAndUndoTakeTwoClicksEachInBrowser(t *testing.T) {
	chromium.Need(t)
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	spammer := s.MemberOf("sid", "member", "chess")
	s.MemberOf("moe", "moderator", "chess")

	post := s.Post(spammer, "chess", "Cheap boards")
	ticket := s.HeldTicket(spammer, "chess")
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
		chromedp.SendKeys("#f-email", "moe@example.org"), chromedp.SendKeys("#f-password", testserver.Password+"\r")))

	twoClicks("#ban-spammer", "removed")
	s.WantPostStatus(s.Operator, post, domain.Rejected)
	s.WantTicketState(domain.TicketClosed, ticket)

	twoClicks("#undo", "restored")
	s.WantPostStatus(s.Operator, post, domain.Approved)
	s.WantTicketState(domain.TicketOpen, ticket)
}
