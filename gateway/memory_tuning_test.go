package gateway

import (
	"context"

	"ticketing/api"
	goclient "ticketing/client"
	"ticketing/domain"
)

// memoryTuner has no samples. The tests in test/server/spaces use the real tuner.
type memoryTuner struct{}

func (memoryTuner) Tune(_ context.Context, _ domain.ID, _ string, q api.TuningQuery) (api.Tuning, error) {
	earlier := api.TuningPeriod{Days: float64(q.Days)}
	return api.Tuning{Status: api.TuningTooFewSamples, Budget: q.Budget, Earlier: earlier}, nil
}

func (memoryTuner) CancelTuning(domain.ID, string) {}

// addSpamRule adds a rule that last changed in generation 1, as in the example of startTuningShadows.
func (w *world) addSpamRule() {
	module := w.op.do("POST", "/api/plugins/spam/versions", wasm, "Content-Type", "application/wasm").want(201)
	w.op.do("PUT", "/api/rules/spam", `{"active":"`+module.str("digest")+`"}`).want(201)
	w.m.set.Rules[len(w.m.set.Rules)-1].Changed = 1
}

func (p *goProgram) useTuning() {
	v, _, uploadErr := p.Upload(p.ctx, "spam", []byte(wasm+"spam"))
	rule, ruleErr := p.SetRule(p.ctx, "spam", "", goclient.RuleChange{Active: v.Digest.String()})
	got, err := p.Tune(p.ctx, goclient.TuningQuery{Budget: 40, Days: 7})
	change := goclient.TuningChange{Rule: "spam", Generation: rule.Generation, Thresholds: api.Thresholds{"hold": 42}}
	p.ok(uploadErr, ruleErr, err, p.CancelTuning(p.ctx),
		p.StartTuningShadows(p.ctx, []goclient.TuningChange{change}))
	if got.Budget != 40 || got.Earlier.Days != 7 {
		p.t.Errorf("%+v", got)
	}
}
