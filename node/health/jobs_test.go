package health

import (
	"strings"
	"testing"
	"time"

	"ticketing/domain"
)

func TestErasureShowsProgressAndIsAnnouncedWhenStuck(t *testing.T) {
	w := newWorld(t)
	m := w.leader()
	restored := domain.ContentErasure{Comments: true, StartedAt: w.now.Add(-30 * day)}
	w.erasures = []domain.ErasureProgress{{Account: domain.ID{1}, ContentErasure: restored, Remaining: 2987}}

	w.run(m, erasurePatience-time.Minute) // the time before the server's start does not count
	if r := m.checkJobs(t.Context()); r.State != domain.HealthOK || !strings.Contains(r.Detail, "2987") {
		t.Errorf("while it runs: %+v", r)
	}

	w.run(m, 2*time.Minute, "chat: jobs")
	w.erasures = nil
	w.run(m, day, "chat: jobs solved")
}
