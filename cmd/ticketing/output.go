package main

import (
	"encoding/json"
	"fmt"
	"io"
	"os"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/schollz/progressbar/v3"

	"ticketing/cmd/ticketing/display"
)

// json prints a value as indented JSON.
func (a *app) json(v any) error { return encode(a.out, v) }

func encode(w io.Writer, v any) error {
	e := json.NewEncoder(w)
	e.SetEscapeHTML(false)
	e.SetIndent("", "  ")
	return e.Encode(v)
}

// table prints rows in aligned columns. It replaces control characters with spaces, so that user content cannot inject
// terminal escape sequences.
func (a *app) table(head []string, rows [][]string) error {
	w := tabwriter.NewWriter(a.out, 0, 4, 2, ' ', 0)
	if head != nil {
		rows = append([][]string{head}, rows...)
	}
	for _, r := range rows {
		cells := make([]string, len(r))
		for i := range r {
			cells[i] = display.Printable(r[i])
		}
		fmt.Fprintln(w, strings.TrimRight(strings.Join(cells, "\t"), "\t"))
	}
	return w.Flush()
}

// plural returns n followed by a noun that has a regular plural: "1 row", "2 rows".
func plural[N ~int | ~int64 | ~uint32 | ~uint64](n N, noun string) string {
	if n != 1 {
		noun += "s"
	}
	return fmt.Sprintf("%d %s", n, noun)
}

// progress is a progress bar on standard error, which is shown only on a terminal. A negative total means that the
// total is unknown.
type progress struct{ bar *progressbar.ProgressBar }

func (a *app) progress(total int64, what, unit string) progress {
	var w io.Writer = io.Discard
	if _, ok := terminal(a.err); ok {
		w = unescaped(a.err)
	}
	return progress{progressbar.NewOptions64(total, progressbar.OptionSetWriter(w), progressbar.OptionSetDescription(what),
		progressbar.OptionShowCount(), progressbar.OptionShowIts(), progressbar.OptionSetItsString(unit),
		progressbar.OptionSetPredictTime(true), progressbar.OptionThrottle(100*time.Millisecond),
		progressbar.OptionClearOnFinish(),
		progressbar.OptionFullWidth(), progressbar.OptionSetRenderBlankState(true))}
}

func (p progress) add(n int) { _ = p.bar.Add(n) }
func (p progress) set(n int) { _ = p.bar.Set(n) }
func (p progress) done()     { _ = p.bar.Finish() }

// Terminal colors, as SGR codes.
const (
	red   = "31"
	green = "32"
)

// color wraps text in a color code if the output is a terminal that supports color.
func (a *app) color(code, text string) string {
	if _, ok := terminal(a.out); !ok || os.Getenv("NO_COLOR") != "" || os.Getenv("TERM") == "dumb" {
		return text
	}
	return "\x1b[" + code + "m" + text + "\x1b[0m"
}
