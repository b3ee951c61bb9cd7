package spaces_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
)

const cheapListing = `{"name":"Cheap listing","action":"hold","when":{"all":[
	{"field":"type","op":"equals","value":"listing"},{"field":"attributes.price","op":"lt","value":50}]}}`

// onType is a rule that is named after the type on which it acts.
func onType(name, action string) string {
	return fmt.Sprintf(`{"name":%q,"action":%q,"when":{"field":"type","op":"equals","value":%[1]q}}`, name, action)
}

func listing(id string, price int) client.JudgedText {
	return client.JudgedText{ID: id, Type: "listing", Title: "Road bike", Keep: true,
		Attributes: map[string]any{"price": price, "color": "<b>vermilion</b>"},
		Author:     client.Writer{ID: "kim", Attributes: map[string]any{"town": "Timbuktu"}}}
}

// event sends a stored event by a new account.
func (g game) event(author, id, name string) client.Verdict {
	return must(g.api.Judge(g.ctx, g.space, client.JudgedText{ID: id, Type: name, Keep: true,
		Author: client.Writer{ID: author, CreatedAt: time.Now()}}))
}

func (g game) counts(author string) domain.Counts {
	return must(g.api.ExternalAuthor(g.ctx, g.space, author, client.Page{})).Counts
}

func TestStoryTypesAndAttributes(t *testing.T) {
	t.Parallel()
	g := newSite(t).game("chess")
	g.conditions("chess", cheapListing)
	hook := must(g.api.CreateWebhook(g.ctx, client.NewWebhook{})).ID

	verdicts := must(g.api.JudgeMany(g.ctx, g.space, []client.JudgedText{listing("cheap", 40), listing("fair", 400)}))
	g.equal("verdicts", []string{verdicts[0].Action, verdicts[1].Action}, "[hold allow]")
	g.replays(verdicts[0].Decision)
	g.say("ada", "line", rude)

	item := must(g.api.ExternalAuthor(g.ctx, g.space, "kim", client.Page{})).Items[0]
	g.equal("the exported item", []any{item.Type, item.Attributes["color"]}, "[listing <b>vermilion</b>]")

	listed := must(g.api.Tickets(g.ctx, client.TicketFilter{Type: "listing"}, client.Page{})).Items
	g.equal("filtered tickets", len(listed), 1)
	ticket := listed[0].ID
	outside := must(g.api.Ticket(g.ctx, ticket)).Outside
	g.equal("the ticket", []any{outside.Type, outside.Attributes["price"], outside.Author.Attributes["town"]},
		"[listing 40 Timbuktu]")
	for _, path := range []string{"/queue/", "/queue/bulk?outcome=approve&id="} {
		g.staffSees("GET", path+ticket.String(), "", 200, ">listing<", "&lt;b&gt;vermilion", "Timbuktu")
	}
	g.equal("the filtered queue has the other ticket",
		strings.Contains(g.staffSees("GET", "/queue?type=listing", "", 200, "Road bike"), "pathetic"), false)
	g.staffSees("GET", "/api/tickets?type=a+b", "", 400, `"field":"type"`)
	g.staffSees("POST", "/api/investigations/search?space=chess",
		`{"when":{"field":"attributes.price","op":"gt","value":100}}`, 200, `"id":"fair"`, `"type":"listing"`)

	g.decide(ticket, "kim", "cheap", "approve", "allow")
	var events []string
	for _, e := range must(g.api.WebhookEvents(g.ctx, hook, 0, client.Page{})).Items {
		events = append(events, e.Event.Type+" "+e.Event.Subject+" "+e.Event.Data.Item.Type)
	}
	g.equal("events", slices.Sorted(slices.Values(events)), []string{"item.decided cheap listing",
		"item.decided fair listing", "item.held cheap listing", "item.held line "})

	g.inBackup(true, "vermilion")
	g.until("the author is erased", func() bool { return g.erased("authors?id=kim") })
	g.inBackup(false, "vermilion")
}

func TestInvalidTypesAndAttributes(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.revise("stored", 1, kayaks)
	var many []string
	for i := range domain.MaxAttributes + 1 {
		many = append(many, fmt.Sprintf(`"a%d":1`, i))
	}

	for fields, field := range map[string]string{
		`"type":"two words"`:                       "type",
		`"type":"` + strings.Repeat("a", 41) + `"`: "type",
		`"type":7`:                     "type",
		`"attributes":[1]`:             "attributes",
		`"attributes":{"two words":1}`: "attributes",
		`"attributes":{` + strings.Join(many, ",") + `}`:            "attributes",
		`"attributes":{"price":{"eur":4}}`:                          "attributes.price",
		`"attributes":{"color":"` + strings.Repeat("a", 201) + `"}`: "attributes.color",
		`"context":"Hello."`:                                        "context",
		`"context":[{"author":{"id":"ada"}}]`:                       "context.0.id",
		`"context":[{"id":"1","text":"Hello."}]`:                    "context.0.author.id",
		`"context":[{"id":"1","author":{"id":"ada"},"text":7}]`:     "context.0.text",
	} {
		item := `"id":"stored","author":{"id":"stored"},"text":"Hello.",` + fields
		s.staffSees("POST", "/api/spaces/chess/judge", "{"+item+"}", 400, `"field":"`+field+`"`)
		s.staffSees("POST", "/api/spaces/chess/judge/batch", `{"items":[{`+item+"}]}", 400, `"field":"items.0.`+field+`"`)
		s.staffSees("POST", "/api/spaces/chess/reports", `{"reporter":{"id":"ada"},"reason":"Odd.",`+item+"}", 400,
			`"field":"`+field+`"`)
	}
	s.staffSees("POST", "/api/spaces/chess/judge", stateless(`"attributes":{"price":4}`), 400, `"field":"text"`)
}

func TestStoredItemKeepsItsType(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	const reporter = `"reporter":{"id":"ada"},"reason":"Odd.",`
	for _, step := range []struct {
		route, fields string
		status        int
		says          string
	}{
		{"judge", `"revision":1`, 200, ""},
		{"judge", `"revision":1,"type":"listing"`, 422, "other content"},
		{"judge", `"revision":2,"type":"listing","attributes":{"a":1,"b":2}`, 200, ""},
		{"judge", `"revision":2,"type":"listing","attributes":{"b":2,"a":1},"context":[{"id":"1","author":{"id":"a"}}]`,
			200, ""},
		{"judge", `"revision":2,"type":"listing","attributes":{"a":1,"b":3}`, 422, "other content"},
		{"judge", `"revision":2,"type":"listing"`, 422, "other content"},
		{"judge", `"revision":2,"type":"review","attributes":{"a":1,"b":2}`, 422, "another type"},
		{"judge", `"revision":3,"type":"review"`, 422, "another type"},
		{"judge", `"revision":3`, 422, "another type"},
		{"judge", `"revision":1`, 200, `"superseded":true`},
		{"reports", reporter + `"type":"review"`, 422, "another type"},
		{"reports", reporter + `"revision":3,"type":"review"`, 422, "another type"},
		{"reports", reporter + `"revision":3`, 201, ""},
	} {
		s.staffSees("POST", "/api/spaces/chess/"+step.route,
			`{"id":"7","author":{"id":"kim"},"text":"Hardly used.","keep":true,`+step.fields+"}", step.status, step.says)
	}
	s.staffSees("GET", "/api/spaces/chess/items?author=kim&id=7", "", 200, `"revision":3`, `"type":"listing"`)
}

func TestEventsEarnNoStanding(t *testing.T) {
	t.Parallel()
	g := newSite(t).game("chess")
	reviewer := g.as(g.Operator.Token(), "chess")
	must(reviewer.SetQualityRates(g.ctx, sampleEverything))
	g.conditions("chess", onType("payout", "hold"), onType("follow", "premoderate"), `{"name":"Reported","action":"hold",
		"when":{"all":[{"field":"type","op":"equals","value":"login"},{"field":"reports","op":"gte","value":1}]}}`)

	for i := range 30 { // more than the spam rule allows in a minute, and than a raid has
		g.equal("an event", g.event("kim", fmt.Sprint(i), "login").Action, "allow")
		g.equal("another author's event", g.event(fmt.Sprint("new-", i), "1", "login").Action, "allow")
		g.staffSees("POST", "/api/spaces/chess/judge", `{"id":"x","type":"login","author":{"id":"kim"}}`, 200, "allow")
	}

	g.staffSees("POST", "/api/spaces/chess/judge", `{"id":"y","type":"login","text":" ","author":{"id":"kim"}}`, 200)
	g.equal("a held event", g.event("kim", "payout", "payout").Action, "hold")
	g.decide(must(domain.ParseID(g.heldTicketOf("payout"))), "kim", "payout", "reject", "reject")
	g.equal("an event like a rejected one", g.event("kim", "again", "login").Action, "allow")
	g.equal("a pre-moderated event", g.event("kim", "follow", "follow").Action, "hold")
	g.decide(must(domain.ParseID(g.heldTicketOf("follow"))), "kim", "follow", "approve", "allow")
	must(g.report("kim", "0", "ada", "Not their account.", ""))
	g.equal("a reported event", must(g.api.ExternalItem(g.ctx, g.space, "kim", "0")).Action, "hold")
	g.equal("counts", g.counts("kim"), domain.Counts{Reports: 1})

	g.equal("a text after the events", g.say("kim", "line", kayaks).Action, "allow")
	g.equal("approved items", g.counts("kim").Approved, 1)
	g.samplesAre(reviewer, kayaks)
	g.staffSees("GET", "/api/tuning?space=chess&budget=5", "", 200)
}

func TestEventIsReviewedLikeContent(t *testing.T) {
	t.Parallel()
	g := newSite(t).game("chess")
	g.conditions("chess", onType("payout", "hold"))
	held := must(g.api.Judge(g.ctx, g.space, client.JudgedText{ID: "1", Type: "payout", Keep: true,
		Attributes: map[string]any{"iban": "XX00 1234"}, Author: client.Writer{ID: "kim"}}))
	g.replays(held.Decision)
	g.replays(g.event("kim", "2", "login").Decision)

	ticket := g.heldTicketOf("1")
	g.staffSees("GET", "/queue", "", 200, ">payout<")
	g.staffSees("GET", "/queue/"+ticket, "", 200, "XX00 1234", `name="revision" value="1"`)
	g.staffSees("GET", "/api/decisions/"+held.Decision.String()+"/explanation", "", 200)
	g.staffSees("GET", "/moderation/investigate?space=chess", "", 200, ">payout<", ">login<")
	g.staffSees("POST", "/queue/"+ticket+"/decide", "outcome=reject&revision=1", 303)

	appeal := must(g.api.ExternalItem(g.ctx, g.space, "kim", "1")).Appeal
	g.staffSees("GET", appeal[strings.Index(appeal, "/appeals/"):], "", 200, "Send appeal")
	g.decide(must(g.appeal("kim", "1", "It is my account.")).ID, "kim", "1", "approve", "allow")
	must(g.api.DecideExternal(g.ctx, g.space, client.ExternalDecision{ID: "2", Decision: "reject", Reason: "Spam."}))
	g.staffSees("POST", "/plugins/spam/train", "", 409, "Found 0 and 0")

	g.until("the event is deleted", func() bool { return g.erased("items?author=kim&id=1") })
	g.inBackup(false, "XX00 1234")
}

func TestOnlyABanRejectsEvents(t *testing.T) {
	t.Parallel()
	g := newSite(t).game("chess")
	for kind, want := range map[string]string{"premoderate": "[hold allow]", "mute": "[reject allow]",
		"ban": "[reject reject]"} {
		must(g.api.CreateSanction(g.ctx, g.space,
			api.NewSanction{Author: api.SanctionedAuthor{ID: kind}, Kind: kind, Reason: "Be kind."}))
		g.equal(kind, []string{g.say(kind, "1", kayaks).Action, g.event(kind, "2", "login").Action}, want)
	}
}
