package moderation

import (
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// A strikeSanction links an automatic sanction to the threshold that caused it.
type strikeSanction struct {
	ID     domain.ID `cbor:"1,keyasint"`
	Points int       `cbor:"2,keyasint"`
	Days   int       `cbor:"3,keyasint"` // the strikes' lifetime at that time
}

// enforceStrikeThresholds applies the sanction of an automatic threshold, if a decision that was just stored takes its
// author across one. Staff are never sanctioned automatically.
func (s *service) enforceStrikeThresholds(tx *shard.Tx, d *domain.Decision) {
	if !d.Basis.Strike {
		return
	}

	settings := s.policies(d.Space).Strikes
	settings.Thresholds = slices.DeleteFunc(slices.Clone(settings.Thresholds),
		func(t domain.StrikeThreshold) bool { return !t.Automatic })
	if len(settings.Thresholds) == 0 {
		return
	}

	r := standingStrikes(&tx.View, d.Author, d.Space, settings.Days, d.At)
	isNew := slices.ContainsFunc(r.Strikes,
		func(s domain.Strike) bool { return s.Subject == d.Subject && s.At.Equal(d.At) })
	if t := settings.Reached(r.Points); isNew && t != nil && r.Points-d.Policy.Weight < t.Points {
		applyThreshold(tx, d, t, settings.Days)
	}
}

func applyThreshold(tx *shard.Tx, d *domain.Decision, t *domain.StrikeThreshold, days int) {
	e, ok := firstEvidence(&tx.View, d)
	key := strikeKey(tableStrikeSanctions, d.Author, d.Space)
	links := activeStrikeSanctions(tx, key)
	if !ok || e.Item.Roles.Moderates() ||
		slices.ContainsFunc(links, func(l strikeSanction) bool { return l.Points >= t.Points }) {
		return
	}

	sanction := domain.Sanction{
		ID:        domain.NewID(d.Author.Slot(), tx.Now(), domain.Hash64([]byte("strikes"), d.ID[:])),
		Author:    d.Author,
		Space:     d.Space,
		External:  d.Kind == domain.KindText,
		Reason:    domain.StrikeSanctionReason,
		Policy:    d.Policy,
		Until:     tx.At().Add(time.Duration(t.Hours) * time.Hour),
		Automatic: true,
		Basis: domain.DecisionBasis{
			Source:   domain.SourceStrikes,
			Detected: d.Statement().AutomatedDetection,
			Locale:   d.Basis.Locale,
		},
	}
	if e.Outside != nil {
		sanction.ExternalID = e.Outside.Writer
	}
	if sanction.Kind.UnmarshalText([]byte(t.Kind)) != nil {
		return
	}
	// This fails if the author has too many sanctions, or was erased. The decision stands in either case.
	if _, err := imposeSanction(tx, sanction); err == nil {
		tx.Put(key, append(links, strikeSanction{sanction.ID, t.Points, days}))
	}
}

// activeStrikeSanctions returns the links under a key whose sanctions are still in force.
func activeStrikeSanctions(tx *shard.Tx, key shard.Key) (links []strikeSanction) {
	tx.Get(key, &links)
	return slices.DeleteFunc(links, func(l strikeSanction) bool {
		s, err := findSanction(&tx.View, l.ID)
		return err != nil || !s.Active(tx.At())
	})
}

// liftUnfoundedSanctions lifts an author's automatic sanctions whose strikes no longer reach the threshold. Strikes
// that have only expired since still count, because they were not wrong.
func liftUnfoundedSanctions(tx *shard.Tx, author domain.ID, space string) {
	key := strikeKey(tableStrikeSanctions, author, space)
	if !tx.Has(key) {
		return
	}

	links := slices.DeleteFunc(activeStrikeSanctions(tx, key), func(l strikeSanction) bool {
		s, _ := findSanction(&tx.View, l.ID)
		unfounded := standingStrikes(&tx.View, author, space, l.Days, s.CreatedAt).Points < l.Points
		if unfounded {
			endSanction(tx, &s, domain.ID{}, false)
		}
		return unfounded
	})
	if len(links) == 0 {
		tx.Delete(key)
	} else {
		tx.Put(key, links)
	}
}

// reviewStrikes brings automatic sanctions up to date after a moderator has decided about a revision, or undone that.
func (s *service) reviewStrikes(tx *shard.Tx, t *domain.Ticket) {
	liftUnfoundedSanctions(tx, t.Author, t.Space)
	if d := lastDecision(&tx.View, t.Author, t.Subject, t.Rev); d.Ticket == t.ID {
		s.enforceStrikeThresholds(tx, &d)
	}
}
