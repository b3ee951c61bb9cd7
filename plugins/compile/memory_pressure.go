package compile

import (
	"io/fs"
	"os"
	"strconv"
	"strings"
	"time"
)

// ownGroup is where the processes of a container find their control group.
const ownGroup = "/sys/fs/cgroup"

// The shares of a cgroup's memory limit, as soft limits. Together they reach the point at which the compiler gives up,
// so that a server at its limit can still compile a rule.
const (
	ServerShare = 0.75 // for the server's heap and databases
	ChildShare  = 0.15 // for the heap of the compiler's process
)

// endWhenCrowded kills this process before the system would kill the server with it. Kubernetes has all processes of a
// container killed when its memory runs out, whatever their oom_score_adj is.
func endWhenCrowded(group fs.FS) {
	limit := sharedLimit(group)
	if limit == 0 {
		return
	}
	for tick := time.Tick(5 * time.Millisecond); !crowded(group, limit); {
		<-tick
	}
	if self, err := os.FindProcess(os.Getpid()); err == nil {
		_ = self.Kill() // as the system would have: that says nothing about the module
	}
}

// sharedLimit returns the bytes that a control group may have, if all its processes are killed beyond them; else 0.
func sharedLimit(group fs.FS) int64 {
	if number(group, "memory.oom.group") != 1 {
		return 0
	}
	return number(group, "memory.max")
}

// crowded reports whether less than a tenth of the limit is left. Cached files do not count: the system drops them.
func crowded(group fs.FS, limit int64) bool {
	used := number(group, "memory.current")
	stat, _ := fs.ReadFile(group, "memory.stat")
	for line := range strings.Lines(string(stat)) {
		if kind, bytes, _ := strings.Cut(line, " "); kind == "active_file" || kind == "inactive_file" {
			used -= parse(bytes)
		}
	}
	return float64(used) > (ServerShare+ChildShare)*float64(limit)
}

// number returns what a file says; 0 if it is not there, or says something else.
func number(group fs.FS, file string) int64 {
	text, _ := fs.ReadFile(group, file)
	return parse(string(text))
}

func parse(text string) int64 {
	n, _ := strconv.ParseInt(strings.TrimSpace(text), 10, 64)
	return n
}
