package bench

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"time"
)

// A server counts as quiet once it has stayed below these rates for quietSeconds, which is longer than the interval
// at which its background jobs look for work.
const (
	quietCores    = 0.3
	quietCommands = 5 // per second
	quietSeconds  = 20
)

// upgradeData fills the baseline's data directory, and gives the candidate a copy that it has upgraded. An existing
// copy is kept.
func upgradeData(ctx context.Context, baseline, candidate Options) error {
	if _, err := os.Stat(candidate.Data); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	fx, err := baseline.topUp(ctx, &Report{})
	if err != nil {
		return fmt.Errorf("baseline: %w", err)
	}
	unfinished := candidate.Data + ".new"
	if err := errors.Join(os.RemoveAll(unfinished), clone(baseline.Data, unfinished)); err != nil {
		return fmt.Errorf("copying the baseline's data: %w", err)
	}
	fmt.Fprintln(candidate.Log, "upgrading a copy of the baseline's data")
	candidate.Rules = 0 // they are installed in the copy that is measured
	err = candidate.withFleet(ctx, unfinished, fx, func(b *bencher) error { return b.awaitQuiet(ctx) })
	if err != nil {
		return fmt.Errorf("candidate: %w", err)
	}
	return os.Rename(unfinished, candidate.Data)
}

// awaitQuiet waits until a standalone server has finished its background work, such as building indexes.
func (b *bencher) awaitQuiet(ctx context.Context) error {
	const step = 5 // seconds
	server := b.f.nodes[0]
	start := time.Now()
	before := server.usage()
	for quiet := 0; quiet < quietSeconds && ctx.Err() == nil; {
		pause(ctx, step*time.Second)
		now := server.usage()
		cores := (now.cpu - before.cpu).Seconds() / step
		commands := (now.counters[metricCommands] - before.counters[metricCommands]) / step
		quiet += step
		if cores > quietCores || commands > quietCommands {
			quiet = 0
		}
		fmt.Fprintf(b.o.Log, "  %3.0f s: background work uses %.2f cores and %.0f commands/s\n",
			time.Since(start).Seconds(), cores, commands)
		before = now
	}
	return ctx.Err()
}
