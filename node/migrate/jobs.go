package migrate

import (
	"context"
	"sync/atomic"
	"time"

	"ticketing/domain"
	"ticketing/node/jobs"
)

const retryEvery = 250 * time.Millisecond

// errWaiting says that a job waits for another node or a service. It is not logged.
var errWaiting = domain.Errorf(domain.Unavailable, "The migration is waiting.")

// Jobs update the data of earlier releases in the background.
type Jobs struct {
	*jobs.Runner

	reevaluated atomic.Bool // the read model has the results of the re-evaluation
}

// start repeats a step until it reports no more work. The channel is closed when the job is done or has to wait.
func (j *Jobs) start(running context.Context, name string,
	step func(context.Context) (more bool, err error)) <-chan struct{} {
	unfinished, finish := context.WithCancel(running)
	settled, settle := context.WithCancel(unfinished)
	job := jobs.Job{Name: name, Retry: retryEvery}
	job.Step = func(ctx context.Context) (bool, error) {
		more, err := step(ctx)
		if err != nil {
			settle()
		} else if !more {
			finish()
		}
		return more, err
	}

	j.Go(func() { jobs.Run(unfinished, j.Log, job) })
	return settled.Done()
}
