package main

import (
	"log/slog"
	"math"
	"os"
	"runtime/debug"

	"github.com/KimMachineGun/automemlimit/memlimit"

	"ticketing/config"
	"ticketing/node"
	"ticketing/plugins/compile"
)

// gcPercent is the server's default for GOGC. Compared with 100, it saves a tenth of the CPU time under load.
const gcPercent = 220

// serverMemory chooses the server's memory limit: the memory setting, else GOMEMLIMIT, else a share of the cgroup's.
func serverMemory(cfg config.Config, log *slog.Logger) (m node.Memory) {
	if os.Getenv("GOGC") == "" {
		m.GCPercent = gcPercent
	}
	var share int64
	if cgroup, err := memlimit.FromCgroup(); err == nil && cgroup < math.MaxInt64 {
		share = cgroupShare(int64(cgroup))
	}
	switch fromEnv := debug.SetMemoryLimit(-1); {
	case cfg.Memory > 0:
		m.Limit = int64(cfg.Memory) << 20
	case fromEnv < math.MaxInt64:
		m.Limit = fromEnv
	case os.Getenv("GOMEMLIMIT") == "" && os.Getenv("AUTOMEMLIMIT") != "off":
		m.Limit = share
		m.IncludesStorage = true
	}
	if share > 0 && m.Limit > share {
		log.Warn("the memory limit leaves too little of the cgroup's memory for compiling plugins",
			"limit_mib", m.Limit>>20, "recommended_mib", share>>20)
	}
	return m
}

// cgroupShare returns the default memory limit in a cgroup, in bytes. In a small cgroup, a fixed share would not leave
// enough for the binary's pages, the rules' machine code and the compiler's process.
func cgroupShare(cgroup int64) int64 {
	const outsideHeap = 128 << 20
	return min(int64(compile.ServerShare*float64(cgroup)), max(cgroup-outsideHeap, cgroup/2))
}
