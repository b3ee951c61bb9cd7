package edge

import (
	"math/bits"
	"time"
)

// A read is refused after maxReadWait, or after crowdedReadWait while more than crowdedReads wait in its queue.
// Refusing at once would let a client that ignores Retry-After fill the CPU with refusals, so that happens only when
// connections run short.
const (
	maxReadWait     = 15 * time.Second
	crowdedReadWait = 2 * time.Second
	crowdedReads    = 128
)

const (
	usageBuckets  = 1 << 14 // clients whose hashes collide share a count
	usageHalfLife = 10 * time.Second
	maxUsage      = 255
	usageLevels   = 9 // the bit lengths of 0 to maxUsage
)

// Of this many turns, one goes to the oldest read. Otherwise a visitor who is slightly busier than each address of a
// distributed crawl would never be served.
const oldestEvery = 2

type queuedRead struct {
	since time.Duration // on the gate's clock
	turn  chan readTurn // receives the zero value for a refusal
}

// A readQueue is a multilevel feedback queue: the fewer reads a client has queued recently, the sooner its next read is
// served. It is not safe for concurrent use.
type readQueue struct {
	levels  [usageLevels][]queuedRead // each oldest first
	length  int
	popped  uint64
	usage   [usageBuckets]uint8
	decayed time.Duration // when usage was last halved
}

// push adds a read for the client with the given hash.
func (q *readQueue) push(client uint64, r queuedRead) {
	if halvings := (r.since - q.decayed) / usageHalfLife; halvings > 0 {
		q.decayed = r.since
		for i := range q.usage {
			q.usage[i] >>= halvings
		}
	}

	usage := &q.usage[client%usageBuckets]
	level := bits.Len8(*usage)
	if *usage < maxUsage {
		*usage++
	}

	q.levels[level] = append(q.levels[level], r)
	q.length++
}

// pop removes the next read. The queue must not be empty.
func (q *readQueue) pop() queuedRead {
	level := 0
	for len(q.levels[level]) == 0 {
		level++
	}

	q.popped++
	if q.popped%oldestEvery == 0 {
		for other, reads := range q.levels {
			if len(reads) > 0 && reads[0].since < q.levels[level][0].since {
				level = other
			}
		}
	}
	return q.popLevel(level)
}

func (q *readQueue) popLevel(level int) queuedRead {
	r := q.levels[level][0]
	q.levels[level] = q.levels[level][1:]
	q.length--
	return r
}

// refuseOverdue refuses the reads that have waited too long, beginning with those of the busiest clients.
func (q *readQueue) refuseOverdue(now time.Duration) {
	for level := usageLevels - 1; level >= 0; level-- {
		for len(q.levels[level]) > 0 && now-q.levels[level][0].since >= q.maxWait() {
			q.popLevel(level).turn <- readTurn{}
		}
	}
}

// refuseExcess refuses all but keep reads, beginning with those of the busiest clients.
func (q *readQueue) refuseExcess(keep int) {
	for level := usageLevels - 1; level >= 0; level-- {
		for len(q.levels[level]) > 0 && q.length > keep {
			q.popLevel(level).turn <- readTurn{}
		}
	}
}

func (q *readQueue) maxWait() time.Duration {
	if q.length > crowdedReads {
		return crowdedReadWait
	}
	return maxReadWait
}
