package rules_test

import (
	"net/url"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

// followFlash returns the page that a redirect leads to, with its flash message.
func followFlash(s *testserver.Site, token string, redirect browser.Response) browser.Response {
	s.T.Helper()
	var cookies []string
	for _, header := range redirect.WantRedirect().Header.Values("Set-Cookie") {
		pair, _, _ := strings.Cut(header, ";")
		cookies = append(cookies, pair)
	}
	return s.Get(token, redirect.Location(), "Cookie", strings.Join(cookies, "; "))
}

// dropSelected presses the button that drops the checked entries on a backtest's page, and returns the list's page.
func dropSelected(s *testserver.Site, token string, backtest browser.Response) browser.Response {
	s.T.Helper()
	_, fields := backtest.Form(answerPath)
	fields.Set("do", "drop")
	return s.Do(token, "POST", answerPath, fields.Encode()).WantText(200, "saved without the selected entries")
}

// pressUndo submits the form of a page's flash message.
func pressUndo(s *testserver.Site, token string, page browser.Response, action string) browser.Response {
	s.T.Helper()
	_, notice, _ := strings.Cut(page.Body, `class="notice"`)
	page.Body, _, _ = strings.Cut(notice, "</div>")
	_, fields := page.Want(200, `action="`+action+`"`).Form(action)
	return s.Do(token, "POST", action, fields.Encode())
}

func TestStoryDroppingEntriesThatMatchPublishedContent(t *testing.T) {
	t.Parallel()
	s := startWithContent(t)
	token := s.Operator.Token()
	const path = "/moderation/lists/spam"
	all := []string{"casino", "radish", "turnip", "leek"}
	entries := func() []string { return must(s.Operator.NamedList(s.Ctx, "spam", 0)).Entries }
	must(s.Operator.SaveNamedList(s.Ctx, "spam", "", wordList(all...)))

	backtest := s.Do(token, "POST", path, "version=1&backtest=only&entries="+strings.Join(all, "%0A"))
	backtest.WantText(200, "matches 50 of 50 recent published items", "it would match 1.", "leek 39 items",
		"turnip 10 items", "radish 1 item", "for lunch")
	backtest.Want(200, "&lt;b&gt;", "<mark>radish</mark>").Lacks(`value="casino"`)
	_, fields := backtest.Form(answerPath)
	assert.Equal(t, "the selected entries", fields["drop"], []string{"leek", "turnip"})

	fields.Del("drop")
	s.Do(token, "POST", answerPath, fields.Encode()+"&do=drop").WantText(200, "Nothing is saved yet")
	assert.Equal(t, "without a selection", must(s.Operator.NamedList(s.Ctx, "spam", 0)).Version, 1)

	page := dropSelected(s, token, backtest)
	assert.Equal(t, "after dropping", entries(), []string{"casino", "radish"})
	pressUndo(s, token, page, path).WantRedirect()
	assert.Equal(t, "after the undo", entries(), all)

	must(s.Operator.SaveNamedList(s.Ctx, "spam", "*", wordList("poker")))
	pressUndo(s, token, page, path)
	assert.Equal(t, "after a late undo", entries(), []string{"poker", "turnip", "leek"})
}

func TestHarmfulImportCanBeSavedWithoutItsWorstEntries(t *testing.T) {
	t.Parallel()
	s := startWithContent(t)
	action := actionChecker(s)
	token := s.Operator.Token()
	must(s.Operator.SaveNamedList(s.Ctx, "spam", "", wordList("casino")))
	must(s.Operator.SaveConditions(s.Ctx, "", holding("inList", "spam")))

	asked := s.Do(token, "POST", "/moderation/lists/spam", "version=1&backtest=first&entries=casino%0Aturnip%0Apoker")
	page := dropSelected(s, token, asked.WantText(409, "newly hold 10"))
	assert.Equal(t, "the actions", []string{action("app", "A turnip"), action("app", "Some poker")},
		[]string{"allow", "hold"})

	pressUndo(s, token, page, "/moderation/lists/spam").WantRedirect()
	assert.Equal(t, "the undo keeps the import", must(s.Operator.NamedList(s.Ctx, "spam", 0)).Entries,
		[]string{"casino", "poker", "turnip"})
}

func TestDroppingEntriesFromTheListOfARule(t *testing.T) {
	t.Parallel()
	s := startWithContent(t)
	token := s.Operator.Token()
	entries := func() []string { return must(s.Operator.RuleList(s.Ctx, "blocklist", "greens", "words")).Entries }
	done := must(s.Operator.ChangeRuleList(s.Ctx, "blocklist", client.RuleListChange{
		List:    "greens",
		New:     true,
		Mode:    "add",
		Entries: []string{"turnip", "casino"},
	}))

	backtest := s.Do(token, "POST", "/plugins/blocklist/lists",
		"list=greens&kind=words&backtest=only&version="+strings.Trim(done.ETag, `"`))
	page := dropSelected(s, token, backtest)
	assert.Equal(t, "after dropping", entries(), []string{"casino"})
	pressUndo(s, token, page, "/plugins/blocklist/lists").WantRedirect()
	assert.Equal(t, "after the undo", entries(), []string{"casino", "turnip"})
}

func TestListBacktestStaysInItsSpaceAndSparesAllowLists(t *testing.T) {
	t.Parallel()
	s := startWithContent(t)
	moe := s.In("other", s.MemberOf("moe", "moderator", "other"))
	must(moe.SaveNamedList(s.Ctx, "own", "", wordList("turnip")))
	s.Do(moe.Token(), "POST", "/moderation/lists/own?space=other", "version=1&backtest=only&entries=turnip").
		WantText(200, "Nothing has been published yet.").Lacks("Row 9")

	must(s.Operator.SaveNamedList(s.Ctx, "allowed", "", wordList("turnip")))
	s.SetRules("", `{"name":"Off topic","when":{"not":{"field":"text","op":"inList","value":"allowed"}}}`)
	s.Do(s.Operator.Token(), "POST", "/moderation/lists/allowed", "version=1&backtest=only&entries=turnip").
		Want(200).Lacks(`value="drop"`)
}

func TestSkippedRulesAreCounted(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	token := s.Operator.Token()
	const text = "||bad.example^\n||imgur.example^$domain=other.example\na.example##.ad\nb.example##.ad\n.php?ad="

	created := s.Do(token, "POST", "/moderation/lists", "name=ads&kind=domains&entries="+url.QueryEscape(text))
	followFlash(s, token, created).WantText(200, "Skipped 1 rule that blocks only under conditions.",
		"Skipped 2 rules that restyle pages.", "Skipped 1 URL pattern.")
	assert.Equal(t, "the entries", must(s.Operator.NamedList(s.Ctx, "ads", 0)).Entries, []string{"bad.example"})

	change := client.NamedListChange{Kind: domain.ListDomains, Entries: strings.Split(text, "\n")}
	saved := must(s.Operator.SaveNamedList(s.Ctx, "ads", "*", change))
	assert.Equal(t, "the warning", saved.Warnings[1].Why, "skipped 2 rules that restyle pages")

	change.Entries = []string{"a.example##.ad"}
	_, err := s.Operator.SaveNamedList(s.Ctx, "ads", "*", change)
	assert.Contains(t, "a list of style rules", err.Error(), "no line blocks a whole domain")
}

func TestNewEntriesWithMixedWidthsMatchAsTyped(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("app"))
	action := actionChecker(s)
	stops := func(text string) bool { return action("app", text) != "allow" }

	must(s.Operator.SaveNamedList(s.Ctx, "spam", "", wordList("lｅek")))
	must(s.Operator.SaveConditions(s.Ctx, "", holding("inList", "spam")))
	must(s.In("app", s.Operator).SaveConditions(s.Ctx, "", holding("containsWord", "kalｅ")))
	s.OpenForm(s.Operator, "/plugins", "choices").Save(basicsPath, "words", "bｅan")
	change := client.RuleListChange{List: "greens", New: true, Mode: "add", Action: "hold", Entries: []string{"pｅa"}}
	must(s.Operator.ChangeRuleList(s.Ctx, "blocklist", change))

	for _, word := range []string{"lｅek", "kalｅ", "bｅan", "pｅa"} {
		plain := strings.ReplaceAll(word, "ｅ", "e")
		assert.Equal(t, word+" and "+plain, []bool{stops("A " + word), stops("A " + plain)}, []bool{true, false})
	}

	s.OpenForm(s.Operator, "/plugins", "choices").Save(basicsPath, "words", "bｅan\nokra")
	assert.Equal(t, "after an edit of the box", []bool{stops("A bｅan"), stops("A bean")}, []bool{true, false})
	s.Get(s.Operator.Token(), "/plugins").Want(200, "bｅan\nokra")

	assert.Equal(t, "the named list", must(s.Operator.NamedList(s.Ctx, "spam", 0)).Entries, []string{"lｅek"})
	assert.Contains(t, "the conditions", string(must(s.In("app", s.Operator).Conditions(s.Ctx)).Config), `"kalｅ"`)
	assert.Equal(t, "added twice", must(s.Operator.ChangeRuleList(s.Ctx, "blocklist", change)).Count, 1)
	change.Mode = "remove"
	assert.Equal(t, "removed", must(s.Operator.ChangeRuleList(s.Ctx, "blocklist", change)).Removed, 1)
}

func TestStoredEntriesKeepTheirMeaning(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("app"))
	action := actionChecker(s)
	editor := s.Node.Services().RuleEditor
	must(editor.SaveNamedList(s.Ctx, domain.SaveNamedList{ // as an earlier release stored it
		Meta: domain.Meta{ID: domain.NewCommandID(s.Now(), 1), At: s.Now()},
		By:   domain.Principal{ID: domain.NewID(0, s.Now(), 1), Roles: domain.RoleOperator},
		Name: "spam",
		Kind: domain.ListWords,
		Text: []byte("lｅek"),
	}))
	must(s.Operator.SaveConditions(s.Ctx, "", holding("inList", "spam")))
	held := s.Post(s.Member("ann"), "", "A leek")

	const path = "/moderation/lists/spam"
	s.Get(s.Operator.Token(), path).WantText(200, "remove it, save, and add it again")
	s.Do(s.Operator.Token(), "POST", path, "version=1&entries=lｅek%0Akalｅ").WantRedirect()
	must(s.Operator.SaveNamedList(s.Ctx, "spam", "*", wordList("lｅek", "kalｅ", "casino")))
	assert.Equal(t, "after two edits", []string{action("app", "A leek"), action("app", "A kale")},
		[]string{"hold", "allow"})

	must(s.Operator.SaveNamedList(s.Ctx, "spam", "*", wordList()))
	must(s.Operator.SaveNamedList(s.Ctx, "spam", "*", wordList("lｅek")))
	assert.Equal(t, "added again", action("app", "A leek"), "allow")
	s.WantSameReplay(must(s.Operator.Ticket(s.Ctx, s.TicketAbout(held.ID).ID)).Decisions[0].ID)
}
