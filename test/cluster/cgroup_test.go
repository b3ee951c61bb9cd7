package cluster

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
)

// A memoryCgroup is the directory of a control group with a memory limit, in either version of the interface.
type memoryCgroup string

// newMemoryCgroup creates a group below parent, without swap, and removes it when the benchmark ends.
func newMemoryCgroup(tb testing.TB, parent string, limit int) memoryCgroup {
	if parent == "" {
		tb.Skip("needs -cgroup")
	}

	group, err := createMemoryCgroup(tb, parent, limit)
	if err != nil {
		tb.Fatalf("creating a cgroup: %v", err)
	}
	return group
}

// tryMemoryCgroup is newMemoryCgroup below the flag's group, or else below this process's own. It returns "" if it
// cannot create one there.
func tryMemoryCgroup(tb testing.TB, limit int) memoryCgroup {
	group, err := createMemoryCgroup(tb, cmp.Or(*cgroupParent, ownMemoryCgroup()), limit)
	if err != nil {
		tb.Logf("the kernel will not enforce the memory limit: %v", err)
	}
	return group
}

func ownMemoryCgroup() string {
	const mount = "/sys/fs/cgroup"
	groups, _ := os.ReadFile("/proc/self/cgroup")
	if _, rest, isVersion1 := strings.Cut(string(groups), ":memory:"); isVersion1 {
		path, _, _ := strings.Cut(rest, "\n")
		return filepath.Join(mount, "memory", path)
	}

	// In version 2, a group with processes cannot pass its controllers on, so the new one becomes its sibling.
	_, path, _ := strings.Cut(strings.TrimSpace(string(groups)), "0::")
	return filepath.Join(mount, filepath.Dir(path))
}

func createMemoryCgroup(tb testing.TB, parent string, limit int) (memoryCgroup, error) {
	dir, err := os.MkdirTemp(parent, "ticketing-test-")
	if err != nil {
		return "", err
	}
	tb.Cleanup(func() {
		if err := os.Remove(dir); err != nil {
			tb.Error(err)
		}
	})

	// Version 1 counts sockets only if they have a limit, which is separate. This one is never reached.
	settings := map[string]int{"memory.limit_in_bytes": limit, "memory.swappiness": 0}
	optional := map[string]int{"memory.kmem.tcp.limit_in_bytes": 100 * limit}
	if _, err := os.Stat(filepath.Join(dir, "memory.max")); err == nil {
		settings = map[string]int{"memory.max": limit}
		optional = map[string]int{"memory.swap.max": 0}
	}
	for file, value := range settings {
		if err := os.WriteFile(filepath.Join(dir, file), []byte(strconv.Itoa(value)), 0); err != nil {
			return "", err
		}
	}
	for file, value := range optional {
		_ = os.WriteFile(filepath.Join(dir, file), []byte(strconv.Itoa(value)), 0) // some kernels lack the file
	}
	return memoryCgroup(dir), nil
}

// wrap returns a script that runs a binary in the group. The script runs a copy, because the kernel charges a file's
// pages to the group that cached them first.
func (g memoryCgroup) wrap(tb testing.TB, binary string) string {
	const script = `echo $$ > '%s/cgroup.procs'
unset GOGC # which the Makefile sets for tests
if [ ! -e '%[3]s' ]; then
	cp '%[2]s' '%[3]s'
	sync '%[3]s'
fi
exec '%[3]s' "$@"`
	return writeScript(tb, fmt.Sprintf(script, g, binary, filepath.Join(tb.TempDir(), "ticketing")))
}

// onOneCore returns a script that runs a program on the first CPU that this process may use.
func onOneCore(tb testing.TB, program string) string {
	cpu := processStatus(tb, os.Getpid(), "Cpus_allowed_list")
	return writeScript(tb, fmt.Sprintf(`exec taskset -c %d '%s' "$@"`, cpu, program))
}

func writeScript(tb testing.TB, commands string) (path string) {
	path = filepath.Join(tb.TempDir(), "run")
	if err := os.WriteFile(path, []byte("#!/bin/sh -e\n"+commands+"\n"), 0o700); err != nil {
		tb.Fatal(err)
	}
	return path
}

// anonymousMiB returns the memory of the group's processes that the kernel cannot reclaim.
func (g memoryCgroup) anonymousMiB() float64 {
	return float64(g.field("memory.stat", "total_rss")+g.field("memory.stat", "anon")) / (1 << 20)
}

// socketMiB returns the memory of the group's TCP sockets, which version 2 counts toward the limit.
func (g memoryCgroup) socketMiB() float64 {
	text, _ := os.ReadFile(filepath.Join(string(g), "memory.kmem.tcp.usage_in_bytes"))
	version1, _ := strconv.Atoi(strings.TrimSpace(string(text)))
	return float64(version1+g.field("memory.stat", "sock")) / (1 << 20)
}

// oomKills returns the number of processes that the kernel has killed for the limit.
func (g memoryCgroup) oomKills() int {
	return g.field("memory.oom_control", "oom_kill") + g.field("memory.events", "oom_kill")
}

// field returns the number after a name in one of the group's files, or 0 if this version has no such field.
func (g memoryCgroup) field(file, name string) int {
	text, _ := os.ReadFile(filepath.Join(string(g), file))
	_, rest, _ := strings.Cut("\n"+string(text), "\n"+name+" ")
	digits, _, _ := strings.Cut(rest, "\n")
	n, _ := strconv.Atoi(digits)
	return n
}
