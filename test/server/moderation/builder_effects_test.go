package moderation_test

import (
	"encoding/json"
	"net/http"
	"net/url"
	"reflect"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
)

func TestEditorKeepsEveryProperty(t *testing.T) {
	t.Parallel()
	s := startSite(t)
	s.putRules(`{"rules":[{"name":"Everything","action":"notify","message":"` + strings.Repeat("é", 512) + `",
		"label":"tag:x","labelAuthor":{"name":"watch","days":7},"bodyOnly":true,"when":{"any":[
		{"field":"length","op":"lt","value":5},
		{"field":"source","op":"matches","value":["^#"]},
		{"field":"previousSource","op":"contains","value":["draft"]},
		{"field":"addedLines","op":"containsWord","value":["casino"],"except":["casino royale"]},
		{"field":"type","op":"equals","value":["listing"]},
		{"field":"staffTags","op":"includes","value":["off-topic"]},
		{"field":"attributes.price","op":"lt","value":-0.5},
		{"field":"attributes.currency","op":"equals","value":["EUR"]},
		{"not":{"field":"author.labels","op":"includes","value":["trusted","watch"]}}]},
		"tests":[{"item":{"type":"listing","attributes":{"price":"3"}},"match":true}]}]}`)
	before := s.rules("")

	p := s.open(s.Operator, forumEdit+"?rule=Everything").submit(forumDraft).expect(http.StatusOK, "passes")
	p.submit(forumEdit).expect(http.StatusOK, "Publish and tell the author", "Labels the author watch for 7 days",
		"Item's attribute price is less than -0.5", "Author's labels do not include trusted or watch")
	if after := s.rules(""); !reflect.DeepEqual(after, before) {
		t.Errorf("the editor changed\n%+v\nto\n%+v", before, after)
	}
}

func TestTryBoxShowsEffects(t *testing.T) {
	t.Parallel()
	s := startBareSite(t)
	try := func(text string) *page {
		return s.open(s.Operator, "/plugins").load(http.MethodPost, "/moderation/rules/try", url.Values{"text": {text}})
	}

	s.open(s.Operator, forumEdit).submit(forumEdit, "name", "Zebras", "c1-text", "zebra", "then", "notify",
		"message", "Read <b>about</b> the {{match}}.", "authorLabel", "zoo").expect(http.StatusOK)
	s.open(s.Operator, forumEdit).submit(forumEdit, "name", "Lions", "c1-text", "lion").expect(http.StatusOK)
	try("A zebra").expect(http.StatusOK, "It would be published.",
		"The author would get this message: Read <b>about</b> the zebra.", "this label: zoo for 30 days")
	try("A zebra and a lion").expect(http.StatusOK, "It would be held", "After approval, the author would get")

	s.open(s.Operator, forumEdit).submit(forumEdit, "name", "Crossings", "c1-text", "crossing", "then", "allow",
		"exempt", "Zebras").expect(http.StatusOK)
	try("A zebra crossing").expect(http.StatusOK, "It would be published.").lacks("The author would get")
}

func TestExemptionFromPremoderationFollowsTheHoldMode(t *testing.T) {
	t.Parallel()
	s := startBareSite(t)
	hold := func(mode string) {
		t.Helper()
		r := s.Do(t, s.Operator.Token(), http.MethodPatch, "/api/site", `{"hold":"`+mode+`"}`)
		s.equal("the status of the change to "+mode, r.Status, http.StatusOK)
	}
	statusOf := func(name string) domain.Status {
		return s.lastDecision(must(s.markdownAuthor(name).CreatePost(s.ctx, "", "Hello", "Good morning")).ID).Status
	}

	hold("first")
	p := s.open(s.Operator, forumEdit).expect(http.StatusOK, "Pre-moderation of first comments")
	p.submit(forumEdit, "name", "Friends", "c1-field", "author.name", "c1-op", "startsWith", "c1-text", "friend",
		"then", "allow", "exempt", "Pre-moderation of first comments").expect(http.StatusOK)
	s.equal("a friend", statusOf("friend1"), domain.Approved)
	s.equal("a stranger", statusOf("stranger1"), domain.Held)

	hold("suspicious")
	s.equal("a stranger without pre-moderation", statusOf("stranger2"), domain.Approved)

	hold("all")
	s.equal("a friend after the change", statusOf("friend2"), domain.Approved)
	s.equal("a stranger after the change", statusOf("stranger3"), domain.Held)
}

func TestEditorSearchAndTuningKnowTheNewFields(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	mona := s.user("mona", "chess", "moderator")
	judge := func(space, properties string) client.Verdict {
		var in client.JudgedText
		must(0, json.Unmarshal([]byte(`{"keep":true,"author":{"id":"kim"},`+properties+`}`), &in))
		return must(s.Operator.Judge(s.ctx, space, in))
	}
	label := client.NewAuthorLabel{Name: "chargeback"}
	label.Author.ID = "kim"
	must(s.Operator.CreateAuthorLabel(s.ctx, "chess", label))
	label.Name = "caddie"
	must(s.Operator.CreateAuthorLabel(s.ctx, "golf", label))
	judge("chess", `"id":"1","type":"listing","text":"A board","attributes":{"price":40}`)
	judge("chess", `"id":"2","type":"listing","text":"A clock","attributes":{"price":400}`)
	judge("chess", `"id":"3","type":"payout","attributes":{"price":5}`)
	judge("golf", `"id":"1","type":"tee-time","text":"At nine"`)

	p := s.open(mona, edit).submit(draft, "c1-field", "type", "c1-text", "listing, payout", "do", "add:0")
	p.expect(http.StatusOK, "In use: listing payout", "matched 3 of the last 3").lacks("tee-time")
	p = p.submit(draft, "c2-field", "attributes.", "c2-param", "price", "c2-op", "lt", "c2-number", "50", "do", "add:0")
	p = p.submit(draft, "c3-field", "author.labels", "c3-text", "chargeback")
	p.expect(http.StatusOK, "In use: chargeback", "matched 2 of the last 3", "does not simulate labels").lacks("caddie")
	p.submit(edit, "name", "Cheap", "then", "notify", "message", "Check the price.").expect(http.StatusOK)

	when := must(json.Marshal(s.rules("chess")[0].When))
	found := must(mona.Investigate(s.ctx, client.InvestigationSearch{
		InvestigationFilter: client.InvestigationFilter{When: when}}))
	s.equal("the matches of a search", found.Matched, 2)

	verdict := judge("chess", `"id":"4","type":"listing","text":"A book","attributes":{"price":4}`)
	s.equal("the messages", verdict.Messages, []string{"Check the price."})
	must(s.Operator.Explanation(s.ctx, verdict.Decision))
	must(s.Client(s.Operator.Token(), "chess").Tune(s.ctx, client.TuningQuery{Budget: 100}))
}
