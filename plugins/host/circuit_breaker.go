package host

import (
	"slices"
	"time"

	"ticketing/domain"
)

// A breaker trips if a version fails for tripFailures authors within tripWithin, or for more than tripShare authors
// within tripCalls calls. It counts distinct authors, so that one author cannot disable a rule for everyone.
const (
	tripFailures = 5
	tripWithin   = 60 * time.Second
	tripShare    = 10 // 1% of tripCalls
	tripCalls    = 1_000
)

// A breaker is the circuit breaker of one version. It holds the latest failure for each recent author.
type breaker struct {
	last []failure // oldest first; at most tripShare+1
}

type failure struct {
	author domain.ID
	at     time.Time
	call   uint64 // the version's total number of calls at that time
}

// recordFailure adds a failure, and reports whether the breaker trips. Tripping resets the breaker, so it trips again
// if the version stays in use and keeps failing.
func (b *breaker) recordFailure(f failure) bool {
	b.last = slices.DeleteFunc(b.last, func(old failure) bool { return old.author == f.author })
	if len(b.last) > tripShare {
		b.last = slices.Delete(b.last, 0, 1)
	}
	b.last = append(b.last, f)

	n := len(b.last)
	burst := n >= tripFailures && f.at.Sub(b.last[n-tripFailures].at) <= tripWithin
	highRate := n > tripShare && f.call-b.last[0].call < tripCalls
	if burst || highRate {
		b.last = b.last[:0]
	}
	return burst || highRate
}
