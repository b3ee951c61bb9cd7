package main

import (
	"fmt"
	"time"

	"ticketing/cmd/ticketing/display"
	"ticketing/plugins/authoring"
)

// printBudget prints what a rule needs to start and for the longest texts, and the warnings about its limits.
func (a *app) printBudget(b *authoring.Budget) error {
	fmt.Fprintln(a.out)
	if len(b.Texts) > 0 {
		rows := [][]string{{"startup", number(b.StartFuel), number(b.Limits.InitFuel), "-"}}
		for _, t := range b.Texts {
			cost := number(t.Fuel)
			if t.Failure != "" {
				cost = "failed: " + t.Failure
			}
			rows = append(rows, []string{fmt.Sprintf("%s of %d characters", t.Subject(), t.Length), cost,
				number(b.Limits.Fuel), t.Took.Round(time.Microsecond).String()})
		}
		if err := a.table([]string{"BUDGET", "COST", "LIMIT", "TIME"}, rows); err != nil {
			return err
		}
	}
	a.printInstanceSize(b)

	for _, warning := range b.Warnings {
		fmt.Fprintln(a.err, "warning:", display.Printable(warning))
	}
	return nil
}

func (a *app) printInstanceSize(b *authoring.Budget) {
	const mib = 1 << 20
	if b.InstanceBytes > 0 {
		fmt.Fprintf(a.out, "An instance takes %.1f MiB of memory.\n", float64(b.InstanceBytes)/mib)
	}
	if b.SharedBytes > 0 {
		fmt.Fprintf(a.out, "A server on Linux keeps most of it in a shared file, and counts about %.1f MiB.\n",
			float64(b.SharedBytes)/mib)
	}
}
