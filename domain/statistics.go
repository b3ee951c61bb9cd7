package domain

import "time"

// WaitSteps are the upper bounds of the histogram buckets in [Figures.Waits].
var WaitSteps = [...]time.Duration{15 * time.Minute, time.Hour, 4 * time.Hour, 12 * time.Hour, 24 * time.Hour,
	3 * 24 * time.Hour, 7 * 24 * time.Hour, 30 * 24 * time.Hour}

// Figures counts the activity in a period of one or more consecutive UTC days.
type Figures struct {
	From     time.Time // the beginning of the first day
	Posts    uint64    // posts created in the period and not deleted since
	Comments uint64    // comments created in the period and not deleted since
	Rejected uint64    // those of Posts and Comments that are now unpublished because of a rejection
	Held     uint64    // posts and comments that were held for review
	Reports  uint64    // report tickets opened; several reports of one item count once
	Appeals  uint64    // appeals opened
	Reviewed uint64    // appeals decided
	Won      uint64    // decided appeals that led to publication
	Opened   uint64    // tickets opened, except operator-only ones
	Closed   uint64    // tickets closed, except operator-only ones, regardless of when they were opened
	// Waits is a histogram of the waiting times of human decisions. It has a bucket for each of [WaitSteps], and a
	// final one for longer waits.
	Waits [len(WaitSteps) + 1]uint64
	By    map[ID]Decided // decisions per moderator
}

// Decided counts one moderator's decisions.
type Decided struct {
	Approved uint64 // approvals
	Rejected uint64 // rejections, including removals without a report
	Answered uint64 // tickets closed without a decision about an item
}

// All returns the total number of decisions.
func (d Decided) All() uint64 { return d.Approved + d.Rejected + d.Answered }

// counters returns pointers to all counts except those in By.
func (f *Figures) counters() []*uint64 {
	all := []*uint64{&f.Posts, &f.Comments, &f.Rejected, &f.Held, &f.Reports, &f.Appeals, &f.Reviewed, &f.Won, &f.Opened,
		&f.Closed}
	for i := range f.Waits {
		all = append(all, &f.Waits[i])
	}
	return all
}

// Numbers returns all counts except those in By, in a fixed order. Future releases may append more.
func (f *Figures) Numbers() []uint64 {
	all := f.counters()
	out := make([]uint64, len(all))
	for i, n := range all {
		out[i] = *n
	}
	return out
}

// SetNumbers is the inverse of [Figures.Numbers]. It sets missing counts to 0.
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

// Half returns the upper bound of the bucket that contains the median waiting time. ok is false if there were no
// decisions, or if the median exceeds the last of [WaitSteps].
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

// Waiting holds the number of open tickets of one kind, and the creation time of the oldest.
type Waiting struct {
	Kind   TicketKind `json:"kind"`
	Open   uint64     `json:"open"`
	Oldest time.Time  `json:"oldest,omitzero"`
}

// Statistics holds the days that had activity, oldest first, and the current review backlog.
type Statistics struct {
	Days    []Figures
	Waiting []Waiting // one entry per ticket kind, except operator-only kinds
}
