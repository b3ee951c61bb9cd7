package rules_test

import (
	"context"
	"fmt"
	"net/url"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/testserver"
)

const (
	basicsPath = "/moderation/rules/basics"
	answerPath = "/moderation/rules/answer"
)

// startWithContent starts a server with 50 published items in the space "app". One mentions a radish, and ten a turnip.
func startWithContent(t *testing.T) *testserver.Site {
	s := testserver.Start(t, testserver.WithSpaces("app", "other"))
	texts := []string{"A <b>radish</b> for lunch."}
	for i := range 49 {
		vegetable := "leek"
		if i < 10 {
			vegetable = "turnip"
		}
		texts = append(texts, fmt.Sprintf("Row %d: %s.", i, vegetable))
	}

	for _, v := range s.StoreTexts("app", texts...) {
		assert.Equal(t, "the stored item", v.Action, "allow")
	}
	return s
}

// saveWithFlash submits a page's form, and returns the page that it leads to, with its flash message.
func saveWithFlash(s *testserver.Site, page *testserver.FormPage, path string, changes ...string) browser.Response {
	s.T.Helper()
	token := s.Operator.Token()
	return followFlash(s, token, s.Do(token, "POST", path, page.Set(changes...).Fields.Encode()).Want(303))
}

func TestStoryBlockingAWordShowsItsEffect(t *testing.T) {
	t.Parallel()
	s := startWithContent(t)
	action := actionChecker(s)
	rules := func() *testserver.FormPage { return s.OpenForm(s.Operator, "/plugins", "choices") }

	shown := rules().Submit(basicsPath, "words", "radish", "backtest", "only")
	shown.WantText(200, "Of the last 50 items, this would newly hold 0, reject 1 and release 0.",
		"A <b>radish</b> for lunch.")
	assert.Equal(t, "after a backtest", action("app", "A radish"), "allow")

	saveWithFlash(s, rules(), basicsPath, "words", "radish").WantText(200, "Saved. Of the last 50 items", "reject 1 and")
	assert.Equal(t, "at exactly 2%", action("app", "A radish"), "reject")

	asked := rules().Submit(basicsPath, "words", "radish\nturnip")
	asked.WantText(409, "reject 10 and release 0", "It would stop 20.0% of the content", "Row 9: turnip.")
	asked.LacksText("radish")

	edited := asked.Answer("edit").WantText(409, "Your changes are not saved yet.")
	assert.Equal(t, "the words", edited.Fields.Get("words"), "radish\nturnip\n")
	assert.Equal(t, "before the confirmation", action("app", "A turnip"), "allow")

	_, fields := asked.Form(answerPath)
	s.Do(s.Moderator("mia").Token(), "POST", answerPath, fields.Encode()+"&do=apply").
		WantText(409, "Your form was not submitted.")
	asked.Answer("apply").WantText(200)
	assert.Equal(t, "after the confirmation", action("app", "A turnip"), "reject")
}

func TestTryingACommentUsesAndKeepsUnsavedChoices(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	const try = "/moderation/rules/try"

	page := s.OpenForm(s.Operator, "/plugins", "choices").Submit(try, "words", "turnip", "text", "A turnip")
	page.WantText(200, "It would be rejected.", "which are not saved yet")
	assert.Equal(t, "the words", page.Fields.Get("words"), "turnip\n")

	page = page.Submit(try, "hold", "all", "holdBefore", "suspicious", "text", "A leek")
	page.WantText(200, "only because of your choice")
	page.Want(200, `value="all" checked`)

	page.Submit(try, "words", "*", "text", "A leek").WantText(200, "Nothing was saved")
	page.Submit(try, "text", " ").WantText(200, "Enter a comment to try.")
	assert.Equal(t, "a real comment", s.Post(s.Member("ann"), "", "A turnip").Status, domain.Approved)
}

func TestHoldChoiceIsBacktestedWithTheWords(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ann := s.Member("ann")
	s.Post(ann, "", "A radish")
	s.Post(ann, "", "A leek")
	rules := func() *testserver.FormPage { return s.OpenForm(s.Operator, "/plugins", "choices") }

	rules().Submit(basicsPath, "backtest", "only").WantText(400, "Change either the words")
	asked := rules().Submit(basicsPath, "hold", "all", "holdBefore", "suspicious")
	asked.WantText(409, "Hold for approval Of the last 2 items, this would newly hold 2 and release 0.")
	asked.Answer("edit").Want(409, `value="all" checked`)
	assert.Equal(t, "the choice before the answer", must(s.Operator.Site(s.Ctx)).Hold, domain.HoldSuspicious)
	asked.Answer("apply").WantText(200)

	rules().Submit(basicsPath, "hold", "suspicious", "holdBefore", "all", "words", "radish", "backtest", "only").
		WantText(200, "Blocked words and Hold for approval", "newly hold 0, reject 1 and release 1.")
	assert.Equal(t, "the choice after a backtest", must(s.Operator.Site(s.Ctx)).Hold, domain.HoldAll)
}

func TestBacktestLeavesOutTheTopicsOfEmbeddedPages(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	s.CreateBlog().Comment(s.Member("bob"), testserver.BlogPage("/hello"), "A fine article.")

	s.OpenForm(s.Operator, "/spaces/blog/rules", "choices").
		Submit(basicsPath+"?space=blog", "hold", "all", "holdBefore", "suspicious", "backtest", "only").
		WantText(200, "Of the only item, this would newly hold 1").
		LacksText("Moderators approved")
}

func TestTryingACommentUsesAndKeepsUnsavedSettings(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	const try = "/plugins/spam/try"
	stored := must(s.Operator.Rule(s.Ctx, "spam"))

	form := s.OpenForm(s.Operator, "/plugins/spam", "/plugins/spam/settings").Set("settings", "1")
	form.Submit(try, "text", "See https://seeds.example").WantText(200, "no objection")
	tried := form.Submit(try, "text", "See https://seeds.example", "config.hold", "1").LacksText("no objection")
	tried.WantText(200, "Nothing is saved yet.")
	assert.Equal(t, "the setting", tried.Fields.Get("config.hold"), "1")
	form.Submit(try, "text", "Hello", "config.hold", "many").Want(400, `value="many"`)
	assert.Equal(t, "the stored rule", must(s.Operator.Rule(s.Ctx, "spam")), stored)
}

func TestTurningARuleOffCanBeBacktested(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	s.Post(s.Member("ann"), "", testserver.HeldText)

	const path = "/plugins/blocklist/switch"
	shown := s.OpenForm(s.Operator, "/plugins", path).Submit(path, "backtest", "only")
	shown.WantText(200, "Turn off: Built-in blocklist",
		"Of the only item, this would newly hold 0, reject 0 and release 1.")
	shown.Answer("apply").WantText(200)
	assert.Equal(t, "the active version", must(s.Operator.Rule(s.Ctx, "blocklist")).Active, "")
}

func TestPresetsAndInheritedRulesAreBacktested(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("app"))
	const swearing = "I feel like shit today."
	s.StoreTexts("app", swearing)
	op := s.Operator.Token()
	action := actionChecker(s)

	const presets = "/spaces/app/rules/presets"
	shown := s.OpenForm(s.Operator, presets, presets).Submit(presets, "preset", "chat", "backtest", "only")
	shown.WantText(200, "newly hold 0, reject 0 and release 1.")
	shown.Answer("edit").WantText(409, "Your changes are not saved yet.")
	assert.Equal(t, "before the preset", action("app", swearing), "hold")
	shown.Answer("apply").WantText(200)
	assert.Equal(t, "with the preset", action("app", swearing), "flag")

	s.StoreTexts("app", "This is shit weather.")
	const inherited = "/spaces/app/rules/inherited"
	asked := s.OpenForm(s.Operator, "/dashboard", "").
		Submit(inherited, "inherited", "toxicity", "state", "on", "backtest", "first")
	asked.WantText(409, "Of the last 2 items, this would newly hold 2 and release 0.")
	asked.Answer("edit").WantText(200)
	s.Get(op, "/spaces/app/rules").Want(200, "Inherit again")
	asked.Answer("apply").WantText(200)
	assert.Equal(t, "with the server's rule", action("app", swearing), "hold")
}

func TestSavingReusesTheBacktestThatWasShown(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("app"), largeCache)
	var texts []string
	for i := range 1000 {
		texts = append(texts, fmt.Sprintf("Row %d has plant%d.", i, i%40))
	}
	s.StoreTexts("app", texts...)
	s.Judge("app", testserver.StoredJSON("gone", `"text":"My private plant7"`))

	const effect = "Of the last 1,001 items, this would newly hold 0, reject 26 and release 0."
	form := s.OpenForm(s.Operator, "/plugins", "choices").Set("words", "plant7")
	form.Submit(basicsPath, "backtest", "only").WantText(200, effect, "My private")

	s.Integration("app").Erase("authors?id=by-gone")
	form.Submit(basicsPath).WantText(409, effect, "has plant7").LacksText("My private")
	form.Submit(basicsPath, "words", "plant8").WantText(409, "Of the last 1,000 items")
}

func TestReusedBacktestOmitsMovedTopics(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("app", "other"), largeCache)
	var texts []string
	for i := range 1000 {
		texts = append(texts, fmt.Sprintf("Row %d has plant%d.", i, i%400))
	}
	s.StoreTexts("app", texts...)
	topic := s.Post(s.MemberOf("ada", "member", "app"), "app", "My private plant7")

	const effect = "Of the last 1,001 items"
	const path = basicsPath + "?space=app"
	mia := s.MemberOf("mia", "moderator", "app")
	form := s.OpenForm(mia, "/moderation/rules?space=app", "choices").Set("words", "plant7")
	form.Submit(path, "backtest", "only").WantText(200, effect, "My private")

	must(s.Operator.MovePost(s.Ctx, topic.ID, "other"))
	form.Submit(path, "backtest", "only").WantText(200, effect, "has plant7").LacksText("My private")
}

func TestBuilderShowsTheEffectOfLabels(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("app", "other"))
	s.StoreTexts("other", "Thanks from another site.")
	var items []client.JudgedText
	for i, text := range []string{"Thanks a lot.", "It rained.", "It snowed."} {
		items = append(items, client.JudgedText{
			ID:        fmt.Sprint(i),
			Text:      text,
			Keep:      true,
			CreatedAt: s.Now().AddDate(0, 0, i-3),
			Author:    client.Writer{ID: "ann"},
		})
	}
	s.JudgeInBatches(s.Operator, "app", items)
	s.SetRules("app", testserver.WordRule("thanks", "flag"),
		`{"name":"Watched","action":"reject","when":{"field":"author.labels","op":"includes","value":["watch"]}}`)

	mia := s.MemberOf("mia", "moderator", "app")
	editor := s.OpenForm(mia, "/moderation/rules/edit?space=app&rule=thanks", "rule-form")
	editor = editor.Set("authorLabel", "watch", "labelDays", "7")

	const effect = "Of the last 3 items, this would newly hold 0, reject 2 and release 0. It would label the authors of 1 more."
	editor.Submit("/moderation/rules/draft?space=app").WantText(200, effect, "It snowed.").LacksText("another site")
	editor.Submit("/moderation/rules/edit?space=app").WantText(409, effect).LacksText("another site")

	// The label has expired before the last item.
	editor.Submit("/moderation/rules/draft?space=app", "labelDays", "2").WantText(200, "reject 1 and")
}

func TestListPageAsksBeforeAHarmfulFile(t *testing.T) {
	t.Parallel()
	s := startWithContent(t)
	op := s.Operator.Token()
	s.Do(op, "PUT", "/api/lists/vegetables", `{"kind":"words","entries":["kale"]}`).Want(201)
	s.SetRules("", `{"name":"Listed","when":{"field":"text","op":"inList","value":"vegetables"}}`)

	asked := s.Upload(op, "/moderation/lists/vegetables", "more.txt", []byte("turnip\r\n"),
		"version", "1", "entries", "kale", "backtest", "first")
	asked.WantText(409, "Of the last 50 items, this would newly hold 10 and release 0.")
	_, fields := asked.Form(answerPath)
	s.Do(op, "POST", answerPath, fields.Encode()+"&do=apply").WantRedirect()
	s.Get(op, "/api/lists/vegetables").Want(200, `"entries":["kale","turnip"]`)
}

func TestPluginPageBacktestsTheUploadedVersion(t *testing.T) {
	t.Parallel()
	s := startWithContent(t)
	f := newPluginFixture(s)
	op := s.Operator.Token()

	uploaded := s.Upload(op, "/plugins", "house.wasm", hosttest.HoldAll, "name", "house").Want(303).Location()
	third := domain.DigestOf(hosttest.HoldAll).String()
	assert.Equal(t, "the page after the upload", uploaded, "/plugins/house?version="+url.QueryEscape(third))
	s.Get(op, uploaded+"&backtest=1").WantText(200, "Backtest of v3 against v1, the active version",
		"Of the last 50 items, this would newly hold 50 and release 0.", "Start a canary", "Activate v3")

	// Saving the config on that page does not deploy the version.
	form := s.OpenForm(s.Operator, uploaded, "/plugins/house/rule")
	saveWithFlash(s, form, "/plugins/house/rule", "config", `{"a":1}`).WantText(200, "newly hold 0 and release 0")
	assert.Equal(t, "the active version", f.rule().Active, f.first)

	for _, step := range []string{"canary", "activate"} {
		path := "/plugins/house/change/" + step + "?version=" + url.QueryEscape(third)
		asked := s.OpenForm(s.Operator, path, path).Submit(path).WantText(409, "newly hold 50 and")
		assert.Equal(t, "the version before confirming to "+step, f.rule().Active, f.first)
		asked.Answer("apply").WantText(200)
	}
	assert.Equal(t, "the activated version", f.rule().Active, third)

	// A rollback never asks, even if it returns to the harmful version.
	const rollback = "/plugins/house/change/rollback"
	for _, want := range []string{f.first, third} {
		s.OpenForm(s.Operator, rollback, rollback).Submit(rollback).WantText(200)
		assert.Equal(t, "the version after a rollback", f.rule().Active, want)
	}
}

// unreliableBacktester changes the result of each backtest before a save.
type unreliableBacktester struct {
	domain.DeploymentService
	change func(*domain.Impact) error
}

func (b unreliableBacktester) BacktestBeforeSaving(ctx context.Context, by domain.Principal, space string,
	d *domain.DryRun) (domain.DryRunResult, error) {
	result := must(b.DeploymentService.BacktestBeforeSaving(ctx, by, space, d))
	return result, b.change(result.Impact)
}

func TestSlowOrFailedBacktestSaysSoAndSaves(t *testing.T) {
	t.Parallel()
	s := startWithContent(t)

	for _, tc := range []struct {
		word, want string
		change     func(*domain.Impact) error
	}{
		{"turnip", "Saved. The backtest did not finish, so the effect on recent content is unknown.",
			func(*domain.Impact) error { return domain.Errorf(domain.Unavailable, "The backtest timed out.") }},
		{"radish", "The backtest reached its limit before it had checked the other items.",
			func(i *domain.Impact) error {
				i.Truncated = true
				return nil
			}},
	} {
		services := s.Node.Services()
		services.Deployments = unreliableBacktester{services.Deployments, tc.change}
		other := s.OtherGateway(services, s.Node)

		rules := other.OpenForm(other.Operator, "/plugins", "choices")
		saveWithFlash(other, rules, basicsPath, "words", tc.word).WantText(200, tc.want)
		assert.Equal(t, "the saved word", actionChecker(s)("app", "A "+tc.word), "reject")
	}
}

func TestOnlyOperatorsBacktestPlugins(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("app"))
	moderator := domain.Principal{Roles: domain.RoleUser | domain.RoleModerator, Space: "app"}

	for _, tc := range []struct{ space, rule string }{{"app", "spam"}, {domain.FirstSpace, domain.ConditionsRule}} {
		change := &domain.DryRun{Rules: []domain.DraftRule{{Name: tc.rule}}, Items: 1}
		_, err := s.Node.Services().Deployments.Backtest(s.Ctx, moderator, tc.space, change)
		assert.Equal(t, "a backtest of "+tc.rule, domain.KindOf(err), domain.Forbidden)
	}
}
