package spaces_test

import (
	"fmt"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/config"
	"ticketing/domain"
)

func TestReportTakesTheItemOfACheck(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	item := `"id":"photo-1","kind":"post","format":"html","text":"<p>My <b>new</b> kayak</p>","language":"en",
		"createdAt":"2024-03-01T10:00:00Z","keep":false,"timeoutMs":9000,` + withImages(asFile(photoFile(1))) + `,
		"author":{"id":"kim","name":"Kim","handle":"kimk","createdAt":"2020-01-02T03:04:05Z","roles":["member"],
			"established":true,"ip":"192.0.2.7","attributes":{"level":3}}`
	s.staffSees("POST", "/api/spaces/chess/judge", "{"+item+"}", 200)

	s.staffSees("POST", "/api/spaces/chess/reports", `{"reporter":{"id":"ada"},"reason":"Stolen.",`+item+"}", 201)
	s.staffSees("GET", "/api/spaces/chess/items?author=kim&id=photo-1", "", 200, `"text":"My new kayak"`,
		`"handle":"kimk"`, `"level":"3"`, `"width":640`, `"createdAt":"2024-03-01T10:00:00Z"`)
}

func TestTitleWithoutText(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.staffSees("POST", "/api/spaces/chess/judge", `{"id":"1","author":{"id":"kim"},"title":"Road bike"}`, 200,
		`"action":"allow"`)
	s.staffSees("POST", "/api/spaces/chess/judge", `{"id":"1","author":{"id":"kim"}}`, 400, `"field":"text"`)

	s.staffSees("POST", "/api/spaces/chess/judge", `{"id":"2","author":{"id":"2"},"keep":true,"title":"`+rude+`"}`, 200,
		`"action":"hold"`)
	ticket := s.heldTicketOf("2")
	s.staffSees("GET", "/queue/"+ticket, "", 200, "pathetic")
	s.staffSees("POST", "/api/tickets/"+ticket+"/decide", `{"outcome":"reject"}`, 200)
	s.staffSees("POST", "/api/spaces/chess/appeals", `{"id":"2","author":{"id":"2"},"reason":"A film title."}`, 201)

	const report = `{"id":"3","author":{"id":"kim"},"reporter":{"id":"ada"},"reason":"Stolen.",`
	s.staffSees("POST", "/api/spaces/chess/reports", report+`"title":"Blue tandem"}`, 201)
	s.staffSees("POST", "/api/spaces/chess/reports", report+`"title":"Green tandem","revision":1}`, 201)
	s.staffSees("GET", "/queue/"+s.reportTicketOf("3"), "", 200, "Blue tandem", "Green tandem")
}

func (s *site) reportTicketOf(id string) string {
	return s.ticket(func(t client.Ticket) bool {
		return t.Kind == domain.TicketReport && t.Outside != nil && t.Outside.ID == id
	}).ID.String()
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
func (g game) reportInContext(reporter string, context ...client.ContextMessage) domain.ID {
	item := client.JudgedText{ID: "m5", Type: "message", Text: atThree, Author: client.Writer{ID: "buyer"},
		Context: context}
	return must(g.api.ReportItem(g.ctx, g.space,
		client.ItemReport{Judged: item, Reporter: client.ExternalPerson{ID: reporter}, Reason: "A threat."})).ID
}

func (g game) contextTexts(ticket domain.ID) (texts []string) {
	for _, m := range must(g.api.Ticket(g.ctx, ticket)).Context {
		texts = append(texts, m.Text)
	}
	return texts
}

func TestStoryReportCarriesItsConversation(t *testing.T) {
	t.Parallel()
	g := newSite(t, func(c *config.Config) { c.Shards = 2 }).game("chess")
	hook := must(g.api.CreateWebhook(g.ctx, client.NewWebhook{})).ID
	ticket := g.reportInContext("seller", message("m2", "buyer", school), message("m4", "seller", stop),
		message("m5", "buyer", atThree))
	g.reportInContext("friend", message("m1", "other", "Hello, llamas."), message("m3", "other", "Why alpacas?"),
		message("m4", "seller", "Forged."), message("m6", "other", "Goodbye."))

	g.equal("the merged context", g.contextTexts(ticket),
		[]string{school, "Hello, llamas.", "Why alpacas?", stop, "Goodbye."})
	all := must(g.api.Ticket(g.ctx, ticket)).Context
	g.equal("marks", []bool{all[0].ByAuthor, all[0].ByReporter, all[3].ByAuthor, all[3].ByReporter, all[4].ByReporter},
		"[true false false true false]")
	for _, path := range []string{"/queue/", "/queue/bulk?outcome=approve&id="} {
		page := g.staffSees("GET", path+ticket.String(), "", 200, school, "&lt;stop&gt;", "author of this item", ">reporter<")
		g.equal("the context is above the item", strings.Index(page, school) < strings.LastIndex(page, atThree), true)
	}
	g.equal("the list offers a decision without the context",
		strings.Contains(g.staffSees("GET", "/queue", "", 200), ticket.String()+"/decide"), false)

	appeal := g.decide(ticket, "buyer", "m5", "reject", "reject").Appeal
	for _, path := range []string{appeal[strings.Index(appeal, "/appeals/"):], "/api/tickets",
		"/api/spaces/chess/authors?id=buyer", "/api/spaces/chess/authors?id=seller",
		"/api/spaces/chess/items?author=buyer&id=m5", "/api/webhooks/" + hook.String() + "/events"} {
		g.equal(path+" has the context", strings.Contains(g.staffSees("GET", path, "", 200), "llamas"), false)
	}

	g.inBackup(true, stop, "alpacas")
	g.until("the other participant is erased", func() bool { return g.erased("authors?id=seller") })
	g.until("a message is deleted", func() bool { return g.erased("items?author=other&id=m3") })
	g.equal("the remaining context", g.contextTexts(ticket), []string{school, "Hello, llamas.", "Goodbye."})
	g.inBackup(false, stop, "alpacas", "Forged")

	g.until("the reported item is deleted", func() bool { return g.erased("items?author=buyer&id=m5") })
	g.inBackup(false, school, "llamas")
}

func TestCheckStoresContextOnlyWithATicket(t *testing.T) {
	t.Parallel()
	g := newSite(t).game("chess")
	g.conditions("chess", onWord("gambit", "hold"), onWord("patzer", "reject"), onWord("castle", "review"))
	check := func(id, text string, keep bool) string {
		return must(g.api.Judge(g.ctx, g.space, client.JudgedText{ID: id, Text: text, Keep: keep,
			Author:  client.Writer{ID: id},
			Context: []client.ContextMessage{message("c", "ada", "You patzer, before "+id)}})).Action
	}

	g.equal("verdicts", []string{check("allowed", kayaks, true), check("stateless", "A gambit", false),
		check("rejected", "A patzer", true), check("held", "A gambit", true), check("queued", "A castle", true)},
		"[allow hold reject hold flag]")
	g.inBackup(false, "before allowed", "before stateless", "before rejected")
	g.staffSees("GET", "/queue/"+g.heldTicketOf("held"), "", 200, "before held")
	g.staffSees("GET", "/queue/"+g.reportTicketOf("queued"), "", 200, "before queued")

	g.until("the item's author is erased", func() bool { return g.erased("authors?id=queued") })
	g.inBackup(false, "before queued")
	g.until("the context's author is erased", func() bool { return g.erased("authors?id=ada") })
	g.inBackup(false, "before held")
}

func TestExcessContextIsShortened(t *testing.T) {
	t.Parallel()
	g := newSite(t).game("chess")
	var context []client.ContextMessage
	for i := range 200 { // above the limit for the text of a request
		context = append(context, message(fmt.Sprint(i), "seller", strings.Repeat("é", 2_000)))
	}
	context[180].Text = school

	all := must(g.api.Ticket(g.ctx, g.reportInContext("seller", context...))).Context
	size := 0
	for _, m := range all {
		size += len(m.Text)
		g.equal("message "+m.ID+" is truncated", m.Truncated, m.Text != school)
	}
	g.equal("the messages", []any{len(all), all[0].Text, all[19].ID}, []any{20, school, 199})
	g.equal("the size is near the limit", size <= domain.MaxContextBytes && size > domain.MaxContextBytes-50, true)
}

func TestContextOfStoredItemsAndNotices(t *testing.T) {
	t.Parallel()
	g := newSite(t).game("chess")
	g.say("kim", "1", kayaks)
	g.staffSees("POST", "/api/spaces/chess/reports", `{"id":"1","author":{"id":"kim"},"reason":"A scam.","format":"html",
		"context":[{"id":"0","author":{"id":"bo","name":"Bo","established":true},"text":"<p>Is it <i>yours</i>?</p>"}],
		"notice":{"category":"scams_and_fraud","name":"Bo","email":"bo@example.org","goodFaith":true}}`, 201)
	g.staffSees("GET", "/queue/"+g.reportTicketOf("1"), "", 200, "Is it yours?")
}

func TestReportBringsItsImages(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	must(s.Operator.ChangeSpace(s.ctx, "chess", domain.SpaceChange{ImageUploads: new(true)}))
	report := func(id, fields string, status int, parts ...string) {
		s.t.Helper()
		s.staffSees("POST", "/api/spaces/chess/reports",
			`{"id":"`+id+`","author":{"id":"kim"},"reporter":{"id":"ada"},"reason":"Odd.",`+fields+"}", status, parts...)
	}
	item := func(id string, parts ...string) {
		s.t.Helper()
		s.staffSees("GET", "/api/spaces/chess/items?author=kim&id="+id, "", 200, parts...)
	}

	for _, seed := range []uint64{1, 1, 2} { // only another picture is a new revision
		report("avatar", withImages(asFile(photoFile(seed))), 201)
	}
	item("avatar", `"revision":2`, `"stored":true`)
	report("broken", withImages(asFile([]byte("not an image"))), 400, `"field":"images.0.data"`)

	secret := withImages(asFile(photoFile(3)))
	s.listHashes("secret", domain.HashListSettings{Restricted: true}, s.judge("judge", stateless(secret)).Images[0])
	report("listed", secret, 201)
	item("listed", `"action":"reject"`, `"restricted":true`)
}

func TestReportLeavesTheRevisionsOfACheckedEvent(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	const event = `"id":"1","type":"payout","author":{"id":"kim"},"keep":true`
	s.staffSees("POST", "/api/spaces/chess/judge", "{"+event+"}", 200)
	s.staffSees("POST", "/api/spaces/chess/reports",
		`{"reporter":{"id":"ada"},"reason":"Odd.","attributes":{"sum":9},`+event+"}", 201, `"revision":1`)
}

func TestParentInTheContextIsErasedWithItsAuthor(t *testing.T) {
	t.Parallel()
	g := newSite(t).game("chess")
	const item = `{"id":"m5","author":{"id":"buyer"},"text":"Soon.","parent":{"id":"m4","text":"Leave my llamas alone."},
		"context":[{"id":"m4","author":{"id":"seller"},"text":"Leave my llamas alone."}],`
	g.staffSees("POST", "/api/spaces/chess/judge", item+`"keep":true}`, 200)
	g.staffSees("POST", "/api/spaces/chess/reports", item+`"reporter":{"id":"friend"},"reason":"A threat."}`, 201)
	page := "/queue/" + g.reportTicketOf("m5")
	g.staffSees("GET", page, "", 200, "llamas", "The item to decide")

	g.until("the parent's author is erased", func() bool { return g.erased("authors?id=seller") })
	for _, path := range []string{page, "/api/tickets", "/api/spaces/chess/items?author=buyer&id=m5"} {
		g.equal(path+" has their words", strings.Contains(g.staffSees("GET", path, "", 200), "llamas"), false)
	}
}
