package contract

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/config"
	"ticketing/node"
	"ticketing/test/testutil/tool"
)

// refuse starts the server with arguments that it must refuse: exit 1, one clear line.
func refuse(t *testing.T, want string, args ...string) {
	t.Helper()
	path, err := binary()
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command(path, args...)
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	timer := time.AfterFunc(30*time.Second, func() { _ = cmd.Process.Kill() })
	defer timer.Stop()
	err = cmd.Wait()
	out := strings.TrimSpace(stderr.String())
	if code := cmd.ProcessState.ExitCode(); err == nil || code != 1 || strings.Contains(out, "\n") || !strings.Contains(out, want) {
		t.Errorf("%s: exit code %d, want one line with %q, got:\n%s", strings.Join(args, " "), code, want, out)
	}
}

// What keeps a server from starting is said in one clear line, and leaves the data as it is.
func TestRefusesToStart(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	s := serve(t, dir)
	user, post := thread(t, s, "ada")
	refuse(t, "in use", "serve", "--dev", "--data", dir, "--http", "127.0.0.1:0")
	_, port, _ := net.SplitHostPort(strings.TrimPrefix(s.url, "http://"))
	refuse(t, port, "serve", "--dev", "--data", t.TempDir(), "--http", "127.0.0.1:"+port)
	s.stop()

	bad := filepath.Join(t.TempDir(), "bad.yaml")
	if err := os.WriteFile(bad, []byte("shards: [1\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	refuse(t, "bad.yaml", "serve", "--config", bad)
	refuse(t, "power of two", "serve", "--dev", "--shards", "3")
	refuse(t, "shards", "serve", "--dev", "--data", dir, "--shards", "2", "--http", "127.0.0.1:0")
	refuse(t, "--dev", "serve", "--data", t.TempDir(), "--hosts", "example.org", "--http", "127.0.0.1:0")
	lose(t, dir)

	s = serve(t, dir)
	user.url = s.url
	if r := user.must(t, 200, "GET", "/api/posts/"+post, nil); r.str("title") != "A thread" {
		t.Errorf("after the refusals: %s", r.raw)
	}
}

// lose takes a state database away: a group without its state must not begin again as if it were new.
func lose(t *testing.T, dir string) {
	t.Helper()
	away := filepath.Join(t.TempDir(), "log")
	if err := os.Rename(filepath.Join(dir, "log"), away); err != nil {
		t.Fatal(err)
	}
	refuse(t, "", "serve", "--dev", "--data", dir, "--http", "127.0.0.1:0")
	_ = os.RemoveAll(filepath.Join(dir, "log"))
	if err := os.Rename(away, filepath.Join(dir, "log")); err != nil {
		t.Fatal(err)
	}
}

// Invariant 1, seen from outside: with a single client every acknowledgement has an fsync before it.
func TestFsyncBeforeAck(t *testing.T) {
	tool.Need(t, "strace")
	dir, trace := t.TempDir(), filepath.Join(t.TempDir(), "trace")
	s := serve(t, dir, "strace", "-f", "-o", trace, "-s", "64", "-e", "trace=fsync,fdatasync,sync_file_range,write")
	user, post := thread(t, s, "ada")
	const writes = 20
	for i := range writes {
		user.must(t, 201, "POST", "/api/posts/"+post+"/comments", map[string]string{"text": fmt.Sprintf("Remark %d.", i)})
	}
	s.kill()
	text, err := os.ReadFile(trace)
	if err != nil {
		t.Fatal(err)
	}
	synced := regexp.MustCompile(`(fsync|fdatasync)(\(\d+\)| resumed).*= 0`)
	acks, since := 0, 0
	for _, line := range strings.Split(string(text), "\n") {
		switch {
		case synced.MatchString(line):
			since++
		case strings.Contains(line, "HTTP/1.1 201"):
			if since == 0 {
				t.Errorf("an acknowledgement without an fsync before it: %s", line)
			}
			acks, since = acks+1, 0
		}
	}
	if acks < writes {
		t.Errorf("%d acknowledgements were seen, want %d", acks, writes)
	}
}

// Invariant 14: a node without data, that was not told to create a cluster, does not begin one by itself.
func TestNoClusterByItself(t *testing.T) {
	t.Parallel()
	cfg := config.Default()
	cfg.Data, cfg.Hosts = "/data", []string{"example.org"}
	fs := vfs.NewMem()
	_, err := node.Open(t.Context(), cfg, node.Options{FS: fs, Log: slog.New(slog.DiscardHandler), Fatal: func(err error) { t.Error(err) }})
	if err == nil || !strings.Contains(err.Error(), "no cluster") {
		t.Errorf("opening nothing: %v", err)
	}
}

// While the disk is full reading goes on, and whoever writes hears why not. A server that was killed starts again
// by its reserve. With room again it goes on by itself, and everything acknowledged is there.
func TestFullDisk(t *testing.T) {
	dir := t.TempDir()
	if err := syscall.Mount("tmpfs", dir, "tmpfs", 0, "size=200m"); err != nil {
		if os.Getenv("CI") == "true" {
			t.Fatal(err)
		}
		t.Skipf("a small file system cannot be mounted here: %v", err)
	}
	defer func() { _ = syscall.Unmount(dir, syscall.MNT_DETACH) }()
	s := serve(t, dir)
	user, post := thread(t, s, "ada")
	w := &writers{acked: map[string]string{}, pending: map[string]bool{}}
	ballast := filepath.Join(dir, "ballast")
	if err := os.WriteFile(ballast, make([]byte, 1<<20), 0o600); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), 60*time.Second)
	defer cancel()
	var wg sync.WaitGroup
	for i := range 16 {
		wg.Go(func() {
			for n := 0; ctx.Err() == nil; n++ {
				if !w.write(ctx, user, post, fmt.Sprintf("full-%02d-%05d", i, n)) {
					return
				}
			}
		})
	}
	go func() { // the rest of the disk, at once
		f, err := os.OpenFile(ballast, os.O_WRONLY|os.O_APPEND, 0)
		for block := make([]byte, 1<<20); err == nil; {
			_, err = f.Write(block)
		}
		f.Close()
	}()
	wg.Wait()
	comments := "/api/posts/" + post + "/comments"
	refused := func() {
		t.Helper()
		r := user.must(t, 503, "POST", comments, map[string]string{"text": "There is no room for this."})
		if r.str("code") != "disk_full" || r.header.Get("Retry-After") == "" {
			t.Errorf("a write to a full disk: %v %s", r.header, r.raw)
		}
		for _, id := range w.acked {
			user.must(t, 200, "GET", comments+"/"+id, nil)
		}
	}
	refused()
	s.kill()
	s = serve(t, dir)
	user.url = s.url
	if !strings.Contains(s.log.String(), "disk is full; free up") {
		t.Errorf("it does not say that the disk is full:\n%s", s.log)
	}
	refused()
	if err := os.Remove(ballast); err != nil {
		t.Fatal(err)
	}
	wait(t, "it takes writes again", func() bool {
		r, err := user.do(t.Context(), "POST", comments, map[string]string{"text": "There is room again."})
		return err == nil && r.status == 201
	})
	t.Logf("%d comments were acknowledged before the disk was full", len(w.acked))
}

// Hosts give out small shares: with 2 GiB of address space and 256 files the server starts, and rules judge.
func TestSmallShares(t *testing.T) {
	t.Parallel()
	s := serve(t, t.TempDir(), "prlimit", "--as=2147483648", "--nofile=256")
	ada, post := thread(t, s, "ada")
	comments := "/api/posts/" + post + "/comments"
	spam := ada.must(t, 201, "POST", comments, map[string]string{"text": "SUBSCRIBE to http://spam.example !!!"})
	until(t, ada, comments+"/"+spam.str("id"), "held")
	if strings.Contains(s.log.String(), "level=ERROR") {
		t.Errorf("%s", s.log)
	}
}

// When memory runs out the system ends what compiles rules, and not the server.
func TestOutOfMemoryEndsTheCompiler(t *testing.T) {
	t.Parallel()
	path, err := binary()
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(t.Context(), path, "compile", t.TempDir())
	stdin, err := cmd.StdinPipe() // it waits for a module
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	wait(t, "it offers itself", func() bool {
		score, err := os.ReadFile(fmt.Sprintf("/proc/%d/oom_score_adj", cmd.Process.Pid))
		return err == nil && strings.TrimSpace(string(score)) == "800"
	})
	_ = stdin.Close()
	_ = cmd.Wait() // nothing is no module
}

// A reload, as after a certificate's renewal, does not end a server that is still starting.
func TestHangupDuringTheStart(t *testing.T) {
	t.Parallel()
	path, err := binary()
	if err != nil {
		t.Fatal(err)
	}
	taken, err := net.Listen("tcp", "127.0.0.1:0") // which it waits for, and then gives up
	if err != nil {
		t.Fatal(err)
	}
	defer taken.Close()
	cmd := exec.Command(path, "serve", "--dev", "--data", t.TempDir(), "--http", taken.Addr().String(), "--log", "debug")
	log := &lines{}
	cmd.Stderr = lineWriter{log}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	wait(t, "it waits", func() bool { return strings.Contains(log.String(), "address is in use; retrying") })
	_ = cmd.Process.Signal(syscall.SIGHUP) // on a busy machine it may have given up by now
	if err := cmd.Wait(); cmd.ProcessState.ExitCode() != 1 {
		t.Errorf("%v\n%s", err, log)
	}
}
