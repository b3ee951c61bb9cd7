package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"ticketing/api"
	"ticketing/client"
	"ticketing/cmd/ticketing/display"
	"ticketing/domain"
	"ticketing/internal/importer"
	"ticketing/internal/importer/restore"
)

// isExport reports whether import jsonl was given a file that ticketing export wrote. It consumes no standard input.
func (a *app) isExport(c *cobra.Command, files []string) (found bool) {
	if c.Name() != "jsonl" || len(files) != 1 {
		return false
	}
	if files[0] == "-" {
		in := bufio.NewReader(a.in)
		a.in = in
		return importer.IsExport(in)
	}
	if info, err := os.Stat(files[0]); err == nil && info.Mode().IsRegular() { // a pipe can be read only once
		_ = a.eachFile(files[0], func(r io.Reader) error { // the import reports an unreadable file
			found = importer.IsExport(bufio.NewReader(r))
			return nil
		})
	}
	return found
}

// importOwnExport imports the output of ticketing export. It checks the whole file before it writes anything.
func (a *app) importOwnExport(ctx context.Context, c *cobra.Command, server *client.Client, file string) error {
	for _, flag := range []string{"source", "judge", "encoding"} {
		if c.Flags().Changed(flag) {
			return fmt.Errorf("--%s does not apply to the output of ticketing export", flag)
		}
	}
	spool, contents, err := a.spoolExport(file)
	if err != nil {
		return fmt.Errorf("%s: %w; nothing was imported", file, display.Cause(err))
	}
	defer spool.Close()
	target, err := targetSpace(ctx, c, server, contents)
	if err != nil {
		return err
	}
	a.warnOfVersion(contents)
	asJSON, _ := c.Flags().GetBool("json")
	dryRun, _ := c.Flags().GetBool("dry-run")
	if dryRun && !asJSON {
		fmt.Fprintf(a.out, "the export is complete: %s, %s\n", plural(len(contents.Spaces), "space"),
			describeRecords(contents.ByType))
	}
	if dryRun && target == nil && slices.ContainsFunc(contents.Spaces, func(r api.Record) bool { return r.PrivateForum }) {
		fmt.Fprintln(a.err, "warning: the export is of a private forum; importing it lets only members read this "+
			"server, including its embedded comments")
	}
	job := exportImport{
		file:     file,
		contents: contents,
		options:  restore.Options{Space: target},
		dryRun:   dryRun,
	}
	report, err := a.sendExport(ctx, server, spool, &job)
	if err != nil {
		return err
	}
	return a.reportExport(report, asJSON)
}

// exportImport is an export that was checked, and how to import it.
type exportImport struct {
	file     string
	contents *restore.Contents
	options  restore.Options
	dryRun   bool
}

func (a *app) sendExport(ctx context.Context, server *client.Client, records io.Reader,
	job *exportImport) (*exportReport, error) {
	to := &recordedImport{
		api:   server,
		about: client.NewImport{Name: filepath.Base(job.file), Format: "jsonl"},
	}
	send := to.importRecords
	if job.dryRun {
		send = server.PreviewRecords
	}
	began := time.Now()
	bar := a.progress(int64(max(job.contents.Records, 1)), "importing", "records")
	job.options.Progress = bar.add
	result, err := restore.Send(ctx, send, records, job.options)
	bar.done()
	if ctx.Err() != nil {
		return nil, errInterrupted("interrupted; run the same command again to resume")
	}
	report := newExportReport(job.file, job.contents, &result, time.Since(began))
	report.DryRun = job.dryRun
	if job.dryRun {
		report.Results = nil // a dry run predicts only users, posts and comments
	} else if err == nil {
		report.Import, err = to.finish(ctx)
	}
	return report, err
}

// importRecords implements restore.Server. The import is recorded after the first request, which creates its space.
func (r *recordedImport) importRecords(ctx context.Context, records []api.Record) ([]api.RecordResult, error) {
	if !r.started && records[0].Type != api.RecordSpace {
		if err := r.start(ctx); err != nil {
			return nil, err
		}
	}
	return r.api.ImportRecords(ctx, r.id, records)
}

// spoolExport checks an export, and copies it to a temporary file that no other process can open.
func (a *app) spoolExport(file string) (spool *os.File, contents *restore.Contents, err error) {
	if spool, err = os.CreateTemp("", "ticketing-import"); err != nil {
		return nil, nil, fmt.Errorf("cannot create a temporary file in %s (set TMPDIR to a writable directory): %w",
			os.TempDir(), display.Cause(err))
	}
	if err = os.Remove(spool.Name()); err == nil {
		err = a.eachFile(file, func(r io.Reader) (err error) {
			contents, err = restore.Copy(spool, r, nil)
			return err
		})
	}
	if err == nil {
		_, err = spool.Seek(0, io.SeekStart)
	}
	if err != nil {
		_ = spool.Close() // the first error says more
		return nil, nil, err
	}
	return spool, contents, nil
}

// targetSpace returns the slug that --space names, or nil if every space keeps its own. Private content goes into a
// public space only on request.
func targetSpace(ctx context.Context, c *cobra.Command, server *client.Client, in *restore.Contents) (*string, error) {
	switch slug, _ := c.Flags().GetString("space"); {
	case slug != "" && len(in.Spaces) > 1:
		return nil, errors.New("--space needs the export of a single space, but this file has several")
	case slug == "-":
		return new(domain.FirstSpace), nil
	case slug != "":
		return &slug, nil
	}
	existing, err := server.Spaces(ctx)
	for _, s := range existing {
		if s.Public && slices.ContainsFunc(in.Spaces,
			func(r api.Record) bool { return r.Space == s.Slug && !r.Public }) {
			return nil, fmt.Errorf("the space %s is private in the export but public on this server; make it private "+
				"first, or choose a space with --space", s.Slug)
		}
	}
	return nil, err
}
