package forum_test

import (
	"fmt"
	"net/url"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/mailtest"
	"ticketing/test/testutil/shortrun"
	"ticketing/test/testutil/testserver"
)

// A blogYear is a blog whose owner looks in once a week.
type blogYear struct {
	*onlySiteFixture
	inbox []mailtest.Mail // what has arrived, and was not asked for yet
}

// await returns the first email to an address that contains a text. It checks all of the owner's emails on the way.
func (y *blogYear) await(to, text string) mailtest.Mail {
	y.site.T.Helper()
	for i := 0; ; i++ {
		if i == len(y.inbox) {
			y.receive()
		}
		if m := y.inbox[i]; m.To == to && strings.Contains(m.Text, text) {
			y.inbox = append(y.inbox[:i], y.inbox[i+1:]...)
			return m
		}
	}
}

func (y *blogYear) receive() {
	m := y.site.SMTP.Next()
	y.inbox = append(y.inbox, m)
	checkNoForumWords(y.site.T, "an email to "+m.To, m.Header.Get("Subject")+m.Text)
	if strings.Contains(m.Text, "casino") {
		assert.Contains(y.site.T, "the subject of an email about spam", m.Header.Get("Subject"), "digest")
	}
}

func (y *blogYear) sendSpam(n int) {
	spam := onLisbon(fmt.Sprintf("Best casino bonus %d, buy cheap viagra at http://pills%d.example/buy", n, n), "")
	spam.URL = fmt.Sprintf("%s/cheap-pills-%d/", gardenOrigin, n)
	y.send(y.guest("Sam"), spam)
}

// answer approves a held comment with a reply, or replies to a published one.
func (y *blogYear) answer(c client.Comment, held bool, text string) {
	if !held {
		y.site.Reply(y.site.Owner(), c.PostID, c.ID, text)
		return
	}

	path := y.ticketPath(c)
	ticket := y.owner.Get(path).Want(200)
	readPage(ticket.Body, func(text string) { checkNoForumWords(y.site.T, path, text) })
	y.decideWithReply(ticket, path, "reply", text).Want(200, "your reply was sent")
}

func TestYearOfABlog(t *testing.T) {
	shortrun.Skip(t, "simulates a year")
	t.Parallel()
	const holiday = 30 // the first of three weeks without a visit
	y := &blogYear{onlySiteFixture: newBlogWithEmail(t)}
	s := y.site

	// A regular has two browsers, and uses each of them twice a year.
	var browsers [2]string
	for i := range browsers {
		var token string
		token, browsers[i] = y.visitor().Tokens("guestName", "Gil")
		y.publish(token, onLisbon(fmt.Sprintf("Hello from browser %d.", i), gilsEmail))
		y.confirm(y.await(gilsEmail, "/verify"))
	}

	waiting := map[string]client.Comment{} // by address
	for week := range 52 {
		address := fmt.Sprintf("reader%d@mail.example", week)
		question := fmt.Sprintf("What did you plant in week %d?", week)
		waiting[address] = y.send(y.guest("Reader"), onLisbon(question, address))
		y.await(testserver.OperatorEmail, question)
		for i := range 7 {
			y.sendSpam(7*week + i)
			s.Advance(day)
		}
		y.passDays(0)
		if week >= holiday && week < holiday+3 {
			continue
		}

		for address, c := range waiting {
			y.answer(c, true, "Beans, "+address)
			y.confirm(y.await(address, "/verify"))
			y.answer(c, false, "And peas.")
			y.await(address, "And peas.")
		}
		clear(waiting)
		y.rejectSpam()

		if week%13 == 12 {
			var token string
			token, browsers[week%2] = y.visitor().Tokens("refreshToken", browsers[week%2])
			remark := y.send(token, onLisbon(fmt.Sprintf("I am back in week %d.", week), ""))
			y.await(testserver.OperatorEmail, remark.Text)
			y.answer(remark, false, "Welcome back.")
			y.await(gilsEmail, "Welcome back.")
		}
	}

	y.await(testserver.OperatorEmail, "Held as likely spam")
	y.owner.Get("/admin/pages").Want(200, lisbonTitle).Lacks("pills")
}

// rejectSpam rejects everything that still waits.
func (y *blogYear) rejectSpam() {
	query := url.Values{"outcome": {"reject"}}
	for _, t := range y.site.OpenTickets() {
		assert.Equal(y.site.T, "the kind of a waiting ticket", t.Kind, domain.TicketHeld)
		query.Add("id", t.ID.String())
	}
	if len(query["id"]) > 0 {
		page := y.owner.Get("/queue/bulk?" + query.Encode()).Want(200)
		_, form := page.Form("/queue/bulk")
		y.post("/queue/bulk", form).Want(200)
	}
}
