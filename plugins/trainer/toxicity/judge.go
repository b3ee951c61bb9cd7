package toxicity

import (
	"context"
	"errors"
	"time"

	"ticketing/domain"
	"ticketing/plugins/host"
)

// source is a module source that serves a single module.
type source []byte

// Module returns the module for any digest.
func (s source) Module(context.Context, domain.Digest) ([]byte, error) { return s, nil }

// Judge evaluates texts with a toxicity module, on the same host that servers use. An empty config selects the rule's
// defaults.
func Judge(ctx context.Context, module, config []byte, texts []string) ([]domain.RuleOutcome, error) {
	h := host.New(source(module), host.Options{Usual: domain.RuleLimits{WallMicros: uint32(time.Second.Microseconds())}})
	defer h.Close()
	rule := domain.Rule{Name: "toxicity", Active: domain.DigestOf(module), Config: config}
	j, err := h.Open(ctx, domain.RuleSet{Generation: 1, Rules: []domain.Rule{rule}})
	if err != nil {
		return nil, err
	}
	defer j.Close()
	all := make([]domain.RuleOutcome, len(texts))
	for i, text := range texts {
		if ctx.Err() != nil {
			return nil, context.Cause(ctx)
		}
		all[i] = j.Judge(&domain.Item{
			Kind: domain.KindComment,
			Rev:  1,
			Text: text,
			At:   time.UnixMilli(0),
		}, nil).Outcomes[0]
		if all[i].Failure != "" {
			return nil, errors.New("the rule failed on an example: " + all[i].Failure)
		}
	}
	return all, nil
}
