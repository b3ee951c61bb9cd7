package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"time"

	"github.com/spf13/cobra"

	"ticketing/cmd/ticketing/display"
	"ticketing/cmd/ticketing/setup"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/node"
)

// statusOptions are the flags of status.
type statusOptions struct {
	remote
	file string
	json bool

	server string // describes the server that has responded
}

func (a *app) status() *cobra.Command {
	var o statusOptions
	c := &cobra.Command{
		Use:   "status",
		Short: "Check that email, backups and the rest of the server work",
		Args:  between(0, 0),
		Long: `Check that email, backups and the rest of the server work. The exit code is 1 if a check fails,
or if the server cannot be reached.

On the server's own machine, root and the server's user need not sign in. Elsewhere, sign in as an
operator with ticketing login. Without --url, a server on this machine takes precedence.`,
	}
	o.flags(c)
	c.Flags().StringVar(&o.file, "config", "", "YAML config file of a server on this machine")
	c.Flags().String("data", "", "data directory of a server on this machine")
	c.Flags().BoolVar(&o.json, "json", false, "print JSON")
	c.RunE = func(c *cobra.Command, _ []string) error {
		report, err := o.fetch(c.Context(), c)
		if err != nil {
			return err
		}

		if o.json {
			err = a.json(report)
		} else {
			fmt.Fprintf(a.out, "Server: %s\n\n", display.Printable(o.server))
			a.printHealth(report.Checks, time.Now())
		}
		if err == nil && !report.Healthy {
			return fmt.Errorf("%s failed", plural(len(report.Checks.Failing()), "check"))
		}
		return err
	}
	return c
}

// fetch asks the server that the flags or the environment name. Without any, it prefers a server on this machine.
func (o *statusOptions) fetch(ctx context.Context, c *cobra.Command) (domain.HealthReport, error) {
	file := o.file
	namesLocal := file != "" || c.Flags().Changed("data")
	namesRemote := c.Flags().Changed("url") || os.Getenv("TICKETING_URL") != "" || o.bearer() != "" || o.account() != ""
	if !namesLocal && namesRemote {
		return o.fetchRemote(ctx)
	}

	source := configSource{file: file, environ: os.Environ()}
	_, packageErr := os.Stat(setup.ServiceConfig)
	if !namesLocal && packageErr == nil {
		source = serviceSource()
	}
	cfg, err := source.read(c.Flags())
	if err == nil {
		var report domain.HealthReport
		if report, err = node.HealthHere(ctx, cfg.Data); err == nil {
			o.server = "on this machine, with its data in " + cfg.Data
			return withServiceCheck(report, cfg.Data), nil
		}
	}

	o.useRememberedServer()
	_, dataErr := os.Stat(cfg.Data)
	switch {
	case namesLocal:
	case packageErr == nil && !errors.Is(err, fs.ErrPermission):
		err = withServiceLogHint(err)
	case o.signedIn():
		return o.fetchRemote(ctx)
	case errors.Is(packageErr, fs.ErrPermission) || errors.Is(err, fs.ErrPermission):
		err = errors.New("run sudo ticketing status, or sign in with ticketing login")
	case dataErr != nil:
		err = errors.New("found no server on this machine: pass --config or --data, or sign in with ticketing login")
	}
	return domain.HealthReport{}, err
}

// withServiceCheck adds what the server cannot see from inside its sandbox, if data is the system service's.
func withServiceCheck(report domain.HealthReport, data string) domain.HealthReport {
	if _, err := os.Stat(setup.ServiceConfig); err != nil {
		return report
	}
	cfg, _ := config.Read(setup.ServiceConfig, setup.ServiceEnvironment(), nil) // the check reports a mistake
	if !sameFile(data, cmp.Or(cfg.Data, setup.ServiceData)) {
		return report
	}

	if check, running := setup.ServiceHealth(); running {
		report.Checks = append(report.Checks, check)
		report.Healthy = len(report.Checks.Failing()) == 0
	}
	return report
}

func (o *statusOptions) fetchRemote(ctx context.Context) (domain.HealthReport, error) {
	api, err := o.connectToRead(ctx)
	if err != nil {
		return domain.HealthReport{}, err
	}

	o.server = o.shownURL()
	return api.Status(ctx)
}

// printHealth prints a line for each check, and below it the details and the remedy.
func (a *app) printHealth(checks domain.HealthChecks, now time.Time) {
	const row = "%-8s %-12s %s\n"
	for _, check := range checks {
		state := string(check.State)
		if check.State == domain.HealthFailing {
			state = "FAILING"
		}
		summary := display.Printable(check.Summary)
		if !check.At.IsZero() {
			summary += " (" + ago(now.Sub(check.At)) + ")"
		}
		fmt.Fprintf(a.out, row, display.Printable(state), display.Printable(check.Name), summary)

		for _, line := range []string{check.Detail, check.Remedy} {
			if line != "" {
				fmt.Fprintf(a.out, row, "", "", display.Printable(line))
			}
		}
	}
}

// ago describes a time in the past by its largest unit.
func ago(elapsed time.Duration) string {
	const day = 24 * time.Hour
	switch {
	case elapsed < time.Minute:
		return "just now"
	case elapsed < time.Hour:
		return plural(int(elapsed/time.Minute), "minute") + " ago"
	case elapsed < 2*day:
		return plural(int(elapsed/time.Hour), "hour") + " ago"
	}
	return plural(int(elapsed/day), "day") + " ago"
}
