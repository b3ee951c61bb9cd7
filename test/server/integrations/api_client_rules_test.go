package integrations_test

import (
	"crypto/ed25519"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/plugins/rules"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/testserver"
	"ticketing/test/testutil/topics"
)

func callRuleEditor(t *testing.T, s *testserver.Site) {
	const settings = `{"rules":[{"name":"Words","when":{"field":"text","op":"contains","value":["fern"]}}]}`
	s.Comment(s.Member("Ann"), s.Post(s.Operator, "", "Gardens").ID, "I grow ferns.")
	preview := must(s.Moderator("Moe").PreviewConditions(s.Ctx, []byte(settings)))
	assert.Equal(t, "matches", preview.Matched, 1)
	assert.Equal(t, "published matches", preview.Rules[0].Published, 1)
	assert.Equal(t, "the sample", preview.Samples[0].Text, "I grow ferns.")

	before := must(s.Operator.Conditions(s.Ctx))
	saved := must(s.Operator.SaveConditions(s.Ctx, before.ETag, client.ConditionsChange{Config: []byte(settings)}))
	assert.Equal(t, "the rules are enabled", saved.Enabled, true)
	revision := onlyItem(t, must(s.Operator.RuleRevisions(s.Ctx, domain.ConditionsRule)))
	assert.Equal(t, "the revision", string(revision.Config), settings)
	restore := client.RuleRestore{Generation: revision.Generation}
	must(s.Operator.RestoreRule(s.Ctx, domain.ConditionsRule, saved.ETag, restore))

	words := client.NamedListChange{Kind: "words", Entries: []string{"bet"}}
	list := must(s.Operator.SaveNamedList(s.Ctx, "casinos", "", words))
	assert.Equal(t, "named lists", len(must(s.Operator.NamedLists(s.Ctx))), 1)
	assert.Equal(t, "the entries", must(s.Operator.NamedList(s.Ctx, "casinos", 0)).Entries, words.Entries)
	must(0, s.Operator.DeleteNamedList(s.Ctx, "casinos", list.ETag))
}

func callRuleTrials(t *testing.T, s *testserver.Site) {
	s.SetRules("", `{"name":"Known","action":"hold","when":{"all":[
		{"field":"text","op":"contains","value":["hold"]},
		{"field":"author.name","op":"contains","value":["Somebody"]},
		{"field":"author.ageHours","op":"gte","value":3},
		{"field":"author.ageHours","op":"lt","value":4},
		{"field":"author.rejected","op":"gte","value":2}]}}`)
	tried := must(s.Operator.Try(s.Ctx, domain.ConditionsRule, client.Trial{
		Text:      "please hold it",
		Author:    "Somebody",
		AuthorAge: (3 * time.Hour).Milliseconds(),
		Counts:    domain.Counts{Rejected: 2},
	}))
	assert.Equal(t, "the action for this author", tried.Outcome.Action, domain.ActionHold)

	probe := uploadedVersion(s, "probe", hosttest.Probe).Digest.String()
	tried = must(s.Operator.Try(s.Ctx, "probe", client.Trial{Digest: probe, Kind: "post", Title: "log", Text: "Hello"}))
	assert.Equal(t, "the rule's log", tried.Logs[0].Text, strings.Repeat("0123456789", 7)[:64])
}

func callHashLists(t *testing.T, s *testserver.Site) {
	must(s.Operator.SaveHashList(s.Ctx, "scams", "", client.HashListSettings{Action: domain.HashListHold}))
	changed := must(s.Operator.ChangeHashes(s.Ctx, "scams", client.HashChange{Hashes: []domain.ImageHash{balancedPDQ}}))
	assert.Equal(t, "added hashes", changed.Added, 1)
	exported := readDownload(s.Operator.ExportHashes(s.Ctx, "scams", 2))
	assert.Equal(t, "the export", exported, fmt.Sprintf("pdq %x\n", balancedPDQ.Value))
	must(s.Operator.RestoreHashList(s.Ctx, "scams", "", 1))

	assert.Equal(t, "hash lists", len(must(s.Operator.HashLists(s.Ctx))), 1)
	list := must(s.Operator.HashList(s.Ctx, "scams"))
	assert.Equal(t, "the action", list.Action, domain.HashListHold)
	must(0, s.Operator.DeleteHashList(s.Ctx, "scams", list.ETag))
}

// callBacktests needs a server without content.
func callBacktests(t *testing.T, s *testserver.Site) {
	must(s.Operator.Import(s.Ctx, []client.Row{
		{Type: "user", Key: "bob", Name: "Bob"},
		{Type: "post", Key: "post", Author: "bob", Title: "Sites", Body: "Share yours."},
		{Type: "comment", Key: "caught", Post: "post", Author: "bob", Text: "alder.com birch.com cedar.com"},
	}))
	missed := s.Comment(s.Member("Bea"), s.Post(s.Operator, "", "Greetings").ID, "Hello").ID
	plan := client.NewBacktest{
		Rule:   "links",
		Digest: s.PluginDigest("links"),
		Config: []byte(`{"max_links":2}`),
		Kinds:  []string{"comment"},
		CPU:    0.5,
		Labels: []client.Label{{Key: "caught", Label: "bad"}, {ID: missed, Label: "bad"}},
	}

	started := must(s.Operator.StartBacktest(s.Ctx, plan))
	assert.Equal(t, "the state", started.State, domain.BacktestQueued)
	assert.Equal(t, "the CPU share", started.CPU, 0.5)
	assert.Equal(t, "labels", started.Labels, 2)

	var last client.BacktestProgress
	must(0, s.Operator.FollowBacktest(s.Ctx, started.ID, func(p client.BacktestProgress) error {
		last = p
		return nil
	}))
	assert.Equal(t, "the last event", last.Type, "end")
	assert.Equal(t, "the final state", last.State, domain.BacktestDone)

	done := must(s.Operator.Backtest(s.Ctx, started.ID))
	assert.Equal(t, "the configuration", string(done.Config), string(plan.Config))
	assert.Equal(t, "examined items", done.Done, 4)
	assert.Equal(t, "items in the last event", last.Done, done.Done)
	assert.Equal(t, "evaluated comments", done.Report.Judged, 2)
	assert.Equal(t, "items without evidence", done.Report.Unseen, 0)
	assert.Equal(t, "true positives", done.Report.Labels.TruePositive, 1)
	assert.Equal(t, "the recall", done.Report.Labels.Recall, 0.5)

	// This backtest may finish before it is canceled. TestGoClientFollowsBacktest in package gateway has no such race.
	plan.Labels[1].Label = "good"
	other := must(s.Operator.StartBacktest(s.Ctx, plan)).ID
	canceled := must(s.Operator.CancelBacktest(s.Ctx, other))
	assert.Equal(t, "the canceled backtest has ended", canceled.State.Ended(), true)
	all := must(s.Operator.Backtests(s.Ctx, 10))
	assert.Equal(t, "backtests", len(all), 2)
	assert.Equal(t, "the newest backtest", all[0].ID, other)
}

func callDecisions(t *testing.T, s *testserver.Site) {
	decision := s.LastDecision(s.Post(s.Member("Dan"), "", "Hello").ID).ID
	test := must(s.Operator.DecisionTest(s.Ctx, decision, "blocklist", true)).Test
	assert.Equal(t, "the test's text", test.Item.Text, "Hello")

	replay := must(s.Operator.Replay(s.Ctx, decision))
	assert.Equal(t, "the replayed decision", replay.Decision.ID, decision)
	assert.Equal(t, "the replay is the same", replay.Same, true)
	must(s.Operator.DecisionLog(s.Ctx, domain.DecisionFilter{Status: domain.Approved}, client.Page{Limit: 1}))
}

func callTuning(t *testing.T, s *testserver.Site) {
	tuning := must(s.Operator.Tune(s.Ctx, client.TuningQuery{Budget: 40, Days: 7}))
	assert.Equal(t, "the budget", tuning.Budget, 40)
	assert.Equal(t, "the earlier period has days", tuning.Earlier.Days > 0, true)
	tooLong := client.TuningQuery{Budget: 40, Days: domain.QualityKeptDays + 1}
	status := testserver.StatusOf(s.Operator.Tune(s.Ctx, tooLong))
	assert.Equal(t, "too many days", status, http.StatusBadRequest)
	must(0, s.Operator.CancelTuning(s.Ctx))

	generation := ruleGeneration(s, "spam")
	change := client.TuningChange{Rule: "spam", Generation: generation, Thresholds: api.Thresholds{"hold": 42}}
	must(0, s.Operator.StartTuningShadows(s.Ctx, []client.TuningChange{change}))
}

func callDeployment(t *testing.T, s *testserver.Site) {
	applied := domain.AppliedObject{Directory: "nbswy3dp", Object: "rule spam"}
	must(0, s.Operator.RecordApplied(s.Ctx, []domain.AppliedObject{applied}))
	assert.Equal(t, "the cluster", must(s.Operator.Deployment(s.Ctx)).Cluster, must(s.Operator.Cluster(s.Ctx)).Cluster)

	s.Comment(s.Operator, s.Post(s.Operator, "", "Deployments").ID, "One more item.")
	draft := domain.DraftRule{Name: "links", Active: rules.Named("links").Digest, Config: []byte(`{"max_links":2}`)}
	result := must(s.Operator.DryRun(s.Ctx, &domain.DryRun{Rules: []domain.DraftRule{draft}, Items: 2}))
	assert.Equal(t, "evaluated items", result.Impact.Evaluated, 2)
}

func callPlugins(t *testing.T, s *testserver.Site) {
	version, existed, err := s.Operator.Upload(s.Ctx, "words", hosttest.Words)
	digest := must(version, err).Digest
	assert.Equal(t, "the version existed", existed, false)
	assert.Equal(t, "the module", must(s.Operator.Module(s.Ctx, "words", digest)), hosttest.Words)
	must(s.Operator.Plugins(s.Ctx))
	must(s.Operator.Versions(s.Ctx, "words"))

	change := client.RuleChange{Active: digest.String(), Config: []byte(`{"match":[["a"]]}`)}
	must(s.Operator.SetRule(s.Ctx, "words", "", change))
	assert.Equal(t, "entries at first", onlyItem(t, must(s.Operator.RuleLists(s.Ctx, "words"))).Count, 1)
	addition := client.RuleListChange{Mode: "add", Entries: []string{"b", "a*b"}}
	changed := must(s.Operator.ChangeRuleList(s.Ctx, "words", addition))
	assert.Equal(t, "added entries", changed.Added, 2)
	assert.Equal(t, "warnings", len(changed.Warnings), 1)
	assert.Equal(t, "entries", len(must(s.Operator.RuleList(s.Ctx, "words", "1", "words")).Entries), 3)

	must(s.Operator.SetRule(s.Ctx, "words", must(s.Operator.Rule(s.Ctx, "words")).ETag, change))
	must(s.Operator.Rollback(s.Ctx, "words", "Too strict."))
	must(s.Operator.Retire(s.Ctx, "words", "*", ""))
	must(s.Operator.Rules(s.Ctx))
}

func callSigners(t *testing.T, s *testserver.Site) {
	key := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	must(0, s.Operator.AddSigner(s.Ctx, "ann", key.Public().(ed25519.PublicKey)))
	signer := onlyItem(t, must(s.Operator.Signers(s.Ctx)))
	assert.Equal(t, "the signer", signer.Name, "ann")

	v := uploadedVersion(s, "signed", hosttest.Empty)
	signature := ed25519.Sign(key, domain.SignedMessage(v.Digest, v.Name, v.Manifest.Version))
	signed := must(s.Operator.Sign(s.Ctx, v.Name, v.Digest, signer.ID, signature))
	assert.Equal(t, "signatures", len(signed.Signatures), 1)
	must(0, s.Operator.RemoveSigner(s.Ctx, signer.ID))
}

func callRollouts(t *testing.T, s *testserver.Site) {
	lenient := &client.Candidate{Digest: uploadedVersion(s, "watched", hosttest.ApproveAll).Digest.String()}
	rule := must(s.Operator.SetRule(s.Ctx, "watched", "", client.RuleChange{Shadow: lenient}))
	assert.Equal(t, "the active version", rule.Active, "")
	assert.Equal(t, "the shadow", rule.Shadow.Digest, lenient.Digest)
	rule = must(s.Operator.Promote(s.Ctx, "watched", client.Promotion{})) // a canary needs an active version
	assert.Equal(t, "the promoted version", rule.Active, lenient.Digest)
	assert.Equal(t, "the shadow after the promotion", rule.Shadow, nil)

	strict := &client.Candidate{Digest: uploadedVersion(s, "watched", hosttest.HoldAll).Digest.String()}
	must(s.Operator.SetRule(s.Ctx, "watched", "*", client.RuleChange{Active: rule.Active, Shadow: strict}))
	ann := s.Member("Ann")
	for _, text := range []string{"Alders", "Birches", "Cedars"} {
		s.Post(ann, "", text)
	}

	var stats []client.RuleStats
	s.Until("both versions have statistics", func() bool {
		stats = must(s.Operator.RuleStats(s.Ctx, "watched"))
		return len(stats) == 2 && stats[0].Judged == 3 && len(stats[1].Samples) > 0
	})
	assert.Equal(t, "the shadow's agreement", stats[1].Agreement, new(0.0))
	assert.Equal(t, "rows of its matrix", len(stats[1].Matrix), 5)
	assert.Equal(t, "its sample has a reason", stats[1].Samples[0].ShadowWhy != "", true)

	must(s.Operator.Promote(s.Ctx, "watched", client.Promotion{To: "canary", Share: 100}))
	must(s.Operator.RuleLogs(s.Ctx, "watched", 10))
	must(s.Operator.Usage(s.Ctx))
}

func callQuarantine(t *testing.T, s *testserver.Site) {
	digest := quarantineNewVersion(s, "blocklist")
	resumed := must(s.Operator.Resume(s.Ctx, "blocklist", digest, "It is fine."))
	assert.Equal(t, "the resumed version", resumed.State, domain.VersionStandby)
	latest := onlyItem(t, must(s.Operator.PluginHistory(s.Ctx, "blocklist", 1)))
	assert.Equal(t, "who resumed it", latest.ByName, "Operator")
	status := testserver.StatusOf(s.Operator.Resume(s.Ctx, "blocklist", digest, ""))
	assert.Equal(t, "resuming it again", status, http.StatusConflict)
}

func callSpamTraining(t *testing.T, s *testserver.Site) {
	decideSpamExamples(s)
	training := must(s.Operator.TrainSpam(s.Ctx, client.NewTraining{Shadow: true}))
	assert.Equal(t, "gains", training.Gains.Count, 12)
	assert.Equal(t, "losses", training.Losses.Count, 0)
	assert.Equal(t, "the shadow", training.Shadow, must(s.Operator.Rule(s.Ctx, "spam")).Shadow.Version)
}

func callLearning(t *testing.T, s *testserver.Site) {
	s.CreateSpace("club")
	club := s.In("club", s.Operator)
	marked := teachSpamPolicy(s, "club")
	version := must(club.TrainPolicy(s.Ctx, "spam")).Version
	assert.Equal(t, "the active version", must(club.ActivateLearning(s.Ctx, "spam", version)).Active.Version, version)
	must(club.PastMatches(s.Ctx, "spam"))

	lesson := must(club.NextLesson(s.Ctx, "off-topic", "a & "+string(topics.Cooking)))
	aboutCooking := slices.Contains(topics.Cooking.Texts(1, 15), lesson.Items[0].Text)
	assert.Equal(t, "the hint selects the lesson", aboutCooking, true)

	must(club.ConfigureLearning(s.Ctx, "spam", client.LearningSettingsChange{AutoUpdate: new(true)}))
	must(club.DeactivateLearning(s.Ctx, "spam"))
	off := must(club.Learning(s.Ctx, "spam"))
	assert.Equal(t, "the version after deactivation", off.Active, nil)
	assert.Equal(t, "automatic updates", off.Settings.AutoUpdate, true)
	assert.Equal(t, "the share", off.Settings.Share, domain.DefaultLearningShare)

	all := must(club.LearningOverview(s.Ctx))
	spam := slices.IndexFunc(all, func(l domain.Learning) bool { return l.Policy == "spam" })
	assert.Equal(t, "examples of spam", all[spam].Yes, marked)
}

func callPresets(t *testing.T, s *testserver.Site) {
	must(s.Operator.CreateSpaceWith(s.Ctx, client.NewSpace{Slug: "lobby", Name: "Lobby", Preset: "forum"}))
	assert.Equal(t, "presets", len(must(s.Operator.Presets(s.Ctx, "lobby"))), 5)
	assert.Equal(t, "the applied preset", must(s.Operator.ApplyPreset(s.Ctx, "lobby", "forum")).Name, "forum")
}

func callModels(t *testing.T, s *testserver.Site) {
	endpoint := fakeModelEndpoint(s, "guard")
	must(s.Operator.CreateModel(s.Ctx, endpoint))
	must(s.Operator.ChangeModel(s.Ctx, endpoint))
	assert.Equal(t, "the model's URL", must(s.Operator.Model(s.Ctx, "guard")).URL, *endpoint.URL)
	assert.Equal(t, "models", len(must(s.Operator.Models(s.Ctx))), 1)

	must(s.Operator.TestModel(s.Ctx, api.NewModelTest{Endpoint: endpoint, Text: "Hello"}))
	must(s.Operator.RunModelTrial(s.Ctx, api.NewModelTrial{Endpoint: endpoint}, nil))
	must(0, s.Operator.DeleteModel(s.Ctx, "guard"))
}
