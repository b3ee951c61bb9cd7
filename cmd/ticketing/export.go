package main

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"ticketing/api"
	"ticketing/client"
	"ticketing/internal/importer/restore"
)

// exportOmissions summarizes "What does not move" in docs/reference/import-export.md.
const exportOmissions = `An export does not contain Moderation API items and their decisions, tickets, rules, word lists,
most earlier revisions, the audit log, API keys or webhooks. Only a backup keeps them (ticketing backup).
It does contain the original of a text that a moderator has edited, unless that was erased.`

func (a *app) export() *cobra.Command {
	var o client.ExportOptions
	c := &cobra.Command{
		Use:   "export",
		Short: "Write a space or the whole server to standard output as JSON Lines",
		Args:  between(0, 0),
		Long: `Write users, threads, comments, likes, moderation decisions, sanctions and policies to standard
output as JSON Lines. Read the file back with ticketing import jsonl, on this or another server.

The export contains unpublished content and, for server operators, email addresses. It never
contains passwords or other secrets. If the export is incomplete, the command fails.

` + exportOmissions,
		Example: "  ticketing export --space blog > blog.jsonl",
	}
	c.Flags().StringVar(&o.Space, "space", "", "slug of the space to export, or - for the default space (default: all)")
	c.Flags().BoolVar(&o.OmitEmails, "no-emails", false,
		"leave out email addresses, email settings, follows, mutes and bookmarks")
	c.Flags().IntVar(&o.Version, "format-version", api.ExportVersion,
		"version of the file's format; 1 is for earlier releases, and has no sanctions or other decisions about people")
	return withServer(c, func(c *cobra.Command, server *client.Client, _ []string) error {
		body, err := server.ExportContent(c.Context(), o)
		if err != nil {
			return err
		}
		defer body.Close()
		return a.copyExport(body)
	})
}

func (a *app) copyExport(body io.Reader) error {
	bar := a.progress(-1, "exporting", "items")
	left := 0
	contents, err := restore.Copy(a.out, body, func(r *api.Record) {
		switch {
		case r.Type == api.RecordExport && r.Items > 0:
			bar = a.progress(int64(r.Items), "exporting", "items")
			left = r.Items
		case left > 0 && r.Revision > 0: // a post or comment, but not a placeholder
			left--
			bar.add(1)
		}
	})
	bar.done()
	if err != nil {
		return err
	}
	a.warnOfVersion(contents)
	_, err = fmt.Fprintf(a.err, "exported %s\n%s\n", describeRecords(contents.ByType), exportOmissions)
	return err
}

// warnOfVersion says what an export in the first version of the format lacks.
func (a *app) warnOfVersion(contents *restore.Contents) {
	if contents.Version == 1 {
		fmt.Fprintln(a.err, "warning: this export has format version 1, which leaves out sanctions, strikes, "+
			"policies, disabled accounts, moderators' edits, follows, mutes and email settings")
	}
}

// describeRecords lists numbers of records by type.
func describeRecords(byType map[string]int) string {
	var parts []string
	for _, typ := range []string{api.RecordUser, api.RecordPost, api.RecordComment, api.RecordLike, api.RecordPage} {
		parts = append(parts, plural(byType[typ], typ))
	}
	if n := byType[api.RecordSanction]; n > 0 {
		parts = append(parts, plural(n, api.RecordSanction))
	}
	return strings.Join(parts, ", ")
}

func (a *app) spaceDelete() *cobra.Command {
	var confirm string
	c := a.pluginCommand("delete SLUG", "Permanently delete a space that has been exported", between(1, 1),
		func(ctx context.Context, server *client.Client, args []string, asJSON bool) error {
			slug := args[0]
			if err := a.confirmDeletion(slug, confirm); err != nil {
				return err
			}
			if err := server.DeleteSpace(ctx, slug); err != nil {
				return err
			}
			if asJSON {
				return a.json(map[string]any{"deleted": slug})
			}
			_, err := fmt.Fprintf(a.out, "deleted %s; its data is being erased in the background\n", slug)
			return err
		})
	c.Long = `Permanently delete a space with its content, tickets, decisions, rules, API keys and webhooks. Its
members keep their accounts. Export it first, with ticketing export --space SLUG.

` + exportOmissions
	c.Flags().StringVar(&confirm, "confirm", "", "the slug again, to delete without a prompt")
	return c
}

// confirmDeletion requires the slug a second time, from --confirm or from the terminal.
func (a *app) confirmDeletion(slug, given string) error {
	if _, interactive := terminal(a.in); given == "" && interactive {
		fmt.Fprintln(a.err, exportOmissions)
		fmt.Fprintf(a.err, "This permanently deletes %s and all its content. Type the slug to confirm: ", slug)
		given, _ = bufio.NewReader(a.in).ReadString('\n') // a read error leaves it unconfirmed
	}
	if strings.TrimSpace(given) != slug {
		return fmt.Errorf("nothing was deleted; to confirm, pass --confirm %s. %s", slug,
			strings.ReplaceAll(exportOmissions, "\n", " "))
	}
	return nil
}
