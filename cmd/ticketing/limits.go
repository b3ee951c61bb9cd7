package main

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"ticketing/domain"
)

// limitFlag lets a command change limits of a rule.
func limitFlag(c *cobra.Command, changes *[]string) {
	c.Flags().StringArrayVar(changes, "limit", nil, "set a resource limit, such as fuel=20000000, or fuel=0 for "+
		"the server's default; may be repeated (default: unchanged).\n"+
		"Available limits: "+strings.Join(domain.LimitNames(), ", "))
}

// setLimits changes the limits that are named, as NAME=NUMBER. How large they may be the server knows.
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

// limitsText is limits as the option --limit takes them.
func limitsText(l domain.RuleLimits) string {
	var all []string
	for _, name := range domain.LimitNames() {
		if n := l.Get(name); n > 0 {
			all = append(all, name+"="+number(n))
		}
	}
	return strings.Join(all, " ")
}

// printGaps says of which limits a module asks for more than it gets.
func (a *app) printGaps(gaps []domain.LimitGap) error {
	for _, g := range gaps {
		_, err := fmt.Fprintf(a.out,
			"the module requests %d %s but is limited to %d; raise the rule's limits to allow more\n",
			g.Asked, g.Limit, g.Granted)
		if err != nil {
			return err
		}
	}
	return nil
}
