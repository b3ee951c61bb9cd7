package main

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"ticketing/client"
	"ticketing/domain"
)

// limitFlag adds the --limit flag, which changes a rule's resource limits.
func limitFlag(c *cobra.Command, changes *[]string) {
	c.Flags().StringArrayVar(changes, "limit", nil, "set a resource limit, such as fuel=20000000, or fuel=0 for "+
		"the server's default; may be repeated (default: unchanged).\n"+
		"Available limits: "+strings.Join(domain.LimitNames(), ", "))
}

// setLimits applies changes of the form NAME=NUMBER. The server checks the maximum values.
func setLimits(l *domain.RuleLimits, changes []string) error {
	for _, c := range changes {
		name, value, _ := strings.Cut(c, "=")
		n, err := strconv.ParseUint(value, 10, 64)
		if err != nil {
			return fmt.Errorf("--limit %s: expected NAME=INTEGER, such as fuel=20000000", c)
		}
		if err := l.Set(name, n); err != nil {
			return err
		}
	}
	return nil
}

// changeLimits applies the values of --limit to a change of a rule.
func changeLimits(change *client.RuleChange, values []string) error {
	if len(values) == 0 {
		return nil
	}

	next := domain.RuleLimits{}
	if change.Limits != nil {
		next = *change.Limits
	}
	change.Limits = &next
	return setLimits(&next, values)
}

// limitsText formats limits in the syntax of --limit.
func limitsText(l domain.RuleLimits) string {
	var all []string
	for _, name := range domain.LimitNames() {
		if n := l.Get(name); n > 0 {
			all = append(all, name+"="+number(n))
		}
	}
	return strings.Join(all, " ")
}

// printGaps prints the limits for which a module requests more than it is granted.
func (a *app) printGaps(gaps []domain.LimitGap) error {
	for _, g := range gaps {
		_, err := fmt.Fprintf(a.out,
			"the module requests %d %s but is limited to %d; to grant it, activate it with --limit %s=%d\n",
			g.Asked, g.Limit, g.Granted, g.Limit, g.Asked)
		if err != nil {
			return err
		}
	}
	return nil
}
