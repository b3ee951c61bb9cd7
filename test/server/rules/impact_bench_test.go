package rules_test

import (
	"fmt"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/testserver"
)

// BenchmarkPageBacktest measures the wait for a backtest over 10,000 items, beside the default rules. A word in 1% of
// the items changes few slots. A condition on labels makes all rules run on every item.
func BenchmarkPageBacktest(b *testing.B) {
	s := testserver.Start(b, testserver.WithSpaces("chess"), testserver.WithShards(8), largeCache)
	texts := make([]string, domain.PreviewDecisions)
	for i := range texts {
		texts[i] = fmt.Sprintf("Comment %d is about animal%d. It has the length of a usual remark, "+
			"with one more sentence that adds little to what was said before.", i, i%100)
	}
	s.StoreTexts("chess", texts...)

	services := s.Node.Services()
	operator := domain.Principal{Roles: domain.RoleUser | domain.RoleOperator}
	for name, config := range map[string][]byte{
		"word":   wordConfig("animal7"),
		"labels": []byte(`{"rules":[{"name":"Watched","when":{"field":"author.labels","op":"includes","value":["watch"]}}]}`),
	} {
		rule := must(services.RuleEditor.DraftConditions(s.Ctx, domain.FirstSpace, config))
		change := &domain.DryRun{
			Rules:    []domain.DraftRule{{Name: rule.Name, Active: rule.Active, Config: rule.Config, Limits: rule.Limits}},
			Items:    domain.PreviewDecisions,
			Excerpts: true,
		}
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				got := must(services.Deployments.Backtest(s.Ctx, operator, domain.FirstSpace, change))
				if got.Impact == nil || got.Impact.Evaluated != domain.PreviewDecisions {
					b.Fatalf("the result is %+v", got)
				}
			}
		})
	}
}
