package forum_test

import (
	"regexp"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/mailtest"
	"ticketing/test/testutil/testserver"
)

const (
	lisbonPath  = "/2026/lisbon.html"
	lisbonTitle = "A week in Lisbon"
	gilsEmail   = "gil@mail.example"

	day = 24 * time.Hour
)

func newBlogWithEmail(t *testing.T) *onlySiteFixture {
	return newOnlySiteFixture(testserver.Start(t, testserver.WithEmail()))
}

// onLisbon returns a comment on the page that most of these tests use. The address may be empty.
func onLisbon(text, email string) api.NewEmbedComment {
	return api.NewEmbedComment{
		EmbedPage: api.EmbedPage{URL: gardenOrigin + lisbonPath},
		Title:     lisbonTitle,
		Text:      text,
		Email:     email,
	}
}

func (f *onlySiteFixture) trySend(token string, in api.NewEmbedComment) browser.Response {
	return f.visitor().Fetch(token, "POST", "/api/embed/comments?space="+gardenSlug, testserver.JSON(in))
}

func (f *onlySiteFixture) send(token string, in api.NewEmbedComment) (made client.Comment) {
	f.site.T.Helper()
	f.trySend(token, in).Want(201).Decode(&made)
	return made
}

// publicTopic returns a comment's topic as visitors get it.
func (f *onlySiteFixture) publicTopic(c client.Comment) browser.Response {
	return f.site.Get("", "/api/feed/"+c.PostID.String())
}

func (f *onlySiteFixture) ticketPath(c client.Comment) string {
	return "/queue/" + f.site.TicketAbout(c.ID).ID.String()
}

// decideWithReply presses a button on a ticket's page.
func (f *onlySiteFixture) decideWithReply(ticket browser.Response, path, outcome, reply string) browser.Response {
	f.site.T.Helper()
	_, form := ticket.Form(path + "/decide")
	form.Set("outcome", outcome)
	form.Set("reply", reply)
	return f.owner.Submit(ticket, path+"/decide", form)
}

// guestMail returns the next email that is not for the owner, and checks its recipient.
func (f *onlySiteFixture) guestMail(to string) mailtest.Mail {
	f.site.T.Helper()
	for {
		if m := f.site.SMTP.Next(); m.To != testserver.OperatorEmail {
			assert.Equal(f.site.T, "the recipient", m.To, to)
			return m
		}
	}
}

func emailedPath(m mailtest.Mail, page string) string {
	return regexp.MustCompile(page + `\?token=\S+`).FindString(m.Text)
}

// confirm follows the link in a request for confirmation, and returns where the button leads.
func (f *onlySiteFixture) confirm(request mailtest.Mail) string {
	f.site.T.Helper()
	b := f.site.Browser()
	b.DisableRedirects()
	page := b.Get(emailedPath(request, "/verify")).Want(200, "Confirm and view replies")
	_, form := page.Form("/verify")
	location := b.Submit(page, "/verify", form).WantRedirect().Location()

	b.Get("/api/users/me").Want(401)
	return location
}

// subscribedGuest returns the published comment of a guest who has confirmed gilsEmail.
func (f *onlySiteFixture) subscribedGuest() client.Comment {
	question := f.send(f.guest("Gil"), onLisbon("How much was it?", gilsEmail))
	f.site.Decide(question.ID, "approve", "")
	f.confirm(f.guestMail(gilsEmail))
	return question
}

func storedGuestEmail(s *testserver.Site, guest domain.ID) domain.GuestEmail {
	s.WaitIdle()
	return must(s.Node.Services().Notifications.GuestEmail(s.Ctx, guest))
}

// passDays advances the clock, and signs the owner in again.
func (f *onlySiteFixture) passDays(days int) {
	f.site.WaitIdle()
	f.site.Advance(time.Duration(days) * day)
	f.site.RenewSessions()
	f.owner = f.signIn(testserver.OperatorEmail, testserver.OperatorPassword)
}

// publish sends a guest's comment, and approves it.
func (f *onlySiteFixture) publish(token string, in api.NewEmbedComment) client.Comment {
	f.site.T.Helper()
	made := f.send(token, in)
	f.site.Decide(made.ID, "approve", "")
	return made
}
