package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"

	"github.com/spf13/cobra"

	"ticketing/client"
	"ticketing/internal/importer"
	"ticketing/internal/importer/upload"
	"ticketing/internal/textfile"
)

func (a *app) imports() *cobra.Command {
	return group("import", "Bring users, posts and comments in from files", a.importYouTube(), a.importJSONL(),
		a.importExport("disqus", "Import what Disqus exports",
			`Threads become posts with the link of their page; those without comments are left out.`, importer.Disqus),
		a.importExport("wordpress", "Import the comments of a WordPress site (WXR)",
			`Every public page with comments becomes a post with its title and link. Editorial notes, order notes
and other internal records are left out and counted.`, importer.WordPress),
		a.importExport("csv", "Import comments from CSV with named columns",
			`Each row is a comment. It needs a column text or comment, and one that says where it belongs: link, thread or
title. Columns id, parent, author, email, date, status (approved, rejected, deleted, pending) and format
(text, html, markdown) are used if they are there, and so are flags such as spam, deleted and private. Their order does
not matter.`, importer.CSV))
}

// importCommand is a command that reads files and sends their rows, as an operator.
func (a *app) importCommand(use, short, long string,
	read func(context.Context, *client.Client, []string) (upload.Summary, error)) *cobra.Command {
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
		if s.Done()+s.Bad > 0 { // what went in before it ended is worth knowing
			_ = a.report(s, asJSON)
		}
		if ctx.Err() != nil {
			return errInterrupted(fmt.Sprintf("interrupted after %d rows; the same command goes on from there", s.Done()))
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
func (a *app) importExport(name, short, long string, read func(io.Reader, importer.Target) error) *cobra.Command {
	var o exportOptions
	c := a.importCommand(name+" FILE…", short, long+kept, func(ctx context.Context, api *client.Client, files []string) (
		upload.Summary, error) {
		o.Read, o.Pages = read, true
		return a.importFiles(ctx, api, files, &o)
	})
	o.flags(c)
	if name != "disqus" {
		c.Flags().StringSliceVar(&o.PostTypes, "post-type", nil, "also import this custom post type; may be repeated")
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
		func(ctx context.Context, api *client.Client, files []string) (upload.Summary, error) {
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
}

func (o *exportOptions) flags(c *cobra.Command) {
	c.Flags().StringVar(&o.encoding, "encoding", "", "of files that are not in UTF-8, such as windows-1252")
	c.Flags().BoolVar(&o.Judge, "judge", false, "have the rules judge what is new here, whatever was decided there")
	c.Flags().StringVar(&o.Source, "source", "",
		"a name for the site, to keep its ids apart from those of other sites; use the same name for later exports")
}

// importFiles reads all files, and then sends their rows.
func (a *app) importFiles(ctx context.Context, api *client.Client, files []string, o *exportOptions) (upload.Summary, error) {
	o.Open = func(name string, read func(io.Reader) error) error {
		return a.eachText(name, o.encoding, func(r io.Reader) error {
			if err := read(r); err != nil {
				return fmt.Errorf("%s: %w", name, encodingHint(cause(err)))
			}
			return nil
		})
	}
	o.Empty = func(name string) { fmt.Fprintf(a.err, "%s: there is nothing to import in it\n", name) }
	o.Explain, o.Progress = encodingHint, a.importProgress
	return upload.Files(ctx, api, files, &o.Options)
}

func (a *app) importProgress(total int) (advance func(int), done func()) {
	bar := a.progress(int64(total), "importing", "rows")
	return bar.add, bar.done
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
