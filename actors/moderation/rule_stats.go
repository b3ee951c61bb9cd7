package moderation

import (
	"bytes"
	"maps"
	"slices"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// Bounds of the statistics.
const (
	flushEvery  = time.Second
	maxRows     = 32  // versions and roles of one rule in one shard; the one that was counted longest ago goes first
	maxCauses   = 32  // of failures
	maxSamples  = 50  // disagreements
	sampleBytes = 200 // of a sample's text
)

// Roles in which a version answers.
const (
	roleActive = string(domain.VersionActive)
	roleCanary = string(domain.VersionCanary)
	roleShadow = string(domain.VersionShadow)
)

// statsID names a row of the statistics.
type statsID struct {
	rule   string
	digest domain.Digest
	role   string
}

// storedStats is a row of the statistics.
type storedStats struct {
	Stats domain.VersionStats `cbor:"1,keyasint"`
	Last  time.Time           `cbor:"2,keyasint"` // when it was last counted
}

// A ruleStats is a shard's statistics between two flushes. Counting writes nothing; about once a second the sums go into
// the state with a decision. What was counted in an entry that did not commit is forgotten, as the decisions in it are:
// whether it did is seen by its last decision, or by the row that it flushed on request. A leader that crashes takes
// what it has not flushed with it; one that is about to hand over or to stop is asked to flush, and from then on does
// so with each decision: whatever it still decides is counted where it is decided.
type ruleStats struct {
	shards  int
	kept    map[statsID]*domain.VersionStats // counted in committed entries, and not flushed
	open    map[statsID]*domain.VersionStats // counted in the entry in hand, since the flush in it if there was one
	batch   uint64                           // the entry in hand
	last    shard.Key                        // of the last decision in it
	flushed bool                             // it holds kept
	proof   proof                            // of an entry in hand that may have no decision in it
	at      time.Time                        // of the last flush
	until   time.Time                        // when it need not flush with each decision any more
}

// A proof is a row that was flushed, and how much it has judged since: less, if that did not commit.
type proof struct {
	row    shard.Key
	judged uint64
}

func (p *proof) holds(v *shard.View) bool {
	var s storedStats
	return p.row != nil && v.Get(p.row, &s) && s.Stats.Judged >= p.judged
}

func newRuleStats(shards int) ruleStats {
	return ruleStats{shards: shards, kept: map[statsID]*domain.VersionStats{}, open: map[statsID]*domain.VersionStats{}}
}

// turn notices that there is another entry in hand, and finds out what became of the one before. It comes before
// anything else is done in an entry.
func (t *ruleStats) turn(v *shard.View) {
	if v.Batch() == t.batch {
		return
	}
	if (t.last != nil && v.Has(t.last)) || t.proof.holds(v) {
		if t.flushed {
			clear(t.kept)
		}
		for id, more := range t.open {
			add(row(t.kept, id), more)
		}
	}

	clear(t.open)
	t.batch = v.Batch()
	t.last = nil
	t.flushed = false
	t.proof = proof{}
}

// count counts a judgement, whose decision is stored under key.
func (t *ruleStats) count(tx *shard.Tx, key shard.Key, item *domain.Item, j *domain.Judgement) {
	for _, outcomes := range [...][]domain.RuleOutcome{j.Outcomes, j.Failed} {
		for i := range outcomes {
			o := &outcomes[i]
			role := roleActive
			if !o.IsPlugin() {
				continue
			} else if o.Canary {
				role = roleCanary
			}
			countOutcome(row(t.open, statsID{o.Rule, o.Digest, role}), o, item.At)
		}
	}

	for i := range j.Shadows {
		o := &j.Shadows[i]
		s := row(t.open, statsID{o.Rule, o.Digest, roleShadow})
		countOutcome(s, &o.RuleOutcome, item.At)
		countShadow(s, o, rival(j.Outcomes, o), item)
	}

	t.last = key
	now := tx.Now()
	if t.at.IsZero() {
		t.at = now
	}
	if (now.Sub(t.at) >= flushEvery || t.handingOver(now)) && tx.Format() >= domain.PlatformFormat {
		t.flush(tx, item.Author.ID.Slot())
		t.at = now
	}
}

func row(m map[statsID]*domain.VersionStats, id statsID) *domain.VersionStats {
	s := m[id]
	if s == nil {
		s = &domain.VersionStats{Rule: id.rule, Digest: id.digest, Role: id.role}
		m[id] = s
	}
	return s
}

func countOutcome(s *domain.VersionStats, o *domain.RuleOutcome, at time.Time) {
	s.Judged++
	if s.Since.IsZero() {
		s.Since = at
	}
	s.Fuel, s.Micros, s.MaxFuel = s.Fuel+o.Fuel, s.Micros+uint64(o.Micros), max(s.MaxFuel, o.Fuel)
	switch {
	case o.Failure != "":
		s.Failed++
		blame(s, o.Failure, 1)
	case o.Abstain:
		s.Abstain++
	case o.Exempt:
		s.Actions[domain.ActionNone]++
	case int(o.Action) < len(s.Actions):
		s.Actions[o.Action]++
	}
}

// otherCauses counts failures of causes that are too many to tell apart.
const otherCauses = "other"

// blame counts failures of a cause.
func blame(s *domain.VersionStats, cause string, n uint64) {
	if s.Failures == nil {
		s.Failures = map[string]uint64{}
	}
	named := len(s.Failures)
	if _, ok := s.Failures[otherCauses]; ok {
		named--
	}
	if _, ok := s.Failures[cause]; !ok && named >= maxCauses-1 {
		cause = otherCauses
	}
	s.Failures[cause] += n
}

// rival returns the outcome that a shadow is compared with: its rule's, or, if nothing of its rule judges, the one that
// decided. It is empty if there is none.
func rival(outcomes []domain.RuleOutcome, s *domain.ShadowOutcome) *domain.RuleOutcome {
	i := slices.IndexFunc(outcomes, func(o domain.RuleOutcome) bool {
		return o.Rule == s.Rule || (s.Alone && o.Action == s.Actual)
	})
	if i >= 0 {
		return &outcomes[i]
	}
	return &domain.RuleOutcome{}
}

// countShadow compares a shadow's answer with the rule's own, or with what all rules came to, if nothing of its rule
// judges. A shadow that failed has not answered.
func countShadow(s *domain.VersionStats, o *domain.ShadowOutcome, actual *domain.RuleOutcome,
	item *domain.Item) {
	would := o.Would()
	if o.Failure != "" || int(o.Actual) >= len(s.Matrix) || int(would) >= len(s.Matrix) {
		return
	}
	s.Matrix[o.Actual][would]++
	if o.Actual == would {
		return
	}
	s.Samples = newest(s.Samples, domain.StatsSample{Kind: item.Kind, Subject: item.ID, Post: item.Post,
		Author: item.Author.ID, Actual: o.Actual, Shadow: would, Text: item.Excerpt(sampleBytes), At: item.At,
		ActualWhy: grounds(actual), ShadowWhy: grounds(&o.RuleOutcome)})
}

// grounds is what a rule gave as its reason, up to sampleBytes.
func grounds(o *domain.RuleOutcome) string {
	text := o.Detail
	switch {
	case o.Failure != "":
		text = "it failed: " + o.Failure
	case text == "":
		text = strings.Join(o.Sure(), ", ")
	}
	return (&domain.Item{Text: text}).Excerpt(sampleBytes)
}

// newest appends samples and keeps the last ones.
func newest(have []domain.StatsSample, more ...domain.StatsSample) []domain.StatsSample {
	have = append(have, more...)
	if n := len(have) - maxSamples; n > 0 {
		have = append([]domain.StatsSample(nil), have[n:]...)
	}
	return have
}

// add adds what was counted later.
func add(s, more *domain.VersionStats) {
	if s.Since.IsZero() || (!more.Since.IsZero() && more.Since.Before(s.Since)) {
		s.Since = more.Since
	}
	s.Judged, s.Abstain, s.Failed = s.Judged+more.Judged, s.Abstain+more.Abstain, s.Failed+more.Failed
	s.Fuel, s.Micros, s.MaxFuel = s.Fuel+more.Fuel, s.Micros+more.Micros, max(s.MaxFuel, more.MaxFuel)
	for i := range s.Actions {
		s.Actions[i] += more.Actions[i]
	}

	for _, cause := range slices.Sorted(maps.Keys(more.Failures)) {
		blame(s, cause, more.Failures[cause])
	}

	for i := range s.Matrix {
		for j := range s.Matrix[i] {
			s.Matrix[i][j] += more.Matrix[i][j]
		}
	}

	s.Samples = newest(s.Samples, more.Samples...)
}

// home is the slot in which a shard keeps its statistics: its first.
func (t *ruleStats) home(of domain.Slot) domain.Slot { return slotOf(of.Shard(t.shards), t.shards) }

func statsKey(slot domain.Slot, id statsID) shard.Key {
	return shard.KeyAt(tableStats, slot, []byte(id.rule), []byte{0}, id.digest[:], []byte(id.role))
}

// flush adds what was counted to what is stored.
func (t *ruleStats) flush(tx *shard.Tx, of domain.Slot) {
	sums := t.open
	if !t.flushed {
		sums = t.sums()
	}
	home := t.home(of)
	for id, more := range sums {
		var s storedStats
		key := statsKey(home, id)
		if !tx.Get(key, &s) {
			s.Stats = domain.VersionStats{Rule: id.rule, Digest: id.digest, Role: id.role}
			makeRoom(tx, home, id.rule)
		}
		add(&s.Stats, more)
		s.Last = tx.Now()
		tx.Put(key, &s)
		if t.proof.row == nil || id.role == roleActive { // a candidate's row may be forgotten in the same entry
			t.proof = proof{key, s.Stats.Judged}
		}
	}

	t.flushed = true
	t.open = map[statsID]*domain.VersionStats{}
}

// renew forgets what was counted of the candidates that are new in a rule set: an earlier time of the same version,
// maybe with another configuration, says nothing of them.
func (t *ruleStats) renew(tx *shard.Tx, index int, before, next *domain.RuleSet) {
	for i := range next.Rules {
		r := &next.Rules[i]
		old := domain.Rule{}
		if j := slices.IndexFunc(before.Rules, func(b domain.Rule) bool { return b.Name == r.Name }); j >= 0 {
			old = before.Rules[j]
		}
		if r.Canary != nil && !r.Canary.Same(old.Canary) {
			t.forget(tx, index, statsID{r.Name, r.Canary.Digest, roleCanary})
		}
		if r.Shadow != nil && !r.Shadow.Same(old.Shadow) {
			t.forget(tx, index, statsID{r.Name, r.Shadow.Digest, roleShadow})
		}
	}
}

// forget deletes a row, which may be in other slots than the shard's first, see read. What is not stored of it is gone
// even if the entry does not commit: the next one that does forgets it as well.
func (t *ruleStats) forget(tx *shard.Tx, index int, id statsID) {
	delete(t.kept, id)
	delete(t.open, id)
	for slot := slotOf(index, t.shards); slot < slotOf(index+1, t.shards); slot++ {
		if key := statsKey(slot, id); tx.Has(key) {
			tx.Delete(key)
		}
	}
}

// handsOverFor is for how long after a flush on request every decision flushes: longer than a stop or a transfer takes.
const handsOverFor = 30 * time.Second

// handingOver reports whether the leader is about to transfer its leadership or to stop.
func (t *ruleStats) handingOver(now time.Time) bool { return now.Before(t.until) }

// flushStats asks one shard, which is about to have another leader, to store what it has counted.
type flushStats struct {
	domain.Meta `cbor:"1,keyasint"`
	First       domain.Slot `cbor:"2,keyasint"` // of the shard
}

// flushAll flushes, if there is anything, and has every decision do so for a while.
func (t *ruleStats) flushAll(tx *shard.Tx, c *flushStats) (struct{}, error) {
	t.turn(&tx.View)
	t.until = tx.Now().Add(handsOverFor)
	if (len(t.open) == 0 && (t.flushed || len(t.kept) == 0)) || tx.Format() < domain.PlatformFormat {
		return struct{}{}, nil
	}
	t.flush(tx, c.First)
	t.at = tx.Now()
	return struct{}{}, nil
}

// sums is everything that was counted and is not stored.
func (t *ruleStats) sums() map[statsID]*domain.VersionStats {
	all := map[statsID]*domain.VersionStats{}
	for _, part := range []map[statsID]*domain.VersionStats{t.kept, t.open} {
		for id, more := range part {
			add(row(all, id), more)
		}
	}
	return all
}

// makeRoom deletes the row of a rule that was counted longest ago, if there are as many as there may be.
func makeRoom(tx *shard.Tx, home domain.Slot, rule string) {
	var oldest shard.Key
	var when time.Time
	n := 0
	tx.Scan(shard.KeyAt(tableStats, home, []byte(rule), []byte{0}), func(k shard.Key, decode func(any)) bool {
		var s storedStats
		decode(&s)
		n++
		if oldest == nil || s.Last.Before(when) {
			oldest = bytes.Clone(k)
			when = s.Last
		}
		return true
	})
	if n >= maxRows {
		tx.Delete(oldest)
	}
}
