package tuning

import (
	"cmp"
	"math"
	"slices"
	"time"

	"ticketing/api"
	"ticketing/domain"
)

// A Fate is what the rules do with an item.
type Fate uint8

// The fates of an item.
const (
	Published Fate = iota // without a review
	Queued                // held, or published and sent to the queue
	Stopped               // without a ticket of its own: rejected, or held as part of a raid
	fates
)

// An Item is one revision in a history. It has no content.
type Item struct {
	At int64 // Unix milliseconds
	// Rate is the rate at which the item was drawn as a random sample, in parts per million. It is 0 if it was not.
	Rate uint32
	// Levels has the result of [Dial.Level] for each of the history's dials.
	Levels [dials]uint8
	Was    Fate // at the time
	Base   Fate // under the current rules, if no dial holds the item
	// Disputed reports that a report, an appeal or a removal made work for a moderator.
	Disputed bool

	Decision domain.Status // by a moderator who looked at this item
	Review   domain.Status // the blind review of the sample
}

// A History has all revisions that the rules evaluated in a period.
type History struct {
	Dials []*Dial // at most two
	Items []Item
	// From is zero if the server has nothing older than Items.
	From, To time.Time
	// Truncated reports that the period has older revisions, which were not read.
	Truncated bool
}

// Drop removes a dial, and leaves its rule at the current thresholds.
func (h *History) Drop(d *Dial) {
	n := slices.Index(h.Dials, d)
	for i := range h.Items {
		it := &h.Items[i]
		if it.Base == Published && d.Holds(it.Levels[n]) {
			it.Base = Queued
		}
		it.Levels = [dials]uint8{it.Levels[1-n]}
	}
	h.Dials = slices.Delete(slices.Clone(h.Dials), n, n+1)
}

// steps has a step for each dial.
type steps [dials]int

// passes reports whether an item is published without a review.
func (it *Item) passes(s steps) bool {
	return it.Base == Published && int(it.Levels[0]) < s[0] && int(it.Levels[1]) < s[1]
}

// held reports whether the rules send an item to the queue.
func (it *Item) held(s steps) bool { return it.Base != Stopped && !it.passes(s) }

// sampled reports whether an item is a random sample of published content with a human judgment.
func (it *Item) sampled() bool {
	return it.Was == Published && it.Rate > 0 && (it.Review != 0 || it.Decision != 0)
}

// A period is a part of a history.
type period struct {
	api.TuningPeriod
	items  []Item
	strata []stratum
}

func newPeriod(items []Item, from, to time.Time, days float64, required int) *period {
	p := &period{
		items:        items,
		strata:       weigh(items),
		TuningPeriod: api.TuningPeriod{From: from, To: to, Days: days, Items: len(items), SamplesRequired: required},
	}
	for i := range items {
		if it := &items[i]; it.sampled() {
			p.Samples++
		} else if it.Was == Queued && it.Decision != 0 {
			p.Decisions++
		}
	}
	return p
}

const day = 24 * time.Hour

// usable sorts the history, and returns the part that stands for the daily traffic. If that is less than a day of a
// longer history, ok is false.
func (h *History) usable() (items []Item, from time.Time, ok bool) {
	slices.SortStableFunc(h.Items, func(a, b Item) int { return cmp.Compare(a.At, b.At) })
	items = h.Items
	from = h.From
	if len(items) == 0 {
		return nil, h.To, !h.Truncated
	}
	if from.IsZero() || h.Truncated {
		from = time.UnixMilli(items[0].At).UTC()
	}
	young := !h.Truncated && h.To.Sub(from) < day
	if days := h.To.Sub(from).Truncate(day); h.Truncated && days > 0 { // part of a day would skew the average
		from = h.To.Add(-days)
		items = items[firstFrom(items, from):]
	}
	// Content from before sampling was turned on had no chance to be drawn, so no sample can stand for it.
	if first := slices.IndexFunc(items, func(it Item) bool { return it.sampled() }); first > len(items)/10 {
		items, from = items[first:], time.UnixMilli(items[first].At).UTC()
	}
	return items, from, young || h.To.Sub(from) >= day
}

// firstFrom returns the index of the first of the sorted items that is not before a time.
func firstFrom(items []Item, from time.Time) int {
	n, _ := slices.BinarySearchFunc(items, from.UnixMilli(), func(it Item, at int64) int { return cmp.Compare(it.At, at) })
	return n
}

// split divides the usable items. The later period is about the last third, in whole weeks or days if there are enough
// of them, because traffic has weekly and daily cycles.
func (h *History) split(items []Item, from time.Time) (earlier, later *period) {
	if len(items) == 0 {
		return newPeriod(nil, h.To, h.To, 1, minEarlierSamples), newPeriod(nil, h.To, h.To, 1, minLaterSamples)
	}
	days := max(h.To.Sub(from), day).Hours() / 24 // all traffic of a new server is also that of the last day
	laterDays := math.Floor(days / 3)
	if laterDays >= 7 {
		laterDays = 7 * math.Floor(laterDays/7)
	}
	cut := h.To.Add(-time.Duration(laterDays) * day)
	n := firstFrom(items, cut)
	if laterDays == 0 { // too short to compare days, so both periods get the average volume
		n = len(items) * 2 / 3
		cut = time.UnixMilli(items[n].At).UTC()
		laterDays = days * float64(len(items)-n) / float64(len(items))
	}
	return newPeriod(items[:n], from, cut, days-laterDays, minEarlierSamples),
		newPeriod(items[n:], cut, h.To, laterDays, minLaterSamples)
}
