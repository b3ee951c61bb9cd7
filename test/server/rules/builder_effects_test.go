package rules_test

import (
	"encoding/json"
	"net/http"
	"net/url"
	"reflect"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestEditorKeepsEveryProperty(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	s.SetRules("", `{"name":"Everything","action":"notify","message":"`+strings.Repeat("é", 512)+`",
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
		"tests":[{"item":{"type":"listing","attributes":{"price":"3"}},"match":true}]}`)
	before := storedRules(s, "")

	p := s.OpenForm(s.Operator, forumEdit+"?rule=Everything", ruleForm).Submit(forumDraft).
		WantText(http.StatusOK, "passes")
	p.Submit(forumEdit).WantText(http.StatusOK, "Publish and tell the author", "Labels the author watch for 7 days",
		"Item's attribute price is less than -0.5", "Author's labels do not include trusted or watch")
	if after := storedRules(s, ""); !reflect.DeepEqual(after, before) {
		t.Errorf("the editor changed\n%+v\nto\n%+v", before, after)
	}
}

func TestTryBoxShowsEffects(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	retireBuiltinRules(s)
	try := func(text string) *testserver.FormPage {
		return s.OpenForm(s.Operator, "/plugins", ruleForm).
			Load(http.MethodPost, "/moderation/rules/try", url.Values{"text": {text}})
	}

	s.OpenForm(s.Operator, forumEdit, ruleForm).
		Submit(forumEdit, "name", "Zebras", "c1-text", "zebra", "then", "notify",
			"message", "Read <b>about</b> the {{match}}.", "authorLabel", "zoo").WantText(http.StatusOK)
	s.OpenForm(s.Operator, forumEdit, ruleForm).Submit(forumEdit, "name", "Lions", "c1-text", "lion").
		WantText(http.StatusOK)
	try("A zebra").WantText(http.StatusOK, "It would be published.",
		"The author would get this message: Read <b>about</b> the zebra.", "this label: zoo for 30 days")
	try("A zebra and a lion").WantText(http.StatusOK, "It would be held", "After approval, the author would get")

	s.OpenForm(s.Operator, forumEdit, ruleForm).
		Submit(forumEdit, "name", "Crossings", "c1-text", "crossing", "then", "allow", "exempt", "Zebras").
		WantText(http.StatusOK)
	try("A zebra crossing").WantText(http.StatusOK, "It would be published.").LacksText("The author would get")
}

func TestExemptionFromPremoderationFollowsTheHoldMode(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	retireBuiltinRules(s)
	hold := func(mode string) {
		t.Helper()
		s.Do(s.Operator.Token(), http.MethodPatch, "/api/site", `{"hold":"`+mode+`"}`).Want(http.StatusOK)
	}
	firstPostStatus := func(name string) domain.Status {
		post := must(inMarkdown(s, s.Member(name)).CreatePost(s.Ctx, "", "Hello", "Good morning"))
		return s.LastDecision(post.ID).Status
	}

	hold("first")
	p := s.OpenForm(s.Operator, forumEdit, ruleForm).WantText(http.StatusOK, "Pre-moderation of first comments")
	p.Submit(forumEdit, "name", "Friends", "c1-field", "author.name", "c1-op", "startsWith", "c1-text", "friend",
		"then", "allow", "exempt", "Pre-moderation of first comments").WantText(http.StatusOK)
	assert.Equal(t, "a friend", firstPostStatus("friend1"), domain.Approved)
	assert.Equal(t, "a stranger", firstPostStatus("stranger1"), domain.Held)

	hold("suspicious")
	assert.Equal(t, "a stranger without pre-moderation", firstPostStatus("stranger2"), domain.Approved)

	hold("all")
	assert.Equal(t, "a friend after the change", firstPostStatus("friend2"), domain.Approved)
	assert.Equal(t, "a stranger after the change", firstPostStatus("stranger3"), domain.Held)
}

func TestEditorSearchAndTuningKnowTheNewFields(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"), largeCache)
	mona := s.In("chess", s.MemberOf("mona", "moderator", "chess"))
	judge := func(space, properties string) client.Verdict {
		var in client.JudgedText
		must(0, json.Unmarshal([]byte(`{"keep":true,"author":{"id":"kim"},`+properties+`}`), &in))
		return must(s.Operator.Judge(s.Ctx, space, in))
	}

	label := client.NewAuthorLabel{Name: "chargeback"}
	label.Author.ID = "kim"
	must(s.Operator.CreateAuthorLabel(s.Ctx, "chess", label))
	label.Name = "caddie"
	must(s.Operator.CreateAuthorLabel(s.Ctx, "golf", label))

	judge("chess", `"id":"1","type":"listing","text":"A board","attributes":{"price":40}`)
	judge("chess", `"id":"2","type":"listing","text":"A clock","attributes":{"price":400}`)
	judge("chess", `"id":"3","type":"payout","attributes":{"price":5}`)
	judge("golf", `"id":"1","type":"tee-time","text":"At nine"`)

	p := s.OpenForm(mona, chessEdit, ruleForm).
		Submit(chessDraft, "c1-field", "type", "c1-text", "listing, payout", "do", "add:0")
	p.WantText(http.StatusOK, "In use: listing payout", "matched 3 of the last 3").LacksText("tee-time")
	p = p.Submit(chessDraft, "c2-field", "attributes.", "c2-param", "price", "c2-op", "lt", "c2-number", "50",
		"do", "add:0")
	p = p.Submit(chessDraft, "c3-field", "author.labels", "c3-text", "chargeback")
	p.WantText(http.StatusOK, "In use: chargeback", "matched 2 of the last 3", "labels that they had at the time").
		LacksText("caddie")
	p.Save(chessEdit, "name", "Cheap", "then", "notify", "message", "Check the price.").WantText(http.StatusOK)

	when := must(json.Marshal(storedRules(s, "chess")[0].When))
	found := must(mona.Investigate(s.Ctx, client.InvestigationSearch{
		InvestigationFilter: client.InvestigationFilter{When: when},
	}))
	assert.Equal(t, "the matches of a search", found.Matched, 2)

	verdict := judge("chess", `"id":"4","type":"listing","text":"A book","attributes":{"price":4}`)
	assert.Equal(t, "the messages", verdict.Messages, []string{"Check the price."})
	must(s.Operator.Explanation(s.Ctx, verdict.Decision))
	must(s.In("chess", s.Operator).Tune(s.Ctx, client.TuningQuery{Budget: 100}))
}
