// Command mutation runs the mutation tests: it breaks each invariant in turn and checks that a test fails. Mutants are
// compiled through an overlay, so no source file changes. Run it with `make mutants`. Arguments select mutants.
// docs/internals/mutation-tests.md explains the method.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"runtime"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"
)

type options struct {
	list     bool
	separate bool
	timeout  time.Duration
}

func main() {
	var o options
	flag.BoolVar(&o.list, "list", false, "list the selected mutants and how they are built, without running them")
	flag.BoolVar(&o.separate, "separate", false, "compile each mutant on its own")
	flag.DurationVar(&o.timeout, "timeout", 5*time.Minute, "time limit of a test; soak tests get six times as much")
	flag.Parse()

	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()

	selected, err := selectMutants(mutants, flag.Args())
	if err == nil {
		err = run(ctx, os.Stdout, selected, o)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "mutation:", err)
		os.Exit(1)
	}
}

// run tests the mutants, and prints a table of the results. It returns an error if one survives or cannot be tested.
func run(ctx context.Context, out io.Writer, selected []mutant, o options) error {
	dir, err := os.MkdirTemp("", "mutants")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)

	jobs, err := plan(ctx, dir, selected, o)
	if err != nil {
		return err
	}

	if o.list {
		for _, j := range jobs {
			fmt.Fprintf(out, "%v %s | shared build: %t |\n", j.mutant, j.pkg, j.shared)
		}
		return nil
	}

	fmt.Fprintln(out, "| Invariant | Mutation | Test | Result |\n|---|---|---|---|")
	var mu sync.Mutex
	counts := map[outcome]int{}
	var g errgroup.Group
	g.SetLimit(runtime.GOMAXPROCS(0) + 1) // a test that hangs until its timeout uses no CPU
	for _, j := range jobs {
		g.Go(func() error {
			r := j.run(ctx, o.timeout)
			if ctx.Err() != nil {
				return ctx.Err()
			}

			mu.Lock()
			defer mu.Unlock()
			counts[r.outcome]++
			fmt.Fprintf(out, "%v %v |\n", j.mutant, r)
			return nil
		})
	}
	if err := g.Wait(); err != nil {
		return err
	}

	fmt.Fprintf(out, "\n%d killed, %d timed out, %d survived, %d not tested\n",
		counts[killed], counts[timedOut], counts[survived], counts[notTested])
	if counts[survived]+counts[notTested] > 0 {
		return errors.New("some mutants survived or were not tested")
	}
	return nil
}

// selectMutants returns the mutants that match any of the patterns, or all of them if there are no patterns.
func selectMutants(all []mutant, patterns []string) ([]mutant, error) {
	if len(patterns) == 0 {
		return all, nil
	}

	for _, pattern := range patterns {
		if !slices.ContainsFunc(all, func(m mutant) bool { return m.matches(pattern) }) {
			return nil, fmt.Errorf("no mutant matches %q", pattern)
		}
	}

	unmatched := func(m mutant) bool { return !slices.ContainsFunc(patterns, m.matches) }
	return slices.DeleteFunc(slices.Clone(all), unmatched), nil
}

// matches compares a pattern such as ./node or ./node/... with the test's package. It searches for any other pattern in
// the mutant's table row, package and file.
func (m mutant) matches(pattern string) bool {
	if !strings.HasPrefix(pattern, "./") {
		return strings.Contains(m.String()+m.pkg+" "+m.file, pattern)
	}

	pkg, recursive := strings.CutSuffix(pattern, "/...")
	return m.pkg == pkg || (recursive && strings.HasPrefix(m.pkg, pkg+"/"))
}

// String is the mutant's row of the table, without the result.
func (m mutant) String() string {
	return fmt.Sprintf("| %s | %s | `%s` |", m.invariant, m.what, m.test)
}
