package health

import (
	"context"
	"time"

	"ticketing/domain"
)

// erasurePatience is how long an erasure may take on a running server. Even the largest takes only minutes.
const erasurePatience = time.Hour

// checkJobs reports the stopped jobs, or else the erasures that are running. An erasure that waits for an unavailable
// service is never stopped, so only its age shows that it is stuck.
func (m *Monitor) checkJobs(ctx context.Context) result {
	r := passed(domain.CheckJobs, "No background job is stopped.")
	for _, job := range m.StoppedJobs() {
		r.add(job.ID, "%s: %s", job.Name, job.Cause)
	}
	if len(r.subjects) > 0 {
		r.fail("A background job is stopped.", "Fix the cause, and then retry the job on the overview page.", "")
		return r
	}

	erasures, err := m.Erasures(ctx)
	if err != nil {
		return unreadable(domain.CheckJobs)
	}
	if len(erasures) == 0 {
		return r
	}

	r = passed(domain.CheckJobs, "The content of a deleted account is being erased.")
	r.Link = "/people?who=deleted"
	for i, e := range erasures {
		if i < maxDetails {
			r.addDetail("Items left of account %s: %d", e.Account, e.Remaining)
		}
		if min(m.Now().Sub(e.StartedAt), m.Now().Sub(m.started)) > erasurePatience {
			r.subjects = append(r.subjects, domain.ContentErasureJob(e.Account).ID)
		}
	}

	if len(r.subjects) > 0 {
		r.fail("The erasure of a deleted account's content is stuck.",
			"Fix the other problems, and look for errors in the server's log. The erasure then continues.", r.Link)
	}
	return r
}
