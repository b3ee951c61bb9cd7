//go:build linux && amd64

package soak

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"ticketing/internal/freeport"
	"ticketing/test/soak/clock"
	"ticketing/test/testutil/poll"
	"ticketing/test/testutil/ramdir"
)

const (
	operatorEmail = "operator@example.org"
	password      = "correct-horse-battery"
)

// A site is one or more server processes that share a simulated clock.
type site struct {
	t        *testing.T
	dir      string
	binary   string
	clock    *clock.Clock
	began    time.Time
	nodes    []*node
	mail     *mailServer
	inbox    map[string][]string // the texts of all emails, by recipient
	operator *person
	serial   int
}

type node struct {
	data    string
	log     string
	url     string
	admin   string // the URL of pprof
	args    []string
	process *exec.Cmd

	peakMemory int // see [site.sampleMemory]
}

func startSite(t *testing.T, nodes int) *site {
	s := &site{
		t:     t,
		dir:   ramdir.New(t),
		began: time.Now(),
		mail:  startMailServer(t),
		inbox: map[string][]string{},
	}

	var err error
	s.clock, err = clock.Open(filepath.Join(s.dir, "clock"))
	s.must(err)
	s.binary = s.build(nodes)
	t.Cleanup(s.end)

	for range nodes {
		s.start(s.addNode(nodes))
	}

	s.operator = s.visitor()
	s.operator.email = operatorEmail
	s.operator.signIn()
	if nodes > 1 {
		s.run("cluster", "status", "--wait", "--url", s.nodes[0].url, "--email", operatorEmail)
	}
	return s
}

// addNode configures the next node of a site that will have the given number.
func (s *site) addNode(nodes int) *node {
	name := fmt.Sprint("n", len(s.nodes)+1)
	address := s.freeAddress()
	admin := s.freeAddress()
	n := &node{
		data:  filepath.Join(s.dir, name),
		log:   filepath.Join(s.dir, name+".log"),
		url:   "http://" + address,
		admin: "http://" + admin,
	}
	s.nodes = append(s.nodes, n)

	n.args = []string{"--dev", "--data", n.data, "--http", address}
	if nodes > 1 {
		keys := filepath.Join(s.dir, "keys")
		config := filepath.Join(keys, name+".yaml")
		create := []string{"cluster", "add", name, "--out", config}
		if len(s.nodes) == 1 {
			create = []string{"cluster", "init", "--node", name}
		}
		create = append(create, "--dir", keys, "--advertise", s.freeAddress())
		s.run(append(create, n.args...)...)
		n.args = []string{"--config", config}
	}

	n.args = append(n.args,
		"--admin", admin,
		"--memory", "240",
		"--limits", "1",
		"--backup.to", s.backups(),
		"--smtp.from", "forum@example.org",
		"--public.url", s.nodes[0].url,
		"--proxies", "127.0.0.1",
		"--models.allow", "127.0.0.1",
		"--oidc.allow", "127.0.0.1",
		"--webhooks.allow", "127.0.0.1",
	)
	return n
}

func (s *site) backups() string { return filepath.Join(s.dir, "backups") }

// command does not pass on the test's environment, whose GOGC would change the server's memory use.
func (s *site) command(args ...string) *exec.Cmd {
	cmd := exec.Command(s.binary, args...)
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	cmd.Env = []string{
		"HOME=" + s.dir,
		"GOMAXPROCS=2",
		"ACTIVE_MUTANT=" + os.Getenv("ACTIVE_MUTANT"), // see test/mutation
		clock.Env + "=" + filepath.Join(s.dir, "clock"),
		"TICKETING_OPERATOR_EMAIL=" + operatorEmail,
		"TICKETING_OPERATOR_PASSWORD=" + password,
		"TICKETING_PASSWORD=" + password,
	}
	return cmd
}

func (s *site) run(args ...string) {
	s.t.Helper()
	if out, err := s.command(args...).CombinedOutput(); err != nil {
		s.t.Fatalf("%v: %v: %s", args, err, out)
	}
}

func (s *site) start(n *node) {
	log, err := os.OpenFile(n.log, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	s.must(err)
	defer log.Close()

	n.process = s.command(append([]string{"serve"}, n.args...)...)
	n.process.Env = append(n.process.Env, "TICKETING_SMTP_URL=smtp://"+s.mail.Addr)
	n.process.Stderr = log
	s.must(n.process.Start())
	poll.Until(s.t, "the node is ready", func() bool { return !s.busy(n) && n.ready() })
}

// end kills the nodes. After a failure, it prints the ends of their logs.
func (s *site) end() {
	for _, n := range s.nodes {
		if n.process == nil || n.process.Process == nil {
			continue
		}
		_ = n.process.Process.Kill()
		_ = n.process.Wait()

		if s.t.Failed() {
			log, _ := os.ReadFile(n.log)
			lines := strings.Split(string(log), "\n")
			lines = slices.DeleteFunc(lines, func(line string) bool { return strings.Contains(line, "msg=security") })
			s.t.Logf("%s ends with:\n%s", filepath.Base(n.log), strings.Join(lines[max(0, len(lines)-20):], "\n"))
		}
	}
}

func (s *site) freeAddress() string {
	address, err := freeport.Address()
	s.must(err)
	return address
}

// next returns a number that it has not returned before.
func (s *site) next() int {
	s.serial++
	return s.serial
}

func (s *site) must(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatalf("day %d: %v", s.day(), err)
	}
}
