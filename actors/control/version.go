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

// keepHistory is how many steps are kept of a plugin's versions.
const keepHistory = 1000

// lookup finds a version of a plugin, and its number.
func lookup(v *shard.View, set *domain.RuleSet, name string, d domain.Digest) (p domain.PluginVersion,
	n uint32, ok bool) {
	ok = v.Get(digestKey(name, d), &n) && v.Get(versionKey(name, n), &p)
	p.State = stateOf(&p, set)
	return p, n, ok
}

// stateOf returns the state of a version. Records from before states were kept say "admitted" whatever
// they are: the rule set tells.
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

// upload returns the number of a version's upload, by which versions are older or newer.
func upload(version string) int {
	n, _ := strconv.Atoi(strings.TrimPrefix(version, "v"))
	return n
}

// A step is why a version changes its state.
type step struct {
	by         domain.ID
	why        string
	generation uint64
	trip       *domain.RuleTrip // what the server gives up by it; nil: nothing
}

// detours are the states over which a version may pass to one that it cannot become at once.
var detours = [...]domain.VersionState{"", domain.VersionDraining, domain.VersionStandby}

// move takes a version to a state, over another one if it must be, and records every step. A way that
// there is not is Conflict.
func move(tx *shard.Tx, p *domain.PluginVersion, number uint32, to domain.VersionState, s step) error {
	if p.State == to {
		return nil
	}

	for _, over := range detours {
		switch {
		case over == "" && p.State.CanBecome(to):
		case over != "" && p.State.CanBecome(over) && over.CanBecome(to):
			record(tx, p, over, s)
		default:
			continue
		}
		record(tx, p, to, s)
		tx.Put(versionKey(p.Name, number), p)
		return nil
	}
	return domain.Errorf(domain.Conflict, "Version %s of %s is %s and cannot be changed to %s.", p.Version,
		p.Name, p.State, to)
}

// history is the head of a plugin's history: the steps from First to Next-1 are kept.
type history struct {
	First uint64 `cbor:"1,keyasint"`
	Next  uint64 `cbor:"2,keyasint"`
}

func historyKey(name string) shard.Key { return at(tableHistory, []byte(name)) }

func changeKey(name string, n uint64) shard.Key {
	return at(tableChange, []byte(name), []byte{0}, binary.BigEndian.AppendUint64(nil, n))
}

// record changes the state of a version, which is the caller's to write, and keeps and tells the step.
func record(tx *shard.Tx, p *domain.PluginVersion, to domain.VersionState, s step) {
	c := domain.VersionChange{Name: p.Name, Version: p.Version, Digest: p.Digest, From: p.State, To: to,
		By: s.by, Why: s.why, Generation: s.generation, At: tx.At()}
	if to == domain.VersionQuarantined {
		c.Until = p.Until
	}
	if s.trip != nil && s.trip.Digest == p.Digest {
		c.GivenUp = domain.VersionState(s.trip.Role)
	}
	p.State, p.ChangedAt, p.Generation = to, tx.At(), s.generation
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

// history returns the newest steps of a plugin's versions, newest first.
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
	set := present(v)
	v.Scan(at(tableVersion), func(_ shard.Key, decode func(any)) bool {
		var p domain.PluginVersion
		decode(&p)
		p.State = stateOf(&p, &set)
		vs = append(vs, p)
		return true
	})
	return vs, nil
}

// roles returns what a rule uses each of its versions for, as the version's state.
func roles(r *domain.Rule) map[domain.Digest]domain.VersionState {
	m := map[domain.Digest]domain.VersionState{}
	if r.Shadow != nil {
		m[r.Shadow.Digest] = domain.VersionShadow
	}
	if r.Canary != nil {
		m[r.Canary.Digest] = domain.VersionCanary
	}
	if !r.Active.IsZero() {
		m[r.Active] = domain.VersionActive // a version may be a candidate of itself, with another config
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

// follow takes the versions of a rule from the states that it had them in to those that it has them in now, and tells
// of those that stay what they are with other configurations. They go in the order in which they were uploaded, so that
// all replicas and all runs tell the same story.
func follow(tx *shard.Tx, set *domain.RuleSet, old, next *domain.Rule, s step) error {
	before := roles(old)
	after := roles(next)
	type mover struct {
		version domain.PluginVersion
		number  uint32
		to      domain.VersionState
	}
	var movers []mover
	add := func(d domain.Digest, to domain.VersionState) {
		if p, n, ok := lookup(&tx.View, set, next.Name, d); ok &&
			(p.State != to || !maps.Equal(configs(old, d), configs(next, d))) {
			movers = append(movers, mover{p, n, to})
		}
	}
	for d, state := range before {
		if p, _, _ := lookup(&tx.View, set, next.Name, d); after[d] == "" && p.State != domain.VersionQuarantined {
			add(d, left(state, next))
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
			told.why = cmp.Or(s.why, turn(configs(old, m.version.Digest), configs(next, m.version.Digest)))
			record(tx, &m.version, m.to, told)
		} else if err := move(tx, &m.version, m.number, m.to, s); err != nil {
			return err
		}
	}
	return nil
}

// turn says what became of a version that stays what it is: it got another configuration, or another role
// beside the one that it has.
func turn(old, next map[domain.VersionState]string) string {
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

// retire retires the versions on standby that a change of the rule leaves nobody to go back to.
func retire(tx *shard.Tx, set *domain.RuleSet, next *domain.Rule, s step) error {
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
		if err := move(tx, &idle[i], uint32(upload(idle[i].Version)), domain.VersionRetired, s); err != nil {
			return err
		}
	}
	return nil
}

// left returns what becomes of a version that a rule does not use any more, unless it is in quarantine.
func left(was domain.VersionState, next *domain.Rule) domain.VersionState {
	switch {
	case was == domain.VersionActive:
		return domain.VersionDraining // until every shard judges by the new generation
	case next.Active.IsZero():
		return domain.VersionRetired
	}
	return domain.VersionStandby
}
