// Command ticketing is the server, together with the command-line tools that manage it through its API or its data
// directory.
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"sync"

	"github.com/spf13/cobra"

	"ticketing/cmd/ticketing/display"
	"ticketing/node"
)

func main() { os.Exit(run(os.Args[1:], os.Stdin, os.Stdout, os.Stderr)) }

// run executes one command line and returns the exit code. Errors are one line on stderr.
func run(args []string, stdin io.Reader, stdout, stderr io.Writer) int {
	return (&app{in: stdin, out: stdout, err: stderr}).execute(args)
}

func (a *app) execute(args []string) int {
	a.out = escapingWriter{a.out}
	a.err = escapingWriter{a.err}
	root := a.root()
	root.SetArgs(args)
	root.SetIn(a.in)
	root.SetOut(a.out)
	root.SetErr(a.err)
	err := root.ExecuteContext(context.Background())
	if err == nil {
		return 0
	}
	if !errors.Is(err, errReported) {
		fmt.Fprintln(a.err, "ticketing: "+display.OneLine(err))
	}
	if errors.As(err, new(errInterrupted)) {
		return exitInterrupted
	}
	return exitCode(err)
}

// exitCannotRejoin is the exit code of a node that the cluster will not accept again in its current state. The systemd
// unit does not restart a node that exits with it.
const exitCannotRejoin = 3

// errPartly is the error of a command that succeeded only in part.
type errPartly string

func (e errPartly) Error() string { return string(e) }

// exitPartly is the exit code for errPartly.
const exitPartly = 4

// exitCode returns the process's exit code for an error.
func exitCode(err error) int {
	if node.Forever(err) {
		return exitCannotRejoin
	}
	if errors.As(err, new(errPartly)) {
		return exitPartly
	}
	return 1
}

// app holds the input and output streams that all commands share.
type app struct {
	in       io.Reader
	out, err io.Writer
	ending   sync.Mutex // locked by fatal, and never unlocked

	tuneNode func(*node.Options) // nil except in tests
}

// errReported makes a command exit with code 1 after it has printed its own errors.
var errReported = errors.New("reported")

// errInterrupted is the error of a command that was stopped by Ctrl-C. Its text describes the state of the work.
type errInterrupted string

func (e errInterrupted) Error() string { return string(e) }

// exitInterrupted is the conventional exit code after SIGINT: 128 plus the signal's number.
const exitInterrupted = 130

func (a *app) root() *cobra.Command {
	root := group("ticketing", "A self-hosted server for comments, forums and content moderation",
		a.initCommand(), a.serve(), a.status(), a.cluster(), a.config(), a.user(), a.apiKey(), a.space(),
		a.sessionKey(), a.plugin(), a.rules(), a.decision(), a.webhook(),
		a.hashList(), a.model(), a.audit(), a.imports(), a.export(), a.backup(), a.restore(), a.demo(), a.bench(),
		a.login(), a.logout(), a.openapi(), a.version(), a.compile())
	root.SilenceErrors = true
	root.SilenceUsage = true
	root.CompletionOptions.HiddenDefaultCmd = true
	root.SetFlagErrorFunc(flagError)
	a.addVersionFlag(root)
	addExamples(root)
	setHelp(root)
	return root
}

// group returns a command that has only subcommands.
func group(use, short string, commands ...*cobra.Command) *cobra.Command {
	c := &cobra.Command{
		Use:   use,
		Short: short,
		Args:  cobra.ArbitraryArgs,
		RunE: func(c *cobra.Command, args []string) error {
			if len(args) > 0 {
				return unknownCommand(c, args[0])
			}
			return c.Help()
		},
	}
	c.AddCommand(commands...)
	return c
}

// between requires lo to hi arguments, and otherwise reports the command's usage. A negative hi means no maximum.
func between(lo, hi int) cobra.PositionalArgs {
	return func(c *cobra.Command, args []string) error {
		tooMany := hi >= 0 && len(args) > hi
		if tooMany && nearestCommand(c, args[0]) != "" {
			return unknownCommand(c, args[0])
		}
		if tooMany || len(args) < lo {
			return fmt.Errorf("usage: %s", c.UseLine())
		}
		return nil
	}
}
