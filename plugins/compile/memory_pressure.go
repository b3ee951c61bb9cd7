package compile

import (
	"io/fs"
	"os"
	"strconv"
	"strings"
	"time"
)

// ownGroup is the path of a container's own cgroup.
const ownGroup = "/sys/fs/cgroup"

// The shares of a cgroup's memory limit, as soft limits. Together they reach the point at which the compiler gives up,
// so that a server at its limit can still compile a rule.
const (
	ServerShare = 0.75 // for the server's heap and databases
	ChildShare  = 0.15 // for the heap of the compiler's process
)

// killOnMemoryPressure kills this process before the OOM killer would kill it together with the server. In Kubernetes,
// all processes of a container are killed when it runs out of memory, regardless of their oom_score_adj.
func killOnMemoryPressure(group fs.FS) {
	limit := sharedLimit(group)
	if limit == 0 {
		return
	}
	for tick := time.Tick(5 * time.Millisecond); !nearMemoryLimit(group, limit); {
		<-tick
	}
	if self, err := os.FindProcess(os.Getpid()); err == nil {
		_ = self.Kill() // like the OOM killer, so that the parent does not blame the module
	}
}

// sharedLimit returns a cgroup's memory limit in bytes if exceeding it kills all of its processes, and 0 otherwise.
func sharedLimit(group fs.FS) int64 {
	if number(group, "memory.oom.group") != 1 {
		return 0
	}
	return number(group, "memory.max")
}

// nearMemoryLimit reports whether less than a tenth of the limit is free. It excludes the page cache, which the kernel
// can reclaim.
func nearMemoryLimit(group fs.FS, limit int64) bool {
	used := number(group, "memory.current")
	stat, _ := fs.ReadFile(group, "memory.stat")
	for line := range strings.Lines(string(stat)) {
		if kind, bytes, _ := strings.Cut(line, " "); kind == "active_file" || kind == "inactive_file" {
			used -= parse(bytes)
		}
	}
	return float64(used) > (ServerShare+ChildShare)*float64(limit)
}

// number returns the integer in a file, or 0 if the file is missing or contains something else.
func number(group fs.FS, file string) int64 {
	text, _ := fs.ReadFile(group, file)
	return parse(string(text))
}

func parse(text string) int64 {
	n, _ := strconv.ParseInt(strings.TrimSpace(text), 10, 64)
	return n
}
