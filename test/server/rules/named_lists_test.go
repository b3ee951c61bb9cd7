package rules_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func wordList(entries ...string) client.NamedListChange {
	return client.NamedListChange{Kind: domain.ListWords, Entries: entries}
}

func TestNamedListsMoveRulesAndReplay(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	action := actionChecker(s)
	sid := s.Moderator("sid")
	moe := s.In("chess", s.MemberOf("moe", "moderator", "chess"))
	golf := s.In("golf", sid)
	must(sid.SaveNamedList(s.Ctx, "bets", "", wordList()))
	must(golf.SaveNamedList(s.Ctx, "clubs", "", wordList("iron")))

	_, err := moe.SaveConditions(s.Ctx, "", holding("inList", "bats"))
	assert.Equal(t, "a typo", err.(*client.Error).Fields[0], domain.FieldError{
		Message: "There is no list named “bats”. Did you mean “bets”?",
		Field:   "rules[0].when.all[0].value",
		Code:    "invalid",
	})

	assert.Equal(t, "another space's list",
		testserver.StatusOf(moe.SaveConditions(s.Ctx, "", holding("inList", "clubs"))), 400)
	assert.Equal(t, "read it", testserver.StatusOf(moe.NamedList(s.Ctx, "clubs", 0)), 404)
	assert.Equal(t, "change the server's",
		testserver.StatusOf(moe.SaveNamedList(s.Ctx, "bets", "*", wordList("x"))), 400)
	assert.Equal(t, "delete the server's", testserver.StatusOf(0, moe.DeleteNamedList(s.Ctx, "bets", "")), 403)

	must(moe.SaveConditions(s.Ctx, "", holding("inList", "bets")))
	assert.Equal(t, "an empty list", action("chess", "Try roulette."), "allow")
	must(sid.SaveNamedList(s.Ctx, "bets", `"1"`, wordList("roulette")))
	assert.Equal(t, "the space's rule moved",
		[]string{action("chess", "Try roulette."), action("golf", "Try roulette.")}, []string{"hold", "allow"})

	must(sid.SaveConditions(s.Ctx, "", holding("inList", "bets")))
	assert.Equal(t, "uses", must(sid.NamedList(s.Ctx, "bets", 0)).UsedBy,
		[]domain.ListUse{{Rule: "Bets"}, {Space: "chess", Rule: "Bets"}})
	assert.Equal(t, "uses that a space sees", must(golf.NamedList(s.Ctx, "bets", 0)).UsedBy, nil)
	held := s.Post(s.MemberOf("ada", "member", "chess"), "chess", "Some roulette tonight")

	assert.Equal(t, "a stale ETag",
		testserver.StatusOf(sid.SaveNamedList(s.Ctx, "bets", `"1"`, wordList("poker"))), 412)
	must(sid.SaveNamedList(s.Ctx, "bets", `"2"`, wordList("poker")))
	assert.Equal(t, "the server's rule moved", []string{action("golf", "Try roulette."), action("golf", "Try poker.")},
		[]string{"allow", "hold"})
	assert.Equal(t, "an old version", must(sid.NamedList(s.Ctx, "bets", 2)).Entries, []string{"roulette"})

	must(sid.SaveConditions(s.Ctx, "*", holding("containsWord", "bogey")))
	must(sid.SaveNamedList(s.Ctx, "bets", "*", wordList("dice")))
	must(s.Operator.Rollback(s.Ctx, "conditions", ""))
	assert.Equal(t, "a rollback uses the current entries", action("golf", "Try dice."), "hold")

	for _, c := range []*client.Client{sid.Client, moe} {
		assert.Equal(t, "in use", testserver.StatusOf(0, sid.DeleteNamedList(s.Ctx, "bets", "")), 409)
		must(c.SaveConditions(s.Ctx, "*", client.ConditionsChange{Config: []byte("{}")}))
	}
	must(0, sid.DeleteNamedList(s.Ctx, "bets", ""))

	ticket := s.TicketAbout(held.ID)
	replay := must(s.Operator.Replay(s.Ctx, must(s.Operator.Ticket(s.Ctx, ticket.ID)).Decisions[0].ID))
	differs := slices.ContainsFunc(replay.Rules, func(r domain.RuleReplay) bool { return !r.Same })
	assert.Equal(t, "the post", held.Status, domain.Held)
	assert.Equal(t, "the replay differs after the list is deleted", differs, false)
	assert.Equal(t, "more than three rules are replayed", len(replay.Rules) > 3, true)
}

// A list cannot change in a way that keeps a rule from loading, in whichever space that rule is.
func TestListChangesMustPassRuleTests(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	must(s.Operator.SaveNamedList(s.Ctx, "bets", "", wordList("roulette")))
	tested := client.ConditionsChange{
		Config: []byte(`{"rules":[{"name":"Bets","when":{"field":"text","op":"inList","value":"bets"},` +
			`"tests":[{"item":{"text":"roulette"},"match":true}]}]}`),
	}

	for _, space := range []string{"chess", ""} {
		c := s.In(space, s.Operator)
		must(c.SaveConditions(s.Ctx, "", tested))
		_, err := s.Operator.SaveNamedList(s.Ctx, "bets", "*", wordList("poker"))
		assert.Equal(t, "a change that fails a test", testserver.StatusOf(0, err), 400)
		assert.Contains(t, "the error", fmt.Sprint(err), space)
		must(c.SaveConditions(s.Ctx, "*", client.ConditionsChange{Config: []byte("{}")}))
	}
	assert.Equal(t, "unchanged", must(s.Operator.NamedList(s.Ctx, "bets", 0)).Entries, []string{"roulette"})
}

func TestUnusedListIsNotCalledActive(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	token := s.Operator.Token()
	for _, step := range []struct{ path, form, want string }{
		{"/moderation/lists", "name=games&kind=words&entries=poker", "It has no effect until a rule uses it."},
		{"/moderation/lists/games", "version=1&entries=roulette", "The list was saved."},
	} {
		saved := s.Do(token, "POST", step.path, step.form)
		flash, _, _ := strings.Cut(saved.Header.Get("Set-Cookie"), ";")
		assert.Contains(t, step.path, s.Get(token, saved.Location(), "Cookie", flash).Body, step.want)
	}
}

func TestListPages(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	moe := s.In("chess", s.MemberOf("moe", "moderator", "chess"))
	token := moe.Token()
	index := "/moderation/lists?space=chess"
	page := "/moderation/lists/sites?space=chess"
	entries := func() []string { return must(moe.NamedList(s.Ctx, "sites", 0)).Entries }

	s.Do(token, "POST", index, "name=My+Sites&kind=domains&entries=kept.example").Want(400, "lowercase", "kept.example")
	s.Do(token, "POST", index, "name=sites&kind=domains&entries=a.example%0D%0A<b>").
		Want(400, "line 2", "&lt;b&gt;", "Skip")
	s.Do(token, "POST", index, "name=sites&kind=domains&entries=https://www.a.example/%0D%0A<b>&skip=1").WantRedirect()
	s.Do(token, "POST", index, "name=sites&kind=words&entries=x").Want(400, "already exists")

	utf16 := []byte{0xff, 0xfe}
	for _, c := range []byte("# hosts\r\n0.0.0.0 b.example\r\n||a.example^\r\n") {
		utf16 = append(utf16, c, 0)
	}
	s.Upload(token, page, "list.txt", utf16, "version", "1", "entries", "a.example").WantRedirect()
	assert.Equal(t, "a file from Windows", entries(), []string{"a.example", "b.example"})
	s.Upload(token, page, "list.txt", []byte("\n"), "version", "2", "entries", "a.example", "replace", "1").
		Want(400, "no entries")
	s.Do(token, "POST", page, "version=1&entries=mine.example").Want(412, "Someone else", "mine.example")
	s.Get(token, "/moderation/lists/sites/file?space=chess").Want(200, "a.example\nb.example\n")

	s.Do(token, "POST", page, "version=2&restore=1").WantRedirect()
	assert.Equal(t, "restored", entries(), []string{"a.example"})
	s.Get(token, index).Want(200, "sites", "1 entry")
	s.Get(token, page).Want(200, "Version 3", "Delete the list sites?")

	s.Do(token, "POST", page, "version=3&delete=1").WantRedirect()
	s.Get(token, page).Want(404)
}

func TestPluginsFollowANamedList(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, largeCache)
	saveList := func(etag string, entries ...string) {
		must(s.Operator.SaveNamedList(s.Ctx, "birds", etag, client.NamedListChange{Kind: "words", Entries: entries}))
	}
	saveList("", "heron")
	const script = `import { config, findWord } from "ticketing"
		export default () => findWord(0) && { action: "reject", detail: Object.keys(config).join() }`
	for _, name := range []string{"first", "second"} {
		activateScript(s, name, script, `{"match": [{"words": {"list": "birds"}}]}`)
	}
	ann := s.Member("Ann")
	write := func(title, text string) domain.ID { return must(ann.CreatePost(s.Ctx, "", title, text)).ID }

	before := write("At the pond", "I saw a heron.")
	saveList("*", "kestrel")
	assert.Equal(t, "a post from before the change", replayedStatus(s, before), domain.Rejected)
	assert.Equal(t, "a removed word",
		replayedStatus(s, write("By the river", "Another heron landed today.")), domain.Approved)

	after := write("Over the field", "A kestrel was hovering.")
	var objectors []string
	for _, o := range must(s.Operator.Decisions(s.Ctx, after))[0].Rules {
		if o.Action == domain.ActionReject {
			objectors = append(objectors, o.Rule+": "+o.Detail)
		}
	}
	assert.Equal(t, "an added word", objectors, []string{"first: match", "second: match"})
	assert.Equal(t, "deleting a used list", testserver.StatusOf(0, s.Operator.DeleteNamedList(s.Ctx, "birds", "*")),
		http.StatusConflict)

	rule := serverRule(s, "first")
	change := client.RuleChange{Active: rule.Active, Config: []byte(`{"match": [{"words": {"list": "bird"}}]}`)}
	assert.Equal(t, "an unknown list", testserver.StatusOf(s.Operator.SetRule(s.Ctx, "first", rule.ETag, change)),
		http.StatusBadRequest)
}

func TestDeletingNamesTheRulesThatAreAffected(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	must(s.Operator.CreateCategory(s.Ctx, client.CategoryChange{Name: new("Market")}))
	must(s.Operator.CreateCategory(s.Ctx, client.CategoryChange{Name: new("Garden")}))
	must(s.Operator.SaveNamedList(s.Ctx, "greens", "", wordList("leek")))
	const rule = `{"name":%q,"when":{"all":[{"field":"category","op":"is","value":"market"},
		{"field":"text","op":"inList","value":"greens"}]}}`
	s.SetRules(domain.FirstSpace, fmt.Sprintf(rule, "No <b>leeks</b>"), fmt.Sprintf(rule, "No greens"))

	s.Get(s.Operator.Token(), "/admin/categories/market").Lacks("<b>leeks").
		WantText(200, "These rules name the category", "No <b>leeks</b>", "No greens")
	s.Get(s.Operator.Token(), "/admin/categories/garden").Want(200).Lacks("These rules")
	assert.Contains(t, "deleting the list", fmt.Sprint(s.Operator.DeleteNamedList(s.Ctx, "greens", "*")),
		"No <b>leeks</b>", "No greens")
}
