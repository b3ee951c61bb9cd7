package bench

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"sync"
	"syscall"
	"time"
)

// startTimeout bounds how long a server may take to listen.
const startTimeout = 60 * time.Second

// process is a server that the benchmark runs itself.
type process struct {
	name      string // node ID
	binary    string
	args      []string
	env       []string
	url       string
	adminURL  string
	peer      string // cluster listen address
	cmd       *exec.Cmd
	done      chan error
	mu        sync.Mutex
	lastLines []string // the tail of the server's log
}

// start runs the server and returns how long it took to listen.
func (p *process) start(ctx context.Context) (time.Duration, error) {
	cmd := exec.Command(p.binary, p.args...)
	cmd.Env = p.env
	stderr, err := cmd.StderrPipe()
	if err != nil {
		return 0, err
	}
	begin := time.Now()
	if err := cmd.Start(); err != nil {
		return 0, err
	}
	p.cmd = cmd
	p.done = make(chan error, 1)
	listening := make(chan time.Duration, 1)
	go func() {
		p.follow(stderr, begin, listening)
		p.done <- cmd.Wait()
	}()
	late := time.NewTimer(startTimeout)
	defer late.Stop()
	select {
	case took := <-listening:
		return took, nil
	case <-p.done:
		p.cmd = nil
		return 0, fmt.Errorf("the server exited: %s", cmp.Or(p.log(), p.binary+" printed nothing"))
	case <-late.C:
		return 0, fmt.Errorf("the server did not start listening within %v: %s", startTimeout, p.log())
	case <-ctx.Done():
		return 0, ctx.Err()
	}
}

// follow reads the server's log until EOF and keeps its tail. It sends the startup time to listening.
func (p *process) follow(log io.Reader, begin time.Time, listening chan<- time.Duration) {
	sc := bufio.NewScanner(log)
	for sc.Scan() {
		if strings.HasPrefix(sc.Text(), "listening on ") {
			listening <- time.Since(begin)
			continue
		}
		p.mu.Lock()
		p.lastLines = append(p.lastLines[max(0, len(p.lastLines)-4):], sc.Text())
		p.mu.Unlock()
	}
}

func (p *process) log() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return strings.Join(p.lastLines, "; ")
}

// stop signals the server and waits for it to exit. It kills the server after startTimeout.
func (p *process) stop(sig os.Signal) error {
	if p.cmd == nil {
		return nil
	}
	// Ctrl-C in a terminal also reaches the server, so it may have exited already.
	if err := p.cmd.Process.Signal(sig); err != nil && !errors.Is(err, os.ErrProcessDone) {
		return err
	}
	late := time.NewTimer(startTimeout)
	defer late.Stop()
	select {
	case err := <-p.done:
		p.cmd = nil
		var exit *exec.ExitError
		if sig == syscall.SIGKILL && errors.As(err, &exit) {
			return nil
		}
		return err
	case <-late.C:
		_ = p.cmd.Process.Kill()
		<-p.done
		p.cmd = nil
		return fmt.Errorf("the server did not stop within %v: %s", startTimeout, p.log())
	}
}
