package forum_test

import (
	"strings"
	"testing"

	"ticketing/api"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/mailtest"
	"ticketing/test/testutil/testserver"
)

func (f *onlySiteFixture) unsubscribe(m mailtest.Mail) browser.Response {
	f.site.T.Helper()
	return f.site.Do("", "POST", emailedPath(m, "/unsubscribe"), "").Want(200, "You are unsubscribed")
}

func TestUnsubscribingEndsAllGuestsOfAMailboxOnOneSite(t *testing.T) {
	t.Parallel()
	f := newBlogWithEmail(t)
	s := f.site
	phone := f.subscribedGuest()
	laptop := f.subscribedGuest()
	alias := f.send(f.guest("Gil"), onLisbon("I am still waiting.", "Gil+blog@mail.example"))

	f.fill("/admin/embed", "/admin/embed", "site", "https://kitchen.example")
	kitchen := browser.New(t, s.URL, "https://kitchen.example", "kitchen-example")
	token, _ := kitchen.Tokens("guestName", "Gil")
	comment := api.NewEmbedComment{Text: "How long does it bake?", Email: gilsEmail}
	comment.URL = "https://kitchen.example/bread"
	elsewhere := kitchen.Fetch(token, "POST", "/api/embed/comments?space=kitchen-example", testserver.JSON(comment))
	other := must(s.Node.Services().Comments.Comment(s.Ctx, idOf(elsewhere.Want(201))))

	s.Reply(s.Owner(), phone.PostID, phone.ID, "About 600 euros.")
	f.unsubscribe(f.guestMail(gilsEmail)).Lacks("For one year")

	assert.Equal(t, "the first browser's address", storedGuestEmail(s, phone.Author.ID).Address, "")
	assert.Equal(t, "the second browser's address", storedGuestEmail(s, laptop.Author.ID).Address, "")
	assert.Equal(t, "the alias", storedGuestEmail(s, alias.Author.ID).Address, "")
	assert.Equal(t, "the address on the other site", storedGuestEmail(s, other.Author.ID).Address, gilsEmail)

	f.subscribedGuest() // the reader can change their mind
}

func TestDecliningStopsRequestsForAYear(t *testing.T) {
	t.Parallel()
	const stranger = "gretta@mail.example"
	f := newBlogWithEmail(t)
	s := f.site
	greta := f.guest("Greta")
	question := f.publish(greta, onLisbon("How much was it?", stranger))
	request := f.guestMail(stranger)
	f.send(greta, onLisbon("I mistyped my address.", "greta@mail.example"))
	f.confirm(f.guestMail("greta@mail.example"))

	s.Get("", emailedPath(request, "/unsubscribe")).Want(200, "Replies to your comments")
	f.unsubscribe(request).Want(200, "For one year")
	assert.Equal(t, "the corrected address", storedGuestEmail(s, question.Author.ID).Address, "greta@mail.example")
	s.WantNotInBackup(stranger)

	f.passDays(364)
	pest := f.guest("Pat")
	again := f.send(pest, onLisbon("Where did you stay?", "Gretta+x@mail.example"))
	f.owner.Get(f.ticketPath(again)).Want(200, "This guest will get no email about replies.")
	s.Decide(again.ID, "approve", "")
	s.Until("the address is deleted", func() bool { return storedGuestEmail(s, again.Author.ID).Address == "" })
	assert.Equal(t, "the form asks as it would after any request", f.read(pest).AskEmail, true)

	s.MemberWithEmail("Gretta", stranger)
	assert.Contains(t, "the next email", f.guestMail(stranger).Text, "Welcome")

	f.passDays(2)
	f.publish(f.guest("Pia"), onLisbon("Which month did you go?", stranger))
	assert.Contains(t, "the email after a year", f.guestMail(stranger).Text, "was published")
}

func TestRetriedOrRefusedCommentStoresNoAddress(t *testing.T) {
	t.Parallel()
	f := newBlogWithEmail(t)
	s := f.site
	gil := f.guest("Gil")
	send := func() browser.Response {
		return f.visitor().Do("POST", "/api/embed/comments?space="+gardenSlug,
			testserver.JSON(onLisbon("How much was it?", gilsEmail)), "Origin", gardenOrigin,
			"Authorization", "Bearer "+gil, "Content-Type", "application/json", "Idempotency-Key", "first-comment").Want(201)
	}
	id := idOf(send())
	s.Decide(id, "approve", "")
	request := f.guestMail(gilsEmail)
	f.confirm(request)
	f.unsubscribe(request).Lacks("For one year")

	assert.Equal(t, "the retry's comment", idOf(send()), id)
	s.AllowInvalidRequests("createEmbedComment")
	f.trySend(gil, onLisbon(strings.Repeat(" ", 3), gilsEmail)).Want(400)
	assert.Equal(t, "the address", storedGuestEmail(s, f.read(gil).Viewer.Author.ID).Address, "")
}

func TestGuestIsRememberedForAYear(t *testing.T) {
	t.Parallel()
	f := newBlogWithEmail(t)
	gil, refresh := f.visitor().Tokens("guestName", "Gil")
	first := f.publish(gil, onLisbon("How much was it?", ""))
	_, ownersRefresh := f.owner.Tokens("code", f.owner.Authorize("", ""))

	f.passDays(31)
	f.visitor().Exchange("refreshToken", ownersRefresh).Want(401)
	f.visitor().Tokens("refreshToken", refresh) // the reader leaves before the response arrives

	f.passDays(365)
	gil, refresh = f.visitor().Tokens("refreshToken", refresh)
	assert.Equal(t, "the guest", f.send(gil, onLisbon("I went there too.", "")).Author.ID, first.Author.ID)
	f.site.WantOpenTickets(f.site.Operator, 0)

	f.passDays(367)
	f.visitor().Exchange("refreshToken", refresh).Want(401)
}

func TestApprovedGuestLikesWithinALimit(t *testing.T) {
	t.Parallel()
	f := newOnlySiteFixture(testserver.Start(t, testserver.WithRateLimits()))
	gil := f.guest("Gil")
	own := f.send(gil, onLisbon("How much was it?", ""))
	like := commentPath(f.publish(f.guest("Lea"), onLisbon("Where did you stay?", ""))) + "/like"
	assert.Equal(t, "may like before an approval", f.read(gil).Viewer.CanLike, false)
	f.visitor().Fetch(gil, "PUT", like, "").Want(403, "approved one of yours")

	f.site.Decide(own.ID, "approve", "")
	assert.Equal(t, "may like after it", f.read(gil).Viewer.CanLike, true)
	f.visitor().Fetch(gil, "PUT", like, "").Want(200, `"likes":1`)
	f.visitor().Fetch(gil, "DELETE", like, "").Want(200, `"likes":0`)

	status := 200
	for i := 0; i < 30 && status == 200; i++ {
		status = f.visitor().Fetch(gil, "PUT", like, "").Status
	}
	assert.Equal(t, "the status past the limit", status, 429)
	f.send(gil, onLisbon("Likes do not use up my comments.", ""))
}
