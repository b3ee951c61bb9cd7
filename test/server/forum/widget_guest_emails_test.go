package forum_test

import (
	"fmt"
	"strings"
	"testing"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestStoryGuestHearsOfTheAnswer(t *testing.T) {
	t.Parallel()
	f := newBlogWithEmail(t)
	s := f.site
	assert.Equal(t, "the form asks for an address", f.read("").AskEmail, true)

	gil := f.guest("Gilberta")
	question := f.send(gil, onLisbon("How much was it?", gilsEmail))
	path := f.ticketPath(question)
	alert := s.SMTP.Next()
	assert.Equal(t, "the first email's recipient", alert.To, testserver.OperatorEmail)
	assert.Contains(t, "the owner's email", alert.Text, lisbonTitle, gardenOrigin+lisbonPath, path)
	assert.Lacks(t, "the owner's email", alert.Text, "..", gilsEmail)

	ticket := f.owner.Get(path).Want(200, "Approve and reply").Lacks(gilsEmail)
	f.decideWithReply(ticket, path, "reply", "About 600 euros.").Want(200, "Approved, and your reply was sent.")
	var thread api.EmbedThread
	s.Get("", "/api/embed/thread?space="+gardenSlug+"&url="+gardenOrigin+lisbonPath).Want(200).Decode(&thread)
	answer := thread.Rows[1].Comment
	assert.Equal(t, "the answer's parent", answer.ParentID, question.ID)

	request := f.guestMail(gilsEmail)
	assert.Lacks(t, "the request", fmt.Sprint(request.Header, request.Text), "Gilberta", "How much", "isbon", "euros")
	link := gardenOrigin + lisbonPath + "#ticketing-comment-"
	assert.Equal(t, "the page after confirming", f.confirm(request), link+answer.ID.String())
	assert.Equal(t, "the form still asks", f.read(gil).AskEmail, false)

	later := s.Reply(s.Owner(), question.PostID, question.ID, "And the tram was extra.")
	email := f.guestMail(gilsEmail)
	for !strings.Contains(email.Text, "tram") { // the first answer is emailed too if the confirmation overtakes it
		assert.Contains(t, "an earlier email", email.Text, "600 euros")
		email = f.guestMail(gilsEmail)
	}
	assert.Contains(t, "the email", email.Text, lisbonTitle, link+later.ID.String())
	assert.Lacks(t, "the email", email.Text, "/account")

	unsubscribe := emailedPath(email, "/unsubscribe")
	assert.Contains(t, "the header", email.Header.Get("List-Unsubscribe"), unsubscribe)
	s.WantInBackup(gilsEmail)
	s.Do("", "POST", unsubscribe, "").Want(200, "Your email address was deleted.")
	s.WantNotInBackup(gilsEmail)
	s.Get("", emailedPath(request, "/verify")).Want(400, "no longer valid")
}

func TestGuestHearsOfTheAnswerUnderEveryHoldMode(t *testing.T) {
	t.Parallel()
	for mode, wantTickets := range map[domain.HoldMode][2]int{ // after the guest's first and second comment
		domain.HoldSuspicious: {0, 0},
		domain.HoldFirst:      {1, 0},
		domain.HoldAll:        {1, 1},
	} {
		t.Run(string(mode), func(t *testing.T) {
			t.Parallel()
			f := newBlogWithEmail(t)
			s := f.site
			must(s.Operator.ChangeSite(s.Ctx, must(s.Operator.Site(s.Ctx)).Version, client.SiteChange{Hold: &mode}))

			gil := f.guest("Gil")
			question := f.send(gil, onLisbon("How much was it?", gilsEmail))
			assert.Equal(t, "tickets after the first comment", len(s.OpenTickets()), wantTickets[0])
			if wantTickets[0] > 0 {
				s.Decide(question.ID, "approve", "")
			}
			f.confirm(f.guestMail(gilsEmail))

			answer := onLisbon("About 600 euros.", "")
			answer.ParentID = question.ID
			f.send(widgetTokenOf(f.owner), answer)
			assert.Contains(t, "the guest's email", f.guestMail(gilsEmail).Text, "600 euros")

			f.send(gil, onLisbon("That is less than I thought.", ""))
			assert.Equal(t, "tickets after the second comment", len(s.OpenTickets()), wantTickets[1])
		})
	}
}

func TestGuestIsAskedOnceAndOnlyAfterPublication(t *testing.T) {
	t.Parallel()
	f := newBlogWithEmail(t)
	f.send(f.guest("Wanda"), onLisbon("I am still waiting.", "waiting@mail.example"))
	f.site.Decide(f.send(f.guest("Sam"), onLisbon("Nice post.", "stranger@mail.example")).ID, "reject", "")

	gil := f.guest("Gil")
	f.site.Decide(f.send(gil, onLisbon("How much was it?", gilsEmail)).ID, "approve", "")
	first := f.guestMail(gilsEmail)
	f.send(gil, onLisbon("And how was the weather?", gilsEmail))

	// A corrected address gets its own request, and the first link cannot confirm it.
	f.send(gil, onLisbon("Which month did you go?", "gil@other.example"))
	second := f.guestMail("gil@other.example")
	f.site.Get("", emailedPath(first, "/verify")).Want(400)
	f.site.Get("", "/verify?token=guest."+strings.Repeat("_", 43)).Want(400)
	f.confirm(second)
}

func TestGuestConfirmationsAreLimitedPerMailbox(t *testing.T) {
	t.Parallel()
	f := newBlogWithEmail(t)
	publish := func(i int, address string) {
		made := f.send(f.guest("Gil"), onLisbon(fmt.Sprintf("What did you do on day %d?", i), address))
		f.site.Decide(made.ID, "approve", "")
	}
	for i := range 3 {
		alias := fmt.Sprintf("vic+%d@mail.example", i)
		publish(i, alias)
		f.guestMail(alias)
	}

	publish(3, "vic@mail.example")
	publish(4, gilsEmail)
	f.guestMail(gilsEmail)
}

func TestUnconfirmedGuestEmailExpires(t *testing.T) {
	t.Parallel()
	f := newBlogWithEmail(t)
	s := f.site
	confirmed := f.subscribedGuest()
	waiting := f.send(f.guest("Wanda"), onLisbon("I am still waiting.", "waiting@mail.example"))
	late := f.send(f.guest("Lea"), onLisbon("Where did you stay?", "lea@mail.example"))

	f.passDays(179)
	f.owner.Get(f.ticketPath(late)).Want(200, "They get no email if the comment still waits after")
	s.Decide(late.ID, "approve", "")
	link := emailedPath(f.guestMail("lea@mail.example"), "/verify")

	f.passDays(2)
	assert.Equal(t, "the address of a comment that still waits", storedGuestEmail(s, waiting.Author.ID).Address, "")
	f.owner.Get(f.ticketPath(waiting)).Want(200, "This guest will get no email about replies.")
	s.Get("", link).Want(200)

	s.Advance(6 * day)
	s.Get("", link).Want(400, "no longer valid")
	assert.Equal(t, "the confirmed address", storedGuestEmail(s, confirmed.Author.ID).Address, gilsEmail)
}

func TestGuestEmailIsNoAccount(t *testing.T) {
	t.Parallel()
	f := newBlogWithEmail(t)
	s := f.site
	question := f.subscribedGuest()
	s.Get(s.Operator.Token(), "/api/users").Want(200, "Gil").Lacks(gilsEmail)
	s.Get(s.Operator.Token(), "/people/"+question.Author.ID.String()).Want(200, "Gil").Lacks(gilsEmail, "guest.invalid")
	f.publicTopic(question).Want(200).Lacks(gilsEmail)

	member := s.MemberWithEmail("Gilbert", gilsEmail)
	assert.Equal(t, "signing up takes over the guest", member.ID == question.Author.ID, false)
	f.trySend(widgetTokenOf(f.owner), onLisbon("Hello.", gilsEmail)).Want(400, "Only guests")
	f.trySend(f.guest("Ida"), onLisbon("Hello.", "ida.example")).Want(400, `"field":"email"`)
}

func TestGuestEmailIsExportedAndErased(t *testing.T) {
	t.Parallel()
	f := newBlogWithEmail(t)
	s := f.site
	question := f.subscribedGuest()
	f.send(f.guest("Wanda"), onLisbon("I am still waiting.", "waiting@mail.example"))

	s.Get(s.Operator.Token(), "/api/export?emails=false").Want(200).Lacks(gilsEmail)
	export := s.Get(s.Operator.Token(), "/api/export?emails=true").Want(200, gilsEmail).Lacks("waiting@")
	other := testserver.Start(t)
	for line := range strings.Lines(export.Body) {
		if strings.Contains(line, gilsEmail) {
			other.Do(other.Operator.Token(), "POST", "/api/import/records", `{"records":[`+line+`]}`).Want(200)
		}
	}
	other.Get(other.Operator.Token(), "/api/export?emails=true").Want(200, `"replyEmail":"`+gilsEmail)

	s.Get(s.Moderator("Mo").Token(), "/api/users?q="+gilsEmail).Want(200).Lacks(question.Author.ID.String())
	s.Get(s.Operator.Token(), "/api/users?q="+gilsEmail).Want(200, question.Author.ID.String())
	s.Do(s.Operator.Token(), "DELETE", "/api/users/"+question.Author.ID.String(), "").WantSuccess()
	s.WantNotInBackup(gilsEmail)
}

func TestNoGuestEmailWithoutMailServer(t *testing.T) {
	t.Parallel()
	f := newOnlySiteFixture(testserver.Start(t))
	assert.Equal(t, "the form asks for an address", f.read("").AskEmail, false)
	f.send(f.guest("Gil"), onLisbon("How much was it?", gilsEmail))
	f.site.WantNotInBackup(gilsEmail)
}

func TestHeldCommentsDoNotDelayAnUrgentEmail(t *testing.T) {
	t.Parallel()
	f := newBlogWithEmail(t)
	for i := range 20 {
		f.write(f.guest("Gil"), fmt.Sprintf("Day %d?", i))
		f.site.SMTP.Next()
	}

	last := f.send(f.guest("Lea"), onLisbon("Where did you stay?", ""))
	escalate := "/api/tickets/" + f.site.TicketAbout(last.ID).ID.String() + "/escalate"
	f.site.Do(f.site.Moderator("Mo").Token(), "POST", escalate, `{"text":"Please look at this."}`).Want(200)

	email := f.site.SMTP.Next()
	for email.To != testserver.OperatorEmail {
		email = f.site.SMTP.Next()
	}
	assert.Contains(t, "the owner's next email", email.Text, "A moderator escalated a ticket")
}

func TestGuestEmailGoesWithTheLastWaitingComment(t *testing.T) {
	t.Parallel()
	f := newBlogWithEmail(t)
	s := f.site
	gil := f.guest("Gil")
	first := f.send(gil, onLisbon("How much was it?", gilsEmail))
	second := f.send(gil, onLisbon("And how was the weather?", ""))
	sam := f.send(f.guest("Sam"), onLisbon("Nice post.", "sam@mail.example"))

	s.Decide(first.ID, "reject", "")
	s.Decide(sam.ID, "reject", "")
	s.Until("the rejected guest's address is deleted", func() bool {
		return storedGuestEmail(s, sam.Author.ID).Address == ""
	})
	assert.Equal(t, "the address while a comment waits", storedGuestEmail(s, first.Author.ID).Address, gilsEmail)

	f.visitor().Fetch(gil, "DELETE", commentPath(second), "").WantSuccess()
	s.Until("the address is deleted", func() bool { return storedGuestEmail(s, first.Author.ID).Address == "" })
}

func TestConfirmationSaysThatAReplyIsWaiting(t *testing.T) {
	t.Parallel()
	f := newBlogWithEmail(t)
	s := f.site
	gil := f.guest("Gilberta")
	question := f.send(gil, onLisbon("How much was it?", ""))
	s.Decide(question.ID, "approve", "")
	s.Reply(s.Owner(), question.PostID, question.ID, "About 600 euros.")

	f.send(gil, onLisbon("Thank you.", gilsEmail))
	request := f.guestMail(gilsEmail)
	assert.Contains(t, "the subject", request.Header.Get("Subject"), "You have a reply")
	assert.Contains(t, "the HTML", request.HTML, emailedPath(request, "/verify"), "Confirm your email address")
	assert.Lacks(t, "the request", request.Text+request.HTML, "Gilberta", "How much", "isbon", "euros", "src=")
}
