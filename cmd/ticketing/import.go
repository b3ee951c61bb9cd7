package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"

	"github.com/spf13/cobra"

	"ticketing/client"
	"ticketing/internal/exports"
	"ticketing/internal/textfile"
)

func (a *app) imports() *cobra.Command {
	return group("import", "Bring users, posts and comments in from files", a.importYouTube(), a.importJSONL(),
		a.importExport("disqus", "Import what Disqus exports",
			`Threads become posts with the link of their page; those without comments are left out.`, exports.Disqus),
		a.importExport("wordpress", "Import the comments of a WordPress site (WXR)",
			`Every public page with comments becomes a post with its title and link. Editorial notes, order notes
and other internal records are left out and counted.`, exports.WordPress),
		a.importExport("csv", "Import comments from CSV with named columns",
			`Each row is a comment. It needs a column text or comment, and one that says where it belongs: link, thread or
title. Columns id, parent, author, email, date, status (approved, rejected, deleted, pending) and format
(text, html, markdown) are used if they are there, and so are flags such as spam, deleted and private. Their order does
not matter.`, exports.CSV))
}

// importCommand is a command that reads files and sends their rows, as an operator.
func (a *app) importCommand(use, short, long string,
	read func(context.Context, *client.Client, []string) (importSummary, error)) *cobra.Command {
	var r remote
	var asJSON bool
	c := &cobra.Command{Use: use, Short: short, Long: long, Args: between(1, -1)}
	r.flags(c)
	c.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	c.RunE = func(c *cobra.Command, args []string) error {
		ctx, stop := signal.NotifyContext(c.Context(), os.Interrupt)
		defer stop()
		context.AfterFunc(ctx, stop) // the second Ctrl-C does not wait
		api, err := r.connect(ctx)
		if err != nil {
			return err
		}
		s, err := read(ctx, api, args)
		if err == nil {
			return a.report(s, asJSON)
		}
		if s.done()+s.Bad > 0 { // what went in before it ended is worth knowing
			_ = a.report(s, asJSON)
		}
		if ctx.Err() != nil {
			return errInterrupted(fmt.Sprintf("interrupted after %d rows; the same command goes on from there", s.done()))
		}
		return err
	}
	return c
}

// kept is what all imports promise whose rows have keys.
const kept = `

What was decided there is kept: spam stays rejected, and a deleted comment keeps its place above its answers.
Comments that were awaiting approval go to the review queue.
Authors get their comments back when they ask for a new password, if the file has their e-mail address and the
server sends mail. A later export of the same site adds what is new, and brings what was corrected or deleted there,
except for what somebody has edited or decided about here.`

// importExport is an import of files of another platform.
func (a *app) importExport(name, short, long string, read func(io.Reader, exports.Target) error) *cobra.Command {
	var o exportOptions
	c := a.importCommand(name+" FILE…", short, long+kept, func(ctx context.Context, api *client.Client, files []string) (
		importSummary, error) {
		o.read, o.pages = read, true
		return a.importFiles(ctx, api, files, &o)
	})
	o.flags(c)
	if name != "disqus" {
		c.Flags().StringSliceVar(&o.postTypes, "post-type", nil, "also import this custom post type; may be repeated")
	}
	return c
}

func (a *app) importJSONL() *cobra.Command {
	var o exportOptions
	c := a.importCommand("jsonl FILE…", "Import JSON lines; - is standard input",
		`Each line is a user, a post or a comment:
  {"type":"user","key":"…","name":"…","email":"…"}
  {"type":"post","key":"…","author":"key of a user","title":"…","body":"…","link":"…",
   "createdAt":"2014-07-22T15:27:50Z"}
  {"type":"comment","key":"…","post":"key of a post","parent":"key of a comment","author":"key of a user",
   "text":"…","createdAt":"…"}
Posts and comments may have a "status" (approved, rejected, held; deleted for comments), which is kept; without one the
rules judge them. "format" is html for texts with tags, or markdown. Keys are yours; the same key is the same item,
so an import may be repeated. Rows may come in any order, and name what is on the server by authorId, postId and
parentId.`,
		func(ctx context.Context, api *client.Client, files []string) (importSummary, error) {
			o.read = jsonLines
			return a.importFiles(ctx, api, files, &o)
		})
	o.flags(c)
	return c
}

// exportOptions say how files are read and imported.
type exportOptions struct {
	read      func(io.Reader, exports.Target) error
	encoding  string
	source    string
	postTypes []string
	judge     bool
	pages     bool // posts stand for pages of a site: those with comments are wanted, and no rule is asked about them
}

func (o *exportOptions) flags(c *cobra.Command) {
	c.Flags().StringVar(&o.encoding, "encoding", "", "of files that are not in UTF-8, such as windows-1252")
	c.Flags().BoolVar(&o.judge, "judge", false, "have the rules judge what is new here, whatever was decided there")
	c.Flags().StringVar(&o.source, "source", "",
		"a name for the site, to keep its ids apart from those of other sites; use the same name for later exports")
}

// importFiles reads all files, and then sends what is in them.
func (a *app) importFiles(ctx context.Context, api *client.Client, files []string, o *exportOptions) (
	importSummary, error) {
	im := newImporter(api, progress{})
	p, err := newPile()
	if err != nil {
		return im.summary, err
	}
	defer p.close()
	st := &staging{im: im, pile: p, options: o, addresses: map[string]*emailUse{}}
	for _, name := range files {
		if err := a.pileFile(ctx, name, st); err != nil {
			return im.summary, err
		}
	}
	im.bar = a.progress(int64(p.rows()), "importing", "rows")
	err = st.send(ctx)
	s, ferr := im.finish(ctx)
	return s, errors.Join(err, ferr)
}

// pileFile puts the rows of a file on a pile.
func (a *app) pileFile(ctx context.Context, name string, st *staging) error {
	im, o, empty := st.im, st.options, true
	bad := im.summary.Bad
	st.startFile(name)
	to := exports.Target{
		Row: func(line int, r client.Row) error {
			empty = false
			return cmp.Or(ctx.Err(), st.add(sourced{exports.InSource(o.source, r), name, line}))
		},
		Fault:     func(line int, err error) { im.fault(name, line, encodingHint(err).Error()) },
		Partial:   func(line int, err error) { im.partial(name, line, encodingHint(err).Error()) },
		Skip:      im.skip,
		PostTypes: o.postTypes,
	}
	err := a.eachText(name, o.encoding, func(r io.Reader) error {
		if err := o.read(r, to); err != nil {
			return fmt.Errorf("%s: %w", name, encodingHint(cause(err)))
		}
		return nil
	})
	if im.summary.Files++; err == nil && empty && im.summary.Bad == bad { // as a failed export leaves it
		fmt.Fprintf(a.err, "%s: there is nothing to import in it\n", name)
	}
	return err
}

// encodingHint names the flag that reads a file in another encoding.
func encodingHint(err error) error {
	if errors.Is(err, textfile.ErrEncoding) {
		return fmt.Errorf("%w, or give --encoding", err)
	}
	return err
}

// eachFile opens a file of text, or standard input for "-".
func (a *app) eachFile(name string, do func(io.Reader) error) error { return a.eachText(name, "", do) }

// eachText is eachFile for a file whose encoding is known.
func (a *app) eachText(name, encoding string, do func(io.Reader) error) error {
	in := a.in
	if name != "-" {
		f, err := os.Open(name)
		if err != nil {
			return fmt.Errorf("%s: %w", name, cause(err))
		}
		defer f.Close()
		in = f
	}
	text, err := textfile.Open(in, encoding)
	if err != nil {
		return fmt.Errorf("%s: %w", name, cause(err))
	}
	return do(text)
}
