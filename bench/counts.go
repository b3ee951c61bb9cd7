package bench

import "math"

// The server's counters of allocations and database operations.
const (
	metricAllocations    = "go_memstats_mallocs_total"
	metricAllocatedBytes = "go_memstats_alloc_bytes_total"
	metricReads          = "ticketing_store_reads_total"
	metricSeeks          = "ticketing_store_seeks_total"
	metricSteps          = "ticketing_store_steps_total"
	metricWrites         = "ticketing_store_writes_total"
)

// counts maps each of those counters to its figure.
func (f *Figures) counts() map[string]*float64 {
	return map[string]*float64{
		metricAllocations:    &f.Allocations,
		metricAllocatedBytes: &f.AllocatedBytes,
		metricReads:          &f.Reads,
		metricSeeks:          &f.Seeks,
		metricSteps:          &f.Steps,
		metricWrites:         &f.Writes,
	}
}

// addCounts adds the growth of one server's counters.
func (f *Figures) addCounts(before, after usage) {
	for name, figure := range f.counts() {
		*figure += max(after.counters[name]-before.counters[name], 0)
	}
	if _, ok := after.counters[metricReads]; ok {
		f.CountingServers++
	}
}

// beginQuiet is like begin for idle servers and few requests. It measures what reading the metrics adds to the
// counters, and leaves that out.
func (b *bencher) beginQuiet() meter {
	earlier := b.f.usage()
	m := b.begin()
	for i, server := range m.servers {
		for name := range new(Figures).counts() {
			server.counters[name] += server.counters[name] - earlier[i].counters[name]
		}
	}
	return m
}

// countRows are the counts per served request, or per item of the Moderation API.
var countRows = []row{
	allocationRow("allocations", "%.0f", func(f Figures) float64 { return f.Allocations }),
	allocationRow("allocated KiB", "%.1f", func(f Figures) float64 { return f.AllocatedBytes / 1024 }),
	databaseRow("DB reads", func(f Figures) float64 { return f.Reads }),
	databaseRow("DB seeks", func(f Figures) float64 { return f.Seeks }),
	databaseRow("DB steps", func(f Figures) float64 { return f.Steps }),
	databaseRow("DB writes", func(f Figures) float64 { return f.Writes }),
}

func allocationRow(name, format string, total func(Figures) float64) row {
	return row{name, format, func(f Figures) float64 {
		if f.Allocations == 0 {
			return math.NaN()
		}
		return f.perRequest(total(f))
	}}
}

func databaseRow(name string, total func(Figures) float64) row {
	return row{name, "%.1f", func(f Figures) float64 {
		if f.CountingServers == 0 {
			return math.NaN()
		}
		return f.perRequest(total(f))
	}}
}

func (f Figures) perRequest(total float64) float64 {
	served := max(f.Items, f.Accepted)
	if served == 0 {
		return math.NaN()
	}
	return total / served
}
