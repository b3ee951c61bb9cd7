package jobs

import (
	"sync"
	"time"
)

// startedJobs lists the jobs whose state [Runner.Due] reports.
type startedJobs struct {
	mu   sync.Mutex
	jobs []Job
}

// add returns the job that the caller must run.
func (s *startedJobs) add(j Job) Job {
	if j.Continuous {
		return j
	}

	j.resting = make(chan time.Time)
	s.mu.Lock()
	defer s.mu.Unlock()
	s.jobs = append(s.jobs, j)
	return j
}

// Due returns the names of the jobs that are working, or should be. It may also name a job that has just begun to
// rest, so call it until it is empty. A job that waits to retry after an error is not due.
func (r *Runner) Due() (names []string) {
	r.started.mu.Lock()
	defer r.started.mu.Unlock()
	for _, j := range r.started.jobs {
		if j.due() {
			names = append(names, j.Name)
		}
	}
	return names
}

// due needs no look at Wake: a job can answer only while it is blocked, and a signal would have unblocked it.
func (j *Job) due() bool {
	select {
	case next := <-j.resting:
		return !next.IsZero() && !time.Now().Before(next)
	default:
		return true
	}
}
