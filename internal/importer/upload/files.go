package upload

import (
	"cmp"
	"context"
	"errors"
	"io"

	"ticketing/api"
	"ticketing/internal/importer"
)

// Options say how [Files] reads and imports files.
type Options struct {
	Read      func(io.Reader, importer.Target) error // the reader of the files' format
	Source    string                                 // keeps the ids of one site apart from those of others
	PostTypes []string                               // custom post types to import as well
	Judge     bool                                   // the rules evaluate new content, whatever its status in the file
	Pages     bool                                   // posts stand for pages of a site: only those with comments are imported, without evaluation

	Open     func(name string, read func(io.Reader) error) error // opens a file as UTF-8
	Explain  func(error) error                                   // adds advice to the error of a row
	Empty    func(name string)                                   // is called for a file without rows, as a failed export leaves it
	Progress Progress
}

// Files reads all files, and then sends their rows. The summary is valid also if there is an error.
func Files(ctx context.Context, to Server, names []string, o *Options) (Summary, error) {
	im := newUploader(to)
	p, err := newSpool()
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
	im.advance, im.done = o.Progress(p.rows())
	err = st.send(ctx)
	s, ferr := im.finish(ctx)
	return s, errors.Join(err, ferr)
}

// readFile adds the rows of a file to the spool.
func (st *staging) readFile(ctx context.Context, name string) error {
	im, o, empty := st.im, st.options, true
	bad := im.summary.Bad
	st.startFile(name)
	to := importer.Target{
		Row: func(line int, r api.Row) error {
			empty = false
			return cmp.Or(ctx.Err(), st.add(sourced{importer.InSource(o.Source, r), name, line}))
		},
		Fault:     func(line int, err error) { im.fault(name, line, o.Explain(err).Error()) },
		Partial:   func(line int, err error) { im.partial(name, line, o.Explain(err).Error()) },
		Skip:      im.skip,
		PostTypes: o.PostTypes,
	}
	err := o.Open(name, func(r io.Reader) error { return o.Read(r, to) })
	if im.summary.Files++; err == nil && empty && im.summary.Bad == bad {
		o.Empty(name)
	}
	return err
}
