package node

import (
	"cmp"
	"fmt"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/replica"
	"ticketing/runtime/store"
	"ticketing/runtime/system"
)

// Survivor describes what a recovery keeps: the data of a stopped node, completed from the other survivors.
type Survivor struct {
	Cluster string `json:"cluster"`
	Node    string `json:"node"`
	// With names the other survivors.
	With   []string        `json:"with,omitempty"`
	Shards []SurvivorShard `json:"shards"`
	// Number identifies a completed or interrupted recovery. It is 0 if there is none.
	Number uint64 `json:"number,omitempty"`
	// Skipped counts the events that consumers will never receive, because the producer has already trimmed them. Kept
	// counts the lost events whose effects remain in consumers. Both are set by a completed recovery.
	Skipped uint64 `json:"skipped"`
	Kept    uint64 `json:"kept"`
}

// SurvivorShard describes the most complete replica of one shard.
type SurvivorShard struct {
	Service string `json:"service"`
	Shard   int    `json:"shard"`
	Here    bool   `json:"here"`           // a survivor has a replica
	From    string `json:"from,omitempty"` // that survivor
	Replica string `json:"replica"`        // the replica's ID
	Voter   bool   `json:"voter"`
	// Others lists the voters whose data was not inspected.
	Others  []string `json:"others"`
	Last    uint64   `json:"last"`    // index of the last log entry
	Term    uint64   `json:"term"`    // term of that entry
	Applied uint64   `json:"applied"` // last applied index; later entries may not have been committed
	// Complete is set if the other voters are too few to have acknowledged a write by themselves.
	Complete bool `json:"complete"`
}

// Name returns the shard's display name.
func (s *SurvivorShard) Name() string { return system.Name(s.Service, s.Shard) }

// Loss describes what a recovery may lose in this shard.
func (s *SurvivorShard) Loss() string {
	switch {
	case !s.Here:
		return "this node has no replica: all data in the shard is lost"
	case s.Complete:
		return "nothing is lost"
	case !s.Voter:
		return fmt.Sprintf("node %s is not a voter and may be far behind: writes that other nodes acknowledged after "+
			"entry %d of term %d are lost", s.From, s.Last, s.Term)
	case s.Last > s.Applied:
		return fmt.Sprintf("writes that %v acknowledged after entry %d of term %d are lost; entries %d to %d are kept, "+
			"but may never have been acknowledged", s.Others, s.Last, s.Term, s.Applied+1, s.Last)
	}
	return fmt.Sprintf("writes that %v acknowledged after entry %d of term %d are lost", s.Others, s.Last, s.Term)
}

// Missing returns the names of the shards of which no survivor has a replica.
func (s *Survivor) Missing() (names []string) {
	for i := range s.Shards {
		if !s.Shards[i].Here {
			names = append(names, s.Shards[i].Name())
		}
	}
	return names
}

// Absent returns the nodes, other than the survivors, that may have data which the recovery does not keep.
func (s *Survivor) Absent() (nodes []string) {
	for i := range s.Shards {
		if !s.Shards[i].Complete {
			nodes = append(nodes, s.Shards[i].Others...)
		}
	}
	nodes = slices.DeleteFunc(nodes, func(node string) bool { return node == s.Node || slices.Contains(s.With, node) })
	slices.Sort(nodes)
	return slices.Compact(nodes)
}

// A survivingReplica is one survivor's replica of a shard.
type survivingReplica struct {
	replica.Inspection
	id string
	in *stoppedNode
}

// compareLogs orders replicas as a Raft election does. The greatest has every committed entry that the others have.
func compareLogs(a, b survivingReplica) int {
	return cmp.Or(cmp.Compare(a.LastTerm, b.LastTerm), cmp.Compare(a.End(), b.End()))
}

// survey chooses the most complete replica of every shard.
func (r *recoveryRun) survey() (Survivor, error) {
	out := Survivor{Cluster: r.record.Cluster, Node: r.record.Node, With: r.otherNames()}
	if r.record.Recovery != nil {
		out.Number = r.record.Recovery.Number
	}

	m, _ := r.n.members.Current()
	r.shards = nil
	for _, s := range r.n.existing() {
		for i := range s.shards {
			one := recoveredShard{service: s, index: i, id: store.NewShardID(s.number, i)}
			replicas, err := r.inspect(&one)
			if err != nil {
				return out, err
			}

			described := SurvivorShard{Service: s.name, Shard: i, Others: []string{}}
			planned := plannedVoters(m.Placement(s.name, i))
			if len(replicas) > 0 {
				best := slices.MaxFunc(replicas, compareLogs) // of equal ones the first, which is this node's
				one.source = best.in
				described.describe(best, replicas, planned)
			} else {
				for _, voter := range planned {
					described.Others = append(described.Others, voter.Node)
				}
			}
			slices.Sort(described.Others) // makes the output of different nodes comparable

			r.shards = append(r.shards, one)
			out.Shards = append(out.Shards, described)
		}
	}
	return out, nil
}

// inspect returns the survivors' replicas of a shard, this node's first.
func (r *recoveryRun) inspect(s *recoveredShard) (all []survivingReplica, err error) {
	for _, in := range append([]*stoppedNode{r.stoppedNode}, r.others...) {
		seen, found, err := replica.Inspect(in.n.store, s.service.name, s.id)
		if err != nil {
			// Not wrapped: the remedy for a damaged node is to empty it, which could destroy a last copy here.
			return nil, fmt.Errorf("%s is incomplete or damaged (%v); if it is a copy, copy it again from the stopped "+
				"node; otherwise recover without it", in.n.cfg.Data, err)
		}
		id, _, err := replica.StoredID(in.n.store, s.id)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", in.n.cfg.Data, err)
		}
		if found {
			all = append(all, survivingReplica{seen, cmp.Or(id, in.record.Node), in})
		}
	}
	return all, nil
}

// plannedVoters returns a shard's voters according to the cluster map. p may be nil.
func plannedVoters(p *domain.Placement) (voters []domain.ReplicaPlace) {
	if p == nil {
		return nil
	}
	for _, place := range p.Replicas {
		if place.Stage == domain.StageVoter {
			voters = append(voters, place)
		}
	}
	return voters
}

// describe fills in what is known of the best of all replicas.
func (s *SurvivorShard) describe(best survivingReplica, all []survivingReplica, planned []domain.ReplicaPlace) {
	s.Here = true
	s.From = best.in.record.Node
	s.Replica = best.id
	s.Last = best.End()
	s.Term = best.LastTerm
	s.Applied = best.Applied

	voters := 0
	asPlanned := true
	for _, m := range best.Members {
		if !m.Voter {
			continue
		}
		voters++
		s.Voter = s.Voter || m.ID == best.id
		asPlanned = asPlanned && slices.ContainsFunc(planned, func(p domain.ReplicaPlace) bool { return p.ID == m.ID })
		if !slices.ContainsFunc(all, func(r survivingReplica) bool { return r.id == m.ID }) {
			s.Others = append(s.Others, m.Node)
		}
	}

	// During a change of members, a majority of the previous voters may have acknowledged writes.
	settled := asPlanned && voters == len(planned)
	s.Complete = voters > 0 && (len(s.Others) == 0 || (settled && len(s.Others) <= voters/2))
}
