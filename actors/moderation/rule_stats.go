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
	shards      int
	committed   map[statsID]*domain.VersionStats // counted in committed entries, and not flushed
	pending     map[statsID]*domain.VersionStats // counted in the entry in hand, since the flush in it if there was one
	batch       uint64                           // the entry in hand
	lastKey     shard.Key                        // of the last decision in it
	flushed     bool                             // it holds kept
	proof       flushProof                       // of an entry in hand that may have no decision in it
	flushedAt   time.Time                        // of the last flush
	handoverEnd time.Time                        // when it need not flush with each decision any more
}

// A flushProof is a row that was flushed, and how much it has judged since: less, if that did not commit.
type flushProof struct {
	row    shard.Key
	judged uint64
}

func (p *flushProof) committed(v *shard.View) bool {
	var s storedStats
	return p.row != nil && v.Get(p.row, &s) && s.Stats.Judged >= p.judged
}

func newRuleStats(shards int) ruleStats {
	return ruleStats{shards: shards, committed: map[statsID]*domain.VersionStats{}, pending: map[statsID]*domain.VersionStats{}}
}

// beginBatch notices that there is another entry in hand, and finds out what became of the one before. It comes before
// anything else is done in an entry.
func (t *ruleStats) beginBatch(v *shard.View) {
	if v.Batch() == t.batch {
		return
	}
	if (t.lastKey != nil && v.Has(t.lastKey)) || t.proof.committed(v) {
		if t.flushed {
			clear(t.committed)
		}
		for id, more := range t.pending {
			mergeStats(statsRow(t.committed, id), more)
		}
	}

	clear(t.pending)
	t.batch = v.Batch()
	t.lastKey = nil
	t.flushed = false
	t.proof = flushProof{}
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
			countOutcome(statsRow(t.pending, statsID{o.Rule, o.Digest, role}), o, item.At)
		}
	}

	for i := range j.Shadows {
		o := &j.Shadows[i]
		s := statsRow(t.pending, statsID{o.Rule, o.Digest, roleShadow})
		countOutcome(s, &o.RuleOutcome, item.At)
		countShadow(s, o, comparedOutcome(j.Outcomes, o), item)
	}

	t.lastKey = key
	now := tx.Now()
	if t.flushedAt.IsZero() {
		t.flushedAt = now
	}
	if (now.Sub(t.flushedAt) >= flushEvery || t.handingOver(now)) && tx.Format() >= domain.PlatformFormat {
		t.flush(tx, item.Author.ID.Slot())
		t.flushedAt = now
	}
}

func statsRow(m map[statsID]*domain.VersionStats, id statsID) *domain.VersionStats {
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
		countFailures(s, o.Failure, 1)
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

// countFailures counts failures of a cause.
func countFailures(s *domain.VersionStats, cause string, n uint64) {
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

// comparedOutcome returns the outcome that a shadow is compared with: its rule's, or, if nothing of its rule judges, the one that
// decided. It is empty if there is none.
func comparedOutcome(outcomes []domain.RuleOutcome, s *domain.ShadowOutcome) *domain.RuleOutcome {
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
	s.Samples = appendSamples(s.Samples, domain.StatsSample{Kind: item.Kind, Subject: item.ID, Post: item.Post,
		Author: item.Author.ID, Actual: o.Actual, Shadow: would, Text: item.Excerpt(sampleBytes), At: item.At,
		ActualWhy: sampleReason(actual), ShadowWhy: sampleReason(&o.RuleOutcome)})
}

// sampleReason is what a rule gave as its reason, up to sampleBytes.
func sampleReason(o *domain.RuleOutcome) string {
	text := o.Detail
	switch {
	case o.Failure != "":
		text = "it failed: " + o.Failure
	case text == "":
		text = strings.Join(o.Sure(), ", ")
	}
	return (&domain.Item{Text: text}).Excerpt(sampleBytes)
}

// appendSamples appends samples and keeps the last ones.
func appendSamples(have []domain.StatsSample, more ...domain.StatsSample) []domain.StatsSample {
	have = append(have, more...)
	if n := len(have) - maxSamples; n > 0 {
		have = append([]domain.StatsSample(nil), have[n:]...)
	}
	return have
}

// mergeStats adds what was counted later.
func mergeStats(s, more *domain.VersionStats) {
	if s.Since.IsZero() || (!more.Since.IsZero() && more.Since.Before(s.Since)) {
		s.Since = more.Since
	}
	s.Judged, s.Abstain, s.Failed = s.Judged+more.Judged, s.Abstain+more.Abstain, s.Failed+more.Failed
	s.Fuel, s.Micros, s.MaxFuel = s.Fuel+more.Fuel, s.Micros+more.Micros, max(s.MaxFuel, more.MaxFuel)
	for i := range s.Actions {
		s.Actions[i] += more.Actions[i]
	}

	for _, cause := range slices.Sorted(maps.Keys(more.Failures)) {
		countFailures(s, cause, more.Failures[cause])
	}

	for i := range s.Matrix {
		for j := range s.Matrix[i] {
			s.Matrix[i][j] += more.Matrix[i][j]
		}
	}

	s.Samples = appendSamples(s.Samples, more.Samples...)
}

// firstSlot is the slot in which a shard keeps its statistics: its first.
func (t *ruleStats) firstSlot(of domain.Slot) domain.Slot {
	return slotOf(of.Shard(t.shards), t.shards)
}

func statsKey(slot domain.Slot, id statsID) shard.Key {
	return shard.KeyAt(tableStats, slot, []byte(id.rule), []byte{0}, id.digest[:], []byte(id.role))
}

// flush adds what was counted to what is stored.
func (t *ruleStats) flush(tx *shard.Tx, of domain.Slot) {
	sums := t.pending
	if !t.flushed {
		sums = t.unflushed()
	}
	home := t.firstSlot(of)
	for id, more := range sums {
		var s storedStats
		key := statsKey(home, id)
		if !tx.Get(key, &s) {
			s.Stats = domain.VersionStats{Rule: id.rule, Digest: id.digest, Role: id.role}
			evictOldestStats(tx, home, id.rule)
		}
		mergeStats(&s.Stats, more)
		s.Last = tx.Now()
		tx.Put(key, &s)
		if t.proof.row == nil || id.role == roleActive { // a candidate's row may be forgotten in the same entry
			t.proof = flushProof{key, s.Stats.Judged}
		}
	}

	t.flushed = true
	t.pending = map[statsID]*domain.VersionStats{}
}

// resetNewCandidates forgets what was counted of the candidates that are new in a rule set: an earlier time of the same version,
// maybe with another configuration, says nothing of them.
func (t *ruleStats) resetNewCandidates(tx *shard.Tx, index int, before, next *domain.RuleSet) {
	for i := range next.Rules {
		r := &next.Rules[i]
		old := domain.Rule{}
		if j := slices.IndexFunc(before.Rules, func(b domain.Rule) bool { return b.Name == r.Name }); j >= 0 {
			old = before.Rules[j]
		}
		if r.Canary != nil && !r.Canary.Same(old.Canary) {
			t.deleteRow(tx, index, statsID{r.Name, r.Canary.Digest, roleCanary})
		}
		if r.Shadow != nil && !r.Shadow.Same(old.Shadow) {
			t.deleteRow(tx, index, statsID{r.Name, r.Shadow.Digest, roleShadow})
		}
	}
}

// deleteRow deletes a row, which may be in other slots than the shard's first, see read. What is not stored of it is gone
// even if the entry does not commit: the next one that does forgets it as well.
func (t *ruleStats) deleteRow(tx *shard.Tx, index int, id statsID) {
	delete(t.committed, id)
	delete(t.pending, id)
	for slot := slotOf(index, t.shards); slot < slotOf(index+1, t.shards); slot++ {
		if key := statsKey(slot, id); tx.Has(key) {
			tx.Delete(key)
		}
	}
}

// handoverPeriod is for how long after a flush on request every decision flushes: longer than a stop or a transfer takes.
const handoverPeriod = 30 * time.Second

// handingOver reports whether the leader is about to transfer its leadership or to stop.
func (t *ruleStats) handingOver(now time.Time) bool { return now.Before(t.handoverEnd) }

// flushStats asks one shard, which is about to have another leader, to store what it has counted.
type flushStats struct {
	domain.Meta `cbor:"1,keyasint"`
	First       domain.Slot `cbor:"2,keyasint"` // of the shard
}

// flushAll flushes, if there is anything, and has every decision do so for a while.
func (t *ruleStats) flushAll(tx *shard.Tx, c *flushStats) (struct{}, error) {
	t.beginBatch(&tx.View)
	t.handoverEnd = tx.Now().Add(handoverPeriod)
	if (len(t.pending) == 0 && (t.flushed || len(t.committed) == 0)) || tx.Format() < domain.PlatformFormat {
		return struct{}{}, nil
	}
	t.flush(tx, c.First)
	t.flushedAt = tx.Now()
	return struct{}{}, nil
}

// unflushed is everything that was counted and is not stored.
func (t *ruleStats) unflushed() map[statsID]*domain.VersionStats {
	all := map[statsID]*domain.VersionStats{}
	for _, part := range []map[statsID]*domain.VersionStats{t.committed, t.pending} {
		for id, more := range part {
			mergeStats(statsRow(all, id), more)
		}
	}
	return all
}

// evictOldestStats deletes the row of a rule that was counted longest ago, if there are as many as there may be.
func evictOldestStats(tx *shard.Tx, home domain.Slot, rule string) {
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
