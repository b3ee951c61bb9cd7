package audit

import (
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// searchBatch is how many entries one query examines, so that a search never delays appends for long.
const searchBatch = 2000

type searchQuery struct {
	Filter domain.AuditFilter `cbor:"1,keyasint"`
	Before int64              `cbor:"2,keyasint,omitempty"`
	Limit  int                `cbor:"3,keyasint"`
}

// scanIndexes calls fn with the indexes below before in a table or under an owner, from the highest down.
func scanIndexes(v *shard.View, prefix shard.Key, before int64, fn func(index int64) bool) {
	if before > 0 {
		from := append(slices.Clip(prefix), inverted(before-1)...)
		v.ScanFrom(prefix, from, func(k shard.Key, _ func(any)) bool { return fn(indexOf(k)) })
	}
}

// candidates returns the prefix of the most selective index that a filter can use.
func candidates(f *domain.AuditFilter) shard.Key {
	switch {
	case f.Target != "":
		return key(tableOwner, ownerOf(ownerTarget, f.Target))
	case !f.Actor.IsZero():
		return key(tableOwner, ownerOf(ownerActor, f.Actor.String()))
	case len(f.Spaces) == 1 && f.Spaces[0] != "":
		return key(tableOwner, ownerOf(ownerSpace, f.Spaces[0]))
	}
	return key(tableEntry)
}

func search(v *shard.View, q *searchQuery) (page domain.AuditPage, err error) {
	before := q.Before
	examined := 0
	if before == 0 {
		before = readHead(v).Tree.Size
	}
	words := strings.Fields(strings.ToLower(q.Filter.Text))
	scanIndexes(v, candidates(&q.Filter), before, func(index int64) bool {
		e := readEntry(v, index)
		if e.Latest.Before(q.Filter.Since) {
			return false
		}
		found := e.matches(&q.Filter) && e.contains(words)
		examined++
		if examined > searchBatch || (found && len(page.Entries) == q.Limit) {
			page.Before = index + 1
			return false
		}
		if found {
			page.Entries = append(page.Entries, e.AuditEntry)
		}
		return true
	})
	return page, nil
}

func (e *storedEntry) matches(f *domain.AuditFilter) bool {
	return (len(f.Spaces) == 0 || (!e.SpaceDeleted && slices.Contains(f.Spaces, e.Space))) &&
		(f.Actor.IsZero() || f.Actor == e.Actor) &&
		(f.Action == "" || strings.HasPrefix(e.Action+".", f.Action+".")) &&
		(f.Target == "" || f.Target == e.Target || f.Target == e.Person.String()) &&
		!e.At.Before(f.Since) && (f.Until.IsZero() || e.At.Before(f.Until))
}

// contains reports whether all words, which are in lowercase, occur in the entry.
func (e *storedEntry) contains(words []string) bool {
	if len(words) == 0 {
		return true
	}
	fields := []string{e.Action, e.ActorName, e.Space, e.TargetType, e.Target}
	for _, id := range []domain.ID{e.Actor, e.Person} {
		if !id.IsZero() {
			fields = append(fields, id.String())
		}
	}
	for name, value := range e.Details {
		fields = append(fields, name, value)
	}
	text := strings.ToLower(strings.Join(fields, " "))
	return !slices.ContainsFunc(words, func(word string) bool { return !strings.Contains(text, word) })
}

type readQuery struct {
	From  int64 `cbor:"1,keyasint"`
	Limit int   `cbor:"2,keyasint"`
}

func read(v *shard.View, q *readQuery) (domain.AuditRange, error) {
	if v.Epoch() == 0 { // a stale read does not know the epoch
		return domain.AuditRange{}, domain.Errorf(domain.Unavailable, "The audit log currently has no leader.")
	}
	tree := readHead(v).Tree
	r := domain.AuditRange{Size: tree.Size, Root: tree.Root(), Epoch: v.Epoch()}
	for index := q.From; index < min(r.Size, q.From+int64(q.Limit)); index++ {
		r.Entries = append(r.Entries, readEntry(v, index).AuditEntry)
	}
	return r, nil
}
