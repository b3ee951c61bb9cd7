package main

import (
	"cmp"
	"log/slog"
	"math"
	"os"
	"runtime/debug"

	"github.com/KimMachineGun/automemlimit/memlimit"

	"ticketing/config"
	"ticketing/node"
	"ticketing/plugins/compile"
)

// gcPercent is the server's GOGC under sustained load. Compared with 100, it saves a tenth of the CPU time.
const gcPercent = 220

// leaveMemoryToServer makes a command collect garbage early, unless GOGC is set. It is for commands whose memory grows
// with their input, because they often run beside a server that uses most of a small machine.
func leaveMemoryToServer() (restore func()) {
	if os.Getenv("GOGC") != "" {
		return func() {}
	}
	before := debug.SetGCPercent(25)
	return func() { debug.SetGCPercent(before) }
}

// availableMemory is the memory that the process can get, in bytes. A field is 0 if it is unknown or unlimited.
type availableMemory struct{ cgroup, physical int64 }

func readAvailableMemory() availableMemory {
	read := func(provider memlimit.Provider) int64 {
		bytes, err := provider()
		if err != nil || bytes >= math.MaxInt64 {
			return 0
		}
		return int64(bytes)
	}
	return availableMemory{cgroup: read(memlimit.FromCgroup), physical: read(memlimit.FromSystem)}
}

// serverLimit returns the server's default memory limit in bytes, or 0 for none.
func (a availableMemory) serverLimit() int64 {
	return lowerLimit(cgroupShare(a.cgroup), machineShare(a.physical))
}

// compilerLimit returns the memory limit of the process that compiles plugins in bytes, or 0 for none.
func (a availableMemory) compilerLimit() int64 {
	return int64(compile.ChildShare * float64(lowerLimit(a.cgroup, a.physical)))
}

// lowerLimit returns the stricter of two limits, where 0 is no limit.
func lowerLimit(a, b int64) int64 { return min(cmp.Or(a, b), cmp.Or(b, a)) }

// serverMemory chooses the server's memory limit: the memory setting, else GOMEMLIMIT, else a share of what is
// available.
func serverMemory(cfg config.Config, available availableMemory, log *slog.Logger) (m node.Memory) {
	if os.Getenv("GOGC") == "" {
		m.GCPercent = gcPercent
	}

	share := available.serverLimit()
	fromEnv := debug.SetMemoryLimit(-1)
	switch {
	case cfg.Memory > 0:
		m.Limit = int64(cfg.Memory) << 20
	case os.Getenv("GOMEMLIMIT") != "" && fromEnv < math.MaxInt64:
		m.Limit = fromEnv
	case os.Getenv("GOMEMLIMIT") == "" && os.Getenv("AUTOMEMLIMIT") != "off":
		m.Limit = share
		m.IncludesStorage = true
	}

	safe := cgroupShare(lowerLimit(available.cgroup, available.physical))
	if safe > 0 && m.Limit > safe {
		log.Warn("the memory limit leaves too little of the available memory for compiling plugins",
			"limit_mib", m.Limit>>20, "recommended_mib", share>>20)
	}
	return m
}

// machineShare returns the default memory limit on a machine, in bytes. Unlike a cgroup, a machine also holds the
// operating system, and often a reverse proxy and commands such as backup.
func machineShare(physical int64) int64 {
	const outsideHeap = 256 << 20
	return min(cgroupShare(physical), max(physical-outsideHeap, physical/2))
}

// cgroupShare returns the default memory limit in a cgroup, in bytes. In a small cgroup, a fixed share would not leave
// enough for the binary's pages, the rules' machine code and the compiler's process.
func cgroupShare(cgroup int64) int64 {
	const outsideHeap = 128 << 20
	return min(int64(compile.ServerShare*float64(cgroup)), max(cgroup-outsideHeap, cgroup/8*5))
}
