package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"ticketing/client"
	"ticketing/cmd/ticketing/display"
	"ticketing/internal/importer"
	"ticketing/internal/importer/upload"
	"ticketing/internal/pages/pageurl"
	"ticketing/internal/textfile"
)

func (a *app) imports() *cobra.Command {
	return group("import", "Import users, posts and comments from files", a.importYouTube(), a.importJSONL(),
		a.importList(), a.importUndo(),
		a.importExport("remark42", "Import a remark42 backup",
			`Import a remark42 backup, compressed or not. Each page becomes a post that links to it. Votes,
pinned comments and blocked users are not imported.`),
		a.importExport("disqus", "Import a Disqus export",
			`Import a Disqus export. Each thread becomes a post that links to its page. Open threads without
comments are skipped.`),
		a.importExport("wordpress", "Import comments from a WordPress export (WXR)",
			`Import comments from a WordPress export (WXR). Each public page with comments becomes a post with
the page's title and link. Editorial notes, order notes and other internal records are skipped and
counted in the summary.`),
		a.importExport("csv", "Import comments from a CSV file with a header row",
			`Import comments from a CSV file with a header row. Each row is one comment. Columns can be in any
order.

  Required: text or comment; and link, thread or title to identify the thread
  Optional: id, parent, author, email, date, status (approved, rejected, deleted, pending),
            format (text, html, markdown), closed, and flags such as spam, deleted and private;
            the thread's category and tags

The command prints which column it uses for which field. Check that with --dry-run, and correct it
with --column. To set the format of all rows, use --column format=html, markdown or text.

The comment tables of WordPress, Twikoo, Waline and Isso are recognized. For a forum, use
ticketing import forum-csv.`),
		a.importExport("forum-csv", "Import a forum's topics and replies from a CSV file",
			`Import a forum's topics and replies from a CSV file with a header row. The first row of each topic
is its opening post, with its own text, author, date, category and tags. Later rows are replies.

The columns are those of ticketing import csv. Rows belong to one topic if they have the same thread
or link. Without these, a row belongs to its parent's topic, or to the topic with the same title and
category.`))
}

// importCommand is a command that reads files and sends their rows, as an operator.
func (a *app) importCommand(use, short, long string,
	read func(context.Context, upload.Server, []string) (upload.Summary, error)) *cobra.Command {
	var r remote
	var asJSON bool
	c := &cobra.Command{Use: use, Short: short, Long: long, Args: between(1, -1)}
	r.flags(c)
	c.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	c.Flags().StringVar(&r.space, "space", "", "import into this space instead of the default one")
	c.RunE = func(c *cobra.Command, args []string) error {
		ctx, stop := signal.NotifyContext(c.Context(), os.Interrupt)
		defer stop()
		context.AfterFunc(ctx, stop) // a second Ctrl-C exits immediately
		defer leaveMemoryToServer()()

		api, err := r.connect(ctx)
		if err != nil {
			return err
		}
		if a.isExport(c, args) {
			return a.importOwnExport(ctx, c, api, args[0])
		}
		s, err := a.sendFiles(c, api, args, func(to upload.Server) (upload.Summary, error) {
			return read(ctx, to, args)
		})
		if err == nil {
			return a.report(s, asJSON)
		}
		if s.Done()+s.Bad > 0 && !s.DryRun { // report the rows that were imported before the failure
			_ = a.report(s, asJSON)
		}
		if ctx.Err() != nil && !s.DryRun {
			return errInterrupted(fmt.Sprintf("interrupted after %s; run the same command again to resume",
				plural(s.Done(), "row")))
		}
		return spaceHint(err, r.space)
	}
	return c
}

// spaceHint explains the server's refusal of an unknown space.
func spaceHint(err error, space string) error {
	if e, ok := errors.AsType[*client.Error](err); ok && len(e.Fields) == 1 && e.Fields[0].Field == "space" {
		return fmt.Errorf("there is no space %.80q; see ticketing space list, or add your site at /admin/embed", space)
	}
	return err
}

// sendFiles runs a dry run or a recorded import, as the command's flags say.
func (a *app) sendFiles(c *cobra.Command, api *client.Client, files []string,
	send func(upload.Server) (upload.Summary, error)) (upload.Summary, error) {
	if dryRun, _ := c.Flags().GetBool("dry-run"); dryRun {
		return send(previewedImport{api})
	}
	names := make([]string, len(files))
	for i, name := range files {
		names[i] = filepath.Base(name)
		if name == "-" {
			names[i] = "standard input"
		}
	}
	source, _ := c.Flags().GetString("source")
	to := &recordedImport{
		api:   api,
		about: client.NewImport{Name: strings.Join(names, ", "), Format: c.Name(), Source: source},
	}
	s, err := send(to)
	s.Import = to.id
	if err == nil {
		s.Import, err = to.finish(c.Context())
	}
	return s, err
}

// keyedImportHelp is the help text that all imports with keyed rows share.
const keyedImportHelp = `

Existing moderation decisions are preserved: spam stays rejected, and a deleted comment remains as a
placeholder above its replies. Comments that were awaiting approval go to the review queue.

The threads of one page are merged, and closed threads are locked. The summary lists the threads
that no page will show. If your site has moved, map its old links with --map-url.

Authors can claim their comments by signing up, if the file contains their email
address and the server can send email.

You can import a later export of the same site. It adds new content and applies edits and deletions,
except to content that has been edited or moderated on this server.`

// importExport returns the command that imports another platform's export files.
func (a *app) importExport(name, short, long string) *cobra.Command {
	var o exportOptions
	c := a.importCommand(name+" FILE…", short, long+keyedImportHelp, func(ctx context.Context, api upload.Server,
		files []string) (upload.Summary, error) {
		format, _ := importer.FormatNamed(name)
		o.Read = format.Read
		o.Pages = format.Pages
		return a.importFiles(ctx, api, files, &o)
	})
	o.flags(c)
	if name == "csv" || name == "forum-csv" {
		c.Flags().StringArrayVar(&o.columns, "column", nil, "read a field from a column, as `FIELD=COLUMN`, or ignore "+
			"it with FIELD=; may be repeated; the fields are "+strings.Join(importer.CSVFields(), ", "))
		c.Flags().StringVar(&o.DateOrder, "date-order", "",
			"how to read dates like 04/05/2021: dmy or mdy (default: inferred from the other dates)")
	}
	if name == "csv" || name == "forum-csv" || name == "wordpress" {
		c.Flags().StringSliceVar(&o.PostTypes, "post-type", nil, "also import this custom post type; may be repeated")
	}
	return c
}

func (a *app) importJSONL() *cobra.Command {
	var o exportOptions
	c := a.importCommand("jsonl FILE…", "Import JSON Lines files (- reads standard input)",
		`Import JSON Lines files. Each line is a user, a post or a comment:

  {"type":"user","key":"…","name":"…","email":"…"}
  {"type":"post","key":"…","author":"key of a user","title":"…","body":"…","link":"…",
   "category":"its name","tags":["…"],"createdAt":"2014-07-22T15:27:50Z"}
  {"type":"comment","key":"…","post":"key of a post","parent":"key of a comment",
   "author":"key of a user","text":"…","createdAt":"…"}

Posts and comments can have a "status" (approved, rejected, held, or for comments also deleted),
which is preserved. Content without a status is evaluated by the rules. Set "format" to html or
markdown for formatted text. Missing categories are added to the forum.

You choose the keys. The same key always identifies the same item, so it is safe to repeat an
import. Rows can be in any order. Use authorId, postId and parentId to refer to users and content
that already exist on the server.

The command also reads the output of ticketing export, one file at a time.`,
		func(ctx context.Context, api upload.Server, files []string) (upload.Summary, error) {
			o.Read = importer.JSONLines
			return a.importFiles(ctx, api, files, &o)
		})
	o.flags(c)
	return c
}

// exportOptions say how files are read and imported.
type exportOptions struct {
	upload.Options
	encoding string
	columns  []string
	mapURL   []string
}

func (o *exportOptions) parseColumns() error {
	o.Columns = map[string]string{}
	for _, pair := range o.columns {
		field, column, ok := strings.Cut(pair, "=")
		if !ok {
			return fmt.Errorf("--column %.80q must have the form FIELD=COLUMN, such as text=body", pair)
		}
		o.Columns[strings.ToLower(strings.TrimSpace(field))] = column
	}
	return nil
}

func (o *exportOptions) flags(c *cobra.Command) {
	c.Flags().BoolVar(&o.DryRun, "dry-run", false,
		"change nothing; print the mapping, counts by status and sample comments")
	c.Flags().StringVar(&o.encoding, "encoding", "",
		"character encoding of files that are not UTF-8, such as windows-1252")
	c.Flags().BoolVar(&o.Judge, "judge", false,
		"run the rules on newly imported content, ignoring its status in the file")
	c.Flags().StringArrayVar(&o.mapURL, "map-url", nil,
		"replace a prefix of page links, as `OLD=NEW`, such as old.example=https://new.example; may be repeated")
	c.Flags().BoolVar(&o.IgnoreClosed, "ignore-closed", false, "do not lock the threads that are closed in the file")
	c.Flags().StringVar(&o.Source, "source", "",
		"name of the source site, which keeps its IDs separate from other sites'; reuse it for later exports")
}

// importFiles reads all files, and then sends their rows.
func (a *app) importFiles(ctx context.Context, api upload.Server, files []string,
	o *exportOptions) (_ upload.Summary, err error) {
	o.MapURL, err = pageurl.ParseMapping(o.mapURL)
	if err = cmp.Or(err, o.parseColumns()); err != nil {
		return upload.Summary{}, err
	}
	o.Open = func(name string, read func(io.Reader) error) error {
		return a.eachText(name, o.encoding, func(r io.Reader) error {
			if err := read(r); err != nil {
				return fmt.Errorf("%s: %w", name, flagHint(display.Cause(err)))
			}
			return nil
		})
	}
	o.Empty = func(name string) { fmt.Fprintf(a.err, "%s: nothing to import\n", name) }
	o.Explain = flagHint
	o.Progress = a.importProgress
	return upload.Files(ctx, api, files, &o.Options)
}

func (a *app) importProgress(total int) (advance func(int), done func()) {
	bar := a.progress(int64(total), "importing", "rows")
	return bar.add, bar.done
}

// flagHint names the flag that resolves an error.
func flagHint(err error) error {
	switch {
	case errors.Is(err, textfile.ErrEncoding):
		return fmt.Errorf("%w, or pass --encoding", err)
	case errors.Is(err, importer.ErrMissingColumn):
		return fmt.Errorf("%w; choose one with --column FIELD=COLUMN", err)
	}
	return err
}

// eachFile opens a text file, or standard input for "-", and passes it to do.
func (a *app) eachFile(name string, do func(io.Reader) error) error { return a.eachText(name, "", do) }

// eachText is eachFile for a file whose encoding is known.
func (a *app) eachText(name, encoding string, do func(io.Reader) error) error {
	in := a.in
	if name != "-" {
		f, err := os.Open(name)
		if err != nil {
			return fmt.Errorf("%s: %w", name, display.Cause(err))
		}
		defer f.Close()
		in = f
	}
	text, err := textfile.Open(in, encoding)
	if err != nil {
		return fmt.Errorf("%s: %w", name, display.Cause(err))
	}
	return do(text)
}
