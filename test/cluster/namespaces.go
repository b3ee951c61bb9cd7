package cluster

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

// namespaces simulates separate machines: each node gets a network namespace with its own address on a shared bridge.
// To cut a link, it installs a wrong MAC address, so that packets are dropped silently. It requires root, and removes
// its devices when the test ends.
type namespaces struct {
	tb     testing.TB
	prefix string // prefix of all device and namespace names
	net    int    // 10.77.net.0/24

	mu    sync.Mutex
	hosts map[string]int      // held: mu; node → the last byte of its address
	bad   map[link]struct{}   // held: mu; links that drop all packets
	slow  map[string]struct{} // held: mu; nodes whose packets are delayed

	filtered map[string]struct{} // held: mu; nodes with firewall rules
}

// bridges numbers the networks of this process, so that tests can run in parallel.
var bridges atomic.Int64

// nowhere is an unassigned MAC address.
const nowhere = "02:00:00:00:00:fe"

func newNamespaces(tb testing.TB) *namespaces {
	tb.Helper()
	if os.Getuid() != 0 {
		tb.Fatal("this test needs root, to create network namespaces")
	}

	s := &namespaces{
		tb:     tb,
		prefix: fmt.Sprintf("tk%d-%d", os.Getpid()%100_000, bridges.Add(1)),
		net:    os.Getpid() % 250,
		hosts:  map[string]int{},
		bad:    map[link]struct{}{},
		slow:   map[string]struct{}{},

		filtered: map[string]struct{}{},
	}
	s.must("link", "add", s.prefix, "type", "bridge")
	tb.Cleanup(s.remove)
	s.must("link", "set", s.prefix, "up")
	return s
}

func ip(args ...string) error {
	out, err := exec.Command("ip", args...).CombinedOutput()
	if err != nil {
		return fmt.Errorf("ip %s: %w: %s", strings.Join(args, " "), err, strings.TrimSpace(string(out)))
	}
	return nil
}

func (s *namespaces) must(args ...string) {
	s.tb.Helper()
	if err := ip(args...); err != nil {
		s.tb.Fatal(err)
	}
}

// add creates a node's namespace, and returns its name and the node's IP address.
func (s *namespaces) add(node string) (space, address string) {
	s.tb.Helper()
	s.mu.Lock()
	host := len(s.hosts) + 1
	s.hosts[node] = host
	s.mu.Unlock()
	space, outer := s.prefix+node, fmt.Sprintf("%s.%d", s.prefix, host)
	address = s.address(node)
	s.must("netns", "add", space)
	s.must("link", "add", outer, "type", "veth", "peer", "name", "eth0", "netns", space)
	s.must("link", "set", outer, "master", s.prefix, "up")
	s.must("-n", space, "link", "set", "lo", "up")
	s.must("-n", space, "link", "set", "eth0", "up")
	s.must("-n", space, "address", "add", address+"/24", "dev", "eth0")
	return space, address
}

func (s *namespaces) address(node string) string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return fmt.Sprintf("10.77.%d.%d", s.net, s.hosts[node])
}

// set configures packet loss and delay from one node to another.
func (s *namespaces) set(from, to string, w way) {
	l := link{from, to}
	s.mu.Lock()
	_, was := s.bad[l]
	_, slow := s.slow[from]
	lose := w.mode != Pass
	delete(s.bad, l)
	if lose {
		s.bad[l] = struct{}{}
	}
	if w.delay > 0 {
		s.slow[from] = struct{}{}
	}
	s.mu.Unlock()
	switch {
	case lose:
		s.must("-n", s.prefix+from, "neighbour", "replace", s.address(to), "lladdr", nowhere, "dev", "eth0",
			"nud", "permanent")
	case was:
		s.must("-n", s.prefix+from, "neighbour", "del", s.address(to), "dev", "eth0")
	}
	if w.delay > 0 && !slow { // delays all of the node's packets; has no effect if the kernel lacks netem
		_ = exec.Command("tc", "-n", s.prefix+from, "qdisc", "add", "dev", "eth0", "root", "netem", "delay",
			w.delay.String()).Run()
	}
}

// drop adds a firewall rule to a node's namespace. hook is "input" or "output", and match is an nftables expression.
func (s *namespaces) drop(node, hook, match string) {
	s.tb.Helper()
	rules := fmt.Sprintf(`add table inet faults
		add chain inet faults %[1]s { type filter hook %[1]s priority 0; }
		add rule inet faults %[1]s ip daddr != 127.0.0.0/8 %[2]s drop`, hook, match)
	s.must("netns", "exec", s.prefix+node, "nft", rules)

	s.mu.Lock()
	defer s.mu.Unlock()
	s.filtered[node] = struct{}{}
}

// heal removes all packet loss, delay and firewall rules.
func (s *namespaces) heal() {
	s.mu.Lock()
	for node := range s.filtered {
		if err := ip("netns", "exec", s.prefix+node, "nft", "delete table inet faults"); err != nil {
			s.tb.Error(err)
		}
	}
	clear(s.filtered)

	var links []link
	for l := range s.bad {
		links = append(links, l)
	}
	for node := range s.slow {
		_ = exec.Command("tc", "-n", s.prefix+node, "qdisc", "del", "dev", "eth0", "root").Run()
	}
	clear(s.slow)
	s.mu.Unlock()
	for _, l := range links {
		s.set(l.from, l.to, way{})
	}
}

func (s *namespaces) remove() {
	for node := range s.hosts {
		_ = ip("netns", "del", s.prefix+node)
	}
	_ = ip("link", "del", s.prefix)
}

// Clients run outside the namespaces. They reach a node through a Unix socket, which a relay process in the node's
// namespace forwards to the HTTP port.

// detours maps a node's host:port to the path of its relay's socket.
var detours sync.Map

// dial connects to an address, through its relay if it has one.
func dial(ctx context.Context, network, address string) (net.Conn, error) {
	var d net.Dialer
	if path, ok := detours.Load(address); ok {
		return d.DialContext(ctx, "unix", path.(string))
	}
	return d.DialContext(ctx, network, address)
}

// detourEnv is the environment variable that makes the test binary run as a relay. Its value is "socket,target".
const detourEnv = "CLUSTERTEST_DETOUR"

// detour starts the relay process for a node.
func (s *namespaces) detour(space, address string) {
	s.tb.Helper()
	path := filepath.Join(s.tb.TempDir(), "http")
	self, err := os.Executable()
	if err != nil {
		s.tb.Fatal(err)
	}
	cmd := exec.Command("ip", "netns", "exec", space, self)
	cmd.Env = append(os.Environ(), detourEnv+"="+path+","+address)
	quit, err := cmd.StdinPipe() // the relay exits when this pipe is closed
	if err != nil {
		s.tb.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		s.tb.Fatal(err)
	}
	s.tb.Cleanup(func() { _ = quit.Close(); _ = cmd.Wait(); detours.Delete(address) })
	for end := time.Now().Add(10 * time.Second); ; pause() {
		if _, err := os.Stat(path); err == nil {
			break
		} else if time.Now().After(end) {
			s.tb.Fatal(err)
		}
	}
	detours.Store(address, path)
}

// handOn runs the relay until its standard input is closed.
func handOn(spec string) error {
	path, target, _ := strings.Cut(spec, ",")
	ln, err := net.Listen("unix", path)
	if err != nil {
		return err
	}
	go func() {
		_, _ = io.Copy(io.Discard, os.Stdin)
		_ = ln.Close()
	}()
	for {
		in, err := ln.Accept()
		if errors.Is(err, net.ErrClosed) {
			return nil
		}
		if err != nil {
			return err
		}
		go func() {
			defer in.Close()
			out, err := net.Dial("tcp", target)
			if err != nil {
				return
			}
			defer out.Close()
			go func() { _, _ = io.Copy(out, in); _ = out.(*net.TCPConn).CloseWrite() }()
			_, _ = io.Copy(in, out)
		}()
	}
}
