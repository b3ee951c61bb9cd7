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
	const confirm = "dialog.confirm button:not(.plain)"
	must(0, chromedp.Do(ctx, chromedp.Navigate(s.URL+"/login?next=/queue/"+ticket.ID.String()),
		chromedp.SendKeys("#f-email", "moe@example.org"), chromedp.SendKeys("#f-password", password+"\r"),
		chromedp.WaitVisible("#ban-spammer"), chromedp.Poll[bool](`document.readyState == "complete"`)))

	must(0, chromedp.Do(ctx, chromedp.Click("#ban-spammer summary"), chromedp.Click(confirm),
		chromedp.WaitVisible(`#progress[data-state="removed"]`), chromedp.Poll[bool](`document.readyState == "complete"`)))
	s.becomes(post, domain.Rejected)
	s.ticketsAre(domain.TicketClosed, ticket)

	must(0, chromedp.Do(ctx, chromedp.Click("#undo summary"), chromedp.Click(confirm),
		chromedp.WaitVisible(`#progress[data-state="restored"]`)))
	s.becomes(post, domain.Approved)
	s.ticketsAre(domain.TicketOpen, ticket)
}
