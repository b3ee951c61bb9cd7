package moderation

import (
	"bytes"
	"context"
	"encoding/binary"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// Strikes are not stored. The index only lists the items that once had a rejection which counts, and every read checks
// the decisions that stand about them. An undo, an appeal or a recall therefore needs no bookkeeping to correct them.

const (
	tableStrikeIndex     = 'Y' // author id, slug, 0, ^milliseconds(8), subject id → true
	tableStrikeSanctions = 'y' // author id, slug, 0 → []strikeSanction
)

// maxStrikeRows bounds how many rows of the index one read examines.
const maxStrikeRows = 2 * domain.MaxStrikes

func strikeKey(table byte, author domain.ID, space string) shard.Key {
	return shard.KeyOf(table, author, []byte(space), []byte{0})
}

// strikeSpace returns the slug in a key of either table.
func strikeSpace(k shard.Key) string {
	slug, _, _ := bytes.Cut(k[3+len(domain.ID{}):], []byte{0})
	return string(slug)
}

// indexStrike lists the item of a decision that counts as a strike.
func indexStrike(tx *shard.Tx, d *domain.Decision) {
	if d.Basis.Strike {
		k := binary.BigEndian.AppendUint64(strikeKey(tableStrikeIndex, d.Author, d.Space), ^uint64(d.At.UnixMilli()))
		tx.Put(append(k, d.Subject[:]...), true)
	}
}

// standingStrikes returns the strikes that stand and had not expired at a time, newest first.
func standingStrikes(v *shard.View, author domain.ID, space string, days int, at time.Time) domain.StrikeRecord {
	r := domain.StrikeRecord{Space: space, Strikes: []domain.Strike{}}
	prefix := strikeKey(tableStrikeIndex, author, space)
	lifetime := time.Duration(days) * 24 * time.Hour
	var subjects []domain.ID
	v.Scan(prefix, func(k shard.Key, _ func(any)) bool {
		indexed := time.UnixMilli(int64(^binary.BigEndian.Uint64(k[len(prefix):])))
		if !at.Before(indexed.Add(lifetime)) {
			return false
		}
		if subject := domain.ID(k[len(prefix)+8:]); !slices.Contains(subjects, subject) {
			subjects = append(subjects, subject)
		}
		return len(subjects) < maxStrikeRows
	})
	for _, subject := range subjects {
		var all []domain.Decision
		v.Scan(shard.KeyOf(tableDecision, author, subject[:]), func(_ shard.Key, decode func(any)) bool {
			all = append(all, domain.Decision{})
			decode(&all[len(all)-1])
			return true
		})
		if strike, ok := strikeOf(all, at.Add(-lifetime)); ok && len(r.Strikes) < domain.MaxStrikes {
			strike.ExpiresAt = strike.At.Add(lifetime)
			r.Strikes = append(r.Strikes, strike)
			r.Points += strike.Policy.Weight
		}
	}

	slices.SortStableFunc(r.Strikes, func(a, b domain.Strike) int { return b.At.Compare(a.At) })
	return r
}

// strikeOf returns an item's heaviest strike after a time. all are its decisions, by revision and oldest first.
func strikeOf(all []domain.Decision, after time.Time) (heaviest domain.Strike, ok bool) {
	for i := range all {
		d := &all[i]
		if !d.Basis.Strike || (i+1 < len(all) && all[i+1].Rev == d.Rev) {
			continue
		}
		first := i // a denied appeal repeats the strike, and must not extend it
		for first > 0 && all[first-1].Rev == d.Rev && all[first-1].Basis.Strike {
			first--
		}
		if at := all[first].At; at.After(after) && d.Policy.Weight > heaviest.Policy.Weight &&
			!all[first].Overturned(all[i+1:]) {
			heaviest = domain.Strike{Decision: d.ID, Kind: d.Kind, Subject: d.Subject, Policy: d.Policy, At: at}
			ok = true
		}
	}
	return heaviest, ok
}

type whichStrikes struct {
	Author    domain.ID `cbor:"1,keyasint"`
	At        time.Time `cbor:"2,keyasint"`
	Space     string    `cbor:"3,keyasint,omitempty"`
	AllSpaces bool      `cbor:"4,keyasint,omitempty"`
}

// strikes returns the records that are not empty.
func (s *service) strikes(v *shard.View, q *whichStrikes) (records []domain.StrikeRecord, err error) {
	spaces := []string{q.Space}
	if q.AllSpaces {
		spaces = strikeSpaces(v, q.Author)
	}
	for _, space := range spaces {
		if r := standingStrikes(v, q.Author, space, s.policies(space).Strikes.Days, q.At); r.Points > 0 {
			records = append(records, r)
		}
	}
	return records, nil
}

// strikeSpaces returns the spaces in which the index has rows of an author. It reads one key of each.
func strikeSpaces(v *shard.View, author domain.ID) (spaces []string) {
	prefix := shard.KeyOf(tableStrikeIndex, author)
	for from := prefix; from != nil; {
		start := from
		from = nil
		v.ScanFrom(prefix, start, func(k shard.Key, _ func(any)) bool {
			spaces = append(spaces, strikeSpace(k))
			from = shard.KeyOf(tableStrikeIndex, author, []byte(strikeSpace(k)), []byte{1})
			return false
		})
	}
	return spaces
}

// eraseStrikes deletes an author's rows in all spaces.
func eraseStrikes(tx *shard.Tx, author domain.ID) {
	for _, table := range []byte{tableStrikeIndex, tableStrikeSanctions} {
		tx.Scan(shard.KeyOf(table, author), func(k shard.Key, _ func(any)) bool {
			tx.Delete(k)
			return true
		})
	}
}

var _ domain.StrikeService = Client{}

// Strikes implements domain.StrikeService.
func (c Client) Strikes(ctx context.Context, space string, author domain.ID,
	at time.Time) (domain.StrikeRecord, error) {
	records, err := c.queryStrikes(ctx, &whichStrikes{Author: author, At: at, Space: space})
	if len(records) == 0 {
		return domain.StrikeRecord{Space: space, Strikes: []domain.Strike{}}, err
	}
	return records[0], nil
}

// AllStrikes implements domain.StrikeService.
func (c Client) AllStrikes(ctx context.Context, author domain.ID, at time.Time) ([]domain.StrikeRecord, error) {
	return c.queryStrikes(ctx, &whichStrikes{Author: author, At: at, AllSpaces: true})
}

func (c Client) queryStrikes(ctx context.Context, q *whichStrikes) ([]domain.StrikeRecord, error) {
	records, err := system.Query[[]domain.StrikeRecord](ctx, c.sys, Name, q.Author.Slot(), opStrikes, q)
	return records, domain.Wrap("moderation.Strikes", err)
}
