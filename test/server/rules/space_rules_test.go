package rules_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// A space's operators add their own rules and lists. Only the server's operators can turn off server-wide rules.
func TestStoryRulesOfASpace(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	ada := s.MemberOf("ada", "member", "chess", "golf")
	ola := s.In("chess", s.MemberOf("ola", "operator", "chess"))

	server := serverRule(s, "blocklist")
	change := client.RuleChange{Active: server.Active, Config: []byte(`{"mach":[]}`)}
	assert.Equal(t, "a bad config", testserver.StatusOf(ola.SetRule(s.Ctx, "blocklist", "", change)), 400)
	change.Config = []byte(`{"match":[{"label":"rude","action":"reject","words":["patzer"]}]}`)
	change.Limits = &domain.RuleLimits{Fuel: 200_000_000}
	assert.Equal(t, "more fuel", testserver.StatusOf(ola.SetRule(s.Ctx, "blocklist", "", change)), 400)
	change.Limits = nil
	s.DoJSON(ola.Token(), "PUT", "/api/rules/blocklist?space=chess", change).Want(201)

	action := actionChecker(s)
	v := must(ola.Judge(s.Ctx, "chess", testserver.Item("a", "Él is a Patzer, 😀 patzer")))
	assert.Equal(t, "verdict: action", v.Action, "reject")
	assert.Equal(t, "verdict: hits", v.Hits, []string{"Patzer", "patzer"})
	assert.Equal(t, "verdict: places", v.Places,
		[]api.Place{{Field: "text", Start: 8, End: 14}, {Field: "text", Start: 18, End: 24}})
	assert.Equal(t, "elsewhere", action("golf", "A patzer moves."), "allow")
	assert.Equal(t, "a post", s.Post(ada, "chess", "A patzer moves").Status, domain.Rejected)
	assert.Equal(t, "the server's rule", serverRule(s, "blocklist").ETag, server.ETag)

	long := make([]string, 10_000)
	for i := range long {
		long[i] = "blunder" + strconv.Itoa(i)
	}
	must(s.Client(s.Key("chess", "rules").Key, "").ChangeRuleList(s.Ctx, "blocklist",
		client.RuleListChange{Mode: "add", Entries: long}))
	assert.Equal(t, "a long list", action("chess", "What a blunder9999."), "reject")

	stored := `{"words":"` + domain.DigestOf(domain.ListText(append([]string{"patzer"}, long...))).String() + `"}`
	change.Config = []byte(`{"match":[` + strings.Repeat(stored+",", 9) + stored + `]}`)
	assert.Equal(t, "ten long lists", testserver.StatusOf(ola.SetRule(s.Ctx, "blocklist", "*", change)), 400)
	tried := s.Do(ola.Token(), "POST", "/api/rules/blocklist/try?space=chess",
		`{"text":"Hello.","config":`+string(change.Config)+`}`)
	assert.Contains(t, "a dry run with these lists", tried.Body, "stored lists of a space", "of the rule blocklist has")

	must(ola.Rollback(s.Ctx, "blocklist", ""))
	assert.Equal(t, "rolled back", action("chess", "What a blunder9999."), "allow")

	off := domain.SpaceChange{Without: &[]string{"blocklist", "spam"}}
	assert.Equal(t, "with the server's rules", action("chess", testserver.HeldText), "hold")
	assert.Equal(t, "the space switches them off", testserver.StatusOf(ola.ChangeSpace(s.Ctx, "chess", off)), 403)
	must(s.Operator.ChangeSpace(s.Ctx, "chess", off))
	assert.Equal(t, "without them", []string{action("chess", testserver.HeldText), action("golf", testserver.HeldText)},
		[]string{"allow", "hold"})
	must(s.Operator.ChangeSpace(s.Ctx, "chess", domain.SpaceChange{Without: &[]string{}}))
	assert.Equal(t, "with them again", action("chess", testserver.HeldText), "hold")

	const again = "Who is coming to the summer party on Saturday, and who brings the salad?"
	s.Until("the rules stop the repeated text", func() bool {
		return s.Post(ada, "chess", again).Status != domain.Approved
	})
	for _, space := range []string{"golf", ""} {
		assert.Equal(t, "the same text in "+space, s.Post(ada, space, again).Status, domain.Approved)
	}
}

func TestStoryShadowAndHistoryInASpace(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	action := actionChecker(s)
	ola := s.In("chess", s.MemberOf("ola", "operator", "chess"))
	digest := serverRule(s, "blocklist").Active
	rejecting := func(word string) string { return `{"match":[{"action":"reject","words":["` + word + `"]}]}` }
	s.ConfigurePlugin("chess", "blocklist", rejecting("patzer"))
	shadow := func(word string) {
		version := strings.Trim(must(ola.Rule(s.Ctx, "blocklist")).ETag, `"`)
		s.Do(ola.Token(), "POST", "/plugins/blocklist/change/shadow?space=chess",
			"version="+version+"&digest="+digest+"&config="+rejecting(word)).WantRedirect()
	}

	shadow("rook")
	action("chess", "A rook.")
	shadow("blunder") // its statistics start again
	assert.Equal(t, "the active version's word", action("chess", "A patzer."), "reject")
	assert.Equal(t, "another word", action("chess", "Check."), "allow")
	assert.Equal(t, "another space", action("golf", "A blunder in the bunker."), "allow")
	ada := s.MemberOf("ada", "member", "chess")
	assert.Equal(t, "the shadow's word", s.Post(ada, "chess", "A blunder.").Status, domain.Approved)

	stats := must(ola.RuleStats(s.Ctx, "blocklist"))
	seen := stats[slices.IndexFunc(stats, func(s client.RuleStats) bool { return s.Role == "shadow" })]
	assert.Equal(t, "statistics: judged", seen.Judged, 3)
	assert.Equal(t, "statistics: samples", len(seen.Samples), 2)
	s.Get(ola.Token(), "/plugins/blocklist/agreement?space=chess").Want(200, "A blunder.")
	s.Get(ola.Token(), "/plugins/blocklist/change/canary?space=chess").Want(404)
	s.Do(ola.Token(), "POST", "/plugins/blocklist/change/resume?space=chess", "digest="+digest).Want(404)

	must(ola.Promote(s.Ctx, "blocklist", client.Promotion{}))
	assert.Equal(t, "promoted", []string{action("chess", "Another blunder."), action("chess", "A patzer.")},
		[]string{"reject", "allow"})
	s.Get(ola.Token(), "/plugins/blocklist/history?space=chess").Want(200, "Test started", "Added:</span> blunder")
	assert.Equal(t, "steps", len(must(ola.PluginHistory(s.Ctx, "blocklist", 10))), 4)

	must(ola.RestoreRule(s.Ctx, "blocklist", "", client.RuleRestore{Generation: 1}))
	assert.Equal(t, "restored", action("chess", "A patzer."), "reject")
	s.Get(ola.Token(), "/spaces/chess/rules?text=patzer").Want(200, "reject")
}
