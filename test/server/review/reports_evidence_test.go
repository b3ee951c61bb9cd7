package review_test

import (
	"fmt"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testimage"
	"ticketing/test/testutil/testserver"
)

func TestReportTakesTheItemOfACheck(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	images := testserver.ImagesJSON(testserver.FileJSON(testimage.PhotoFile(1)))
	item := `"id":"photo-1","kind":"post","format":"html","text":"<p>My <b>new</b> kayak</p>","language":"en",
		"createdAt":"2024-03-01T10:00:00Z","keep":false,"timeoutMs":9000,` + images + `,
		"author":{"id":"kim","name":"Kim","handle":"kimk","createdAt":"2020-01-02T03:04:05Z","roles":["member"],
			"established":true,"ip":"192.0.2.7","attributes":{"level":3}}`
	s.Do(s.Operator.Token(), "POST", "/api/spaces/chess/judge", "{"+item+"}").Want(200)

	s.Do(s.Operator.Token(), "POST", "/api/spaces/chess/reports",
		`{"reporter":{"id":"ada"},"reason":"Stolen.",`+item+"}").Want(201)
	s.Get(s.Operator.Token(), "/api/spaces/chess/items?author=kim&id=photo-1").Want(200, `"text":"My new kayak"`,
		`"handle":"kimk"`, `"level":"3"`, `"width":640`, `"createdAt":"2024-03-01T10:00:00Z"`)
}

func TestTitleWithoutText(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	s.Do(s.Operator.Token(), "POST", "/api/spaces/chess/judge", `{"id":"1","author":{"id":"kim"},"title":"Road bike"}`).
		Want(200, `"action":"allow"`)
	s.Do(s.Operator.Token(), "POST", "/api/spaces/chess/judge", `{"id":"1","author":{"id":"kim"}}`).
		Want(400, `"field":"text"`)

	s.Do(s.Operator.Token(), "POST", "/api/spaces/chess/judge",
		`{"id":"2","author":{"id":"2"},"keep":true,"title":"`+testserver.RudeText+`"}`).Want(200, `"action":"hold"`)
	ticket := s.TicketAboutExternal(domain.TicketHeld, "2").ID.String()
	s.Get(s.Operator.Token(), "/queue/"+ticket).Want(200, "pathetic")
	s.Do(s.Operator.Token(), "POST", "/api/tickets/"+ticket+"/decide", `{"outcome":"reject"}`).Want(200)
	s.Do(s.Operator.Token(), "POST", "/api/spaces/chess/appeals",
		`{"id":"2","author":{"id":"2"},"reason":"A film title."}`).Want(201)

	const report = `{"id":"3","author":{"id":"kim"},"reporter":{"id":"ada"},"reason":"Stolen.",`
	s.Do(s.Operator.Token(), "POST", "/api/spaces/chess/reports", report+`"title":"Blue tandem"}`).Want(201)
	s.Do(s.Operator.Token(), "POST", "/api/spaces/chess/reports", report+`"title":"Green tandem","revision":1}`).
		Want(201)
	s.Get(s.Operator.Token(), reviewPathOf(s.TicketAboutExternal(domain.TicketReport, "3"))).
		Want(200, "Blue tandem", "Green tandem")
}

const (
	school  = "Which school do your kids go to?"
	stop    = "Please <stop> asking."
	atThree = "See you at three then."
)

func message(id, author, text string) client.ContextMessage {
	return client.ContextMessage{ID: id, Author: client.Writer{ID: author}, Text: text}
}

// reportInContext reports the buyer's message m5.
func reportInContext(s *testserver.Site, app testserver.Integration, reporter string,
	context ...client.ContextMessage) domain.ID {
	item := client.JudgedText{
		ID:      "m5",
		Type:    "message",
		Text:    atThree,
		Author:  client.Writer{ID: "buyer"},
		Context: context,
	}
	return must(app.API.ReportItem(s.Ctx, app.Space,
		client.ItemReport{Judged: item, Reporter: client.ExternalPerson{ID: reporter}, Reason: "A threat."})).ID
}

func contextTexts(s *testserver.Site, app testserver.Integration, ticket domain.ID) (texts []string) {
	for _, m := range must(app.API.Ticket(s.Ctx, ticket)).Context {
		texts = append(texts, m.Text)
	}
	return texts
}

func TestStoryReportCarriesItsConversation(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"), testserver.WithShards(2))
	app := s.Integration("chess")
	hook := must(app.API.CreateWebhook(s.Ctx, client.NewWebhook{})).ID
	ticket := reportInContext(s, app, "seller", message("m2", "buyer", school), message("m4", "seller", stop),
		message("m5", "buyer", atThree))
	reportInContext(s, app, "friend", message("m1", "other", "Hello, llamas."), message("m3", "other", "Why alpacas?"),
		message("m4", "seller", "Forged."), message("m6", "other", "Goodbye."))

	assert.Equal(t, "the merged context", contextTexts(s, app, ticket),
		[]string{school, "Hello, llamas.", "Why alpacas?", stop, "Goodbye."})
	all := must(app.API.Ticket(s.Ctx, ticket)).Context
	assert.Equal(t, "by the author", []bool{all[0].ByAuthor, all[3].ByAuthor}, []bool{true, false})
	assert.Equal(t, "by a reporter", []bool{all[0].ByReporter, all[3].ByReporter, all[4].ByReporter},
		[]bool{false, true, false})

	for _, path := range []string{"/queue/", "/queue/bulk?outcome=approve&id="} {
		page := s.Get(s.Operator.Token(), path+ticket.String()).
			Want(200, school, "&lt;stop&gt;", "author of this item", ">reporter<").Body
		assert.Equal(t, "the context is above the item",
			strings.Index(page, school) < strings.LastIndex(page, atThree), true)
	}

	// The list has no context, so it offers no decision.
	s.Get(s.Operator.Token(), "/queue").Want(200).Lacks(ticket.String() + "/decide")

	appeal := app.Decide(ticket, "buyer", "m5", "reject", "reject").Appeal
	for _, path := range []string{appeal[strings.Index(appeal, "/appeals/"):], "/api/tickets",
		"/api/spaces/chess/authors?id=buyer", "/api/spaces/chess/authors?id=seller",
		"/api/spaces/chess/items?author=buyer&id=m5", "/api/webhooks/" + hook.String() + "/events"} {
		s.Get(s.Operator.Token(), path).Want(200).Lacks("llamas")
	}

	s.WantInBackup(stop, "alpacas")
	app.Erase("authors?id=seller")
	app.Erase("items?author=other&id=m3")
	assert.Equal(t, "the remaining context", contextTexts(s, app, ticket),
		[]string{school, "Hello, llamas.", "Goodbye."})
	s.WantNotInBackup(stop, "alpacas", "Forged")

	app.Erase("items?author=buyer&id=m5")
	s.WantNotInBackup(school, "llamas")
}

func TestCheckStoresContextOnlyWithATicket(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	app := s.Integration("chess")
	s.SetRules("chess", testserver.WordRule("gambit", "hold"), testserver.WordRule("patzer", "reject"),
		testserver.WordRule("castle", "review"))
	check := func(id, text string, keep bool) string {
		return must(app.API.Judge(s.Ctx, app.Space, client.JudgedText{
			ID:      id,
			Text:    text,
			Keep:    keep,
			Author:  client.Writer{ID: id},
			Context: []client.ContextMessage{message("c", "ada", "You patzer, before "+id)},
		})).Action
	}

	assert.Equal(t, "verdicts",
		[]string{check("allowed", kayaks, true), check("stateless", "A gambit", false),
			check("rejected", "A patzer", true), check("held", "A gambit", true), check("queued", "A castle", true)},
		[]string{"allow", "hold", "reject", "hold", "flag"})
	s.WantNotInBackup("before allowed", "before stateless", "before rejected")
	s.Get(s.Operator.Token(), reviewPathOf(s.TicketAboutExternal(domain.TicketHeld, "held"))).
		Want(200, "before held")
	s.Get(s.Operator.Token(), reviewPathOf(s.TicketAboutExternal(domain.TicketReport, "queued"))).
		Want(200, "before queued")

	app.Erase("authors?id=queued")
	s.WantNotInBackup("before queued")
	app.Erase("authors?id=ada")
	s.WantNotInBackup("before held")
}

func TestExcessContextIsShortened(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	app := s.Integration("chess")
	var context []client.ContextMessage
	for i := range 200 { // above the limit for the text of a request
		context = append(context, message(fmt.Sprint(i), "seller", strings.Repeat("é", 2_000)))
	}
	context[180].Text = school

	all := must(app.API.Ticket(s.Ctx, reportInContext(s, app, "seller", context...))).Context
	size := 0
	for _, m := range all {
		size += len(m.Text)
		assert.Equal(t, "message "+m.ID+" is truncated", m.Truncated, m.Text != school)
	}

	assert.Equal(t, "messages", len(all), 20)
	assert.Equal(t, "the first message", all[0].Text, school)
	assert.Equal(t, "the last message", all[19].ID, "199")

	assert.Equal(t, "the size is near the limit",
		size <= domain.MaxContextBytes && size > domain.MaxContextBytes-50, true)
}

func TestContextOfStoredItemsAndNotices(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	app := s.Integration("chess")
	app.Store("kim", "1", kayaks)
	const notice = `{"id":"1","author":{"id":"kim"},"reason":"A scam.","format":"html",
		"context":[{"id":"0","author":{"id":"bo","name":"Bo","established":true},"text":"<p>Is it <i>yours</i>?</p>"}],
		"notice":{"category":"scams_and_fraud","name":"Bo","email":"bo@example.org","goodFaith":true}}`
	s.Do(s.Operator.Token(), "POST", "/api/spaces/chess/reports", notice).Want(201)
	s.Get(s.Operator.Token(), reviewPathOf(s.TicketAboutExternal(domain.TicketReport, "1"))).
		Want(200, "Is it yours?")
}

func TestReportBringsItsImages(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	must(s.Operator.ChangeSpace(s.Ctx, "chess", domain.SpaceChange{ImageUploads: new(true)}))
	report := func(id, fields string, status int, parts ...string) {
		t.Helper()
		s.Do(s.Operator.Token(), "POST", "/api/spaces/chess/reports",
			`{"id":"`+id+`","author":{"id":"kim"},"reporter":{"id":"ada"},"reason":"Odd.",`+fields+"}").
			Want(status, parts...)
	}

	item := func(id string, parts ...string) {
		t.Helper()
		s.Get(s.Operator.Token(), "/api/spaces/chess/items?author=kim&id="+id).Want(200, parts...)
	}

	for _, seed := range []uint64{1, 1, 2} { // only another picture is a new revision
		report("avatar", testserver.ImagesJSON(testserver.FileJSON(testimage.PhotoFile(seed))), 201)
	}
	item("avatar", `"revision":2`, `"stored":true`)
	report("broken", testserver.ImagesJSON(testserver.FileJSON([]byte("not an image"))), 400, `"field":"images.0.data"`)

	secret := testserver.ImagesJSON(testserver.FileJSON(testimage.PhotoFile(3)))
	s.BlockImage("chess", "secret", domain.HashListSettings{Restricted: true},
		s.Judge("chess", testserver.StatelessJSON(secret)).Images[0])
	report("listed", secret, 201)
	item("listed", `"action":"reject"`, `"restricted":true`)
}

func TestReportLeavesTheRevisionsOfACheckedEvent(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	const event = `"id":"1","type":"payout","author":{"id":"kim"},"keep":true`
	s.Do(s.Operator.Token(), "POST", "/api/spaces/chess/judge", "{"+event+"}").Want(200)
	s.Do(s.Operator.Token(), "POST", "/api/spaces/chess/reports",
		`{"reporter":{"id":"ada"},"reason":"Odd.","attributes":{"sum":9},`+event+"}").Want(201, `"revision":1`)
}

func TestParentInTheContextIsErasedWithItsAuthor(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	app := s.Integration("chess")
	const item = `{"id":"m5","author":{"id":"buyer"},"text":"Soon.",
		"parent":{"id":"m4","text":"Leave my llamas alone."},
		"context":[{"id":"m4","author":{"id":"seller"},"text":"Leave my llamas alone."}],`
	s.Do(s.Operator.Token(), "POST", "/api/spaces/chess/judge", item+`"keep":true}`).Want(200)
	s.Do(s.Operator.Token(), "POST", "/api/spaces/chess/reports",
		item+`"reporter":{"id":"friend"},"reason":"A threat."}`).Want(201)
	page := reviewPathOf(s.TicketAboutExternal(domain.TicketReport, "m5"))
	s.Get(s.Operator.Token(), page).Want(200, "llamas", "The item to decide")

	app.Erase("authors?id=seller")
	for _, path := range []string{page, "/api/tickets", "/api/spaces/chess/items?author=buyer&id=m5"} {
		s.Get(s.Operator.Token(), path).Want(200).Lacks("llamas")
	}
}

func TestErasedMessagesStayOutOfTheContext(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	app := s.Integration("chess")
	context := []client.ContextMessage{message("m1", "other", "Why alpacas?"), message("m4", "seller", stop)}
	ticket := reportInContext(s, app, "ada", context...)
	app.Erase("authors?id=seller")
	app.Erase("items?author=other&id=m1")

	context = append(context, message("m0", "seller", "Hello, llamas."), message("m6", "other", "Goodbye."))
	reportInContext(s, app, "bob", context...)
	assert.Equal(t, "after another report", contextTexts(s, app, ticket), []string{"Goodbye."})

	must(s.Operator.Decide(s.Ctx, ticket, "*", "answered", ""))
	next := reportInContext(s, app, "cyd", context...)
	assert.Equal(t, "a new ticket", next != ticket, true)
	assert.Equal(t, "its context", contextTexts(s, app, next), []string{"Goodbye."})
	s.WantNotInBackup(stop, "alpacas", "llamas")
}

func TestAppealShowsTheContextOfTheDecision(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	app := s.Integration("chess")
	report := reportInContext(s, app, "ada", message("m2", "buyer", school), message("m3", "other", "Why alpacas?"))
	s.Get(s.Operator.Token(), "/tickets/"+report.String()).Want(200, atThree).Lacks("View in topic", `href=""`)
	link := app.Decide(report, "buyer", "m5", "reject", "reject").Appeal

	s.Do(s.Operator.Token(), "POST", "/api/spaces/chess/appeals",
		`{"id":"m5","author":{"id":"buyer"},"reason":"We had agreed to meet."}`).Want(201)
	appeal := s.TicketAboutExternal(domain.TicketAppeal, "m5").ID
	assert.Equal(t, "the context", contextTexts(s, app, appeal), []string{school, "Why alpacas?"})
	s.Get(s.Operator.Token(), "/queue/"+appeal.String()).Want(200, school)
	for _, path := range []string{link[strings.Index(link, "/appeals/"):], "/api/spaces/chess/authors?id=buyer"} {
		s.Get(s.Operator.Token(), path).Want(200).Lacks("alpacas")
	}

	app.Erase("authors?id=other")
	assert.Equal(t, "after an erasure", contextTexts(s, app, appeal), []string{school})
}
