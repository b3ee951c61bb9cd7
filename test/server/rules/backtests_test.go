package rules_test

import (
	"encoding/json"
	"fmt"
	"strconv"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// On a fast machine, a write and the next request can fall into the same millisecond. The stopped clock forces that.
func TestBacktestIncludesTheCurrentMillisecond(t *testing.T) {
	now := time.Now()
	s := testserver.Start(t,
		testserver.WithClock(func() time.Time { return now }),
		testserver.WithConfig(func(c *config.Config) { c.AnalyzeKeep = true }))

	const suggestion = `{"comment": {"text": "You are an idiot."},
		"attributeScores": {"TOXICITY": {"summaryScore": {"value": 1}}}}`
	s.DoJSON(s.Operator.Token(), "POST", "/v1alpha1/comments:suggestscore", json.RawMessage(suggestion)).Want(200)

	digest := serverRule(s, "toxicity").Active
	b := must(s.Operator.StartBacktest(s.Ctx, client.NewBacktest{Rule: "toxicity", Digest: digest, CPU: 1}))
	s.Until("the backtest ends", func() bool {
		b = must(s.Operator.Backtest(s.Ctx, b.ID))
		return b.State == domain.BacktestDone
	})
	assert.Equal(t, "the evaluated texts", b.Done, 1)
}

func TestStoryBacktestInASpace(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	ola := s.In("chess", s.MemberOf("ola", "operator", "chess"))
	gus := s.MemberOf("gus", "operator", "golf")
	for i, space := range []string{"chess", "golf", "golf", "chess"} {
		text := testserver.Item(strconv.Itoa(i), "A blunder in "+space+strconv.Itoa(i))
		text.Keep = true
		must(s.Operator.Judge(s.Ctx, space, text))
	}

	stored := s.Now().UnixMilli() // a backtest leaves out the millisecond in which it starts
	s.Until("the clock advances", func() bool { return s.Now().UnixMilli() > stored })

	b := must(ola.StartBacktest(s.Ctx, client.NewBacktest{
		Rule:   "blocklist",
		Digest: serverRule(s, "blocklist").Active,
		Config: []byte(`{"match":[{"action":"hold","words":["blunder"]}]}`),
	}))
	must(0, ola.FollowBacktest(s.Ctx, b.ID, func(client.BacktestProgress) error { return nil }))
	b = must(ola.Backtest(s.Ctx, b.ID))
	assert.Equal(t, "the backtest: space", b.Space, "chess")
	assert.Equal(t, "the backtest: total", b.Total, 2)
	assert.Equal(t, "the backtest: new caught", b.Report.NewCaught, 2)
	assert.Lacks(t, "the report", fmt.Sprint(b.Report), "golf")
	s.Get(ola.Token(), "/plugins/backtests/"+b.ID.String()+"?space=chess").Want(200, "A blunder in chess0")

	golf := s.In("golf", gus)
	assert.Equal(t, "from another space", testserver.StatusOf(golf.Backtest(s.Ctx, b.ID)), 404)
	assert.Equal(t, "the space's backtests", len(must(ola.Backtests(s.Ctx, 10))), 1)
	assert.Equal(t, "another space's backtests", len(must(golf.Backtests(s.Ctx, 10))), 0)
	assert.Equal(t, "the server's backtests", len(must(s.Operator.Backtests(s.Ctx, 10))), 0)

	scored := []byte(`{"rules":[{"name":"Scored","when":{"field":"score.toxicity","op":"lt","value":100}}]}`)
	must(ola.SaveConditions(s.Ctx, "", client.ConditionsChange{Config: scored, Shadow: true}))
	b = must(ola.StartBacktest(s.Ctx, client.NewBacktest{
		Rule:   "conditions",
		Digest: must(ola.Rule(s.Ctx, "conditions")).Shadow.Digest,
		Config: scored,
	}))
	must(0, ola.FollowBacktest(s.Ctx, b.ID, func(client.BacktestProgress) error { return nil }))
	assert.Equal(t, "with other rules' stored scores", must(ola.Backtest(s.Ctx, b.ID)).Report.NewCaught, 2)
}
