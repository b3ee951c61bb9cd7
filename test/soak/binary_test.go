//go:build linux && amd64

package soak

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"ticketing/test/cluster"
	"ticketing/test/testutil/checkout"
)

// withClock is the only difference between a single node's binary and a release.
const withClock = `package main

import "ticketing/test/soak/clock"

func init() {
	if err := clock.Install(); err != nil {
		panic(err)
	}
}
`

const raftModule = "github.com/hashicorp/raft"

// realNow reads the monotonic clock with a system call, which the simulated clock does not intercept.
const realNow = `package raft

import (
	"syscall"
	"time"
	"unsafe"
)

func realNow() time.Time {
	const monotonic = 1
	var now syscall.Timespec
	syscall.RawSyscall(syscall.SYS_CLOCK_GETTIME, monotonic, uintptr(unsafe.Pointer(&now)), 0)
	return time.Unix(now.Unix())
}
`

// build returns the binary for a site with the given number of nodes.
func (s *site) build(nodes int) string {
	if nodes == 1 {
		return cluster.Altered(s.t, withClock)
	}
	return cluster.Altered(s.t, withClock, "-modfile", s.modfileWithRealTimeRaft())
}

// modfileWithRealTimeRaft returns a go.mod that selects a copy of the Raft library, in which a peer's silence is
// measured in real time. Otherwise, every step of the clock would replace all leaders. That would hide what a leader
// accumulates, and no leader would last long enough to trim its events.
func (s *site) modfileWithRealTimeRaft() string {
	dir := s.t.TempDir()
	library := filepath.Join(dir, "raft")
	original, err := exec.Command("go", "list", "-m", "-f", "{{.Dir}}", raftModule).Output()
	s.must(err)
	s.must(os.CopyFS(library, os.DirFS(strings.TrimSpace(string(original)))))

	s.writeFile(filepath.Join(library, "real_now.go"), realNow)
	inRealTime := strings.NewReplacer("time.Now()", "realNow()", "time.Since(", "realNow().Sub(")
	for _, name := range []string{"raft.go", "replication.go"} {
		path := filepath.Join(library, name)
		s.writeFile(path, inRealTime.Replace(s.readFile(path)))
	}

	modfile := filepath.Join(dir, "go.mod")
	s.writeFile(modfile, s.readFile(checkout.Path("go.mod"))+"replace "+raftModule+" => "+library+"\n")
	s.writeFile(filepath.Join(dir, "go.sum"), s.readFile(checkout.Path("go.sum")))
	return modfile
}

func (s *site) readFile(path string) string {
	content, err := os.ReadFile(path)
	s.must(err)
	return string(content)
}

func (s *site) writeFile(path, content string) { s.must(os.WriteFile(path, []byte(content), 0o600)) }
