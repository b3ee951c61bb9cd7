package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"

	"github.com/spf13/cobra"

	"ticketing/client"
	"ticketing/cmd/ticketing/display"
	"ticketing/domain"
)

// serverURL returns the address that a command has connected to, without a final slash.
func serverURL(c *cobra.Command) string { return strings.TrimSuffix(c.Flag("url").Value.String(), "/") }

// printActivation prints what activating a backtest's version would change. A failure is only a warning, because the
// backtest's own report follows.
func (a *app) printActivation(ctx context.Context, api *client.Client, b *client.Backtest, url string) {
	fmt.Fprintln(a.err, "Comparing with the rules that run now…")
	impact, err := activationImpact(ctx, api, b)
	if err != nil {
		fmt.Fprintln(a.err, "The comparison failed, so the effect of activating this version is unknown:",
			display.OneLine(err))
		return
	}

	report := &rulesReport{app: a, url: url, Impact: impact}
	report.printImpact()
}

// activationImpact makes a dry run of giving a rule the version, the config and the limits of a backtest.
func activationImpact(ctx context.Context, api *client.Client, b *client.Backtest) (*domain.Impact, error) {
	draft := domain.DraftRule{Name: b.Rule, Config: b.Config}
	if err := draft.Active.UnmarshalText([]byte(b.Digest)); err != nil {
		return nil, err
	}

	rule, err := api.Rule(ctx, b.Rule)
	if err == nil {
		err = keepSettings(&draft, &rule)
	}
	if err != nil && !hasStatus(err, http.StatusNotFound) {
		return nil, err
	}
	if b.Limits != nil {
		draft.Limits = *b.Limits
	}

	result, err := api.DryRun(ctx, &domain.DryRun{
		Rules:    []domain.DraftRule{draft},
		Items:    domain.PreviewDecisions,
		Excerpts: true,
	})
	if err == nil && len(result.Problems) > 0 {
		err = errors.New(result.Problems[0].Message)
	}
	return result.Impact, err
}

// keepSettings copies the settings that an activation does not change.
func keepSettings(draft *domain.DraftRule, rule *client.Rule) error {
	draft.Limits = rule.Limits
	draft.Signed = rule.Signed
	draft.Scope = make([]domain.ItemKind, len(rule.Scope))
	for i, name := range rule.Scope {
		if err := draft.Scope[i].UnmarshalText([]byte(name)); err != nil {
			return err
		}
	}
	return draft.OnFailure.UnmarshalText([]byte(rule.OnFailure))
}
