package compile

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/tetratelabs/wazero"

	"ticketing/domain"
)

const (
	// Timeout is the CPU time limit for compiling one module.
	Timeout = 10 * time.Second
	// Patience is the wall-clock limit. It is longer, so that a module does not fail because the machine is busy.
	Patience = 6 * Timeout
	// maxDoublings limits how often Patience doubles on a machine that is too slow for it.
	maxDoublings = 5

	maxChildren = 2 // concurrent child processes, each of which may use 2 GiB

	// MostKilled is how many times a module's child process may be killed before the compiler stops retrying that
	// module until the next restart.
	MostKilled = 5
)

var errKilled = domain.Errorf(domain.Invalid, "The compiler process was killed %d times: "+
	"the machine has too little memory to compile this module.", MostKilled)

// Config returns the configuration for compiling and running modules. The engine finds a child's output in the cache
// only if both processes use the same configuration.
func Config() wazero.RuntimeConfig {
	return wazero.NewRuntimeConfigCompiler().WithDebugInfoEnabled(false)
}

// Compiler caches compiled modules in a directory. It is safe for concurrent use, and several processes may share a
// directory.
type Compiler struct {
	root        string // the cache directory
	dir         string // the subdirectory for this engine's entries
	command     []string
	wallTimeout time.Duration
	doublings   atomic.Int32  // of wallTimeout: one for each time that it has expired
	children    chan struct{} // a semaphore that limits concurrent child processes

	life    context.Context // canceled by Close
	stop    context.CancelFunc
	running sync.WaitGroup

	mu           sync.Mutex
	compilations map[string]*compilation // held: mu; by key
	died         map[string]int          // held: mu; the number of killed children per key
}

// New returns a compiler that caches its output in dir, which it creates and prunes. command starts the child process,
// which must pass any additional arguments to [Child].
func New(dir string, command ...string) (*Compiler, error) {
	const op = "compile.New"
	root, err := filepath.Abs(dir)
	if err != nil {
		return nil, domain.Wrap(op, err)
	}
	if err := os.MkdirAll(root, 0o700); err != nil {
		return nil, domain.Wrap(op, err)
	}
	if err := os.Chmod(root, 0o700); err != nil { // an existing directory may have wider permissions
		return nil, domain.Wrap(op, err)
	}
	engine, err := engineName(root)
	if err != nil {
		return nil, domain.Wrap(op, err)
	}
	c := &Compiler{
		root:         root,
		dir:          filepath.Join(root, engine),
		command:      command,
		wallTimeout:  Patience,
		children:     make(chan struct{}, maxChildren),
		compilations: map[string]*compilation{},
		died:         map[string]int{},
	}
	c.life, c.stop = context.WithCancel(context.Background())
	if err := os.MkdirAll(c.dir, 0o700); err != nil {
		return nil, domain.Wrap(op, err)
	}
	return c, domain.Wrap(op, c.prune())
}

// emptyModule is the smallest valid module.
var emptyModule = []byte("\x00asm\x01\x00\x00\x00")

// engineName returns a name that identifies the engine and the CPU. It compiles the empty module and looks at the path
// that the engine chooses: the directory encodes the engine's version and the platform, and the file name depends on
// the CPU features. The engine cannot use entries that were compiled under another name.
func engineName(root string) (string, error) {
	tmp, err := os.MkdirTemp(root, "tmp-")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(tmp)
	cache, err := wazero.NewCompilationCacheWithDir(tmp)
	if err != nil {
		return "", err
	}
	defer cache.Close(context.Background())
	r := wazero.NewRuntimeWithConfig(context.Background(), Config().WithCompilationCache(cache))
	defer r.Close(context.Background())
	if _, err := r.CompileModule(context.Background(), emptyModule); err != nil {
		return "", err
	}
	made, err := filepath.Glob(filepath.Join(tmp, "*", "*"))
	if err != nil || len(made) != 1 {
		return "", errors.Join(err, fmt.Errorf("the engine wrote %d files", len(made)))
	}
	return filepath.Base(filepath.Dir(made[0])) + "-" + filepath.Base(made[0])[:8], nil
}

// Ensure compiles a module unless the cache has an intact entry, and returns the directory for
// [wazero.NewCompilationCacheWithDir]. The error is Invalid if the engine rejects the module, or compilation exceeds
// the CPU or memory limit. It is Unavailable if the child is stopped for a reason unrelated to the module, such as an
// overloaded machine or a shortage of memory.
//
// If ctx ends first, the error is also Unavailable, but the compilation continues, and a later call gets its result.
// The caller must therefore never modify wasm.
func (c *Compiler) Ensure(ctx context.Context, wasm []byte) (string, error) {
	const op = "compile.Ensure"
	sum := sha256.Sum256(wasm)
	key := hex.EncodeToString(sum[:])
	entry := filepath.Join(c.dir, key)
	if cached, _ := intact(entry); cached { // after an error, the compilation checks again
		now := time.Now()
		return entry, domain.Wrap(op, os.Chtimes(entry, now, now))
	}

	job, err := c.join(ctx, key, wasm)
	if err != nil {
		return "", domain.Wrap(op, err)
	}
	if err := c.await(ctx, key, job); err != nil {
		return "", domain.Wrap(op, err)
	}
	return entry, nil
}

// killed adds more to a module's count of killed children, and reports whether the count has reached MostKilled.
func (c *Compiler) killed(key string, more int) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if more > 0 {
		c.died[key] += more
	}
	return c.died[key] >= MostKilled
}

// errStopped means that a child received SIGKILL, as it does when the system runs out of memory.
var errStopped = errors.New("killed")

// run compiles a module into dir in a child process.
func (c *Compiler) run(dir string, wasm []byte) error {
	doublings := c.doublings.Load()
	bounded, cancel := context.WithTimeout(c.life, c.wallTimeout<<doublings)
	defer cancel()
	cmd := exec.CommandContext(bounded, c.command[0], append(c.command[1:len(c.command):len(c.command)], dir)...)
	var out, stderr prefixBuffer
	cmd.Stdin = bytes.NewReader(wasm)
	cmd.Stdout = &out
	cmd.Stderr = &stderr
	// Without the GORACE option, a binary with the race detector sleeps for a second before it exits.
	cmd.Env = []string{"GOGC=off", "GOMEMLIMIT=1GiB", "GOTRACEBACK=none", "GORACE=atexit_sleep_ms=0"}
	cmd.Dir = dir
	cmd.WaitDelay = time.Second
	err := cmd.Run()
	var exit *exec.ExitError
	switch {
	case err == nil:
		return nil
	case c.life.Err() != nil:
		return errClosed
	case bounded.Err() != nil:
		c.doublings.Store(min(doublings+1, maxDoublings))
		return &domain.Error{
			Kind: domain.Unavailable,
			Msg:  "The module could not be compiled in time; try again later.",
			Err:  bounded.Err(),
		}
	case !errors.As(err, &exit):
		return err
	case exit.ExitCode() == exitRefused:
		return domain.Errorf(domain.Invalid, "The module is malformed: %s.", out.line())
	case exit.ExitCode() == exitInternal:
		return fmt.Errorf("compiler process: %s", stderr.line())
	case exit.ExitCode() == exitCPULimit || exit.UserTime()+exit.SystemTime() >= Timeout:
		return domain.Errorf(domain.Invalid,
			"Compiling the module exceeded the CPU time limit of %v.", Timeout)
	case !exit.Exited():
		if exit.Sys().(syscall.WaitStatus).Signal() == syscall.SIGKILL {
			err = errStopped
		}
		return &domain.Error{
			Kind: domain.Unavailable,
			Err:  err,
			Msg:  "The compiler process was stopped; try again later.",
		}
	}
	return &domain.Error{
		Kind: domain.Invalid,
		Msg:  "Compiling the module exceeded the memory limit.",
		Err:  fmt.Errorf("%w: %s", err, stderr.line()),
	}
}

// A prefixBuffer keeps the start of a child's output, and drops the rest.
type prefixBuffer struct{ bytes.Buffer }

func (t *prefixBuffer) Write(p []byte) (int, error) {
	const most = 4 << 10
	t.Buffer.Write(p[:min(len(p), max(0, most-t.Len()))])
	return len(p), nil
}

func (t *prefixBuffer) line() string {
	line, _, _ := strings.Cut(strings.TrimSpace(t.String()), "\n")
	return strings.ToValidUTF8(line, "\uFFFD")
}
