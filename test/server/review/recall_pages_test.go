package review_test

import (
	"fmt"
	"testing"
	"time"

	"ticketing/actors/moderation"
	"ticketing/domain"
	"ticketing/test/testutil/racerun"
	"ticketing/test/testutil/shortrun"
	"ticketing/test/testutil/testserver"
)

// startWithHeldItems starts a server on which a rule has held 8,000 items. A quarter of them mention a stalemate.
func startWithHeldItems(t *testing.T) *testserver.Site {
	s := testserver.Start(t)
	service := s.Node.Services().Moderation.(moderation.Client)
	s.Until("the index is ready", func() bool { return must(service.RecallIndexReady(s.Ctx)) })
	holdWordOnAllShards(s, "zugzwang")
	texts := make([]domain.JudgeText, 8_000)
	for i := range texts {
		texts[i] = domain.JudgeText{
			Keep: true,
			Text: domain.OutsideText{
				Key:    "1",
				Writer: fmt.Sprint(i),
				Text:   "After the zugzwang came a " + [...]string{"win", "loss", "draw", "stalemate"}[i%4],
			},
		}
	}

	must(service.Judge(s.Ctx, domain.Meta{At: time.Now()}, texts))
	return s
}

func TestLargePreviewIsAnEstimate(t *testing.T) {
	racerun.Skip(t, "evaluating the sample can take longer than a request may")
	shortrun.Skip(t, "moderates 8,000 items")
	s := startWithHeldItems(t)
	held := must(s.Operator.RecallCandidates(s.Ctx, time.Time{}, time.Time{})).Items[0]
	path := fmt.Sprintf("/moderation/recall?rule=conditions&digest=%s&config=%s", held.Digest, held.Config)

	s.Get(s.Operator.Token(), path).
		Want(200, "A restore evaluates all 8,000 items again.", "random sample of 1,000.", "This rule is still in use")

	holdWordOnAllShards(s, "stalemate")
	s.Get(s.Operator.Token(), path).Want(200, "Restore and publish", "Examples that would be published")
	p := must(s.Operator.PreviewRecall(s.Ctx, domain.RecallFilter{Rule: domain.ConditionsRule}))
	if e := p.Estimate; e == nil || e.Items != 8_000 || e.Publish+e.Stopped != e.Items || e.Stopped < 1_300 ||
		e.Stopped > 2_700 {
		t.Errorf("the estimate is %+v", e)
	}
	if p.Coverage == 100 || p.Matched != p.Publish+p.Stopped || p.Matched >= 8_000 {
		t.Errorf("%d items of %d%% of the authors were counted", p.Matched, p.Coverage)
	}
}
