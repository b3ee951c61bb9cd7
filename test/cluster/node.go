package cluster

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"
)

// Node is a node of a cluster: its directory, its addresses, and its process if one runs.
type Node struct {
	Name string
	Dir  string // its data directory
	URL  string // of its HTTP API
	Peer string // the address that peers dial, normally that of the node's proxy
	// Program is the binary for the node's next start. Empty means the binary under test.
	Program string

	tb     testing.TB
	direct string // cluster listen address, behind the proxy
	config string // path of the config file
	space  string // network namespace, if any

	mu      sync.Mutex
	process *process // held: mu; the current or most recent process
	stopped bool     // held: mu; suspended with SIGSTOP
	history []string // held: mu; logs of earlier processes
}

// process is one run of a node.
type process struct {
	cmd  *exec.Cmd
	log  *lines
	done chan struct{} // closed when the process has exited
	err  error         // result of Wait; valid once done is closed
}

// lines is a log buffer that is safe for concurrent use.
type lines struct {
	mu   sync.Mutex
	text bytes.Buffer
}

func (l *lines) add(s string)   { l.mu.Lock(); l.text.WriteString(s + "\n"); l.mu.Unlock() }
func (l *lines) String() string { l.mu.Lock(); defer l.mu.Unlock(); return l.text.String() }

// current returns the current or most recent process, or nil if the node was never started.
func (n *Node) current() *process {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.process
}

// Pid returns the process ID, or 0 if the node is not running.
func (n *Node) Pid() int {
	if p := n.current(); p != nil && !p.ended() {
		return p.cmd.Process.Pid
	}
	return 0
}

func (p *process) ended() bool {
	select {
	case <-p.done:
		return true
	default:
		return false
	}
}

// Running reports whether the node has a process, even a suspended one.
func (n *Node) Running() bool { return n.Pid() != 0 }

// Log returns the standard error output of the current or most recent process.
func (n *Node) Log() string {
	if p := n.current(); p != nil {
		return p.log.String()
	}
	return ""
}

// Start starts the node's process without waiting for it to become ready.
func (n *Node) Start() {
	n.tb.Helper()
	if n.Running() {
		n.tb.Fatalf("%s runs already", n.Name)
	}
	p := &process{log: &lines{}, done: make(chan struct{})}
	args := []string{cmp.Or(n.Program, Binary(n.tb)), "serve", "--config", n.config}
	if n.space != "" {
		args = append([]string{"ip", "netns", "exec", n.space}, args...) // ip execs the binary, so the PID is the same
	}
	p.cmd = exec.Command(args[0], args[1:]...)
	p.cmd.Env = append(os.Environ(), "TICKETING_OPERATOR_EMAIL="+operatorEmail,
		"TICKETING_OPERATOR_PASSWORD="+operatorPassword)
	p.cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	stderr, err := p.cmd.StderrPipe()
	if err != nil {
		n.tb.Fatal(err)
	}
	started := make(chan error, 1)
	go p.run(stderr, started)
	if err := <-started; err != nil {
		n.tb.Fatal(err)
	}
	n.mu.Lock()
	if n.process != nil {
		n.history = append(n.history, n.process.log.String())
	}
	n.process = p
	n.stopped = false
	n.mu.Unlock()
}

// run starts the process and collects its log until it exits.
func (p *process) run(stderr io.Reader, started chan<- error) {
	runtime.LockOSThread() // Pdeathsig fires when the parent thread exits
	if err := p.cmd.Start(); err != nil {
		started <- err
		close(p.done)
		return
	}
	started <- nil
	sc := bufio.NewScanner(stderr)
	sc.Buffer(nil, 1<<20)
	for sc.Scan() {
		p.log.add(time.Now().Format("05.000 ") + sc.Text())
	}
	p.err = p.cmd.Wait()
	close(p.done)
}

// signal sends a signal to the running process.
func (n *Node) signal(s syscall.Signal) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.process == nil || n.process.ended() {
		return
	}
	_ = n.process.cmd.Process.Signal(s)
	switch s {
	case syscall.SIGSTOP:
		n.stopped = true
	case syscall.SIGCONT:
		n.stopped = false
	}
}

// Kill sends SIGKILL and waits for the process to exit.
func (n *Node) Kill() {
	n.signal(syscall.SIGKILL)
	if p := n.current(); p != nil {
		<-p.done
	}
}

// Suspend freezes the process until Resume is called. It waits until the signal has reached every thread, because one
// that still runs would accept the next request.
func (n *Node) Suspend() {
	n.signal(syscall.SIGSTOP)
	for sent := time.Now(); n.hasActiveThread() && time.Since(sent) < time.Second; {
		pause()
	}
}

// hasActiveThread reports whether a thread of the process runs, or can wake up and run. It is false without /proc.
func (n *Node) hasActiveThread() bool {
	files, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/stat", n.Pid()))
	for _, file := range files {
		stat, _ := os.ReadFile(file)
		if bytes.Contains(stat, []byte(") R ")) || bytes.Contains(stat, []byte(") S ")) {
			return true
		}
	}
	return false
}

// Resume continues a suspended process.
func (n *Node) Resume() { n.signal(syscall.SIGCONT) }

// Suspended reports whether Suspend has frozen the process.
func (n *Node) Suspended() bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.stopped
}

// Stop shuts the node down gracefully, and fails the test unless it exits cleanly.
func (n *Node) Stop() {
	n.tb.Helper()
	n.Interrupt()
	n.Stopped()
}

// Stopped waits for the process to exit after Interrupt, and fails the test unless it exits cleanly.
func (n *Node) Stopped() {
	n.tb.Helper()
	n.Ended(40 * time.Second)
	if p := n.current(); p.err != nil {
		n.tb.Errorf("%s did not stop well: %v\n%s", n.Name, p.err, tail(p.log.String(), 40))
	}
}

// Interrupt starts a graceful shutdown without waiting for it.
func (n *Node) Interrupt() { n.signal(syscall.SIGINT) }

// Ended waits for the process to exit, and returns its exit code.
func (n *Node) Ended(within time.Duration) int {
	n.tb.Helper()
	p := n.current()
	select {
	case <-p.done:
	case <-time.After(within):
		n.tb.Fatalf("%s does not end\n%s", n.Name, tail(p.log.String(), 60))
	}
	return p.cmd.ProcessState.ExitCode()
}

// Erase deletes the node's data to simulate a lost disk. The node must be stopped.
func (n *Node) Erase() {
	n.tb.Helper()
	if n.Running() {
		n.tb.Fatalf("%s runs", n.Name)
	}
	entries, err := os.ReadDir(n.Dir)
	if err != nil {
		n.tb.Fatal(err)
	}
	for _, e := range entries {
		if err := os.RemoveAll(filepath.Join(n.Dir, e.Name())); err != nil {
			n.tb.Fatal(err)
		}
	}
}

// probes is the client for readiness checks. Its timeout is short, because callers poll.
var probes = &http.Client{
	Timeout:   2 * time.Second,
	Transport: &http.Transport{DialContext: dial, DisableKeepAlives: true},
}

// Ready reports whether the node's readiness check succeeds.
func (n *Node) Ready() bool {
	req, err := http.NewRequestWithContext(context.Background(), http.MethodGet, n.URL+"/readyz", nil)
	if err != nil {
		return false
	}
	resp, err := probes.Do(req)
	if err != nil {
		return false
	}
	resp.Body.Close()
	return resp.StatusCode == http.StatusOK
}

// readyWithin is the startup timeout. It allows for a slow machine.
const readyWithin = 2 * time.Minute

// WaitReady waits until the node can serve.
func (n *Node) WaitReady() {
	n.tb.Helper()
	p := n.current()
	for end := time.Now().Add(readyWithin); !n.Ready(); pause() {
		if p.ended() {
			n.tb.Fatalf("%s ended before it was ready: %v\n%s", n.Name, p.err, tail(p.log.String(), 60))
		}
		if time.Now().After(end) {
			before := p.log.String()
			n.signal(syscall.SIGQUIT) // dumps the goroutines to the log
			<-p.done
			n.tb.Fatalf("%s is never ready\n%s", n.Name, tail(before, 60))
		}
	}
}

// pause sleeps for one polling interval.
func pause() { time.Sleep(20 * time.Millisecond) }

// tail returns the last lines of a text.
func tail(text string, count int) string {
	all := strings.Split(strings.TrimSpace(text), "\n")
	if skip := len(all) - count; skip > 0 {
		all = append([]string{fmt.Sprintf("(%d lines)", skip)}, all[skip:]...)
	}
	return strings.Join(all, "\n")
}
