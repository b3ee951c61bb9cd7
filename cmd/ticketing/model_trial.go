package main

import (
	"cmp"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"ticketing/client"
	"ticketing/cmd/ticketing/display"
	"ticketing/domain"
)

// readTarget returns the change for a command whose argument is a saved model's name or an unsaved model's URL.
func (m *modelFlags) readTarget(a *app, target string) (client.ModelChange, error) {
	if !strings.Contains(target, "://") {
		return m.read(a, target)
	}
	m.change.URL = &target
	return m.read(a, "")
}

func labelNames(labels []domain.Scored) string {
	names := make([]string, len(labels))
	for i, l := range labels {
		names[i] = l.Name
	}
	return strings.Join(names, ", ")
}

func (a *app) modelTest() *cobra.Command {
	var flags modelFlags
	var asJSON bool
	run := func(c *cobra.Command, api *client.Client, args []string) error {
		change, err := flags.readTarget(a, args[0])
		if err != nil {
			return err
		}
		answer, err := api.TestModel(c.Context(), client.NewModelTest{Endpoint: change, Text: args[1]})
		switch {
		case err != nil:
			return err
		case answer.Failure != "":
			return errors.New(answer.Rationale)
		case asJSON:
			return a.json(answer)
		}
		return a.table(nil, [][]string{{"verdict", answer.Verdict}, {"labels", cmp.Or(labelNames(answer.Labels), "-")},
			{"rationale", cmp.Or(answer.Rationale, "-")}, {"model", cmp.Or(answer.Model, "-")},
			{"time", fmt.Sprint(answer.Millis, " ms")}})
	}
	c := modelCommand("test NAME|URL TEXT", "Ask a model about one text; flags override its settings for this call",
		between(2, 2), run)
	flags.defineRequest(c)
	c.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	return c
}

func (a *app) modelTrial() *cobra.Command {
	var flags modelFlags
	var in client.NewModelTrial
	var asJSON bool
	run := func(c *cobra.Command, api *client.Client, args []string) (err error) {
		if in.Endpoint, err = flags.readTarget(a, args[0]); err != nil {
			return err
		}
		bar := a.progress(int64(max(in.Size, 1)), "asking the model", "items")
		trial, err := api.RunModelTrial(c.Context(), in, func(t client.ModelTrial) {
			bar.bar.ChangeMax(max(t.Total, 1))
			bar.set(t.Done)
		})
		bar.done()
		switch {
		case err != nil:
			return err
		case asJSON:
			err = a.json(trial)
		default:
			err = a.printModelTrial(&trial)
		}
		if err == nil && trial.Done < trial.Total {
			err = fmt.Errorf("the trial stopped after %d of %d decisions: %s", trial.Done, trial.Total, trial.LastError)
		}
		return err
	}
	c := modelCommand("trial NAME|URL", "Send past human decisions to a model and show how often it agrees",
		between(1, 1), run)
	flags.defineRequest(c)
	flags.defineSampling(c)
	c.Flags().IntVar(&in.Size, "size", 50, fmt.Sprint("number of recent decisions, up to ", domain.MaxReviewedSamples))
	c.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	return c
}

func (a *app) printModelTrial(t *client.ModelTrial) error {
	if t.Total == 0 {
		return errors.New("moderators have not approved or rejected any content in the model's spaces yet")
	}
	c := t.Confusion
	if t.Unknown > 0 {
		fmt.Fprintf(a.out, "no usable answer for %s: %s\n", plural(t.Unknown, "decision"), t.LastError)
	}
	if c.Total() == 0 {
		return nil
	}
	fmt.Fprintf(a.out, "the model agrees with %d of %s (%.1f%%)\n\n", c.TruePositive+c.TrueNegative,
		plural(c.Total(), "decision"), 100*t.Agreement)
	count := func(n uint64) string { return strconv.FormatUint(n, 10) }
	err := a.table([]string{"MODERATOR", "MODEL: VIOLATION", "MODEL: CLEAN"}, [][]string{
		{"rejected", count(c.TruePositive), count(c.FalseNegative)},
		{"approved", count(c.FalsePositive), count(c.TrueNegative)}})
	for _, d := range t.Disagreements {
		verdict := domain.ModelClean
		if d.Human == domain.Approved {
			verdict = strings.TrimSpace(domain.ModelViolation + " " + labelNames(d.Labels))
		}
		fmt.Fprintf(a.out, "\n%s\n  moderator: %v (decision %v)\n  model:     %s. %s\n", display.Printable(d.Excerpt),
			d.Human,
			d.Decision, display.Printable(verdict), display.Printable(d.Rationale))
	}
	return err
}
