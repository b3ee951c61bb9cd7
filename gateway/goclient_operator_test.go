package gateway

import (
	"crypto/ed25519"
	"errors"
	"io"
	"strings"

	"github.com/golang-jwt/jwt/v5"

	goclient "ticketing/client"
	"ticketing/domain"
)

// useBacktests starts one, follows it over a lost connection to its end, and cancels another.
func (w *world) useBacktests(p *goProgram) {
	p.t.Helper()
	versions, err := p.Plugins(p.ctx)
	p.ok(err)
	n := goclient.NewBacktest{Rule: versions[0].Name, Digest: versions[0].Digest.String(), Config: []byte(`{"max":2}`), Kinds: []string{"comment"}, CPU: 0.5,
		Labels: []goclient.Label{{Key: "k", Label: "bad"}, {ID: domain.ID{0, 7}, Label: "good"}}}
	b, err := p.StartBacktest(p.ctx, n)
	if p.ok(err); b.State != domain.BacktestQueued || b.CPU != 0.5 || b.Labels != 2 || string(b.Config) != `{"max":2}` {
		p.t.Errorf("%+v", b)
	}
	var seen []goclient.BacktestProgress
	err = p.FollowBacktest(p.ctx, b.ID, func(g goclient.BacktestProgress) error {
		seen = append(seen, g)
		if g.State.Ended() {
			return nil
		}
		w.m.backtests.goOn(b.ID, func(t *domain.Backtest) {
			t.State, t.Total = domain.BacktestRunning, 2
			if t.Done++; t.Done == 2 {
				t.State = domain.BacktestDone
				t.Report = &domain.BacktestReport{Judged: 2, Unseen: 7, Labels: domain.Confusion{TruePositive: 1, FalseNegative: 1}}
			}
		})
		return nil
	})
	if p.ok(err); len(seen) != 3 || seen[2].State != domain.BacktestDone || seen[2].Type != "end" || seen[1].Done != 1 {
		p.t.Errorf("%+v", seen)
	}
	other, err := p.StartBacktest(p.ctx, n)
	p.ok(err)
	if other, err = p.CancelBacktest(p.ctx, other.ID); err != nil || other.State != domain.BacktestCancelled {
		p.t.Errorf("%+v, %v", other, err)
	}
	all, err := p.Backtests(p.ctx, 10)
	if p.ok(err); len(all) < 2 || all[0].ID != other.ID {
		p.t.Errorf("%+v", all)
	}
	one, err := p.Backtest(p.ctx, b.ID)
	if p.ok(err); one.Done != 2 || one.Report == nil || one.Report.Unseen != 7 || one.Report.Labels.TruePositive != 1 || one.Report.Labels.Recall != 0.5 {
		p.t.Errorf("%+v", one)
	}
	decision := w.m.decisions[0]
	if made, err := p.DecisionTest(p.ctx, decision.ID, "links", true); err != nil || made.Test.Item.Text != "Hello" {
		p.t.Errorf("the decision's test: %+v, %v", made, err)
	}
	if r, err := p.Replay(p.ctx, decision.ID); err != nil || !r.Same || r.Decision.ID != decision.ID {
		p.t.Errorf("%+v, %v", r, err)
	}
}

func (p *goProgram) useLists(name, digest string) {
	p.t.Helper()
	rule, err := p.Rule(p.ctx, name)
	p.ok(err)
	_, err = p.SetRule(p.ctx, name, rule.ETag, goclient.RuleChange{Active: digest, Config: []byte(`{"match":[["a"]]}`)})
	p.ok(err)
	all, err := p.RuleLists(p.ctx, name)
	if p.ok(err); len(all) != 1 || all[0].Count != 1 {
		p.t.Errorf("%+v", all)
	}
	done, err := p.ChangeRuleList(p.ctx, name, goclient.RuleListChange{Mode: "add", Entries: []string{"b", "a*b"}})
	if p.ok(err); done.Added != 2 || len(done.Warnings) != 1 {
		p.t.Errorf("%+v", done)
	}
	list, err := p.RuleList(p.ctx, name, "1", "words")
	if p.ok(err); len(list.Entries) != 3 {
		p.t.Errorf("%+v", list)
	}
}

func (w *world) useOperation(p *goProgram) {
	p.t.Helper()
	v, existed, err := p.Upload(p.ctx, "links", []byte(wasm+"x"))
	if p.ok(err); existed {
		p.t.Error("it was there already")
	}
	p.useLists("links", v.Digest.String())
	rule, err := p.Rule(p.ctx, "links")
	p.ok(err)
	_, err1 := p.SetRule(p.ctx, "links", rule.ETag, goclient.RuleChange{Active: v.Digest.String()})
	_, err2 := p.Rollback(p.ctx, "links", "Too strict.")
	_, err3 := p.Retire(p.ctx, "links", "*", "")
	_, err4 := p.Rules(p.ctx)
	_, err5 := p.Plugins(p.ctx)
	_, err6 := p.Versions(p.ctx, "links")
	_, err7 := p.DecisionLog(p.ctx, domain.DecisionFilter{Status: domain.Approved}, goclient.Page{Limit: 1})
	_, err8 := p.Import(p.ctx, []goclient.Row{{Type: "user", Key: "u1", Name: "Bob"}})
	p.ok(err1, err2, err3, err4, err5, err6, err7, err8)
	_, err1 = p.SetRoles(p.ctx, w.author.user, "moderator")
	_, err2 = p.Disable(p.ctx, w.author.user)
	_, err3 = p.Enable(p.ctx, w.author.user)
	_, err4 = p.RotateKeys(p.ctx)
	_, err5 = p.Keys(p.ctx)
	_, err6 = p.Description(p.ctx)
	copied, err8 := p.Backup(p.ctx, "")
	p.ok(err8)
	_, err8 = io.Copy(io.Discard, copied)
	p.ok(err8, copied.Close())
	_, err7 = p.SetUp(p.ctx, exampleSetup, "root@example.org", annsPassword, "Root")
	p.ok(err1, err2, err3, err4, err5, err6, err7)
	said, err := p.Suggestions(p.ctx, goclient.Page{Limit: 1})
	if p.ok(err, p.ForgetSuggestions(p.ctx)); len(said.Items) != 0 {
		p.t.Errorf("%+v", said)
	}
	w.useWebhooks(p)
	if !p.Ready(p.ctx) || !p.Healthy(p.ctx) {
		p.t.Error("the site is not ready")
	}
}

// useWebhooks does everything with one.
func (w *world) useWebhooks(p *goProgram) {
	p.t.Helper()
	url, off, events := "https://example.org/hooks", false, []string{domain.HookItemHeld}
	made, err := p.CreateWebhook(p.ctx, goclient.NewWebhook{URL: &url, Events: &events})
	if p.ok(err); !strings.HasPrefix(made.Secret, "whsec_") || !made.Enabled || made.URL != url || len(made.Events) != 1 {
		p.t.Errorf("%+v", made)
	}
	other, err := p.RotateWebhook(p.ctx, made.ID)
	if p.ok(err); other.Secret == made.Secret || other.OverlapUntil.IsZero() {
		p.t.Errorf("%+v", other)
	}
	sent, err := p.TestWebhook(p.ctx, made.ID)
	p.ok(err)
	forth, err := p.WebhookEvents(p.ctx, made.ID, sent.Number-1, goclient.Page{})
	p.ok(err)
	back, err := p.NewestWebhookEvents(p.ctx, made.ID, goclient.Page{Limit: 1})
	if p.ok(err); len(forth.Items) != 1 || len(back.Items) != 1 || forth.Items[0].Event.ID != sent.Event.ID ||
		back.Items[0].Event.Type != domain.HookTest {
		p.t.Errorf("%+v, %+v", forth, back)
	}
	enough, heard := errors.New("enough"), sent.Number-1
	err = p.FollowWebhook(p.ctx, made.ID, heard, func(e goclient.WebhookEntry) error {
		if heard++; e.Number != heard || e.Event.Type != domain.HookTest {
			p.t.Errorf("%+v", e)
		}
		if heard > sent.Number {
			return enough
		}
		_, err := p.TestWebhook(p.ctx, made.ID) // while somebody listens
		return err
	})
	if !errors.Is(err, enough) {
		p.t.Error(err)
	}
	again, err := p.ReplayWebhook(p.ctx, made.ID, goclient.WebhookReplay{Event: sent.Event.ID})
	if p.ok(err); again.Waiting != 2 {
		p.t.Errorf("%+v", again)
	}
	changed, err := p.ChangeWebhook(p.ctx, made.ID, goclient.NewWebhook{Enabled: &off})
	if p.ok(err); changed.Enabled || changed.URL != url || changed.Secret != "" {
		p.t.Errorf("%+v", changed)
	}
	all, err := p.Webhooks(p.ctx)
	p.ok(err)
	one, err := p.Webhook(p.ctx, made.ID)
	if p.ok(err, p.DeleteWebhook(p.ctx, made.ID)); one.ID != made.ID || all[len(all)-1].ID != made.ID {
		p.t.Errorf("%+v, %+v", one, all)
	}
}

// useRules takes a version through what operators do with it.
func (w *world) useRules(p *goProgram) {
	p.t.Helper()
	v, _, err := p.Upload(p.ctx, "lives", []byte(wasm+"lives"))
	p.ok(err)
	public, private, err := ed25519.GenerateKey(nil)
	p.ok(err, p.AddSigner(p.ctx, "ann", public))
	keys, err := p.Signers(p.ctx)
	if p.ok(err); len(keys) != 1 || keys[0].Name != "ann" {
		p.t.Fatalf("%+v", keys)
	}
	signed, err := p.Sign(p.ctx, "lives", v.Digest, keys[0].ID, ed25519.Sign(private, domain.SignedMessage(v.Digest, "lives", v.Manifest.Version)))
	if p.ok(err); len(signed.Signatures) != 1 {
		p.t.Errorf("%+v", signed)
	}
	p.ok(p.RemoveSigner(p.ctx, keys[0].ID))
	shadow := &goclient.Candidate{Digest: v.Digest.String()}
	_, err = p.SetRule(p.ctx, "lives", "", goclient.RuleChange{Active: v.Digest.String(), Shadow: shadow})
	p.ok(err)
	watched, err := p.SetRule(p.ctx, "watched", "", goclient.RuleChange{Shadow: shadow})
	if p.ok(err); watched.Active != "" || watched.Shadow == nil {
		p.t.Errorf("%+v", watched)
	}
	watched, err = p.Promote(p.ctx, "watched", goclient.Promotion{}) // there is nothing beside which it could be a canary
	if p.ok(err); watched.Active != v.Digest.String() || watched.Shadow != nil {
		p.t.Errorf("%+v", watched)
	}
	_, err1 := p.Promote(p.ctx, "lives", goclient.Promotion{To: "canary", Share: 100})
	_, err2 := p.RuleLogs(p.ctx, "lives", 10)
	_, err3 := p.PluginHistory(p.ctx, "lives", 10)
	_, err4 := p.Usage(p.ctx)
	p.ok(err1, err2, err3, err4)
	stats, err := p.RuleStats(p.ctx, "lives")
	if p.ok(err); len(stats) != 2 || stats[0].Judged != 3 || stats[1].Agreement == nil || len(stats[1].Matrix) != 5 || stats[1].Samples[0].ShadowWhy == "" {
		p.t.Errorf("%+v", stats)
	}
	tried, err := p.Try(p.ctx, "lives", goclient.Trial{Text: "please hold it", Author: "Somebody", AuthorAge: 1000, Counts: domain.Counts{Held: 2}})
	if p.ok(err); tried.Outcome.Action != domain.ActionHold || len(tried.Logs) != 1 || tried.Logs[0].Text != "Seen an item of Somebody, 1000 ms old, 2 held." {
		p.t.Errorf("%+v", tried)
	}
	w.m.pluginVersion("lives", v.Digest).State = domain.VersionQuarantined
	if v, err = p.Resume(p.ctx, "lives", v.Digest, "It is fine."); err != nil || v.State != domain.VersionStandby {
		p.t.Errorf("%+v, %v", v, err)
	}
	lived, err := p.PluginHistory(p.ctx, "lives", 1)
	if p.ok(err); len(lived) != 1 || lived[0].ByName != w.m.users[w.op.user].Name {
		p.t.Errorf("%+v", lived)
	}
	var e *goclient.Error
	if _, err = p.Resume(p.ctx, "lives", v.Digest, ""); !errors.As(err, &e) || e.Status != 409 {
		p.t.Errorf("a version that is not in quarantine: %v", err)
	}
}

func (w *world) useCluster(p *goProgram) {
	p.t.Helper()
	status, err := p.Cluster(p.ctx)
	if p.ok(err); len(status.Nodes) != 3 || status.Nodes[1].Node != "n2" || len(status.Groups) != 3 || status.Groups[0].Replicas[0].Stage != domain.StageVoter {
		p.t.Errorf("%+v", status)
	}
	state := func(i int, want domain.MemberState) {
		p.t.Helper()
		if got := w.m.cluster.Nodes[i].State; got != want {
			p.t.Errorf("the node %d is %v, not %v", i, got, want)
		}
	}
	format, err := p.RaiseFormat(p.ctx)
	if p.ok(err); format != 2 || w.m.cluster.Format != 2 {
		p.t.Errorf("the cluster is of format %d", format)
	}
	w.m.seedLetters(w.clock.now())
	letters, err := p.DeadLetters(p.ctx, 5)
	if p.ok(err); len(letters) != 2 || !letters[1].Subject.IsZero() {
		p.t.Fatalf("%+v", letters)
	}
	p.ok(p.Redeliver(p.ctx, letters[0].ID))
	if len(w.m.letters) != 1 {
		p.t.Error("the letter was not delivered")
	}
	p.ok(p.RetryJob(p.ctx, stoppedJob.ID))
	report, err := p.Status(p.ctx)
	if p.ok(err); report.Healthy || len(report.Checks.Failing()) != 1 {
		p.t.Errorf("%+v", report)
	}
	if _, err := p.SendTestEmail(p.ctx); err == nil || !strings.Contains(err.Error(), "smtp.url") {
		p.t.Errorf("a test email without an SMTP server: %v", err)
	}
	p.ok(p.Drain(p.ctx, "n2"))
	state(1, domain.MemberDraining)
	p.ok(p.Undrain(p.ctx, "n2"))
	state(1, domain.MemberUp)
	p.ok(p.RemoveNode(p.ctx, "n2"), p.RemoveDeadNode(p.ctx, "n3"))
	state(1, domain.MemberLeaving)
	state(2, domain.MemberRemoved)
	var e *goclient.Error
	if err := p.RemoveDeadNode(p.ctx, "n1"); !errors.As(err, &e) || e.Status != 409 {
		p.t.Errorf("a node that is alive: %v", err)
	}
}

// useSpaces has texts of another system judged.
func (w *world) useSpaces(p *goProgram) {
	p.t.Helper()
	s, err := p.CreateSpace(p.ctx, "chat", "Our chat")
	p.ok(err)
	_, err = p.ChangeSpace(p.ctx, s.Slug, domain.SpaceChange{Public: new(true)})
	p.ok(err)
	s, err = p.Space(p.ctx, s.Slug)
	p.ok(err)
	_, err = p.SetSpaceMember(p.ctx, s.Slug, goclient.NewSpaceMember{ID: w.author.user, Role: "moderator"})
	p.ok(err)
	members, err := p.SpaceMembers(p.ctx, s.Slug, goclient.Page{})
	if p.ok(err); !s.Public || len(members.Items) != 1 || members.Items[0].Role != "moderator" {
		p.t.Errorf("%+v with %+v", s, members)
	}
	p.ok(p.RemoveSpaceMember(p.ctx, s.Slug, w.author.user))
	p.ok(p.LeaveSpace(p.ctx, s.Slug))
	all, err := p.Spaces(p.ctx)
	p.ok(err)
	text := goclient.JudgedText{ID: "1", Text: "Hello!", Author: goclient.Writer{ID: "kim"}, Keep: true}
	one, err := p.Judge(p.ctx, s.Slug, text)
	p.ok(err)
	many, err := p.JudgeMany(p.ctx, s.Slug, []goclient.JudgedText{text, {ID: "2", Text: "Hi.", Author: text.Author}})
	p.ok(err)
	p.useExternalContent(s.Slug)
	if len(all) != 1 || one.Action != "hold" || len(many) != 2 || many[1].ID != "2" || many[1].Action != "allow" {
		p.t.Errorf("%+v, %+v, %+v", all, one, many)
	}
}

// usePrograms lets a program in, and ends that.
func (w *world) usePrograms(p *goProgram) {
	p.t.Helper()
	k, err := p.CreateKey(p.ctx, goclient.NewKey{Name: "CI", Scopes: []string{"read"}})
	p.ok(err)
	program, err := goclient.New("http://"+w.addr, goclient.Options{Token: k.Key})
	p.ok(err)
	if me, err := program.Me(p.ctx); err != nil || me.ID != k.ID {
		p.t.Errorf("%+v, %v", me, err)
	}
	rotated, err := p.RotateKey(p.ctx, k.ID, 0)
	if p.ok(err); rotated.Key == k.Key {
		p.t.Error("the text is as before")
	}
	if keys, err := p.APIKeys(p.ctx); err != nil || len(keys) != 1 || keys[0].Start != domain.KeyStart(rotated.Key) {
		p.t.Errorf("%+v, %v", keys, err)
	}
	p.ok(p.EndKey(p.ctx, k.ID))

	app, err := p.CreateApp(p.ctx, goclient.NewApp{Name: "Garden Club"})
	p.ok(err)
	visitor, err := goclient.New("http://"+w.addr, goclient.Options{})
	said := jwt.MapClaims{"iss": app.ID}
	p.ok(err, visitor.SignInByApp(p.ctx, w.assert(jwt.SigningMethodHS256, []byte(app.Secret), said)))
	if me, err := visitor.Me(p.ctx); err != nil || me.Name != "Kim" {
		p.t.Errorf("%+v, %v", me, err)
	}
	if apps, err := p.Apps(p.ctx); err != nil || len(apps) != 1 || apps[0].Secret != "" {
		p.t.Errorf("%+v, %v", apps, err)
	}
	p.ok(p.SignOutOfWidgets(p.ctx, w.assert(jwt.SigningMethodHS256, []byte(app.Secret),
		jwt.MapClaims{"iss": app.ID, "aud": "http://" + w.addr + "/embed", "iat": w.clock.now().Unix()})))
	p.ok(p.RemoveAppUser(p.ctx, w.assert(jwt.SigningMethodHS256, []byte(app.Secret), said)))
	p.ok(p.EndApp(p.ctx, app.ID))
}
