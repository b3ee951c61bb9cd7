package upload

import (
	"cmp"
	"context"
	"errors"
	"io"
	"math"

	"ticketing/api"
	"ticketing/internal/importer"
	"ticketing/internal/pages/pageurl"
)

// Options say how [Files] reads and imports files.
type Options struct {
	Read      func(io.Reader, importer.Target) error // the reader of the files' format
	Source    string                                 // keeps the ids of one site apart from those of others
	PostTypes []string                               // custom post types to import as well
	Judge     bool                                   // the rules evaluate new content, whatever its status in the file

	// Pages says that posts stand for the pages of a site. They are imported without evaluation, and only if they have
	// comments or are closed.
	Pages        bool
	MapURL       pageurl.Mapping // for the links of posts
	IgnoreClosed bool            // threads that are closed at the source are not locked

	Columns    map[string]string // see [importer.Target]
	DateOrder  string
	DryRun     bool   // the summary gets samples; it is the [Server] that must not write
	TempDir    string // for the spool; empty: the system's
	MaxRows    int    // 0: no limit
	MaxFaults  int    // faults that the summary lists; 0: 100,000
	MaxUnshown int    // threads without a page that the summary lists; 0: all

	Open     func(name string, read func(io.Reader) error) error // opens a file as UTF-8
	Explain  func(error) error                                   // adds advice to the error of a row; may be nil
	Empty    func(name string)                                   // is called for a file without rows; may be nil
	Progress Progress
}

// Files reads all files, and then sends their rows. The summary is valid also if there is an error.
func Files(ctx context.Context, to Server, names []string, o *Options) (Summary, error) {
	im := newUploader(to)
	im.summary.DryRun, im.maxFaults = o.DryRun, cmp.Or(o.MaxFaults, im.maxFaults)
	im.maxUnshown = cmp.Or(o.MaxUnshown, math.MaxInt)
	p, err := newSpool(o.TempDir)
	if err != nil {
		return im.summary, err
	}
	defer p.close()
	st := &staging{im: im, spool: p, options: o, addresses: map[string]*emailUse{}}
	for _, name := range names {
		if err := st.readFile(ctx, name); err != nil {
			return im.summary, err
		}
	}
	im.accepted = st.describe
	im.unreferenced = p.isLeaf
	im.advance, im.done = o.Progress(p.rows())
	err = st.send(ctx)
	s, ferr := im.finish(ctx)
	return s, errors.Join(err, ferr)
}

// readFile adds the rows of a file to the spool.
func (st *staging) readFile(ctx context.Context, name string) error {
	im := st.im
	o := st.options
	empty := true
	bad := im.summary.Bad
	st.startFile(name)
	explain := func(err error) string {
		if o.Explain != nil {
			err = o.Explain(err)
		}
		return err.Error()
	}
	to := importer.Target{
		Row: func(line int, r api.Row) error {
			empty = false
			st.usage.add(&r)
			return cmp.Or(st.add(sourced{importer.InSource(o.Source, r), name, line}), st.usage.check(o.MaxRows))
		},
		Fault:     func(line int, err error) { st.usage.rows++; im.fault(name, line, explain(err)) },
		Partial:   func(line int, err error) { im.partial(name, line, explain(err)) },
		Skip:      func(what string) { st.usage.rows++; im.skip(what) },
		PostTypes: o.PostTypes,
		Columns:   o.Columns,
		DateOrder: o.DateOrder,
		MaxRows:   o.MaxRows,
		Mapped:    func(m importer.Mapping) { im.summary.Mappings = append(im.summary.Mappings, FileMapping{name, m}) },
	}
	err := o.Open(name, func(r io.Reader) error { return o.Read(&checkedReader{ctx, st, r}, to) })
	im.summary.Files++
	if err == nil && empty && im.summary.Bad == bad && o.Empty != nil {
		o.Empty(name)
	}
	return err
}
