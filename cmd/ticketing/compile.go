package main

import (
	"os"
	"runtime/debug"

	"github.com/spf13/cobra"

	"ticketing/config"
	"ticketing/examples/plugins"
	"ticketing/node"
	"ticketing/plugins/compile"
)

// compile is the hidden command that a server runs to compile a module in a child process.
func (a *app) compile() *cobra.Command {
	c := &cobra.Command{
		Use:    "compile DIRECTORY",
		Short:  "Compile a module from standard input into a directory",
		Hidden: true,
		Args:   between(1, 1),
	}
	c.RunE = func(_ *cobra.Command, args []string) error {
		// If memory runs out, the OOM killer should choose this process and not the server. This is best effort.
		_ = os.WriteFile("/proc/self/oom_score_adj", []byte("800"), 0)
		// The memory is shared with the server, and the child collects no garbage below its limit.
		debug.SetMemoryLimit(lowerLimit(readAvailableMemory().compilerLimit(), debug.SetMemoryLimit(-1)))
		if code := compile.Child(args, a.in, unescaped(a.out), a.err); code != 0 {
			os.Exit(code) // the parent needs the specific exit code
		}
		return nil
	}
	return c
}

// nodeOptions returns the options for every node that this binary opens.
func (a *app) nodeOptions(cfg config.Config) node.Options {
	opts := node.Options{Log: a.logger(cfg), Fatal: a.fatal, Version: readBuild().Version, Examples: plugins.FS}
	if self, err := os.Executable(); err == nil { // otherwise modules are compiled in this process
		opts.Compile = []string{self, a.compile().Name()}
	}
	if a.tuneNode != nil {
		a.tuneNode(&opts)
	}
	return opts
}
