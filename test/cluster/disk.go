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

// mount puts a file system on a directory that can become full.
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

// ballast is a file that takes the room of others. A smaller file system would do the same, but what a node sets aside
// is a part of the whole.
func ballast(dir string) string { return filepath.Join(dir, "ballast") }

// takeRoom makes the file system on a directory full, but for some bytes. Like a program that writes a file, it takes
// one piece after the other, and gives none back.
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
		case errors.Is(err, syscall.ENOSPC): // more was written meanwhile
			piece /= 2
		case err != nil:
			tb.Fatal(err)
		}
	}
}

// giveRoom ends takeRoom.
func giveRoom(tb testing.TB, dir string) {
	tb.Helper()
	if err := os.Remove(ballast(dir)); err != nil {
		tb.Fatal(err)
	}
}

// FillDisk lets a node run out of room, and waits until the others know, and lead what it led. It goes on, and starts
// again after a kill, with what it had set aside.
func (c *Cluster) FillDisk(n *Node, spare int64) {
	c.tb.Helper()
	takeRoom(c.tb, n.Dir, spare)
	c.leadsNothing(n, "The disk of node "+n.Name+" is full")
	n.Kill()
	n.Start()
	n.WaitReady()
	c.leadsNothing(n, "The disk of node "+n.Name+" is full")
}

// useUp takes a node's room, and what it had set aside, until it has ended. It fails the test unless the node says
// once that there is no room.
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

// leadsNothing waits until the status names a fault of a node, and the node leads nothing.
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

// straceWorks says why processes cannot be traced here.
func straceWorks() error {
	out, err := exec.Command("strace", "-qq", "-o", "/dev/null", "-e", "trace=fsync", "true").CombinedOutput()
	if err != nil {
		return fmt.Errorf("%w: %s", err, strings.TrimSpace(string(out)))
	}
	return nil
}

// fatalLines are the lines in which a process says why it ends.
func fatalLines(n *Node) (lines []string) {
	for _, line := range strings.Split(n.Log(), "\n") {
		if strings.Contains(line, "input/output error") || strings.Contains(line, "no space left") ||
			(strings.Contains(line, "the disk has not responded") && !strings.Contains(line, `msg="disk stalled`)) {
			lines = append(lines, line)
		}
	}
	return lines
}
