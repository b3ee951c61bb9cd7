package domain

import "time"

// WaitSteps part decisions by how long people had waited for them.
var WaitSteps = [...]time.Duration{15 * time.Minute, time.Hour, 4 * time.Hour, 12 * time.Hour, 24 * time.Hour,
	3 * 24 * time.Hour, 7 * 24 * time.Hour, 30 * 24 * time.Hour}

// Figures are what happened in a day, or in several that follow each other. Days are UTC's.
type Figures struct {
	From     time.Time // the beginning of the first day
	Posts    uint64    // written then, and not deleted since
	Comments uint64    // the same
	Rejected uint64    // of these posts and comments, those that are not published now because they were rejected
	Held     uint64    // posts and comments that began to wait for a person then
	Reports  uint64    // begun then; several of one item are one
	Appeals  uint64    // the same
	Reviewed uint64    // appeals that were decided then
	Won      uint64    // of these, those after which the item was published
	Opened   uint64    // tickets of all kinds that are not for operators alone
	Closed   uint64    // the same, whenever they were opened
	// Waits counts what a person decided then by how long it had waited: up to each of the WaitSteps, and longer.
	Waits [len(WaitSteps) + 1]uint64
	By    map[ID]Decided // by whom
}

// Decided counts what somebody decided.
type Decided struct {
	Approved uint64 // the item is published
	Rejected uint64 // the item is not; also what moderators removed by themselves
	Answered uint64 // there was nothing to decide about an item
}

// All is the sum.
func (d Decided) All() uint64 { return d.Approved + d.Rejected + d.Answered }

// counters are all numbers but those by person.
func (f *Figures) counters() []*uint64 {
	all := []*uint64{&f.Posts, &f.Comments, &f.Rejected, &f.Held, &f.Reports, &f.Appeals, &f.Reviewed, &f.Won, &f.Opened,
		&f.Closed}
	for i := range f.Waits {
		all = append(all, &f.Waits[i])
	}
	return all
}

// Numbers returns all counts but those by person, always in the same order; later programs have more.
func (f *Figures) Numbers() []uint64 {
	all := f.counters()
	out := make([]uint64, len(all))
	for i, n := range all {
		out[i] = *n
	}
	return out
}

// SetNumbers takes what [Figures.Numbers] returned. What is missing is 0.
func (f *Figures) SetNumbers(numbers []uint64) {
	for i, n := range f.counters() {
		*n = 0
		if i < len(numbers) {
			*n = numbers[i]
		}
	}
}

// Add adds the figures of another day.
func (f *Figures) Add(more *Figures) {
	sums := f.counters()
	for i, n := range more.counters() {
		*sums[i] += *n
	}
	for id, d := range more.By {
		if f.By == nil {
			f.By = map[ID]Decided{}
		}
		have := f.By[id]
		f.By[id] = Decided{have.Approved + d.Approved, have.Rejected + d.Rejected, have.Answered + d.Answered}
	}
}

// Half returns the step within which at least half of the decisions were made; ok is false if there were none, or if it
// took longer than the last step.
func (f *Figures) Half() (step time.Duration, ok bool) {
	var all, sum uint64
	for _, n := range f.Waits {
		all += n
	}
	for i, limit := range WaitSteps {
		sum += f.Waits[i]
		if all > 0 && 2*sum >= all {
			return limit, true
		}
	}
	return 0, false
}

// Waiting is how many tickets of a kind are open, and since when the oldest is.
type Waiting struct {
	Kind   TicketKind `json:"kind"`
	Open   uint64     `json:"open"`
	Oldest time.Time  `json:"oldest,omitzero"`
}

// Statistics are the days on which something happened, the oldest first, and what waits now.
type Statistics struct {
	Days    []Figures
	Waiting []Waiting // of every kind that is not for operators alone
}
