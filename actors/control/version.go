package control

import (
	"cmp"
	"encoding/binary"
	"maps"
	"slices"
	"strconv"
	"strings"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// keepHistory is the number of version state changes that are retained for each plugin.
const keepHistory = 1000

// findVersion returns a plugin's version with the given digest, and the version's number.
func findVersion(v *shard.View, set *domain.RuleSet, name string, d domain.Digest) (p domain.PluginVersion,
	n uint32, ok bool) {
	ok = v.Get(digestKey(name, d), &n) && v.Get(versionKey(name, n), &p)
	p.State = stateOf(&p, set)
	return p, n, ok
}

// stateOf returns a version's state. Records that predate version states always say "admitted", so their state is
// derived from the rule set.
func stateOf(p *domain.PluginVersion, set *domain.RuleSet) domain.VersionState {
	if !p.ChangedAt.IsZero() {
		return p.State
	}
	for i := range set.Rules {
		switch r := &set.Rules[i]; {
		case r.Name != p.Name:
		case r.Active == p.Digest:
			return domain.VersionActive
		case r.Previous == p.Digest:
			return domain.VersionStandby
		}
	}
	return p.State
}

// versionNumber returns the number in a version name such as "v3". Later uploads have higher numbers.
func versionNumber(version string) int {
	n, _ := strconv.Atoi(strings.TrimPrefix(version, "v"))
	return n
}

// A changeCause describes why a version changes state, for the plugin's history.
type changeCause struct {
	by         domain.ID
	why        string
	generation uint64
	trip       *domain.RuleTrip // the failure that caused the change, or nil
}

// intermediateStates lists the states through which a version may pass to reach its target. The empty state stands for
// a direct transition.
var intermediateStates = [...]domain.VersionState{"", domain.VersionDraining, domain.VersionStandby}

// transitionVersion changes a version's state, through an intermediate state if necessary, and records each step. It
// returns Conflict if the target is unreachable.
func transitionVersion(tx *shard.Tx, p *domain.PluginVersion, number uint32, to domain.VersionState,
	s changeCause) error {
	if p.State == to {
		return nil
	}

	for _, over := range intermediateStates {
		switch {
		case over == "" && p.State.CanBecome(to):
		case over != "" && p.State.CanBecome(over) && over.CanBecome(to):
			recordTransition(tx, p, over, s)
		default:
			continue
		}
		recordTransition(tx, p, to, s)
		tx.Put(versionKey(p.Name, number), p)
		return nil
	}
	return domain.Errorf(domain.Conflict, "Version %s of %s is %s and cannot be changed to %s.", p.Version,
		p.Name, p.State, to)
}

// history is the range of a plugin's retained state changes, from First to Next-1.
type history struct {
	First uint64 `cbor:"1,keyasint"`
	Next  uint64 `cbor:"2,keyasint"`
}

func historyKey(name string) shard.Key { return at(tableHistory, []byte(name)) }

func changeKey(name string, n uint64) shard.Key {
	return at(tableChange, []byte(name), []byte{0}, binary.BigEndian.AppendUint64(nil, n))
}

// recordTransition sets a version's state, appends the change to the history and emits it. The caller must store the
// version.
func recordTransition(tx *shard.Tx, p *domain.PluginVersion, to domain.VersionState, s changeCause) {
	c := domain.VersionChange{
		Name:       p.Name,
		Version:    p.Version,
		Digest:     p.Digest,
		From:       p.State,
		To:         to,
		By:         s.by,
		Why:        s.why,
		Generation: s.generation,
		At:         tx.At(),
	}
	if to == domain.VersionQuarantined {
		c.Until = p.Until
	}
	if s.trip != nil && s.trip.Digest == p.Digest {
		c.GivenUp = domain.VersionState(s.trip.Role)
	}
	p.State = to
	p.ChangedAt = tx.At()
	p.Generation = s.generation
	var h history
	tx.Get(historyKey(p.Name), &h)
	tx.Put(changeKey(p.Name, h.Next), &c)
	h.Next++
	for ; h.Next-h.First > keepHistory; h.First++ {
		tx.Delete(changeKey(p.Name, h.First))
	}

	tx.Put(historyKey(p.Name), &h)
	tx.Emit(&domain.PluginChanged{Change: c})
}

type whichHistory struct {
	Name  string `cbor:"1,keyasint"`
	Limit int    `cbor:"2,keyasint"`
}

// history returns the latest state changes of a plugin's versions, newest first.
func (s *service) history(v *shard.View, q *whichHistory) ([]domain.VersionChange, error) {
	if !domain.ValidPluginName(q.Name) || !v.Has(versionKey(q.Name, 1)) {
		return nil, domain.Errorf(domain.NotFound, "Plugin %q not found.", q.Name)
	}
	var h history
	v.Get(historyKey(q.Name), &h)
	all := []domain.VersionChange{}
	for n := h.Next; n > h.First && len(all) < q.Limit; n-- {
		var c domain.VersionChange
		v.Get(changeKey(q.Name, n-1), &c)
		all = append(all, c)
	}
	return all, nil
}

// versions lists every version, by name and then in the order of upload.
func (s *service) versions(v *shard.View, _ *nothing) ([]domain.PluginVersion, error) {
	vs := []domain.PluginVersion{}
	set := currentRuleSet(v)
	v.Scan(at(tableVersion), func(_ shard.Key, decode func(any)) bool {
		var p domain.PluginVersion
		decode(&p)
		p.State = stateOf(&p, &set)
		vs = append(vs, p)
		return true
	})
	return vs, nil
}

// roles maps each version that a rule runs to its role: active, canary or shadow.
func roles(r *domain.Rule) map[domain.Digest]domain.VersionState {
	m := map[domain.Digest]domain.VersionState{}
	if r.Shadow != nil {
		m[r.Shadow.Digest] = domain.VersionShadow
	}
	if r.Canary != nil {
		m[r.Canary.Digest] = domain.VersionCanary
	}
	if !r.Active.IsZero() {
		m[r.Active] = domain.VersionActive // takes precedence if the version is also a candidate
	}
	return m
}

// configs returns the configurations with which a rule uses a version, by role.
func configs(r *domain.Rule, d domain.Digest) map[domain.VersionState]string {
	m := map[domain.VersionState]string{}
	if r.Active == d {
		m[domain.VersionActive] = string(r.Config)
	}
	if r.Canary != nil && r.Canary.Digest == d {
		m[domain.VersionCanary] = string(r.Canary.Config)
	}
	if r.Shadow != nil && r.Shadow.Digest == d {
		m[domain.VersionShadow] = string(r.Shadow.Config)
	}
	return m
}

// syncVersionStates updates the states of a rule's versions to match their new roles. It also records a history entry
// for versions that keep their state but change configuration. Versions are processed in upload order, so that the
// history is deterministic.
func syncVersionStates(tx *shard.Tx, set *domain.RuleSet, old, next *domain.Rule, s changeCause) error {
	before := roles(old)
	after := roles(next)
	type mover struct {
		version domain.PluginVersion
		number  uint32
		to      domain.VersionState
	}
	var movers []mover
	add := func(d domain.Digest, to domain.VersionState) {
		if p, n, ok := findVersion(&tx.View, set, next.Name, d); ok &&
			(p.State != to || !maps.Equal(configs(old, d), configs(next, d))) {
			movers = append(movers, mover{p, n, to})
		}
	}
	for d, state := range before {
		if p, _, _ := findVersion(&tx.View, set, next.Name, d); after[d] == "" && p.State != domain.VersionQuarantined {
			add(d, stateAfterRemoval(state, next))
		}
	}

	for d, state := range after {
		if !(next.Active == d && !next.SuspendedUntil.IsZero()) {
			add(d, state)
		}
	}

	slices.SortFunc(movers, func(a, b mover) int { return cmp.Compare(a.number, b.number) })
	for i := range movers {
		if m := &movers[i]; m.version.State == m.to {
			told := s
			told.why = cmp.Or(s.why, describeRoleChange(configs(old, m.version.Digest), configs(next, m.version.Digest)))
			recordTransition(tx, &m.version, m.to, told)
		} else if err := transitionVersion(tx, &m.version, m.number, m.to, s); err != nil {
			return err
		}
	}
	return nil
}

// describeRoleChange describes a change that leaves a version's state as it is: a new configuration, or the start or
// end of an additional role.
func describeRoleChange(old, next map[domain.VersionState]string) string {
	for _, role := range []domain.VersionState{domain.VersionCanary, domain.VersionShadow} {
		_, was := old[role]
		switch _, is := next[role]; {
		case old[domain.VersionActive] != next[domain.VersionActive]:
		case is && !was:
			return string(role) + " started"
		case was && !is:
			return string(role) + " stopped"
		}
	}
	return "configuration changed"
}

// retire retires the standby versions that the changed rule neither runs nor can roll back to.
func retire(tx *shard.Tx, set *domain.RuleSet, next *domain.Rule, s changeCause) error {
	used := roles(next)
	var idle []domain.PluginVersion
	tx.Scan(at(tableVersion, []byte(next.Name), []byte{0}), func(_ shard.Key, decode func(any)) bool {
		var p domain.PluginVersion
		decode(&p)
		if p.State = stateOf(&p, set); p.State == domain.VersionStandby && used[p.Digest] == "" &&
			p.Digest != next.Previous {
			idle = append(idle, p)
		}
		return true
	})
	s.why = "nothing goes back to it any more"
	for i := range idle {
		n := uint32(versionNumber(idle[i].Version))
		if err := transitionVersion(tx, &idle[i], n, domain.VersionRetired, s); err != nil {
			return err
		}
	}
	return nil
}

// stateAfterRemoval returns the next state of a version that a rule no longer runs. It does not apply to quarantined
// versions.
func stateAfterRemoval(was domain.VersionState, next *domain.Rule) domain.VersionState {
	switch {
	case was == domain.VersionActive:
		return domain.VersionDraining // until every shard uses the new generation
	case next.Active.IsZero():
		return domain.VersionRetired
	}
	return domain.VersionStandby
}
