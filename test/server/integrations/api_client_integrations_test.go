package integrations_test

import (
	"errors"
	"net/http"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func callSpaces(t *testing.T, s *testserver.Site) {
	must(s.Operator.CreateSpace(s.Ctx, "chat", "Our chat"))
	must(s.Operator.ChangeSpace(s.Ctx, "chat", domain.SpaceChange{Public: new(true)}))
	assert.Equal(t, "the space is public", must(s.Operator.Space(s.Ctx, "chat")).Public, true)
	assert.Equal(t, "spaces", len(must(s.Operator.Spaces(s.Ctx))), 1)

	ann := s.Member("Ann")
	must(s.Operator.SetSpaceMember(s.Ctx, "chat", client.NewSpaceMember{ID: ann.ID, Role: "moderator"}))
	members := must(s.Operator.SpaceMembers(s.Ctx, "chat", client.Page{}))
	assert.Equal(t, "the member's role", onlyItem(t, members.Items).Role, "moderator")
	must(0, s.Operator.RemoveSpaceMember(s.Ctx, "chat", ann.ID))

	must(s.Operator.SetSpaceMember(s.Ctx, "chat", client.NewSpaceMember{ID: ann.ID, Role: "member"}))
	must(0, ann.LeaveSpace(s.Ctx, "chat"))
}

func callModerationAPI(t *testing.T, s *testserver.Site) {
	s.CreateSpace("game")
	held := client.JudgedText{ID: "1", Text: testserver.HeldText, Author: client.Writer{ID: "kim"}, Keep: true}
	assert.Equal(t, "the verdict", must(s.Operator.Judge(s.Ctx, "game", held)).Action, "hold")
	batch := must(s.Operator.JudgeMany(s.Ctx, "game", []client.JudgedText{held, testserver.Item("2", "Hi.")}))
	assert.Equal(t, "verdicts", len(batch), 2)
	assert.Equal(t, "the second verdict", []string{batch[1].ID, batch[1].Action}, []string{"2", "allow"})

	must(s.Operator.DecideExternal(s.Ctx, "game", client.ExternalDecision{ID: "1", Decision: "reject"}))
	assert.Equal(t, "the decided item", must(s.Operator.ExternalItem(s.Ctx, "game", "kim", "1")).Action, "reject")
	author := must(s.Operator.ExternalAuthor(s.Ctx, "game", "kim", client.Page{}))
	assert.Equal(t, "the author's items", len(author.Items), 1)

	game := s.Integration("game")
	assert.Equal(t, "the appealed item", must(game.Appeal("kim", "1", "Sorry.")).Item, "1")
	assert.Equal(t, "the report", must(game.Report("kim", "3", "ada", "Rude.", "Go away.")).Kind, domain.TicketReport)
	must(0, s.Operator.DeleteExternalItem(s.Ctx, "game", "kim", "1"))
	must(0, s.Operator.EraseExternalAuthor(s.Ctx, "game", "kim"))

	must(s.Operator.ChangeSpace(s.Ctx, "game", domain.SpaceChange{Trial: new(true)}))
	must(s.Operator.Trial(s.Ctx, "game"))
	status := testserver.StatusOf(s.Operator.EarlierTrial(s.Ctx, "game", 1))
	assert.Equal(t, "an unknown trial", status, http.StatusNotFound)

	assert.Equal(t, "suggested scores", len(must(s.Operator.Suggestions(s.Ctx, client.Page{Limit: 1})).Items), 0)
	must(0, s.Operator.ForgetSuggestions(s.Ctx))
}

func callAPIKeys(t *testing.T, s *testserver.Site) {
	key := must(s.Operator.CreateKey(s.Ctx, client.NewKey{Name: "CI", Scopes: []string{"read"}}))
	assert.Equal(t, "the key's account", must(s.Client(key.Key, "").Me(s.Ctx)).ID, key.ID)

	rotated := must(s.Operator.RotateKey(s.Ctx, key.ID, 0))
	assert.Equal(t, "the secret has changed", rotated.Key != key.Key, true)
	listed := onlyItem(t, must(s.Operator.APIKeys(s.Ctx)))
	assert.Equal(t, "the listed prefix", listed.Start, domain.KeyStart(rotated.Key))
	must(0, s.Operator.AdoptCredential(s.Ctx, key.ID))
	must(s.Operator.RotateKey(s.Ctx, key.ID, time.Hour))
	must(0, s.Operator.EndPreviousSecret(s.Ctx, key.ID))
	s.Get(rotated.Key, "/api/users/me").Want(401)
	must(0, s.Operator.EndKey(s.Ctx, key.ID))
}

func callApps(t *testing.T, s *testserver.Site) {
	app := must(s.Operator.CreateApp(s.Ctx, client.NewApp{Name: "Garden Club"}))
	app = must(s.Operator.RotateApp(s.Ctx, app.ID))
	assert.Equal(t, "the listed secret", onlyItem(t, must(s.Operator.Apps(s.Ctx))).Secret, "")
	sign := func(claims map[string]any) string { return s.Assertion(app, "7", claims)["assertion"].(string) }

	visitor := s.Client("", "")
	must(0, visitor.SignInByApp(s.Ctx, sign(map[string]any{"name": "Kim"})))
	assert.Equal(t, "the name from the app", must(visitor.Me(s.Ctx)).Name, "Kim")

	must(0, s.Operator.SignOutOfWidgets(s.Ctx, sign(map[string]any{"aud": s.URL + "/embed", "iat": s.Now().Unix()})))
	must(0, s.Operator.RemoveAppUser(s.Ctx, sign(nil)))
	must(0, s.Operator.EndApp(s.Ctx, app.ID))
}

func callWebhooks(t *testing.T, s *testserver.Site) {
	address := startRequestSink(t)
	events := []string{domain.HookItemHeld}
	created := must(s.Operator.CreateWebhook(s.Ctx, client.NewWebhook{URL: &address, Events: &events}))
	assert.Equal(t, "the secret's prefix", created.Secret[:6], "whsec_")
	assert.Equal(t, "the new webhook is enabled", created.Enabled, true)
	assert.Equal(t, "its URL", created.URL, address)
	assert.Equal(t, "its events", created.Events, events)

	rotated := must(s.Operator.RotateWebhook(s.Ctx, created.ID))
	assert.Equal(t, "the secret has changed", rotated.Secret != created.Secret, true)
	assert.Equal(t, "the old secret ends at once", rotated.OverlapUntil.IsZero(), false)
	checkWebhookEventCalls(t, s, created.ID)

	changed := must(s.Operator.ChangeWebhook(s.Ctx, created.ID, client.NewWebhook{Enabled: new(false)}))
	assert.Equal(t, "the changed webhook is enabled", changed.Enabled, false)
	assert.Equal(t, "its URL", changed.URL, address)
	assert.Equal(t, "its secret", changed.Secret, "")

	assert.Equal(t, "the listed webhook", onlyItem(t, must(s.Operator.Webhooks(s.Ctx))).ID, created.ID)
	assert.Equal(t, "the webhook", must(s.Operator.Webhook(s.Ctx, created.ID)).ID, created.ID)
	must(0, s.Operator.DeleteWebhook(s.Ctx, created.ID))
}

func checkWebhookEventCalls(t *testing.T, s *testserver.Site, webhook domain.ID) {
	sent := must(s.Operator.TestWebhook(s.Ctx, webhook))
	oldest := must(s.Operator.WebhookEvents(s.Ctx, webhook, sent.Number-1, client.Page{}))
	assert.Equal(t, "the oldest event", onlyItem(t, oldest.Items).Event.ID, sent.Event.ID)
	newest := must(s.Operator.NewestWebhookEvents(s.Ctx, webhook, client.Page{Limit: 1}))
	assert.Equal(t, "the newest event", onlyItem(t, newest.Items).Event.Type, domain.HookTest)

	stop := errors.New("stop")
	number := sent.Number - 1
	err := s.Operator.FollowWebhook(s.Ctx, webhook, number, func(e client.WebhookEntry) error {
		number++
		assert.Equal(t, "the streamed event's number", e.Number, number)
		assert.Equal(t, "its type", e.Event.Type, domain.HookTest)
		if number > sent.Number {
			return stop
		}
		_, err := s.Operator.TestWebhook(s.Ctx, webhook) // while the stream is open
		return err
	})
	if !errors.Is(err, stop) {
		t.Errorf("the stream returned %v, want the handler's error", err)
	}

	replayed := must(s.Operator.ReplayWebhook(s.Ctx, webhook, client.WebhookReplay{Event: sent.Event.ID}))
	assert.Equal(t, "waiting events", replayed.Waiting, 2)
}

func callImports(t *testing.T, s *testserver.Site) {
	rows := []client.Row{{Type: "user", Key: "recorded", Name: "Ann"}}
	assert.Equal(t, "the row would be created", must(s.Operator.PreviewImport(s.Ctx, rows))[0].Created, true)
	id := must(s.Operator.StartImport(s.Ctx, client.NewImport{Name: "a.csv"})).ID
	assert.Equal(t, "the row is created", must(s.Operator.ImportInto(s.Ctx, id, rows))[0].Created, true)
	must(s.Operator.FinishImport(s.Ctx, id))

	assert.Equal(t, "imports", len(must(s.Operator.Imports(s.Ctx))), 1)
	assert.Equal(t, "the import's name", must(s.Operator.ImportByID(s.Ctx, id)).Name, "a.csv")
	must(s.Operator.PlanImportUndo(s.Ctx, id))
	must(s.Operator.UndoImport(s.Ctx, id))
}

func callExport(t *testing.T, s *testserver.Site) {
	s.CreateSpace("archive")
	exported := readDownload(s.Operator.ExportContent(s.Ctx, client.ExportOptions{Space: "archive"}))
	assert.Contains(t, "the export", exported, `"type":"end"`)

	results := must(s.Operator.ImportRecords(s.Ctx, domain.ID{}, []api.Record{{Type: api.RecordComment}}))
	assert.Equal(t, "a comment without a post is refused", results[0].Error != "", true)
	must(0, s.Operator.DeleteSpace(s.Ctx, "archive"))
}
