package spaces_test

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/testserver"
)

// holding is a conditions configuration that holds content for which one condition on the text is true.
func holding(op, value string) client.ConditionsChange {
	return client.ConditionsChange{Config: fmt.Appendf(nil,
		`{"rules":[{"name":"Bets","when":{"all":[{"field":"text","op":%q,"value":%q}]}}]}`, op, value)}
}

func wordList(entries ...string) client.NamedListChange {
	return client.NamedListChange{Kind: domain.ListWords, Entries: entries}
}

// serverModerator returns a client of a new moderator of the whole server.
func (s *site) serverModerator() *client.Client {
	p := s.person("sid", "")
	must(s.Operator.SetRoles(s.ctx, p.id, "user", "moderator"))
	must(0, p.SignIn(s.ctx, "sid@example.org", password))
	return p.Client
}

// verdicts returns a function that evaluates a text in a space, each time for another author.
func (s *site) verdicts() func(space, text string) string {
	n := 0
	return func(space, text string) string {
		n++
		return must(s.Operator.Judge(s.ctx, space, line("v"+strconv.Itoa(n), text))).Action
	}
}

// expect requests a page or sends its form, and checks the status and parts of the response.
func (s *site) expect(token, method, path, form string, want int, parts ...string) {
	s.t.Helper()
	status, text := s.request(token, method, path, form)
	if status != want || slices.ContainsFunc(parts, func(p string) bool { return !strings.Contains(text, p) }) {
		s.t.Errorf("%s %s: %d, want %d and %q: %s", method, path, status, want, parts, text)
	}
}

func TestModeratorsEditConditions(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	action, sid, moe := s.verdicts(), s.serverModerator(), s.as(s.person("moe", "moderator", "chess").Token(), "chess")
	s.equal("nothing to disable",
		must(moe.SaveConditions(s.ctx, "", client.ConditionsChange{Config: []byte("{}")})).ETag, `"0"`)
	first := must(moe.SaveConditions(s.ctx, "", holding("containsWord", "gambit")))
	s.equal("in its space", []string{action("chess", "A gambit."), action("golf", "A gambit.")}, "[hold allow]")
	s.equal("no ETag", statusOf(moe.SaveConditions(s.ctx, "", holding("containsWord", "rook"))), 428)
	must(moe.SaveConditions(s.ctx, first.ETag, holding("containsWord", "rook")))
	s.equal("a stale ETag", statusOf(moe.SaveConditions(s.ctx, first.ETag, holding("containsWord", "pawn"))), 412)
	s.equal("a bad operator", statusOf(moe.SaveConditions(s.ctx, "*", holding("containsWorm", "pawn"))), 400)
	s.equal("a misspelled member",
		statusOf(moe.SaveConditions(s.ctx, "*", client.ConditionsChange{Config: []byte(`{"rulez":[]}`)})), 400)
	s.equal("a key without the scope", statusOf(s.as(s.key("chess", "moderate").Key, "").Conditions(s.ctx)), 403)
	s.equal("another rule's history", statusOf(sid.RuleRevisions(s.ctx, "spam")), 404)
	s.equal("another rule", statusOf(sid.RestoreRule(s.ctx, "spam", "", client.RuleRestore{Generation: 2})), 404)

	const history = "/plugins/conditions/history?space=chess"
	s.expect(moe.Token(), "GET", history, "", 200, "Removed:</span> gambit", "Added:</span> rook", "moe")
	s.expect(moe.Token(), "POST", history, "version=1&generation=1", 412, "has changed")
	s.expect(moe.Token(), "POST", history, "version=2&generation=1", 303)
	s.equal("rolled back", []string{action("chess", "A gambit."), action("chess", "A rook.")}, "[hold allow]")
	s.equal("the reason", must(moe.RuleRevisions(s.ctx, "conditions"))[0].Why, "rolled back to generation 1")

	must(sid.SaveConditions(s.ctx, "", holding("containsWord", "bogey")))
	s.equal("server-wide, in a private space", action("golf", "A bogey."), "hold")
	off := must(sid.SaveConditions(s.ctx, "*", client.ConditionsChange{Config: []byte(`{"rules":[]}`)}))
	s.equal("without rules", []any{off.Enabled, action("golf", "A bogey.")}, "[false allow]")
}

func TestNamedListsMoveRulesAndReplay(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	action, sid, moe := s.verdicts(), s.serverModerator(), s.as(s.person("moe", "moderator", "chess").Token(), "chess")
	golf := s.as(sid.Token(), "golf")
	must(sid.SaveNamedList(s.ctx, "bets", "", wordList()))
	must(golf.SaveNamedList(s.ctx, "clubs", "", wordList("iron")))
	_, err := moe.SaveConditions(s.ctx, "", holding("inList", "bats"))
	s.equal("a typo", err.(*client.Error).Fields[0],
		"{There is no list named “bats”. Did you mean “bets”? rules[0].when.all[0].value invalid}")
	s.equal("another space's list", statusOf(moe.SaveConditions(s.ctx, "", holding("inList", "clubs"))), 400)
	s.equal("read it", statusOf(moe.NamedList(s.ctx, "clubs", 0)), 404)
	s.equal("change the server's", statusOf(moe.SaveNamedList(s.ctx, "bets", "*", wordList("x"))), 400)
	s.equal("delete the server's", statusOf(0, moe.DeleteNamedList(s.ctx, "bets", "")), 403)

	must(moe.SaveConditions(s.ctx, "", holding("inList", "bets")))
	s.equal("an empty list", action("chess", "Try roulette."), "allow")
	must(sid.SaveNamedList(s.ctx, "bets", `"1"`, wordList("roulette")))
	s.equal("the space's rule moved",
		[]string{action("chess", "Try roulette."), action("golf", "Try roulette.")}, "[hold allow]")
	must(sid.SaveConditions(s.ctx, "", holding("inList", "bets")))
	s.equal("uses", must(sid.NamedList(s.ctx, "bets", 0)).UsedBy, "[{ Bets false} {chess Bets false}]")
	s.equal("uses that a space sees", must(golf.NamedList(s.ctx, "bets", 0)).UsedBy, "[]")
	held := s.post(s.person("ada", "member", "chess"), "chess", "Some roulette tonight")

	s.equal("a stale ETag", statusOf(sid.SaveNamedList(s.ctx, "bets", `"1"`, wordList("poker"))), 412)
	must(sid.SaveNamedList(s.ctx, "bets", `"2"`, wordList("poker")))
	s.equal("the server's rule moved",
		[]string{action("golf", "Try roulette."), action("golf", "Try poker.")}, "[allow hold]")
	s.equal("an old version", must(sid.NamedList(s.ctx, "bets", 2)).Entries, "[roulette]")
	must(sid.SaveConditions(s.ctx, "*", holding("containsWord", "bogey")))
	must(sid.SaveNamedList(s.ctx, "bets", "*", wordList("dice")))
	must(s.Operator.Rollback(s.ctx, "conditions", ""))
	s.equal("a rollback uses the current entries", action("golf", "Try dice."), "hold")
	for _, c := range []*client.Client{sid, moe} {
		s.equal("in use", statusOf(0, sid.DeleteNamedList(s.ctx, "bets", "")), 409)
		must(c.SaveConditions(s.ctx, "*", client.ConditionsChange{Config: []byte("{}")}))
	}
	must(0, sid.DeleteNamedList(s.ctx, "bets", ""))

	ticket := s.ticket(func(t client.Ticket) bool { return t.Subject == held.ID })
	replay := must(s.Operator.Replay(s.ctx, must(s.Operator.Ticket(s.ctx, ticket.ID)).Decisions[0].ID))
	differs := slices.ContainsFunc(replay.Rules, func(r domain.RuleReplay) bool { return !r.Same })
	s.equal("replay after the list is gone", []any{held.Status, differs, len(replay.Rules) > 3}, "[held false true]")
}

// A list cannot change in a way that keeps a rule from loading, in whichever space that rule is.
func TestListChangesMustPassRuleTests(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	must(s.Operator.SaveNamedList(s.ctx, "bets", "", wordList("roulette")))
	tested := client.ConditionsChange{Config: []byte(`{"rules":[{"name":"Bets",` +
		`"when":{"field":"text","op":"inList","value":"bets"},"tests":[{"item":{"text":"roulette"},"match":true}]}]}`)}
	for _, space := range []string{"chess", ""} {
		c := s.as(s.Operator.Token(), space)
		must(c.SaveConditions(s.ctx, "", tested))
		_, err := s.Operator.SaveNamedList(s.ctx, "bets", "*", wordList("poker"))
		s.equal(fmt.Sprint(err), []any{statusOf(0, err), strings.Contains(fmt.Sprint(err), space)}, "[400 true]")
		must(c.SaveConditions(s.ctx, "*", client.ConditionsChange{Config: []byte("{}")}))
	}
	s.equal("unchanged", must(s.Operator.NamedList(s.ctx, "bets", 0)).Entries, "[roulette]")
}

// upload sends a form with a file.
func (s *site) upload(token, path string, file []byte, fields ...string) (int, string) {
	body, contentType := testserver.Multipart("list.txt", append([]byte{}, file...), fields...)
	r := s.Do(s.t, token, "POST", path, body, "Content-Type", contentType)
	return r.Status, r.Body
}

func TestUnusedListIsNotCalledActive(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	token := s.Operator.Token()
	for _, step := range []struct{ path, form, want string }{
		{"/moderation/lists", "name=games&kind=words&entries=poker", "It has no effect until a rule uses it."},
		{"/moderation/lists/games", "version=1&entries=roulette", "The list was saved."},
	} {
		saved := s.Do(t, token, "POST", step.path, step.form)
		flash, _, _ := strings.Cut(saved.Header.Get("Set-Cookie"), ";")
		s.contains(step.path, s.Do(t, token, "GET", saved.Header.Get("Location"), "", "Cookie", flash).Body, step.want)
	}
}

func TestListPages(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	moe := s.as(s.person("moe", "moderator", "chess").Token(), "chess")
	token, index, page := moe.Token(), "/moderation/lists?space=chess", "/moderation/lists/sites?space=chess"
	entries := func() []string { return must(moe.NamedList(s.ctx, "sites", 0)).Entries }
	s.expect(token, "POST", index, "name=My+Sites&kind=domains&entries=kept.example", 400, "lowercase", "kept.example")
	s.expect(token, "POST", index, "name=sites&kind=domains&entries=a.example%0D%0A<b>", 400, "line 2", "&lt;b&gt;", "Skip")
	s.expect(token, "POST", index, "name=sites&kind=domains&entries=https://www.a.example/%0D%0A<b>&skip=1", 303)
	s.expect(token, "POST", index, "name=sites&kind=words&entries=x", 400, "already exists")

	utf16 := []byte{0xff, 0xfe}
	for _, c := range []byte("# hosts\r\n0.0.0.0 b.example\r\n||a.example^\r\n") {
		utf16 = append(utf16, c, 0)
	}
	status, _ := s.upload(token, page, utf16, "version", "1", "entries", "a.example")
	s.equal("a file from Windows", []any{status, entries()}, "[303 [a.example b.example]]")
	status, text := s.upload(token, page, []byte("\n"), "version", "2", "entries", "a.example", "replace", "1")
	s.equal("an empty file", []any{status, strings.Contains(text, "no entries")}, "[400 true]")
	s.expect(token, "POST", page, "version=1&entries=mine.example", 412, "Someone else", "mine.example")
	s.expect(token, "GET", "/moderation/lists/sites/file?space=chess", "", 200, "a.example\nb.example\n")
	s.expect(token, "POST", page, "version=2&restore=1", 303)
	s.equal("restored", entries(), "[a.example]")
	s.expect(token, "GET", index, "", 200, "sites", "1 entry")
	s.expect(token, "GET", page, "", 200, "Version 3", "Delete the list sites?")
	s.expect(token, "POST", page, "version=3&delete=1", 303)
	s.expect(token, "GET", page, "", 404)
}

func TestStoryShadowAndHistoryInASpace(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	action, ola := s.verdicts(), s.as(s.person("ola", "operator", "chess").Token(), "chess")
	digest := must(s.Operator.Rule(s.ctx, "blocklist")).Active
	rejecting := func(word string) string { return `{"match":[{"action":"reject","words":["` + word + `"]}]}` }
	s.ownRule("chess", "blocklist", rejecting("patzer"))
	shadow := func(word string) {
		version := strings.Trim(must(ola.Rule(s.ctx, "blocklist")).ETag, `"`)
		s.expect(ola.Token(), "POST", "/plugins/blocklist/change/shadow?space=chess",
			"version="+version+"&digest="+digest+"&config="+rejecting(word), 303)
	}
	shadow("rook")
	action("chess", "A rook.")
	shadow("blunder") // its statistics start again
	s.equal("no effect", []string{action("chess", "A patzer."), action("chess", "Check."),
		action("golf", "A blunder in the bunker."),
		s.post(s.person("ada", "member", "chess"), "chess", "A blunder.").Status.String()},
		"[reject allow allow approved]")
	stats := must(ola.RuleStats(s.ctx, "blocklist"))
	seen := stats[slices.IndexFunc(stats, func(s client.RuleStats) bool { return s.Role == "shadow" })]
	s.equal("statistics", []any{seen.Judged, len(seen.Samples)}, "[3 2]")
	s.expect(ola.Token(), "GET", "/plugins/blocklist/agreement?space=chess", "", 200, "A blunder.")
	s.expect(ola.Token(), "GET", "/plugins/blocklist/change/canary?space=chess", "", 404)
	s.expect(ola.Token(), "POST", "/plugins/blocklist/change/resume?space=chess", "digest="+digest, 404)

	must(ola.Promote(s.ctx, "blocklist", client.Promotion{}))
	s.equal("promoted", []string{action("chess", "Another blunder."), action("chess", "A patzer.")}, "[reject allow]")
	s.expect(ola.Token(), "GET", "/plugins/blocklist/history?space=chess", "", 200,
		"Test started", "Added:</span> blunder")
	s.equal("steps", len(must(ola.PluginHistory(s.ctx, "blocklist", 10))), 4)
	must(ola.RestoreRule(s.ctx, "blocklist", "", client.RuleRestore{Generation: 1}))
	s.equal("restored", action("chess", "A patzer."), "reject")
	s.expect(ola.Token(), "GET", "/spaces/chess/rules?text=patzer", "", 200, "reject")
}

func TestStoryBacktestInASpace(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ola, gus := s.as(s.person("ola", "operator", "chess").Token(), "chess"), s.person("gus", "operator", "golf")
	for i, space := range []string{"chess", "golf", "golf", "chess"} {
		text := line(strconv.Itoa(i), "A blunder in "+space+strconv.Itoa(i))
		text.Keep = true
		must(s.Operator.Judge(s.ctx, space, text))
	}
	stored := time.Now().UnixMilli() // a backtest leaves out the millisecond in which it starts
	s.until("the clock advances", func() bool { return time.Now().UnixMilli() > stored })
	b := must(ola.StartBacktest(s.ctx, client.NewBacktest{Rule: "blocklist",
		Digest: must(s.Operator.Rule(s.ctx, "blocklist")).Active,
		Config: []byte(`{"match":[{"action":"hold","words":["blunder"]}]}`)}))
	must(0, ola.FollowBacktest(s.ctx, b.ID, func(client.BacktestProgress) error { return nil }))
	b = must(ola.Backtest(s.ctx, b.ID))
	s.equal("only its content", []any{b.Space, b.Total, b.Report.NewCaught, strings.Contains(fmt.Sprint(b.Report), "golf")},
		"[chess 2 2 false]")
	s.expect(ola.Token(), "GET", "/plugins/backtests/"+b.ID.String()+"?space=chess", "", 200, "A blunder in chess0")
	golf := s.as(gus.Token(), "golf")
	s.equal("from another space", statusOf(golf.Backtest(s.ctx, b.ID)), 404)
	s.equal("listed", []int{len(must(ola.Backtests(s.ctx, 10))), len(must(golf.Backtests(s.ctx, 10))),
		len(must(s.Operator.Backtests(s.ctx, 10)))}, "[1 0 0]")

	scored := []byte(`{"rules":[{"name":"Scored","when":{"field":"score.toxicity","op":"lt","value":100}}]}`)
	must(ola.SaveConditions(s.ctx, "", client.ConditionsChange{Config: scored, Shadow: true}))
	b = must(ola.StartBacktest(s.ctx, client.NewBacktest{Rule: "conditions",
		Digest: must(ola.Rule(s.ctx, "conditions")).Shadow.Digest, Config: scored}))
	must(0, ola.FollowBacktest(s.ctx, b.ID, func(client.BacktestProgress) error { return nil }))
	s.equal("with other rules' stored scores", must(ola.Backtest(s.ctx, b.ID)).Report.NewCaught, 2)
}
