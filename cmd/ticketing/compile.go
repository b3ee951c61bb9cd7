package main

import (
	"os"
	"runtime/debug"

	"github.com/KimMachineGun/automemlimit/memlimit"
	"github.com/spf13/cobra"

	"ticketing/config"
	"ticketing/examples/plugins"
	"ticketing/node"
	"ticketing/plugins/compile"
)

// compile is the command by which a server compiles a module in a process of its own. It is not for people.
func (a *app) compile() *cobra.Command {
	c := &cobra.Command{Use: "compile DIRECTORY", Short: "Compile a module from standard input into a directory",
		Hidden: true, Args: between(1, 1)}
	c.RunE = func(_ *cobra.Command, args []string) error {
		// If memory runs out, this process goes and not the server. Where it cannot be said, nothing is lost.
		_ = os.WriteFile("/proc/self/oom_score_adj", []byte("800"), 0)
		if limit, err := memlimit.FromCgroup(); err == nil { // shared with the server; nothing is collected below it
			debug.SetMemoryLimit(min(int64(compile.ChildShare*float64(limit)), debug.SetMemoryLimit(-1)))
		}
		if code := compile.Child(args, a.in, unescaped(a.out), a.err); code != 0 {
			os.Exit(code) // it says more than that there was an error
		}
		return nil
	}
	return c
}

// nodeOptions are those of every node that this program opens.
func (a *app) nodeOptions(cfg config.Config) node.Options {
	opts := node.Options{Log: a.logger(cfg), Fatal: a.fatal, Version: readBuild().Version, Examples: plugins.FS}
	if self, err := os.Executable(); err == nil { // else modules are compiled in this process
		opts.Compile = []string{self, a.compile().Name()}
	}
	if a.tuneNode != nil {
		a.tuneNode(&opts)
	}
	return opts
}
