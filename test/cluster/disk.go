package cluster

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"ticketing/domain"
)

// mount mounts a 1 GiB tmpfs on dir. If that fails, it skips the test, or fails it in CI.
func mount(tb testing.TB, dir string) {
	tb.Helper()
	if err := syscall.Mount("tmpfs", dir, "tmpfs", 0, "size=1g"); err != nil {
		if os.Getenv("CI") == "true" {
			tb.Fatal(err)
		}
		tb.Skipf("a file system cannot be mounted here: %v", err)
	}
	tb.Cleanup(func() { _ = syscall.Unmount(dir, syscall.MNT_DETACH) })
}

// ballast returns the path of the file that fills a disk. Shrinking the file system is no alternative, because a node's
// disk reserve is a fraction of the total size.
func ballast(dir string) string { return filepath.Join(dir, "ballast") }

// takeRoom fills dir's file system until at most spare bytes are free. Like a process that writes a large file, it
// allocates in chunks and never frees any.
func takeRoom(tb testing.TB, dir string, spare int64) {
	tb.Helper()
	f, err := os.OpenFile(ballast(dir), os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		tb.Fatal(err)
	}
	defer f.Close()
	for piece := int64(64 << 20); piece >= 4<<10; {
		var fs syscall.Statfs_t
		var file syscall.Stat_t
		if err := errors.Join(syscall.Fstatfs(int(f.Fd()), &fs), syscall.Fstat(int(f.Fd()), &file)); err != nil {
			tb.Fatal(err)
		}
		more := int64(fs.Bavail)*fs.Bsize - spare
		if more <= 0 {
			return
		}
		switch err := syscall.Fallocate(int(f.Fd()), 0, file.Size, min(more, piece)); {
		case errors.Is(err, syscall.ENOSPC): // the node used some of the space in the meantime
			piece /= 2
		case err != nil:
			tb.Fatal(err)
		}
	}
}

// giveRoom frees the space that takeRoom allocated.
func giveRoom(tb testing.TB, dir string) {
	tb.Helper()
	if err := os.Remove(ballast(dir)); err != nil {
		tb.Fatal(err)
	}
}

// FillDisk fills a node's disk, and waits until the cluster reports the fault and other nodes lead its shards. It then
// kills and restarts the node, which must be able to run on its disk reserve.
func (c *Cluster) FillDisk(n *Node, spare int64) {
	c.tb.Helper()
	takeRoom(c.tb, n.Dir, spare)
	c.leadsNothing(n, "The disk of node "+n.Name+" is full")
	n.Kill()
	n.Start()
	n.WaitReady()
	c.leadsNothing(n, "The disk of node "+n.Name+" is full")
}

// useUp keeps filling a node's disk, including the released reserve, until the node exits. It fails the test unless the
// node exits with code 1 and logs the disk error exactly once.
func (c *Cluster) useUp(n *Node) {
	c.tb.Helper()
	c.until(n.Name+" ends without room", func() bool {
		takeRoom(c.tb, n.Dir, 0)
		return !n.Running()
	})
	code := n.Ended(time.Minute)
	if lines := fatalLines(n); code != 1 || len(lines) != 1 {
		c.tb.Errorf("with a full disk %s ended with exit code %d and said %q", n.Name, code, lines)
	}
}

// leadsNothing waits until the cluster status reports the fault, and the node leads no shard.
func (c *Cluster) leadsNothing(n *Node, fault string) {
	c.tb.Helper()
	c.WaitStatus(5*time.Minute, func(s domain.ClusterStatus) string {
		for i := range s.Nodes {
			if m := &s.Nodes[i]; m.Node == n.Name && m.Leaders > 0 {
				return fmt.Sprintf("%s leads %d shards", n.Name, m.Leaders)
			}
		}
		if !slices.ContainsFunc(s.Faults, func(f string) bool { return strings.Contains(f, fault) }) {
			return fmt.Sprintf("nobody says %q", fault)
		}
		return ""
	})
}

// straceWorks returns an error if strace is missing or cannot trace processes.
func straceWorks() error {
	out, err := exec.Command("strace", "-qq", "-o", "/dev/null", "-e", "trace=fsync", "true").CombinedOutput()
	if err != nil {
		return fmt.Errorf("%w: %s", err, strings.TrimSpace(string(out)))
	}
	return nil
}

// fatalLines returns the log lines that report a fatal disk error.
func fatalLines(n *Node) (lines []string) {
	for _, line := range strings.Split(n.Log(), "\n") {
		if strings.Contains(line, "input/output error") || strings.Contains(line, "no space left") ||
			(strings.Contains(line, "the disk has not responded") && !strings.Contains(line, `msg="disk stalled`)) {
			lines = append(lines, line)
		}
	}
	return lines
}
