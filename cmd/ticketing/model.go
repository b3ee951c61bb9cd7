package main

import (
	"cmp"
	"errors"
	"fmt"
	"strconv"

	"github.com/spf13/cobra"

	"ticketing/client"
	"ticketing/domain"
)

func (a *app) model() *cobra.Command {
	return group("model", "Manage the local and external models, which give a second opinion on content",
		a.modelDownload(), a.modelList(), a.modelShow(), a.modelCreate(), a.modelChange(), a.modelDelete(), a.modelTest(),
		a.modelTrial())
}

// modelCommand returns a command that connects to the server and then calls run.
func modelCommand(use, short string, args cobra.PositionalArgs,
	run func(c *cobra.Command, api *client.Client, args []string) error,
) *cobra.Command {
	return withServer(&cobra.Command{Use: use, Short: short, Args: args}, run)
}

func modelState(e *domain.ModelEndpoint) string {
	switch {
	case e.NeedsSecret:
		return "needs its API key"
	case !e.Enabled:
		return "disabled"
	case e.Status.CircuitOpen:
		return "failing: " + e.Status.LastError
	case e.Status.CallsToday >= e.DailyBudget:
		return "budget used up"
	}
	return "enabled"
}

func (a *app) modelList() *cobra.Command {
	var asJSON bool
	run := func(c *cobra.Command, api *client.Client, _ []string) error {
		all, err := api.Models(c.Context())
		if err != nil {
			return err
		}
		if asJSON {
			return a.json(all)
		}
		var rows [][]string
		for i := range all {
			e := &all[i]
			rows = append(rows, []string{e.Name, e.Format, cmp.Or(e.URL, "-"), cmp.Or(e.Model, "-"),
				strconv.Itoa(e.Status.Queued), fmt.Sprintf("%d/%d", e.Status.CallsToday, e.DailyBudget), modelState(e)})
		}
		return a.table([]string{"NAME", "FORMAT", "URL", "MODEL", "QUEUED", "CALLS TODAY", "STATE"}, rows)
	}
	c := modelCommand("list", "List external models and their status", between(0, 0), run)
	c.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	return c
}

func (a *app) modelShow() *cobra.Command {
	return modelCommand("show NAME", "Print a model's settings and status as JSON", between(1, 1),
		func(c *cobra.Command, api *client.Client, args []string) error {
			e, err := api.Model(c.Context(), args[0])
			if err != nil {
				return err
			}
			return a.json(e)
		})
}

func (a *app) modelCreate() *cobra.Command {
	var flags modelFlags
	run := func(c *cobra.Command, api *client.Client, args []string) error {
		change, err := flags.read(a, args[0])
		if err != nil {
			return err
		}
		change.URL = &args[1]
		return a.printSavedModel(api.CreateModel(c.Context(), change))
	}
	c := modelCommand("create NAME URL", "Register an external model; it receives content only with --enabled",
		between(2, 2), run)
	flags.defineRequest(c)
	flags.defineRouting(c)
	return c
}

func (a *app) modelChange() *cobra.Command {
	var flags modelFlags
	run := func(c *cobra.Command, api *client.Client, args []string) error {
		change, err := flags.read(a, args[0])
		if err != nil {
			return err
		}
		if change == (client.ModelChange{Name: args[0]}) {
			return errors.New("specify at least one setting; see ticketing model change --help")
		}
		return a.printSavedModel(api.ChangeModel(c.Context(), change))
	}
	c := modelCommand("change NAME", "Update, enable or disable a model; omitted flags keep their saved values",
		between(1, 1), run)
	flags.defineURL(c)
	flags.defineRequest(c)
	flags.defineRouting(c)
	return c
}

func (a *app) printSavedModel(e domain.ModelEndpoint, err error) error {
	switch {
	case err != nil:
	case e.Enabled && e.Format == domain.ModelFormatLocal:
		_, err = fmt.Fprintf(a.out, "saved %s: enabled\n", e.Name)
	case e.Enabled:
		_, err = fmt.Fprintf(a.out, "saved %s: enabled; matching content leaves the server for %s\n", e.Name, e.URL)
	default:
		_, err = fmt.Fprintf(a.out, "saved %s: disabled; to enable it: ticketing model change %[1]s --enabled\n", e.Name)
	}
	return err
}

func (a *app) modelDelete() *cobra.Command {
	return modelCommand("delete NAME", "Delete a model and its API key", between(1, 1),
		func(c *cobra.Command, api *client.Client, args []string) error {
			err := api.DeleteModel(c.Context(), args[0])
			if err == nil {
				_, err = fmt.Fprintf(a.out, "deleted %s\n", args[0])
			}
			return err
		})
}
