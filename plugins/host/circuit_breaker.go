package host

import (
	"slices"
	"time"

	"ticketing/domain"
)

// When a version has failed too often: for so many authors within so short a time, or for more than so many within so
// many calls. What one author writes, once or again and again, stops no rule for the others.
const (
	tripFailures = 5
	tripWithin   = 60 * time.Second
	tripShare    = 10 // of tripCalls: 1 %
	tripCalls    = 1_000
)

// A breaker remembers the last failures of a version, one for each author.
type breaker struct {
	last []failure // oldest first; at most tripShare+1
}

type failure struct {
	author domain.ID
	at     time.Time
	call   uint64 // how many calls the version had had
}

// failed notes a failure and reports whether it is one too many. After that it starts anew, so that it trips again if
// nobody does anything about the version.
func (b *breaker) failed(f failure) bool {
	b.last = slices.DeleteFunc(b.last, func(old failure) bool { return old.author == f.author })
	if len(b.last) > tripShare {
		b.last = slices.Delete(b.last, 0, 1)
	}
	b.last = append(b.last, f)
	n := len(b.last)
	soon := n >= tripFailures && f.at.Sub(b.last[n-tripFailures].at) <= tripWithin
	many := n > tripShare && f.call-b.last[0].call < tripCalls
	if soon || many {
		b.last = b.last[:0]
	}
	return soon || many
}
