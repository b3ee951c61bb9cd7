// Package contract contains end-to-end tests of the built binary: kills, power loss, hot swaps under load, bad input
// and startup errors.
package contract

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"ticketing/internal/freeport"
	"ticketing/test/cluster"
)

const (
	operatorEmail    = "operator@example.org"
	operatorPassword = "correct-horse-battery"
)

// buildDir has the binary, if a test has needed it.
var buildDir string

var binary = sync.OnceValues(func() (string, error) {
	dir, err := os.MkdirTemp("", "ticketing-contract")
	if err != nil {
		return "", err
	}
	buildDir = dir
	path := filepath.Join(dir, "ticketing")
	out, err := exec.Command("go", "build", "-ldflags=-w", "-o", path, "ticketing/cmd/ticketing").CombinedOutput()
	if err != nil {
		return "", fmt.Errorf("%w: %s", err, out)
	}
	return path, nil
})

func TestMain(m *testing.M) {
	code := cluster.Run(m)
	_ = os.RemoveAll(buildDir)
	os.Exit(code)
}

// server is a running binary on a data directory.
type server struct {
	t    *testing.T
	dir  string
	url  string
	cmd  *exec.Cmd
	log  *lines
	done chan error // receives the result of Wait
	// checker is the client for readiness checks.
	checker *http.Client
	// ended is true once the process has exited and done has been read.
	ended bool
}

// lines is a log buffer that is safe for concurrent use.
type lines struct {
	mu   sync.Mutex
	text bytes.Buffer
}

func (l *lines) add(s string)   { l.mu.Lock(); l.text.WriteString(s + "\n"); l.mu.Unlock() }
func (l *lines) String() string { l.mu.Lock(); defer l.mu.Unlock(); return l.text.String() }

// serve starts the binary and waits until it is ready. wrap is an optional command prefix, such as strace.
func serve(t *testing.T, dir string, wrap ...string) *server {
	t.Helper()
	return serveWith(t, dir, operatorEnv(), wrap...)
}

// operatorEnv returns the environment variables that create the first operator.
func operatorEnv() []string {
	return []string{"TICKETING_OPERATOR_EMAIL=" + operatorEmail, "TICKETING_OPERATOR_PASSWORD=" + operatorPassword}
}

// serveWith is like serve, but adds env to the environment instead of operatorEnv.
func serveWith(t *testing.T, dir string, env []string, wrap ...string) *server {
	t.Helper()
	path, err := binary()
	if err != nil {
		t.Fatal(err)
	}

	if len(wrap) == 0 && fitsTemplate(dir, env) { // a wrapper watches or limits the first start too
		copyTemplate(t, path, dir)
	}
	return start(t, dir, http.DefaultClient, env, append(wrap, serveCommand(t, path, dir)...)...)
}

func serveCommand(t *testing.T, program, dir string) []string {
	return []string{program, "serve", "--dev", "--data", dir, "--http", "127.0.0.1:" + freePort(t)}
}

// start runs a serve command line with additional environment variables, and uses client to wait until the server is
// ready.
func start(t *testing.T, dir string, client *http.Client, env []string, args ...string) *server {
	t.Helper()
	s := &server{t: t, dir: dir, log: &lines{}, done: make(chan error, 1), checker: client}
	s.cmd = exec.Command(args[0], args[1:]...)
	s.cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} // so that kill also reaches a wrapper's children
	s.cmd.Env = append(os.Environ(), env...)
	stderr, err := s.cmd.StderrPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := s.cmd.Start(); err != nil {
		t.Fatal(err)
	}
	listening := make(chan string, 1)
	go func() {
		sc := bufio.NewScanner(stderr)
		for sc.Scan() {
			s.log.add(sc.Text())
			if _, url, ok := strings.Cut(sc.Text(), "listening on "); ok {
				select {
				case listening <- strings.TrimSpace(url):
				default:
				}
			}
		}
		s.done <- s.cmd.Wait()
	}()
	t.Cleanup(s.kill)
	select {
	case s.url = <-listening:
	case err := <-s.done:
		s.ended = true
		t.Fatalf("the server ended before it listened: %v\n%s", err, s.log)
	case <-time.After(3 * time.Minute):
		t.Fatalf("the server does not listen\n%s", s.log)
	}
	wait(t, "the server is ready", func() bool {
		resp, err := client.Get(s.url + "/readyz")
		if err != nil {
			return false
		}
		resp.Body.Close()
		return resp.StatusCode == 200
	})
	return s
}

func freePort(t *testing.T) string {
	t.Helper()
	address, err := freeport.Address()
	if err != nil {
		t.Fatal(err)
	}
	_, port, _ := net.SplitHostPort(address)
	return port
}

// kill sends SIGKILL to the process group, and waits for the server to exit.
func (s *server) kill() {
	if !s.ended {
		_ = syscall.Kill(-s.cmd.Process.Pid, syscall.SIGKILL)
		<-s.done
		s.ended = true
	}
}

// stop shuts the server down gracefully, and fails the test unless it exits cleanly.
func (s *server) stop() {
	s.t.Helper()
	if err := s.cmd.Process.Signal(os.Interrupt); err != nil {
		s.t.Fatal(err)
	}
	select {
	case err := <-s.done:
		if err != nil {
			s.t.Errorf("the server did not stop well: %v\n%s", err, s.log)
		}
	case <-time.After(time.Minute):
		s.t.Errorf("the server does not stop\n%s", s.log)
		_ = s.cmd.Process.Kill()
		<-s.done
	}
	s.ended = true
}

// wait polls cond until it is true, and fails the test after three minutes.
func wait(t *testing.T, what string, cond func() bool) {
	t.Helper()
	tick := time.NewTicker(10 * time.Millisecond)
	defer tick.Stop()
	for end := time.Now().Add(3 * time.Minute); !cond(); <-tick.C {
		if time.Now().After(end) {
			t.Fatalf("never: %s", what)
		}
	}
}

// client sends API requests to a server as one user.
type client struct {
	url   string
	token string
	http  *http.Client
}

func (s *server) client() *client {
	return &client{url: s.url, http: &http.Client{Timeout: time.Minute,
		Transport: &http.Transport{MaxIdleConnsPerHost: 64}}}
}

// reply is an HTTP response with its decoded JSON body.
type reply struct {
	status int
	header http.Header
	body   map[string]any
	raw    string
}

func (r reply) str(key string) string { s, _ := r.body[key].(string); return s }

// do sends a request. An error means that the outcome is unknown.
func (c *client) do(ctx context.Context, method, path string, body any, header ...string) (reply, error) {
	var rd io.Reader
	kind := "application/json"
	switch b := body.(type) {
	case nil:
	case []byte:
		rd, kind = bytes.NewReader(b), "application/wasm"
	case string:
		rd = strings.NewReader(b)
	default:
		j, err := json.Marshal(b)
		if err != nil {
			return reply{}, err
		}
		rd = bytes.NewReader(j)
	}
	req, err := http.NewRequestWithContext(ctx, method, c.url+path, rd)
	if err != nil {
		return reply{}, err
	}
	if rd != nil {
		req.Header.Set("Content-Type", kind)
	}
	if c.token != "" {
		req.Header.Set("Authorization", "Bearer "+c.token)
	}
	for i := 0; i+1 < len(header); i += 2 {
		req.Header.Set(header[i], header[i+1])
	}
	resp, err := c.http.Do(req)
	if err != nil {
		return reply{}, err
	}
	defer resp.Body.Close()
	raw, err := io.ReadAll(resp.Body)
	if err != nil {
		return reply{}, err
	}
	r := reply{status: resp.StatusCode, header: resp.Header, raw: string(raw)}
	_ = json.Unmarshal(raw, &r.body)
	return r, nil
}

// must sends a request, and fails the test unless the response has the wanted status.
func (c *client) must(t *testing.T, want int, method, path string, body any, header ...string) reply {
	t.Helper()
	r, err := c.do(t.Context(), method, path, body, header...)
	if err != nil {
		t.Fatalf("%s %s: %v", method, path, err)
	}
	if r.status != want {
		t.Fatalf("%s %s: status %d, want %d: %s", method, path, r.status, want, r.raw)
	}
	return r
}

// signIn returns a client for an existing account.
func (s *server) signIn(email, password string) *client {
	s.t.Helper()
	c := s.client()
	c.token = c.must(s.t, 200, "POST", "/api/token",
		map[string]string{"email": email, "password": password}).str("accessToken")
	return c
}

// signUp creates an account, and returns a signed-in client.
func (s *server) signUp(name string) *client {
	s.t.Helper()
	email := name + "@example.org"
	s.client().must(s.t, 201, "POST", "/api/users/signup",
		map[string]string{"email": email, "name": name, "password": "a long passphrase"})
	return s.signIn(email, "a long passphrase")
}

func (s *server) operator() *client { return s.signIn(operatorEmail, operatorPassword) }
