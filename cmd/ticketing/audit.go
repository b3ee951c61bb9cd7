package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"ticketing/api"
	"ticketing/client"
	"ticketing/cmd/ticketing/display"
	"ticketing/domain"
	"ticketing/internal/auditlog"
	"ticketing/internal/textfile"
)

func (a *app) audit() *cobra.Command {
	return group("audit", "Search, export and verify the audit log of staff actions",
		a.auditList(), a.auditCheckpoint(), a.auditExport(), a.auditVerify())
}

func (a *app) auditList() *cobra.Command {
	var f client.AuditFilter
	var page client.Page
	var actor string
	c := a.pluginCommand("list [WORD...]", "List the latest staff actions", between(0, -1),
		func(ctx context.Context, server *client.Client, args []string, asJSON bool) error {
			f.Text = strings.Join(args, " ")
			if f.Actor.UnmarshalText([]byte(actor)) != nil {
				return fmt.Errorf("--actor: %q is not an ID", actor)
			}
			found, err := server.AuditLog(ctx, f, page)
			if err != nil {
				return err
			}
			if asJSON {
				return a.json(found.Items)
			}
			var rows [][]string
			for _, e := range found.Items {
				rows = append(rows, auditRow(&e))
			}
			return a.table([]string{"ENTRY", "TIME", "ACTOR", "ACTION", "SPACE", "TARGET", "DETAILS"}, rows)
		})
	c.Flags().StringVar(&f.Space, "space", "", "only actions in the space with this slug")
	c.Flags().StringVar(&actor, "actor", "", "only actions by the account or API key with this ID")
	c.Flags().StringVar(&f.Action, "action", "", "only this action (ticket.decide), or the actions of a noun (ticket)")
	c.Flags().StringVar(&f.Target, "target", "", "only actions on the target or person with this ID or name")
	c.Flags().IntVar(&page.Limit, "limit", domain.DefaultLimit,
		fmt.Sprintf("entries to list, at most %d", domain.MaxLimit))
	return c
}

func auditRow(e *api.AuditEntry) []string {
	var details []string
	for _, name := range slices.Sorted(maps.Keys(e.Details)) {
		details = append(details, name+"="+e.Details[name])
	}
	if e.Erased {
		details = append(details, "(erased)")
	}
	actor := e.Via // without an account or a key, the server or a local command
	if !e.Actor.ID.IsZero() {
		actor = cmp.Or(e.Actor.Name, e.Actor.ID.String())
	}
	return []string{strconv.FormatInt(e.Index, 10), e.At.UTC().Format(time.RFC3339), actor, e.Action, e.Space,
		e.Target.ID, strings.Join(details, " ")}
}

func (a *app) auditCheckpoint() *cobra.Command {
	c := a.pluginCommand("checkpoint", "Print a signed checkpoint of the audit log", between(0, 0),
		func(ctx context.Context, server *client.Client, _ []string, asJSON bool) error {
			signed, err := server.AuditCheckpoint(ctx)
			if err != nil {
				return err
			}
			if asJSON {
				return a.json(signed)
			}
			fmt.Fprintf(a.err, "key: %s\n", signed.Key)
			_, err = io.WriteString(a.out, signed.Checkpoint)
			return err
		})
	c.Long = `Print a signed checkpoint of the audit log to standard output, and its verifier key to standard error.
Keep both outside the server, and pass them to ticketing audit verify later.`
	c.Example = "  ticketing audit checkpoint > january.checkpoint"
	return c
}

func (a *app) auditExport() *cobra.Command {
	c := &cobra.Command{
		Use:     "export",
		Short:   "Write the whole audit log to standard output as JSON Lines",
		Args:    between(0, 0),
		Example: "  ticketing audit export > audit.jsonl",
	}
	return withServer(c, func(c *cobra.Command, server *client.Client, _ []string) error {
		body, err := server.ExportAudit(c.Context())
		if err != nil {
			return err
		}
		defer body.Close()
		out := a.out
		if _, isTerminal := terminal(out); !isTerminal {
			out = unescaped(out) // escaping a character would invalidate the export
		}
		report, err := auditlog.Verify(io.TeeReader(body, out), auditlog.Trust{})
		if err == nil {
			_, err = fmt.Fprintf(a.err, "exported %s\n", auditEntries(report.Size))
		}
		return err
	})
}

func auditEntries(n int64) string {
	if n == 1 {
		return "1 entry"
	}
	return fmt.Sprintf("%d entries", n)
}

func (a *app) auditVerify() *cobra.Command {
	var key, checkpoint string
	c := &cobra.Command{
		Use:   "verify FILE",
		Short: "Check an export of the audit log offline",
		Args:  between(1, 1),
		Long: `Check that no entry in an export was changed, added or removed. FILE may be - for standard input.

An export contains its own key, so use --key to prove which server signed it. Use --checkpoint to
prove that the entries that existed at an earlier time are unchanged, even by the server's operators.`,
		Example: "  ticketing audit verify audit.jsonl --key \"$(cat audit.key)\" --checkpoint january.checkpoint",
	}
	c.Flags().StringVar(&key, "key", "", "the verifier key that must have signed the export")
	c.Flags().StringVar(&checkpoint, "checkpoint", "", "file with an earlier checkpoint that the log must extend")
	c.RunE = func(c *cobra.Command, args []string) error {
		trust := auditlog.Trust{Key: strings.TrimSpace(key)}
		if c.Flags().Changed("key") && trust.Key == "" {
			return errors.New("--key is empty")
		}
		if c.Flags().Changed("checkpoint") {
			earlier, err := readCheckpoint(checkpoint)
			if err != nil {
				return fmt.Errorf("--checkpoint %s: %w", checkpoint, display.Cause(err))
			}
			trust.Earlier = &earlier
		}
		report, err := a.verifyAuditFile(args[0], trust)
		if err != nil {
			return fmt.Errorf("%s: verification failed: %w", args[0], display.Cause(err))
		}
		return a.printAuditReport(&report, trust)
	}
	return c
}

// readCheckpoint reads the output of the checkpoint command, with or without --json.
func readCheckpoint(path string) (auditlog.Checkpoint, error) {
	text, err := textfile.Read(path)
	if err != nil {
		return auditlog.Checkpoint{}, err
	}
	var signed api.AuditCheckpoint
	if json.Unmarshal(text, &signed) != nil {
		signed.Checkpoint = string(text)
	}
	return auditlog.ParseCheckpoint(strings.ReplaceAll(signed.Checkpoint, "\r\n", "\n"))
}

func (a *app) verifyAuditFile(path string, trust auditlog.Trust) (auditlog.Report, error) {
	if path == "-" {
		return auditlog.Verify(a.in, trust)
	}
	f, err := os.Open(path)
	if err != nil {
		return auditlog.Report{}, err
	}
	defer f.Close()
	return auditlog.Verify(f, trust)
}

func (a *app) printAuditReport(r *auditlog.Report, trust auditlog.Trust) error {
	lines := []string{fmt.Sprintf("verified %s, %d with erased personal data", auditEntries(r.Size), r.Erased),
		"signed by " + r.Signed.Key}
	if trust.Key == "" {
		lines = append(lines, "the key comes from the export itself; pass --key to check who signed it")
	}
	if earlier := trust.Earlier; earlier != nil {
		lines = append(lines, "the log extends the earlier checkpoint of "+auditEntries(earlier.Size))
		if earlier.Origin != r.Origin {
			lines = append(lines,
				"the origin has changed from "+earlier.Origin+", as it does after a restore or a recovery")
		}
	}
	_, err := fmt.Fprintln(a.out, strings.Join(lines, "\n"))
	return err
}
