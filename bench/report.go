package bench

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"text/tabwriter"
)

// A row is a figure with its name and format. The value is NaN if the server has no counter for it.
type row struct {
	name   string
	format string
	value  func(Figures) float64
}

// rows lists the figures of the forum table.
var rows = slices.Concat([]row{
	{"accepted/s", "%.0f", func(f Figures) float64 { return f.PerSecond }},
	{"visible/s", "%.0f", func(f Figures) float64 { return f.VisiblePerSecond }},
	{"accepted", "%.0f", func(f Figures) float64 { return f.Accepted }},
	{"  approved", "%.0f", func(f Figures) float64 { return f.Approved }},
	{"  rejected", "%.0f", func(f Figures) float64 { return f.Rejected }},
	{"  held", "%.0f", func(f Figures) float64 { return f.Held }},
	{"failed", "%.0f", func(f Figures) float64 { return f.Failed }},
	{"accept p50, ms", "%.2f", func(f Figures) float64 { return f.P50 }},
	{"  p99", "%.2f", func(f Figures) float64 { return f.P99 }},
	{"  p99.9", "%.2f", func(f Figures) float64 { return f.P999 }},
	{"  max", "%.2f", func(f Figures) float64 { return f.Max }},
	{"accept to visible p50, ms", "%.2f", func(f Figures) float64 { return f.VisibleP50 }},
	{"  p99", "%.2f", func(f Figures) float64 { return f.VisibleP99 }},
	{"  p99.9", "%.2f", func(f Figures) float64 { return f.VisibleP999 }},
	{"  max", "%.2f", func(f Figures) float64 { return f.VisibleMax }},
	{"  samples", "%.0f", func(f Figures) float64 { return f.VisibleSamples }},
	{"drained after, ms", "%.0f", func(f Figures) float64 { return f.DrainMs }},
	{"largest backlog", "%.0f", func(f Figures) float64 { return f.MaxBacklog }},
	{"  at the end of the load", "%.0f", func(f Figures) float64 { return f.FinalBacklog }},
	{"server CPU, cores", "%.2f", func(f Figures) float64 { return f.ServerCores }},
	{"generator CPU, cores", "%.2f", func(f Figures) float64 { return f.ClientCores }},
	{"accepted per CPU-second", "%.0f", func(f Figures) float64 { return f.PerCPUSecond }},
	{"server CPU per request, µs", "%.0f", Figures.cost},
}, indented(countRows), []row{
	{"server RSS, MiB", "%.0f", func(f Figures) float64 { return f.ServerRSS }},
	{"  peak", "%.0f", func(f Figures) float64 { return f.ServerPeakRSS }},
	{"fsyncs", "%.0f", func(f Figures) float64 { return f.Fsyncs }},
	{"Raft entries", "%.0f", func(f Figures) float64 { return f.Entries }},
	{"Raft log per request, bytes", "%.0f", Figures.logBytesPerRequest},
	{"compaction debt, MiB", "%.0f", func(f Figures) float64 { return f.CompactionDebt }},
	{"commands per entry", "%.1f", func(f Figures) float64 { return f.CommandsPerEntry }},
})

// indented returns the rows as details of the row above them.
func indented(rows []row) []row {
	rows = slices.Clone(rows)
	for i := range rows {
		rows[i].name = "  " + rows[i].name
	}
	return rows
}

// groupRows has the figures that the report and a comparison show for each [Phase.Group].
var groupRows = map[string][]row{
	groupCrawl: slices.Concat([]row{{"CPU per page, µs", "%.0f", Figures.cost}}, countRows, []row{
		{"pages", "%.0f", func(f Figures) float64 { return f.Accepted }},
		{"peak memory, MiB", "%.0f", func(f Figures) float64 { return f.ServerPeakRSS }},
		{"failed", "%.0f", func(f Figures) float64 { return f.Failed }},
	}),
	groupAPI: slices.Concat([]row{
		{"CPU per item, µs", "%.1f", func(f Figures) float64 { return f.CPUPerItem }},
	}, countRows, []row{
		{"items/s", "%.0f", func(f Figures) float64 { return f.ItemsPerSecond }},
		{"p50, ms", "%.2f", func(f Figures) float64 { return f.P50 }},
		{"p99, ms", "%.2f", func(f Figures) float64 { return f.P99 }},
		{"fsyncs per item", "%.3f", func(f Figures) float64 { return ratio(f.Fsyncs, f.Items) }},
		{"failed", "%.0f", func(f Figures) float64 { return f.Failed }},
	}),
	groupStored: {
		{"items stored", "%.0f", func(f Figures) float64 { return f.StoredItems }},
		{"requests", "%.0f", func(f Figures) float64 { return f.Accepted }},
		{"p50, ms", "%.1f", func(f Figures) float64 { return f.P50 }},
		{"max, ms", "%.1f", func(f Figures) float64 { return f.Max }},
		{"coverage, %", "%.0f", func(f Figures) float64 { return f.Coverage }},
	},
	groupDisk: {
		{"comments", "%.0f", func(f Figures) float64 { return f.Accepted }},
		{"held, %", "%.1f", func(f Figures) float64 { return 100 * ratio(f.Held, f.Accepted) }},
		{"bytes per comment", "%.0f", func(f Figures) float64 { return f.DiskBytes }},
		{"temporary bytes per comment", "%.0f", func(f Figures) float64 { return f.TemporaryBytes }},
	},
}

// cell formats a figure, or returns a dash if it is zero or unknown.
func (r row) cell(f Figures) string {
	if v := r.value(f); v > 0 {
		return fmt.Sprintf(r.format, v)
	}
	return "-"
}

// Print writes the medians as tables.
func (r *Report) Print(out io.Writer) error {
	fmt.Fprintf(out, "%s\n%s, %s, %s %s; medians of %s\n%s\n\n", r.Command, plural(r.Machine.Cores, "core"),
		r.Machine.CPU, r.Machine.Go, r.Machine.OS, plural(len(r.Runs), "run"), r.Note)
	var tables []string
	for _, group := range []string{"", groupCrawl, groupAPI, groupStored, groupDisk} {
		phases := slices.DeleteFunc(slices.Clone(r.Medians), func(p Phase) bool { return p.Group != group })
		switch {
		case len(phases) == 0:
		case group == "":
			tables = append(tables, align(forumTable(phases)))
		default:
			tables = append(tables, align(groupTable(phases)))
		}
	}
	fmt.Fprint(out, strings.Join(tables, "\n"))
	return r.printRest(out)
}

// forumTable has a column for each phase, and a row for each figure that any of them measured.
func forumTable(phases []Phase) [][]string {
	names := []string{""}
	kinds := []string{""}
	for _, p := range phases {
		kind := plural(p.Connections, "connection")
		if p.Rate > 0 {
			kind = fmt.Sprintf("%.0f/s", p.Rate)
		} else if p.Connections == 0 {
			kind = ""
		}
		names, kinds = append(names, p.Name), append(kinds, kind)
	}
	table := [][]string{names, kinds}
	for _, row := range rows {
		cells := []string{row.name}
		for _, p := range phases {
			cells = append(cells, row.cell(p.Figures))
		}
		if slices.ContainsFunc(phases, func(p Phase) bool { return row.value(p.Figures) > 0 }) {
			table = append(table, cells)
		}
	}
	return table
}

// groupTable has a row for each phase of one group.
func groupTable(phases []Phase) [][]string {
	table := [][]string{{phases[0].Group}}
	for _, p := range phases {
		table = append(table, []string{p.Name})
	}
	for _, row := range groupRows[phases[0].Group] {
		table[0] = append(table[0], row.name)
		for i, p := range phases {
			table[i+1] = append(table[i+1], row.cell(p.Figures))
		}
	}
	return table
}

// align formats a table with right-aligned columns.
func align(table [][]string) string {
	var b strings.Builder
	w := tabwriter.NewWriter(&b, 0, 4, 2, ' ', tabwriter.AlignRight)
	for _, cells := range table {
		fmt.Fprintln(w, strings.Join(cells, "\t")+"\t")
	}
	_ = w.Flush() // a strings.Builder does not fail
	return b.String()
}

// printRest writes the errors, per-node usage and other results that follow the tables.
func (r *Report) printRest(out io.Writer) error {
	for _, p := range r.Medians {
		printErrors(out, p)
	}
	for _, p := range r.Medians {
		if p.Load > 0 && (p.Group == "" || len(p.Nodes) > 0) {
			fmt.Fprintf(out, "\n%s: load average %.1f", p.Name, p.Load)
		}
		for _, n := range p.Nodes {
			fmt.Fprintf(out, "\n  %s: %.2f cores, %.0f MiB (peak %.0f), %.0f entries", n.Node, n.Cores, n.RSS,
				n.PeakRSS, n.Entries)
		}
	}
	if p := r.Prefill; p != nil {
		fmt.Fprintf(out,
			"\nprefill: %.0f comments stored at %.0f/s visible", p.Figures.Accepted, p.Figures.VisiblePerSecond)
	}
	if s := r.Restarts; s != nil {
		fmt.Fprintf(out,
			"\nstartup with %d comments: %.0f ms after a clean stop, %.0f ms after a kill", s.Comments, s.AfterStopMs,
			s.AfterKillMs)
	}
	r.printCluster(out)
	_, err := fmt.Fprintln(out)
	return err
}

func printErrors(out io.Writer, p Phase) {
	for _, k := range slices.Sorted(maps.Keys(p.Errors)) {
		fmt.Fprintf(out, "\n%s: %d × %s", p.Name, p.Errors[k], k)
	}
}

// printCluster writes the comparison with a standalone server, and the results of rule changes and of adding a node.
func (r *Report) printCluster(out io.Writer) {
	for i, one := range r.Alone {
		if one.Name == rulesAloneName {
			continue
		}
		a := one.Figures
		b := r.Medians[i].Figures
		fmt.Fprintf(out,
			"\n%s, %d nodes vs. one: %.0f vs. %.0f/s (%.0f %%); per CPU-second %.0f vs. %.0f (%.0f %%); p99 %.1f "+
				"vs. %.1f ms",
			one.Name, r.Nodes, b.PerSecond, a.PerSecond, 100*ratio(b.PerSecond, a.PerSecond),
			b.PerCPUSecond, a.PerCPUSecond, 100*ratio(b.PerCPUSecond, a.PerCPUSecond), b.P99, a.P99)
		if one.Load > 0 {
			fmt.Fprintf(out, " (single-node load average %.1f)", one.Load)
		}
	}
	if g := r.Generations; g != nil {
		for _, l := range []struct {
			name string
			Live
		}{{"precompiled", g.Compiled}, {"new", g.Fresh}} {
			fmt.Fprintf(out, "\nrule change, %s module: acknowledged after %.0f ms, in effect after %.0f ms", l.name,
				l.AnsweredMs, l.JudgedMs)
		}
		fmt.Fprintf(out, " (upload: %.0f ms)", g.UploadMs)
	}
	if j := r.Join; j != nil {
		fmt.Fprintf(out, "\nadding a node: %d replicas in %.1f s, %.0f MB, %.1f MB/s; %.0f snapshots, %.0f MB, "+
			"%.1f MB/s each, restored at %.1f MB/s; %.0f MB for its read model",
			j.Replicas, j.Seconds, j.MB, j.MBPerSecond, j.Snapshots, j.SnapshotMB, j.StreamPerSecond, j.RestorePerSec, j.QueryMB)
		fmt.Fprintf(out, "\n  per move: %.0f ms to add the learner, %.0f ms to promote it to voter, %.0f ms to "+
			"remove the old replica; %d leader changes; %.1f extra CPU-seconds",
			j.Steps.Placing, j.Steps.Data, j.Steps.Removing, j.Leaders, j.CPUSeconds)
		fmt.Fprintf(out, "\n  the new node serves requests after %.1f s", j.Serves)
		a := j.Before.Figures
		b := j.During.Figures
		fmt.Fprintf(out, "\n  during the join vs. before: %.0f vs. %.0f/s; accept p99 %.1f vs. %.1f ms; accept to "+
			"visible p99 %.1f vs. %.1f ms (load average %.1f)",
			b.PerSecond, a.PerSecond, b.P99, a.P99, b.VisibleP99, a.VisibleP99, j.During.Load)
		printErrors(out, j.During)
	}
}

// plural returns n followed by a noun that has a regular plural: "1 row", "2 rows".
func plural(n int, noun string) string {
	if n != 1 {
		noun += "s"
	}
	return fmt.Sprintf("%d %s", n, noun)
}
