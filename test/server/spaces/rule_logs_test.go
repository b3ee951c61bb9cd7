package spaces_test

import (
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/plugins/authoring"
)

func TestASpaceDebugsItsOwnRule(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ola := s.as(s.person("ola", "operator", "chess").Token(), "chess")
	module := must(authoring.BuildScript(domain.ScriptProject{Manifest: `{"name": "shop", "abi": "ticketing/1"}`,
		Script: `export default item => { if (item.text === "Buy") throw new Error("boom") }`, Tests: "[]"}))
	_, _, err := s.Operator.Upload(s.ctx, "shop", module)
	must(0, err)
	digest := domain.DigestOf(module).String()
	must(ola.SetRule(s.ctx, "shop", "", client.RuleChange{Active: digest}))
	item := line("1", "Buy")
	item.Keep = true
	must(s.Operator.Judge(s.ctx, "chess", item))

	const logs = "/plugins/shop/logs?space=chess"
	s.equal("the log", strings.Contains(s.page(ola.Token(), logs), "boom"), true)
	s.equal("a link that the space cannot open", strings.Contains(s.page(ola.Token(), logs), "/replay"), false)
	s.equal("the server's operator has it", strings.Contains(s.page(s.Operator.Token(), logs), "/replay"), true)

	const try = "/plugins/shop/try?space=chess"
	s.equal("the form stays in the space", strings.Contains(s.page(ola.Token(), try), `action="`+try), true)
	_, tried := s.request(ola.Token(), "POST", try, "kind=comment&text=Buy&digest="+digest)
	s.equal("the dry run", strings.Contains(tried, "boom"), true)

	live := must(ola.RuleLogs(s.ctx, "shop", 100))
	b := must(ola.StartBacktest(s.ctx, client.NewBacktest{Rule: "shop", Digest: digest}))
	must(0, ola.FollowBacktest(s.ctx, b.ID, func(client.BacktestProgress) error { return nil }))
	s.equal("failures in the backtest", must(ola.Backtest(s.ctx, b.ID)).Report.Failed, 1)
	s.equal("the log after the backtest", must(ola.RuleLogs(s.ctx, "shop", 100)), live)
}
