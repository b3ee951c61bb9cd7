package jobs

import (
	"context"
	"time"
)

const (
	searchIndexEvery = 15 * time.Second
	// The job works for indexSlice, and then rests indexRest times as long: it uses at most a fifth of a core.
	indexSlice = 2 * time.Millisecond
	indexRest  = 4
)

// SearchIndex keeps this node's index for investigations up to date.
func (r *Runner) SearchIndex(step func(context.Context) (more bool, err error)) Job {
	return Job{
		Name:  "search index",
		Every: searchIndexEvery,
		Step: func(ctx context.Context) (more bool, err error) {
			start := time.Now()
			for more = true; more && err == nil && time.Since(start) < indexSlice; {
				more, err = step(ctx)
			}
			pause(ctx, indexRest*time.Since(start))
			return more, err
		},

		Continuous: true,
	}
}
