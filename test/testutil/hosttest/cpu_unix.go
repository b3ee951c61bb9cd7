//go:build unix

package hosttest

import (
	"syscall"
	"time"
)

// CPU returns this process's CPU time on all cores, or 0 if it is unavailable.
func CPU() time.Duration { return used(syscall.RUSAGE_SELF) }

// ChildCPU returns the CPU time of the child processes that have exited, or 0 if it is unavailable.
func ChildCPU() time.Duration { return used(syscall.RUSAGE_CHILDREN) }

func used(by int) time.Duration {
	var u syscall.Rusage
	if syscall.Getrusage(by, &u) != nil {
		return 0
	}
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}
