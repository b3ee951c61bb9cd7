package bench

import (
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"ticketing/domain"
)

// Move is the timeline of moving one replica to a new node, in milliseconds since the start of the join. The times come
// from polling the cluster status, so their resolution is about 200 ms.
type Move struct {
	Shard   string  `json:"shard"`
	Placed  float64 `json:"placed"`            // assigned to the node in the placement map
	Learner float64 `json:"learner,omitempty"` // added to the Raft group, which starts the transfer
	Voter   float64 `json:"voter,omitempty"`   // caught up and promoted to voter
	Over    float64 `json:"over,omitempty"`    // the replaced replica was removed
}

// Steps holds the median duration of each stage of a replica move, in milliseconds.
type Steps struct {
	Placing  float64 `json:"placing"`  // placed to learner
	Data     float64 `json:"data"`     // learner to voter
	Removing float64 `json:"removing"` // voter to over
}

// moves tracks the replica moves to one node, and the leader changes of all shards.
type moves struct {
	node    string
	begun   time.Time
	seen    map[string]*Move
	leaders map[string]string // leader by shard
	changes int               // number of leader changes
}

func newMoves(node string, begun time.Time) *moves {
	return &moves{node: node, begun: begun, seen: map[string]*Move{}, leaders: map[string]string{}}
}

// observe records the changes since the previous status.
func (m *moves) observe(s domain.ClusterStatus, now time.Time) {
	at := milliseconds(now.Sub(m.begun))
	for _, g := range s.Groups {
		name := fmt.Sprintf("%s/%02d", g.Service, g.Shard)
		if g.Leader != "" && m.leaders[name] != g.Leader {
			if m.leaders[name] != "" {
				m.changes++
			}
			m.leaders[name] = g.Leader
		}
		i := slices.IndexFunc(g.Replicas, func(r domain.ReplicaStatus) bool { return r.Node == m.node })
		if i < 0 || g.Service == domain.ServiceControl {
			continue
		}
		mv := m.seen[name]
		if mv == nil {
			mv = &Move{Shard: name, Placed: at}
			m.seen[name] = mv
		}
		stage := g.Replicas[i].Stage
		if mv.Learner == 0 && stage != domain.StageAdding {
			mv.Learner = at
		}
		if mv.Voter == 0 && stage == domain.StageVoter {
			mv.Voter = at
		}
		if mv.Over == 0 && mv.Voter != 0 && len(g.Replicas) <= s.Replication {
			mv.Over = at
		}
	}
}

// all returns the moves in the order in which they began.
func (m *moves) all() []Move {
	var out []Move
	for _, name := range slices.Sorted(maps.Keys(m.seen)) {
		out = append(out, *m.seen[name])
	}
	slices.SortStableFunc(out, func(a, b Move) int { return int(a.Placed - b.Placed) })
	return out
}

// steps returns the median stage durations of the completed moves.
func steps(all []Move) (s Steps) {
	var placing, data, removing []float64
	for _, m := range all {
		if m.Over > 0 {
			placing, data, removing = append(placing, m.Learner-m.Placed), append(data, m.Voter-m.Learner),
				append(removing, m.Over-m.Voter)
		}
	}
	if len(placing) > 0 {
		s = Steps{medianOf(placing), medianOf(data), medianOf(removing)}
	}
	return s
}

// Second holds the figures of the requests that were scheduled in one second of a load.
type Second struct {
	Accepted float64 `json:"accepted"`
	P99      float64 `json:"p99"` // milliseconds from the scheduled send time
	Max      float64 `json:"max"`
}

// seconds groups latencies by the second of the scheduled send time.
type seconds struct {
	mu  sync.Mutex
	all []*recorder
}

func (s *seconds) record(since, took time.Duration) {
	s.mu.Lock()
	for len(s.all) <= int(since/time.Second) {
		s.all = append(s.all, newRecorder())
	}
	r := s.all[since/time.Second]
	s.mu.Unlock()
	r.record(0, took)
}

// figures returns the time series. Call it only after recording has stopped.
func (s *seconds) figures() (out []Second) {
	for _, r := range s.all {
		h := r.merged()
		out = append(out, Second{float64(h.TotalCount()), ms(h, 99), ms(h, 100)})
	}
	return out
}

func milliseconds(d time.Duration) float64 { return float64(d.Microseconds()) / 1000 }
