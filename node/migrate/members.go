package migrate

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"time"

	"ticketing/domain"
)

const (
	probeEvery = 500 * time.Millisecond
	logEvery   = time.Minute
)

// A Release says what a member runs.
type Release int

// The results of a probe.
const (
	Unreachable Release = iota
	Earlier
	Current
)

// A Probe returns what a member runs, and the format of its cluster map, or 0 if it does not say.
type Probe func(context.Context, domain.Member) (r Release, format int)

// AwaitMembers waits until a cluster whose map is below the floor can be raised: no member runs an earlier release, and
// a majority of the control service's voters runs this one. It also returns if another member has reached the floor,
// because the map is then merely stale. It fails only when ctx ends.
func AwaitMembers(ctx context.Context, m *domain.ClusterMap, self string, probe Probe, log *slog.Logger) error {
	var reported survey
	var reportedAt time.Time
	for {
		s := surveyMembers(ctx, m, self, probe)
		if s.raised || (len(s.earlier) == 0 && s.hasMajority(m)) {
			return nil
		}

		changed := !slices.Equal(s.earlier, reported.earlier) || !slices.Equal(s.unreachable, reported.unreachable)
		if ctx.Err() == nil && (changed || time.Since(reportedAt) >= logEvery) {
			s.log(log, m.Format)
			reported = s
			reportedAt = time.Now()
		}

		select {
		case <-ctx.Done():
			return fmt.Errorf("the cluster is still in format %d, and no data has changed: %w", m.Format, ctx.Err())
		case <-time.After(probeEvery):
		}
	}
}

// A survey is the result of probing all members once.
type survey struct {
	earlier, unreachable []string // sorted
	raised               bool
}

func surveyMembers(ctx context.Context, m *domain.ClusterMap, self string, probe Probe) (s survey) {
	var mu sync.Mutex
	var all sync.WaitGroup
	for _, member := range m.Members {
		if member.Node == self {
			continue
		}
		all.Go(func() {
			release, format := Unreachable, 0
			if member.State != domain.MemberRemoved {
				release, format = probe(ctx, member)
			}

			mu.Lock()
			defer mu.Unlock()
			s.raised = s.raised || format >= domain.FloorFormat
			switch release {
			case Earlier:
				s.earlier = append(s.earlier, member.Node)
			case Unreachable:
				s.unreachable = append(s.unreachable, member.Node)
			}
		})
	}
	all.Wait()

	slices.Sort(s.earlier)
	slices.Sort(s.unreachable)
	return s
}

// hasMajority reports whether most voters of the control service are reachable.
func (s *survey) hasMajority(m *domain.ClusterMap) bool {
	voters, reachable := 0, 0
	for _, r := range m.Placement(domain.ServiceControl, 0).Replicas {
		if r.Stage != domain.StageVoter {
			continue
		}
		voters++
		if !slices.Contains(s.unreachable, r.Node) {
			reachable++
		}
	}
	return 2*reachable > voters
}

func (s *survey) log(log *slog.Logger, format int) {
	if len(s.earlier) > 0 {
		log.Warn("waiting: a cluster in this format cannot be upgraded node by node. Install this release on the "+
			"other nodes too, or go back to the earlier release on this one", "format", format, "upgrade", s.earlier)
		return
	}
	log.Warn("waiting for a majority of the nodes to start with this release", "format", format,
		"unreachable", s.unreachable)
}
