package main

import (
	"fmt"
	"time"

	"ticketing/api"
	"ticketing/cmd/ticketing/display"
	"ticketing/internal/importer/restore"
	"ticketing/internal/importer/upload"
)

// exportReport is the result of importing an export, or of its dry run.
type exportReport struct {
	upload.Summary
	Records  map[string]int            `json:"records"` // in the file, by type
	Results  map[string]restore.Counts `json:"results,omitempty"`
	Warnings []restore.Warning         `json:"warnings,omitempty"`
	Handles  []restore.HandleChange    `json:"changedHandles,omitempty"`

	file   string
	warned int
}

func newExportReport(file string, in *restore.Contents, r *restore.Result, took time.Duration) *exportReport {
	counts := func(typ string) upload.Counts { return upload.Counts(r.ByType[typ]) }
	s := upload.Summary{
		Files:    1,
		Users:    counts(api.RecordUser),
		Posts:    counts(api.RecordPost),
		Comments: counts(api.RecordComment),
		Bad:      r.Failed,
		Faults:   []upload.Fault{},
		Statuses: in.ByStatus,
		Unlisted: r.Failed - len(r.Faults),
		Seconds:  took.Seconds(),
	}
	s.Posts.Changed += r.ByType[api.RecordDeletedPost].Changed
	for _, f := range r.Faults {
		s.Faults = append(s.Faults, upload.Fault{File: file, Line: f.Line, Error: f.Error})
	}
	return &exportReport{
		Summary:  s,
		Records:  in.ByType,
		Results:  r.ByType,
		Warnings: r.Warnings,
		Handles:  r.Handles,
		file:     file,
		warned:   r.Warned,
	}
}

func (a *app) reportExport(r *exportReport, asJSON bool) error {
	if asJSON {
		if err := a.json(r); err != nil {
			return err
		}
		return importError(&r.Summary)
	}
	for _, h := range r.Handles {
		if h.To == "" {
			fmt.Fprintf(a.err, "@%s is taken on this server, so that user will get another handle\n",
				display.Printable(h.From))
		} else {
			fmt.Fprintf(a.err, "@%s is @%s on this server\n", display.Printable(h.From), display.Printable(h.To))
		}
	}
	unlisted := r.warned
	for _, w := range r.Warnings {
		more := ""
		unlisted -= w.Count
		if w.Count > 1 {
			more = fmt.Sprintf(" (%s)", plural(w.Count, "record"))
		}
		fmt.Fprintf(a.err, "%s:%d: warning: %s%s\n", r.file, w.Line, display.Printable(w.Text), more)
	}
	if unlisted > 0 {
		fmt.Fprintf(a.err, "%s not listed\n", plural(unlisted, "further warning"))
	}
	if c := r.Results[api.RecordSanction]; c.New+c.Changed > 0 {
		fmt.Fprintf(a.err, "%s imported, and %d updated\n", plural(c.New, "sanction"), c.Changed)
	}
	if n := r.Users.Changed + r.Results[api.RecordDeletedUser].Changed; n > 0 {
		fmt.Fprintf(a.err, "%s updated or deleted to match the file\n", plural(n, "account"))
	}
	return a.report(r.Summary, false)
}
