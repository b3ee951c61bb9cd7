package compile

import (
	"bytes"
	"os"
	"os/signal"
	"strconv"
	"syscall"
)

// Resource limits of a child process.
const (
	maxMemory = 2 << 30   // bytes of address space, in addition to the size at startup
	maxFile   = 256 << 20 // bytes per output file
	maxOpen   = 32        // files
)

// limitProcess sets irreversible resource limits on this process. After the given seconds of CPU time the kernel sends
// SIGXCPU, and one second later it kills the process.
func limitProcess(seconds uint64) error {
	mapped, err := addressSpace()
	if err != nil {
		return err
	}
	for _, l := range []struct {
		what        int
		limit, most uint64
	}{
		{syscall.RLIMIT_CPU, seconds, seconds + 1},
		{syscall.RLIMIT_AS, mapped + maxMemory, mapped + maxMemory},
		{syscall.RLIMIT_CORE, 0, 0},
		{syscall.RLIMIT_FSIZE, maxFile, maxFile},
		{syscall.RLIMIT_NOFILE, maxOpen, maxOpen},
	} {
		var now syscall.Rlimit
		if err := syscall.Getrlimit(l.what, &now); err != nil {
			return err
		}
		strict := stricter(now, syscall.Rlimit{Cur: l.limit, Max: l.most})
		if err := syscall.Setrlimit(l.what, &strict); err != nil {
			return err
		}
	}
	return nil
}

// stricter returns the lower of the soft limits and of the hard limits. The operator may have set a limit already, and
// only root can raise it.
func stricter(now, want syscall.Rlimit) syscall.Rlimit {
	return syscall.Rlimit{Cur: min(now.Cur, want.Cur), Max: min(now.Max, want.Max)}
}

// exitOnCPULimit exits the process when it reaches its CPU time limit.
func exitOnCPULimit() {
	tired := make(chan os.Signal, 1)
	signal.Notify(tired, syscall.SIGXCPU)
	<-tired
	os.Exit(exitCPULimit)
}

// addressSpace returns the number of bytes that this process has mapped. The Go runtime reserves much address space
// that it never uses, and the race detector reserves more.
func addressSpace() (uint64, error) {
	statm, err := os.ReadFile("/proc/self/statm")
	if err != nil {
		return 0, err
	}
	pages, _, _ := bytes.Cut(statm, []byte(" "))
	n, err := strconv.ParseUint(string(pages), 10, 64)
	return n * uint64(os.Getpagesize()), err
}
