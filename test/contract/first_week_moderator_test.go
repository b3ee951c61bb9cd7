package contract

import (
	"net/http"
	"strings"
	"testing"

	"ticketing/test/testutil/mailtest"
)

// A moderator finds published spam in a thread, bans its author in three clicks, and takes the ban back.
func TestModeratorBansSpammerFromThread(t *testing.T) {
	t.Parallel()
	mails := mailtest.New(t, mailtest.Plain)
	s := serveWith(t, t.TempDir(),
		append(operatorEnv(), "TICKETING_SMTP_URL=smtp://"+mails.Addr, "TICKETING_SMTP_FROM=noreply@example.org"))
	moderator, spammer := s.open(t), s.open(t)
	moderator.signIn(operatorEmail, operatorPassword)
	moderator.visit("/new")
	moderator.fill("title", "Which bicycle?")
	moderator.fill("body", "Two weeks, mostly on gravel.")
	moderator.goes("main form .buttons button", "/posts/*")
	thread, _, _ := strings.Cut(moderator.at(), "?")
	public := func(text string) bool {
		r, err := s.client().do(t.Context(), "GET", "/api/feed"+strings.TrimPrefix(thread, "/posts"), nil)
		return err == nil && r.status == http.StatusOK && strings.Contains(string(r.raw), text)
	}
	wait(t, "the post is published", func() bool { return public("gravel") })

	spammer.visit("/signup")
	spammer.fill("name", "Bargains")
	spammer.fill("email", "bargains@example.org")
	spammer.fill("password", password)
	spammer.goes("main form button", "/dashboard")
	_, token, _ := strings.Cut(mails.Next().Text, "/verify")
	spammer.visit("/verify" + strings.Fields(token)[0])
	spammer.goes("main form button", "/dashboard")
	spammer.visit("/account/profile")
	spammer.fill("bio", "I sell watches.")
	spammer.look("edit-profile")
	spammer.goes("main form .buttons button", "/u/bargains")
	spammer.shows(".bio", "I sell watches.")
	const spam = "Nice thread. Ask me about watches."
	spammer.visit(thread)
	spammer.fill("text", spam)
	spammer.click("#reply .buttons button")
	wait(t, "the spam is published", func() bool { return public(spam) })

	moderator.visit("/u/bargains")
	moderator.look("profile-for-staff")
	moderator.visit(thread)
	moderator.shows(".thread", spam)
	moderator.click(`[id^="c-"] .menu summary`)
	moderator.goes(`[id^="c-"] a[href*="spammer=1"]`, "/moderation/sanctions/new*")
	moderator.shows("main form", "Bargains")
	moderator.shows("main form", "1 comment")
	moderator.look("ban-spammer")
	moderator.goes("main form button.danger", thread+"*")
	moderator.shows("#notice", "The author was banned")
	wait(t, "the spam is removed", func() bool { return public("gravel") && !public(spam) })
	spammer.visit("/account")
	spammer.shows("body", "You are banned")

	moderator.goes("#notice button", thread+"*")
	moderator.shows("#notice", "The ban was undone.")
	wait(t, "the comment is restored", func() bool { return public(spam) })
	moderator.calm()
}
