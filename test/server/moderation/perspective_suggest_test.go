package moderation_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/test/testutil/poll"
	"ticketing/test/testutil/testserver"
)

// On a fast machine, a write and the next request can fall into the same millisecond. The stopped clock forces that.
func TestBacktestIncludesTheCurrentMillisecond(t *testing.T) {
	now, ctx := time.Now(), t.Context()
	s := testserver.StartWithClock(t, func() time.Time { return now }, func(c *config.Config) { c.AnalyzeKeep = true })
	req, _ := http.NewRequestWithContext(ctx, http.MethodPost,
		s.URL+"/v1alpha1/comments:suggestscore", strings.NewReader(
			`{"comment": {"text": "You are an idiot."}, "attributeScores": {"TOXICITY": {"summaryScore": {"value": 1}}}}`))
	req.Header = http.Header{"Authorization": {"Bearer " + s.Operator.Token()}, "Content-Type": {"application/json"}}
	resp, err := http.DefaultClient.Do(req)
	if err != nil || resp.StatusCode != http.StatusOK {
		t.Fatal(resp, err)
	}
	resp.Body.Close()
	rule, err := s.Operator.Rule(ctx, "toxicity")
	if err != nil {
		t.Fatal(err)
	}
	b, err := s.Operator.StartBacktest(ctx, client.NewBacktest{Rule: "toxicity", Digest: rule.Active, CPU: 1})
	poll.Until(t, "the backtest ends", func() bool {
		if err == nil {
			b, err = s.Operator.Backtest(ctx, b.ID)
		}
		return err != nil || b.State == domain.BacktestDone
	})
	if err != nil || b.Done != 1 {
		t.Errorf("the backtest evaluated %d texts, want the suggested one: %v", b.Done, err)
	}
}
