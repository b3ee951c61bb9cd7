package rules_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

const kayaks = "I sell kayaks."

const cheapListing = `{"name":"Cheap listing","action":"hold","when":{"all":[
	{"field":"type","op":"equals","value":"listing"},{"field":"attributes.price","op":"lt","value":50}]}}`

// onType is a rule that is named after the type on which it acts.
func onType(name, action string) string {
	return fmt.Sprintf(`{"name":%q,"action":%q,"when":{"field":"type","op":"equals","value":%[1]q}}`, name, action)
}

func listing(id string, price int) client.JudgedText {
	return client.JudgedText{
		ID:         id,
		Type:       "listing",
		Title:      "Road bike",
		Keep:       true,
		Attributes: map[string]any{"price": price, "color": "<b>vermilion</b>"},
		Author:     client.Writer{ID: "kim", Attributes: map[string]any{"town": "Timbuktu"}},
	}
}

// storeEvent sends a stored event by a new account.
func storeEvent(s *testserver.Site, game testserver.Integration, author, id, name string) client.Verdict {
	return must(game.API.Judge(s.Ctx, game.Space, client.JudgedText{
		ID:     id,
		Type:   name,
		Keep:   true,
		Author: client.Writer{ID: author, CreatedAt: s.Now()},
	}))
}

func authorCounts(s *testserver.Site, game testserver.Integration, author string) domain.Counts {
	return must(game.API.ExternalAuthor(s.Ctx, game.Space, author, client.Page{})).Counts
}

func TestStoryTypesAndAttributes(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	op := s.Operator.Token()
	game := s.Integration("chess")
	s.SetRules("chess", cheapListing)
	hook := must(game.API.CreateWebhook(s.Ctx, client.NewWebhook{})).ID

	verdicts := must(game.API.JudgeMany(s.Ctx, game.Space,
		[]client.JudgedText{listing("cheap", 40), listing("fair", 400)}))
	assert.Equal(t, "verdicts", []string{verdicts[0].Action, verdicts[1].Action}, []string{"hold", "allow"})
	s.WantSameReplay(verdicts[0].Decision)
	game.Store("ada", "line", testserver.RudeText)

	item := must(game.API.ExternalAuthor(s.Ctx, game.Space, "kim", client.Page{})).Items[0]
	assert.Equal(t, "the exported item: type", item.Type, "listing")
	assert.Equal(t, "the exported item: color", item.Attributes["color"], "<b>vermilion</b>")

	listed := must(game.API.Tickets(s.Ctx, client.TicketFilter{Type: "listing"}, client.Page{})).Items
	assert.Equal(t, "filtered tickets", len(listed), 1)
	ticket := listed[0].ID
	outside := must(game.API.Ticket(s.Ctx, ticket)).Outside
	assert.Equal(t, "the ticket: type", outside.Type, "listing")
	assert.Equal(t, "the ticket: town", outside.Author.Attributes["town"], "Timbuktu")
	assert.Equal(t, "the ticket: price", outside.Attributes["price"], "40")

	for _, path := range []string{"/queue/", "/queue/bulk?outcome=approve&id="} {
		s.Get(op, path+ticket.String()).Want(200, ">listing<", "&lt;b&gt;vermilion", "Timbuktu")
	}
	s.Get(op, "/queue?type=listing").Want(200, "Road bike").Lacks("pathetic")
	s.Get(op, "/api/tickets?type=a+b").Want(400, `"field":"type"`)
	s.Do(op, "POST", "/api/investigations/search?space=chess",
		`{"when":{"field":"attributes.price","op":"gt","value":100}}`).Want(200, `"id":"fair"`, `"type":"listing"`)

	game.Decide(ticket, "kim", "cheap", "approve", "allow")
	var events []string
	for _, e := range must(game.API.WebhookEvents(s.Ctx, hook, 0, client.Page{})).Items {
		events = append(events, e.Event.Type+" "+e.Event.Subject+" "+e.Event.Data.Item.Type)
	}
	assert.Equal(t, "events", slices.Sorted(slices.Values(events)), []string{"item.decided cheap listing",
		"item.decided fair listing", "item.held cheap listing", "item.held line "})

	s.WantInBackup("vermilion")
	game.Erase("authors?id=kim")
	s.WantNotInBackup("vermilion")
}

func TestInvalidTypesAndAttributes(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	op := s.Operator.Token()
	const first = `{"id":"stored","author":{"id":"stored"},"revision":1,"text":"I sell kayaks.","keep":true}`
	s.Do(op, "POST", "/api/spaces/chess/judge", first).Want(200)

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
		s.Do(op, "POST", "/api/spaces/chess/judge", "{"+item+"}").Want(400, `"field":"`+field+`"`)
		s.Do(op, "POST", "/api/spaces/chess/judge/batch", `{"items":[{`+item+"}]}").
			Want(400, `"field":"items.0.`+field+`"`)
		s.Do(op, "POST", "/api/spaces/chess/reports", `{"reporter":{"id":"ada"},"reason":"Odd.",`+item+"}").
			Want(400, `"field":"`+field+`"`)
	}
	s.Do(op, "POST", "/api/spaces/chess/judge", testserver.StatelessJSON(`"attributes":{"price":4}`)).
		Want(400, `"field":"text"`)
}

func TestStoredItemKeepsItsType(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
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
		s.Do(s.Operator.Token(), "POST", "/api/spaces/chess/"+step.route,
			`{"id":"7","author":{"id":"kim"},"text":"Hardly used.","keep":true,`+step.fields+"}").
			Want(step.status, step.says)
	}
	s.Get(s.Operator.Token(), "/api/spaces/chess/items?author=kim&id=7").Want(200, `"revision":3`, `"type":"listing"`)
}

func TestEventsEarnNoStanding(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	op := s.Operator.Token()
	game := s.Integration("chess")
	reviewer := s.In("chess", s.Operator)
	everything := client.QualityRates{AllowedPercent: 100, StoppedPercent: 100, ModeratorPercent: 100}
	must(reviewer.SetQualityRates(s.Ctx, everything))
	s.SetRules("chess", onType("payout", "hold"), onType("follow", "premoderate"), `{"name":"Reported","action":"hold",
		"when":{"all":[{"field":"type","op":"equals","value":"login"},{"field":"reports","op":"gte","value":1}]}}`)

	for i := range 30 { // more than the spam rule allows in a minute, and than a raid has
		assert.Equal(t, "an event", storeEvent(s, game, "kim", fmt.Sprint(i), "login").Action, "allow")
		assert.Equal(t, "another author's event",
			storeEvent(s, game, fmt.Sprint("new-", i), "1", "login").Action, "allow")
		s.Do(op, "POST", "/api/spaces/chess/judge", `{"id":"x","type":"login","author":{"id":"kim"}}`).
			Want(200, "allow")
	}

	s.Do(op, "POST", "/api/spaces/chess/judge", `{"id":"y","type":"login","text":" ","author":{"id":"kim"}}`).Want(200)
	assert.Equal(t, "a held event", storeEvent(s, game, "kim", "payout", "payout").Action, "hold")
	game.Decide(s.TicketAboutExternal(domain.TicketHeld, "payout").ID, "kim", "payout", "reject", "reject")
	assert.Equal(t, "an event like a rejected one", storeEvent(s, game, "kim", "again", "login").Action, "allow")
	assert.Equal(t, "a pre-moderated event", storeEvent(s, game, "kim", "follow", "follow").Action, "hold")
	game.Decide(s.TicketAboutExternal(domain.TicketHeld, "follow").ID, "kim", "follow", "approve", "allow")
	must(game.Report("kim", "0", "ada", "Not their account.", ""))
	assert.Equal(t, "a reported event", must(game.API.ExternalItem(s.Ctx, game.Space, "kim", "0")).Action, "hold")
	assert.Equal(t, "counts", authorCounts(s, game, "kim"), domain.Counts{Reports: 1})

	assert.Equal(t, "a text after the events", game.Store("kim", "line", kayaks).Action, "allow")
	assert.Equal(t, "approved items", authorCounts(s, game, "kim").Approved, 1)
	wantSamples(s, reviewer, kayaks)
	s.Get(op, "/api/tuning?space=chess&budget=5").Want(200)
}

func TestEventIsReviewedLikeContent(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	op := s.Operator.Token()
	game := s.Integration("chess")
	s.SetRules("chess", onType("payout", "hold"))
	held := must(game.API.Judge(s.Ctx, game.Space, client.JudgedText{
		ID:         "1",
		Type:       "payout",
		Keep:       true,
		Attributes: map[string]any{"iban": "XX00 1234"},
		Author:     client.Writer{ID: "kim"},
	}))
	s.WantSameReplay(held.Decision)
	s.WantSameReplay(storeEvent(s, game, "kim", "2", "login").Decision)

	ticket := s.TicketAboutExternal(domain.TicketHeld, "1").ID.String()
	s.Get(op, "/queue").Want(200, ">payout<")
	s.Get(op, "/queue/"+ticket).Want(200, "XX00 1234", `name="revision" value="1"`)
	s.Get(op, "/api/decisions/"+held.Decision.String()+"/explanation").Want(200)
	s.Get(op, "/moderation/investigate?space=chess").Want(200, ">payout<", ">login<")
	s.Do(op, "POST", "/queue/"+ticket+"/decide", "outcome=reject&revision=1").WantRedirect()

	appeal := must(game.API.ExternalItem(s.Ctx, game.Space, "kim", "1")).Appeal
	s.Get(op, appeal[strings.Index(appeal, "/appeals/"):]).Want(200, "Send appeal")
	game.Decide(must(game.Appeal("kim", "1", "It is my account.")).ID, "kim", "1", "approve", "allow")
	must(game.API.DecideExternal(s.Ctx, game.Space,
		client.ExternalDecision{ID: "2", Decision: "reject", Reason: "Spam."}))
	s.Do(op, "POST", "/plugins/spam/train", "").Want(409, "Found 0 and 0")

	game.Erase("items?author=kim&id=1")
	s.WantNotInBackup("XX00 1234")
}

func TestOnlyABanRejectsEvents(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	game := s.Integration("chess")
	for kind, want := range map[string][]string{
		"premoderate": {"hold", "allow"},
		"mute":        {"reject", "allow"},
		"ban":         {"reject", "reject"},
	} {
		must(game.API.CreateSanction(s.Ctx, game.Space,
			api.NewSanction{Author: api.SanctionedAuthor{ID: kind}, Kind: kind, Reason: "Be kind."}))
		assert.Equal(t, kind,
			[]string{game.Store(kind, "1", kayaks).Action, storeEvent(s, game, kind, "2", "login").Action}, want)
	}
}
