package bench

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"path/filepath"
	"slices"
	"text/tabwriter"
)

// A Comparison is the result of measuring two binaries in alternating pairs.
type Comparison struct {
	Command string  `json:"command"`
	Ratios  []Ratio `json:"ratios"`
	// Baseline and Candidate have one report for each pair.
	Baseline  []*Report `json:"baseline"`
	Candidate []*Report `json:"candidate"`
}

// A Ratio compares one figure of one phase.
type Ratio struct {
	Phase     string  `json:"phase"`
	Figure    string  `json:"figure"`
	Baseline  float64 `json:"baseline"`  // the median
	Candidate float64 `json:"candidate"` // the median
	// Candidate divided by baseline, over the pairs whose baseline is not zero.
	Median float64 `json:"median"`
	Min    float64 `json:"min"`
	Max    float64 `json:"max"`
	// NoBaseline and NoCandidate report that the binary has no counter for the figure.
	NoBaseline  bool `json:"noBaseline,omitempty"`
	NoCandidate bool `json:"noCandidate,omitempty"`

	format string
}

// relativeCPU divides the server's CPU time by the load generator's. The generator does the same work for both binaries
// at the same moment, so this cancels changes in the machine's speed.
var relativeCPU = row{"CPU relative to the generator", "%.1f",
	func(f Figures) float64 { return ratio(f.ServerCores, f.ClientCores) }}

// compared returns the figures of a phase that a comparison shows.
func compared(phase Phase) []row {
	if phase.Name == rulesAloneName { // it runs in this process, whichever binary is measured
		return nil
	}
	if phase.Group == groupAPI || phase.Group == groupCrawl {
		return append(slices.Clone(groupRows[phase.Group]), relativeCPU)
	} else if phase.Group != "" {
		return groupRows[phase.Group]
	}
	memory := row{"peak memory, MiB", "%.0f", func(f Figures) float64 { return f.ServerPeakRSS }}
	all := slices.Concat([]row{
		{"requests per CPU-second", "%.0f", func(f Figures) float64 { return f.PerCPUSecond }},
		{"CPU per request, µs", "%.0f", Figures.cost},
	}, countRows, []row{
		relativeCPU,
		{"accepted/s", "%.0f", func(f Figures) float64 { return f.PerSecond }},
		{"failed", "%.0f", func(f Figures) float64 { return f.Failed }},
	})
	switch phase.Name {
	case idleName:
		return []row{{"CPU, cores", "%.3f", func(f Figures) float64 { return f.ServerCores }}, memory}
	case feedName, pageName:
		return all
	}
	return append(all, memory,
		row{"visible/s", "%.0f", func(f Figures) float64 { return f.VisiblePerSecond }},
		row{"held, %", "%.1f", func(f Figures) float64 { return 100 * ratio(f.Held, f.Accepted) }},
		row{"write latency p99, ms", "%.1f", func(f Figures) float64 { return f.P99 }},
		row{"time to visible p99, ms", "%.1f", func(f Figures) float64 { return f.VisibleP99 }},
		row{"largest backlog", "%.0f", func(f Figures) float64 { return f.MaxBacklog }},
		row{"final backlog", "%.0f", func(f Figures) float64 { return f.FinalBacklog }},
		row{"Raft log per comment, bytes", "%.0f", Figures.logBytesPerRequest},
		row{"compaction debt, MiB", "%.0f", func(f Figures) float64 { return f.CompactionDebt }})
}

// Compare measures the baseline binary and o.Binary in o.Runs pairs, each time on fresh servers. The order alternates,
// so that a machine whose speed drifts favors neither. In o.Data and o.Profiles, the binaries get the subdirectories
// "baseline" and "candidate". The ratios so far are logged after each pair.
func Compare(ctx context.Context, o Options, baseline, command string) (*Comparison, error) {
	if o.URL != "" {
		return nil, errors.New("--baseline cannot be used with --url")
	}
	if err := o.Validate(); err != nil {
		return nil, err
	}
	if o.Upgrade {
		if err := upgradeData(ctx, o.side("baseline", baseline), o.side("candidate", o.Binary)); err != nil {
			return nil, err
		}
	}
	c := &Comparison{Command: command}
	sides := []struct {
		name, binary string
		reports      *[]*Report
	}{{"baseline", baseline, &c.Baseline}, {"candidate", o.Binary, &c.Candidate}}
	for pair := 1; pair <= o.Runs; pair++ {
		for _, side := range sides {
			fmt.Fprintf(o.Log, "pair %d of %d: %s\n", pair, o.Runs, side.name)
			r, err := Run(ctx, o.side(side.name, side.binary), command)
			if err != nil {
				return nil, fmt.Errorf("%s: %w", side.name, err)
			}
			*side.reports = append(*side.reports, r)
		}
		slices.Reverse(sides)
		c.summarize()
		if pair < o.Runs {
			_ = c.Print(o.Log) // only progress
		}
	}
	return c, nil
}

// side returns the options for one run of one binary in a comparison.
func (o Options) side(name, binary string) Options {
	o.Binary = binary
	o.Runs = 1
	o.Compare = false
	for _, dir := range []*string{&o.Data, &o.Profiles} {
		if *dir != "" {
			*dir = filepath.Join(*dir, name)
		}
	}
	return o
}

// summarize computes the ratios from the reports.
func (c *Comparison) summarize() {
	c.Ratios = nil
	for i, phase := range c.Baseline[0].Medians {
		for _, row := range compared(phase) {
			var before, after, ratios []float64
			for pair := range c.Baseline {
				b := row.value(c.Baseline[pair].Medians[i].Figures)
				a := row.value(c.Candidate[pair].Medians[i].Figures)
				before, after = append(before, b), append(after, a)
				if b > 0 && !math.IsNaN(a) {
					ratios = append(ratios, a/b)
				}
			}
			r := Ratio{Phase: phase.Name, Figure: row.name, format: row.format}
			r.Baseline, r.NoBaseline = knownMedian(before)
			r.Candidate, r.NoCandidate = knownMedian(after)
			if len(ratios) > 0 {
				r.Median, r.Min, r.Max = medianOf(ratios), slices.Min(ratios), slices.Max(ratios)
			}
			c.Ratios = append(c.Ratios, r)
		}
	}
}

// knownMedian returns the median of the values that are not NaN. missing is true if there are none.
func knownMedian(values []float64) (median float64, missing bool) {
	values = slices.DeleteFunc(values, math.IsNaN)
	if len(values) == 0 {
		return 0, true
	}
	return medianOf(values), false
}

func (r Ratio) cell(value float64, missing bool) string {
	if missing {
		return "-"
	}
	return fmt.Sprintf(r.format, value)
}

// Print writes the ratios as a table.
func (c *Comparison) Print(out io.Writer) error {
	fmt.Fprintf(out, "%s\nmedians of %s\n", c.Command, plural(len(c.Baseline), "alternating pair"))
	w := tabwriter.NewWriter(out, 0, 4, 2, ' ', 0)
	phase := ""
	for _, r := range c.Ratios {
		if r.Phase != phase {
			phase = r.Phase
			fmt.Fprintf(w, "\n%s\tbaseline\tcandidate\tratio (range)\n", phase)
		}
		spread := "-"
		if r.Max > 0 {
			spread = fmt.Sprintf("%.2f (%.2f to %.2f)", r.Median, r.Min, r.Max)
		}
		fmt.Fprintf(w, "  %s\t%s\t%s\t%s\n", r.Figure, r.cell(r.Baseline, r.NoBaseline),
			r.cell(r.Candidate, r.NoCandidate), spread)
	}
	return w.Flush()
}
