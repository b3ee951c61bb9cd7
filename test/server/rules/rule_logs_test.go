package rules_test

import (
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/plugins/authoring"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestASpaceDebugsItsOwnRule(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	ola := s.In("chess", s.MemberOf("ola", "operator", "chess"))
	module := must(authoring.BuildScript(domain.ScriptProject{
		Manifest: `{"name": "shop", "abi": "ticketing/1"}`,
		Script:   `export default item => { if (item.text === "Buy") throw new Error("boom") }`,
		Tests:    "[]",
	}))
	digest := uploadPlugin(s, "shop", module)
	must(ola.SetRule(s.Ctx, "shop", "", client.RuleChange{Active: digest}))

	item := testserver.Item("1", "Buy")
	item.Keep = true
	must(s.Operator.Judge(s.Ctx, "chess", item))

	const logs = "/plugins/shop/logs?space=chess"
	s.Get(ola.Token(), logs).Want(200, "boom").Lacks("/replay") // only the server's operators can open a replay
	s.Get(s.Operator.Token(), logs).Want(200, "/replay")

	const try = "/plugins/shop/try?space=chess"
	s.Get(ola.Token(), try).Want(200, `action="`+try)
	s.Do(ola.Token(), "POST", try, "kind=comment&text=Buy&digest="+digest).Want(200, "boom")

	live := must(ola.RuleLogs(s.Ctx, "shop", 100))
	b := must(ola.StartBacktest(s.Ctx, client.NewBacktest{Rule: "shop", Digest: digest}))
	must(0, ola.FollowBacktest(s.Ctx, b.ID, func(client.BacktestProgress) error { return nil }))
	assert.Equal(t, "failures in the backtest", must(ola.Backtest(s.Ctx, b.ID)).Report.Failed, 1)
	assert.Equal(t, "the log after the backtest", must(ola.RuleLogs(s.Ctx, "shop", 100)), live)
}
