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
	maxRows     = 32  // per rule and shard, one for each version and role
	maxCauses   = 32  // distinct causes of failures per row
	maxSamples  = 50  // disagreements of a shadow per row
	sampleBytes = 200 // of a sample's text
)

// Roles in which a plugin version runs.
const (
	roleActive = string(domain.VersionActive)
	roleCanary = string(domain.VersionCanary)
	roleShadow = string(domain.VersionShadow)
)

// statsID identifies a row of the statistics.
type statsID struct {
	rule   string
	digest domain.Digest
	role   string
}

// storedStats is a row of the statistics.
type storedStats struct {
	Stats domain.VersionStats `cbor:"1,keyasint"`
	Last  time.Time           `cbor:"2,keyasint"` // when the row was last updated
}

// ruleStats accumulates a shard's rule statistics in memory. About once a second, the sums are flushed to the state
// along with a decision.
//
// Counts from a batch that did not commit are discarded, like its decisions. A batch has committed if its last
// decision, or a row that it flushed, is in the state.
//
// A leader that crashes loses its unflushed counts. Before a leadership transfer or a shutdown, the leader is asked to
// flush, and then flushes with every decision, so that nothing is lost.
type ruleStats struct {
	shards      int
	committed   map[statsID]*domain.VersionStats // unflushed counts of committed batches
	pending     map[statsID]*domain.VersionStats // unflushed counts of the current batch
	batch       uint64                           // the serial number of the current batch
	lastKey     shard.Key                        // the key of the batch's last decision
	flushed     bool                             // the batch has flushed the committed counts
	proof       flushProof                       // for a batch that may have no decision
	flushedAt   time.Time
	handoverEnd time.Time // until then, every decision flushes
}

// flushProof is a flushed row and the number of evaluations that was written to it. If the stored number is lower, the
// flush did not commit.
type flushProof struct {
	row    shard.Key
	judged uint64
}

func (p *flushProof) committed(v *shard.View) bool {
	var s storedStats
	return p.row != nil && v.Get(p.row, &s) && s.Stats.Judged >= p.judged
}

func newRuleStats(shards int) ruleStats {
	return ruleStats{
		shards:    shards,
		committed: map[statsID]*domain.VersionStats{},
		pending:   map[statsID]*domain.VersionStats{},
	}
}

// beginBatch keeps the previous batch's counts if that batch committed, and otherwise discards them. It finds out by
// reading the state, so a handler must call it before it writes a decision, counts or statistics. Further calls in the
// same batch do nothing.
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

// count adds a judgement to the statistics, and flushes them if that is due. key is a row that the caller has written,
// usually the decision. Its presence later shows that the batch committed.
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
	if now.Sub(t.flushedAt).Abs() >= flushEvery || t.handingOver(now) {
		t.flush(tx, item.Author.ID.Slot())
		t.flushedAt = now
	}
}

// statsRow returns the entry of m for id, and creates it if necessary.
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
	s.Fuel += o.Fuel
	s.Micros += uint64(o.Micros)
	s.MaxFuel = max(s.MaxFuel, o.Fuel)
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

// otherCauses is the cause under which failures are counted once a row has too many distinct causes.
const otherCauses = "other"

// countFailures adds n failures with a cause.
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

// comparedOutcome returns the outcome that a shadow is compared with: that of its rule's active version, or the
// deciding one if the rule has no active version. It returns an empty outcome if there is none.
func comparedOutcome(outcomes []domain.RuleOutcome, s *domain.ShadowOutcome) *domain.RuleOutcome {
	i := slices.IndexFunc(outcomes, func(o domain.RuleOutcome) bool {
		return o.Rule == s.Rule || (s.Alone && o.Action == s.Actual)
	})
	if i >= 0 {
		return &outcomes[i]
	}
	return &domain.RuleOutcome{}
}

// countShadow counts a shadow's action against the actual one, and keeps a sample if they differ. It ignores a shadow
// that failed.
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
	s.Samples = appendSamples(s.Samples, domain.StatsSample{
		Kind:      item.Kind,
		Subject:   item.ID,
		Post:      item.Post,
		Author:    item.Author.ID,
		Actual:    o.Actual,
		Shadow:    would,
		Text:      item.Excerpt(sampleBytes),
		At:        item.At,
		ActualWhy: sampleReason(actual),
		ShadowWhy: sampleReason(&o.RuleOutcome),
	})
}

// sampleReason returns a rule's failure, message or labels, truncated to sampleBytes.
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

// appendSamples appends samples, and keeps only the last maxSamples.
func appendSamples(have []domain.StatsSample, more ...domain.StatsSample) []domain.StatsSample {
	have = append(have, more...)
	if n := len(have) - maxSamples; n > 0 {
		have = append([]domain.StatsSample(nil), have[n:]...)
	}
	return have
}

// mergeStats adds the later counts in more to s.
func mergeStats(s, more *domain.VersionStats) {
	if s.Since.IsZero() || (!more.Since.IsZero() && more.Since.Before(s.Since)) {
		s.Since = more.Since
	}
	s.Judged += more.Judged
	s.Abstain += more.Abstain
	s.Failed += more.Failed
	s.Fuel += more.Fuel
	s.Micros += more.Micros
	s.MaxFuel = max(s.MaxFuel, more.MaxFuel)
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

// firstSlot returns the first slot of the shard that owns a slot. The shard stores its statistics there.
func (t *ruleStats) firstSlot(of domain.Slot) domain.Slot {
	return slotOf(of.Shard(t.shards), t.shards)
}

func statsKey(slot domain.Slot, id statsID) shard.Key {
	return shard.KeyAt(tableStats, slot, []byte(id.rule), []byte{0}, id.digest[:], []byte(id.role))
}

// flush adds the counts in memory to the stored rows. of is any slot of the shard.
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
		if t.proof.row == nil || id.role == roleActive { // a candidate's row may be deleted in the same batch
			t.proof = flushProof{key, s.Stats.Judged}
		}
	}

	t.flushed = true
	t.pending = map[statsID]*domain.VersionStats{}
}

// resetNewCandidates deletes the statistics of the canaries and shadows that are new in a rule set. An earlier run of
// the same version may have had another configuration.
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

// deleteRow deletes a row from memory and from every slot of the shard (see [ruleStats.read]). The counts in memory are
// lost even if the batch does not commit, which is harmless because the retry would delete them too.
func (t *ruleStats) deleteRow(tx *shard.Tx, index int, id statsID) {
	delete(t.committed, id)
	delete(t.pending, id)
	for slot := slotOf(index, t.shards); slot < slotOf(index+1, t.shards); slot++ {
		if key := statsKey(slot, id); tx.Has(key) {
			tx.Delete(key)
		}
	}
}

// handoverPeriod is how long every decision flushes after a requested flush. It is longer than a shutdown or a
// leadership transfer takes.
const handoverPeriod = 30 * time.Second

// handingOver reports whether the leader is about to transfer its leadership or to stop.
func (t *ruleStats) handingOver(now time.Time) bool {
	return domain.WithinLifetime(now, t.handoverEnd, handoverPeriod)
}

// flushStats asks a shard to store its statistics before its leader changes.
type flushStats struct {
	domain.Meta `cbor:"1,keyasint"`
	First       domain.Slot `cbor:"2,keyasint"` // the shard's first slot
}

// flushAll flushes any counts in memory, and makes every decision flush for the next handoverPeriod.
func (t *ruleStats) flushAll(tx *shard.Tx, c *flushStats) (struct{}, error) {
	t.beginBatch(&tx.View)
	t.handoverEnd = tx.Now().Add(handoverPeriod)
	if len(t.pending) == 0 && (t.flushed || len(t.committed) == 0) {
		return struct{}{}, nil
	}
	t.flush(tx, c.First)
	t.flushedAt = tx.Now()
	return struct{}{}, nil
}

// unflushed returns the sum of the committed and the pending counts.
func (t *ruleStats) unflushed() map[statsID]*domain.VersionStats {
	all := map[statsID]*domain.VersionStats{}
	for _, part := range []map[statsID]*domain.VersionStats{t.committed, t.pending} {
		for id, more := range part {
			mergeStats(statsRow(all, id), more)
		}
	}
	return all
}

// evictOldestStats deletes a rule's least recently updated row, if the rule has maxRows rows.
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
