package main

import (
	"fmt"
	"os"
	"syscall"

	"ticketing/cmd/ticketing/display"
	"ticketing/node"
)

// restartOrExit is the server's handler of fatal errors. If a restart repairs the cause, it replaces the process with a
// new run of the same command, so that the repair needs no service manager. Like an exit, that flushes nothing.
func (a *app) restartOrExit(cause error) {
	self, err := os.Executable()
	if err == nil && node.NeedsRestart(cause) {
		a.ending.Lock()
		fmt.Fprintln(a.err, "ticketing: "+display.OneLine(cause))
		cause = fmt.Errorf("failed to restart: %w", syscall.Exec(self, os.Args, os.Environ()))
		a.ending.Unlock()
	}
	a.fatal(cause)
}
