package moderation

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"slices"
	"time"

	"ticketing/actors/totals"
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// A quality sample refers to one revision, and is drawn in the transaction that stores a decision about it. If the
// rules' decision and a moderator's are both selected, they share the sample: a second one would give the first away.
//
// Rows are in every jobSlots-th slot, the sample's bucket. A bucket is in the author's shard for any number of shards,
// and a space's samples can be listed with few seeks.
const (
	tableQuality = 'Z'

	rowQualitySample  = 's' // bucket, slug, 0, sample id → storedSample
	rowQualityBacklog = 'b' // bucket, slug, 0, see backlogOf → the IDs of open samples
)

type storedSample struct {
	Space     string                  `cbor:"1,keyasint,omitempty"`
	Author    domain.ID               `cbor:"2,keyasint"`
	Subject   domain.ID               `cbor:"3,keyasint"`
	Rev       uint32                  `cbor:"4,keyasint"`
	At        time.Time               `cbor:"5,keyasint"` // when it was drawn
	Judgments domain.QualityJudgments `cbor:"6,keyasint"`
	Decision  domain.ID               `cbor:"7,keyasint,omitzero"`  // the moderator's, in Judgments
	Involved  []domain.ID             `cbor:"8,keyasint,omitempty"` // moderators who decided or edited the content
	Reviewer  domain.ID               `cbor:"9,keyasint,omitzero"`
	// Trial and Actions are set if a trial drew the sample. It then counts only in that trial's report.
	Trial   int64               `cbor:"210,keyasint,omitempty"`
	Actions domain.TrialActions `cbor:"211,keyasint,omitzero"`
}

func qualityKey(row byte, bucket domain.Slot, space string) shard.Key {
	return shard.KeyAt(tableQuality, bucket, []byte{row}, []byte(space), []byte{0})
}

func sampleKey(space string, id domain.ID) shard.Key {
	return append(qualityKey(rowQualitySample, id.Slot(), space), id[:]...)
}

// sampleID has a hash where other IDs have a time, because the time would tell a moderator's decision from a rule's.
func sampleID(author, subject domain.ID, rev uint32) (id domain.ID) {
	sum := sha256.Sum256(binary.BigEndian.AppendUint32(slices.Concat(author[:], subject[:]), rev))
	binary.BigEndian.PutUint16(id[:], uint16(author.Slot()/jobSlots*jobSlots))
	copy(id[2:], sum[:])
	return id
}

func (x *storedSample) id() domain.ID { return sampleID(x.Author, x.Subject, x.Rev) }

// open reports whether the sample still waits for a review.
func (x *storedSample) open(now time.Time) bool {
	return x.Reviewer.IsZero() && now.Before(x.At.AddDate(0, 0, domain.QualityOpenDays))
}

func (x *storedSample) involve(moderator domain.ID) {
	if !moderator.IsZero() && !slices.Contains(x.Involved, moderator) {
		x.Involved = append(x.Involved, moderator)
	}
}

// sampling returns the configuration as this node knows it. It is nil until an operator has set a rate.
func (s *service) sampling() *domain.QualitySampling {
	if s.raids == nil {
		return nil
	}
	return s.raids.Site().Quality
}

// sampleAutomatic draws the first decision about a revision. It reads nothing unless the decision is selected.
func (s *service) sampleAutomatic(tx *shard.Tx, d *domain.Decision) {
	q := s.sampling()
	rates, _ := q.Rates(d.Space)
	rate := rates.Stopped
	if d.StatusByRules() == domain.Approved {
		rate = rates.Allowed
	}
	if d.Editor != nil || !q.Selects(d.ID, rate) {
		return
	}
	j := automaticJudgments(d)
	j.Rate = rate
	s.addSample(tx, d, &storedSample{Judgments: j})
}

// automaticJudgments returns what the rules said in a decision.
func automaticJudgments(d *domain.Decision) domain.QualityJudgments {
	j := domain.QualityJudgments{Automatic: d.StatusByRules(), Named: map[string]string{}}
	for i := range d.Rules {
		switch o := &d.Rules[i]; {
		case o.Failure != "":
		case o.Catches():
			j.StoppedBy = append(j.StoppedBy, o.Rule)
			if len(o.Matches) > 0 {
				j.Named[o.Rule] = o.Matches[0].Name
			}
		default:
			j.PassedBy = append(j.PassedBy, o.Rule)
		}
	}
	return j
}

// sampleTicket draws the decision that a ticket has just caused, if it caused one.
func (s *service) sampleTicket(tx *shard.Tx, t *domain.Ticket) {
	if s.sampling() == nil {
		return
	}
	if d := lastDecision(&tx.View, t.Author, t.Subject, t.Rev); d.Ticket == t.ID {
		s.sampleHuman(tx, &d)
	}
}

// excludeReviewer keeps a moderator from reviewing a revision that they have just decided about.
func excludeReviewer(tx *shard.Tx, d *domain.Decision) {
	var x storedSample
	if key := sampleKey(d.Space, sampleID(d.Author, d.Subject, d.Rev)); tx.Get(key, &x) {
		x.involve(d.By)
		tx.Put(key, &x)
	}
}

// sampleHuman draws a moderator's decision, after excludeReviewer. A sample has at most one such decision.
func (s *service) sampleHuman(tx *shard.Tx, d *domain.Decision) {
	q := s.sampling()
	if rates, _ := q.Rates(d.Space); d.Automated() || !q.Selects(d.ID, rates.Moderator) {
		return
	}

	var x storedSample
	key := sampleKey(d.Space, sampleID(d.Author, d.Subject, d.Rev))
	exists := tx.Get(key, &x)
	// A decision after the review may be a correction that the reviewer asked for, and then it is not independent of the
	// review. The first decision about held content was due in any case.
	independent := x.Reviewer.IsZero() ||
		(x.Reviewer != d.By && x.Judgments.Automatic == domain.Held && len(x.Involved) == 1)
	if !independent || !x.Decision.IsZero() || x.Trial != 0 {
		return
	}

	x.Decision = d.ID
	x.Judgments.Human = d.Status
	x.Judgments.Moderator = d.By
	if exists {
		tx.Put(key, &x)
	} else if e, ok := firstEvidence(&tx.View, d); ok && !e.Gone {
		s.addSample(tx, d, &x)
	}
}

// addSample stores a new sample for a decision's revision, unless that is an event or the backlog is full. It reports
// whether it did.
func (s *service) addSample(tx *shard.Tx, d *domain.Decision, x *storedSample) bool {
	if d.Event {
		return false
	}

	x.Space = d.Space
	x.Author = d.Author
	x.Subject = d.Subject
	x.Rev = d.Rev
	x.At = tx.Now()
	id := x.id()
	key := sampleKey(x.Space, id)
	backlog := backlogOf(x)
	if s.backlogFull(s.backlog(&tx.View, x.Space, id.Slot(), backlog)) || tx.Has(key) {
		return false
	}
	if d.ByPerson() || d.Rev != 1 {
		scanDecisions(tx, d.Author, d.Subject, func(_ shard.Key, one *domain.Decision) {
			x.involve(one.By)
			if one.Editor != nil {
				x.involve(one.Editor.ID)
			}
		})
	}

	var open []domain.ID
	backlogKey := append(qualityKey(rowQualityBacklog, id.Slot(), x.Space), backlog...)
	tx.Get(backlogKey, &open)
	tx.Put(backlogKey, append(open, id))
	tx.Put(key, x)
	countSample(tx, x)
	return true
}

// countSample adds a sample of an automatic decision to the monthly totals: once when it is drawn, and once when it is
// reviewed. The name has the decision, the sampling rate and the review.
func countSample(tx *shard.Tx, x *storedSample) {
	if j := &x.Judgments; j.Automatic != 0 && x.Trial == 0 {
		totals.Add(tx, x.Author.Slot(), totals.At(x.At, fmt.Sprintf("samples/%d %d %d", j.Automatic, j.Rate, j.Review)), 1)
	}
}

// buckets returns the buckets of the shard that has a slot.
func (s *service) buckets(slot domain.Slot) (all []domain.Slot) {
	index := slot.Shard(s.shards)
	for b := slotOf(index, s.shards); b < slotOf(index+1, s.shards); b += jobSlots {
		all = append(all, b)
	}
	return all
}

// backlogOf names the backlog for a new sample. Each group of each trial has its own, so that neither a larger group
// nor a later trial crowds out its samples. All other samples share the backlog nil.
func backlogOf(x *storedSample) []byte {
	if x.Trial == 0 {
		return nil
	}
	return append(binary.BigEndian.AppendUint64(nil, uint64(x.Trial)), byte(x.Actions.Group()))
}

// backlog returns the samples of one of a space's backlogs in the shard that has a slot. Some may have expired since
// the last cleanup.
func (s *service) backlog(v *shard.View, space string, slot domain.Slot, name []byte) (all []domain.ID) {
	for _, bucket := range s.buckets(slot) {
		var open []domain.ID
		v.Get(append(qualityKey(rowQualityBacklog, bucket, space), name...), &open)
		all = append(all, open...)
	}
	return all
}

// scanBacklogs visits a bucket's part of each of a space's backlogs.
func scanBacklogs(v *shard.View, space string, bucket domain.Slot, visit func(key shard.Key, open []domain.ID)) {
	v.Scan(qualityKey(rowQualityBacklog, bucket, space), func(key shard.Key, decode func(any)) bool {
		var open []domain.ID
		decode(&open)
		visit(key, open)
		return true
	})
}

func (s *service) backlogFull(open []domain.ID) bool {
	return len(open) >= domain.MaxQualityBacklog/s.shards
}

func leaveBacklog(tx *shard.Tx, space string, id domain.ID) {
	var key shard.Key
	var rest []domain.ID
	scanBacklogs(&tx.View, space, id.Slot(), func(k shard.Key, open []domain.ID) {
		if i := slices.Index(open, id); i >= 0 {
			key = slices.Clone(k)
			rest = slices.Delete(open, i, i+1)
		}
	})
	if len(rest) > 0 {
		tx.Put(key, rest)
	} else if key != nil {
		tx.Delete(key)
	}
}

// deleteSample deletes a sample and its review, if it exists.
func deleteSample(tx *shard.Tx, space string, id domain.ID) {
	if key := sampleKey(space, id); tx.Has(key) {
		tx.Delete(key)
		leaveBacklog(tx, space, id)
	}
}

// unsampleHuman takes a decision that a moderator has undone out of its sample.
func unsampleHuman(tx *shard.Tx, d *domain.Decision) {
	var x storedSample
	id := sampleID(d.Author, d.Subject, d.Rev)
	switch key := sampleKey(d.Space, id); {
	case !tx.Get(key, &x) || x.Decision != d.ID:
	case x.Judgments.Automatic == 0:
		deleteSample(tx, d.Space, id)
	default:
		x.Decision = domain.ID{}
		x.Judgments.Human = 0
		x.Judgments.Moderator = domain.ID{}
		tx.Put(key, &x)
	}
}

// expireSamples is the service's periodic cleanup. It does nothing on a server that cannot have samples.
func (s *service) expireSamples(tx *shard.Tx) (more bool) {
	return s.expireBucket(tx)
}

// expireBucket handles the next bucket that has samples in this shard. It takes those that have waited too long out of
// the backlog, and deletes old ones.
func (s *service) expireBucket(tx *shard.Tx) (more bool) {
	for found := false; !found; {
		prefix := shard.KeyAt(tableQuality, s.nextBucket, []byte{rowQualitySample})
		tx.Scan(prefix, func(_ shard.Key, decode func(any)) bool {
			var x storedSample
			decode(&x)
			found = true
			if tx.Now().After(x.At.AddDate(0, 0, domain.QualityKeptDays)) {
				deleteSample(tx, x.Space, x.id())
			} else if x.Reviewer.IsZero() && !x.open(tx.Now()) {
				leaveBacklog(tx, x.Space, x.id())
			}
			return true
		})
		if s.nextBucket = (s.nextBucket + jobSlots) % domain.Slots; s.nextBucket == 0 {
			return false
		}
	}
	return true
}
