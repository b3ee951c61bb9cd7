package compile

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"strings"
	"time"

	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/experimental"

	"ticketing/domain"
)

// Exit codes of the child process. Any other code means that the engine or the Go runtime aborted, as happens when the
// child runs out of memory. A signal means that the child was killed.
const (
	exitDone     = 0
	exitInternal = 70 // an error unrelated to the module, such as an unwritable directory
	exitRefused  = 65 // the module is invalid; one line on standard output gives the reason
	exitCPULimit = 67 // out of CPU time; the race detector exits with 66, also when out of memory
)

// cpuSeconds is a child's CPU time limit, on systems that can enforce it.
const cpuSeconds = uint64(Timeout / time.Second)

// Child is the entry point of the child process. It sets resource limits, reads a module from in, compiles it into the
// directory that the only argument names, and returns the exit code.
func Child(args []string, in io.Reader, out, stderr io.Writer) int {
	if len(args) != 1 {
		fmt.Fprintln(stderr, "usage: compile DIRECTORY <MODULE")
		return exitInternal
	}
	if err := limitProcess(cpuSeconds); err != nil {
		fmt.Fprintln(stderr, "cannot set resource limits:", err)
		return exitInternal
	}
	go exitOnCPULimit()
	go killOnMemoryPressure(os.DirFS(ownGroup))
	wasm, err := io.ReadAll(io.LimitReader(in, 4*domain.MaxModule)) // metering has enlarged the module
	if err != nil {
		fmt.Fprintln(stderr, "cannot read the module:", err)
		return exitInternal
	}
	cache, err := wazero.NewCompilationCacheWithDir(args[0])
	if err != nil {
		fmt.Fprintln(stderr, "cannot open the cache directory:", err)
		return exitInternal
	}
	ctx := experimental.WithCompilationWorkers(context.Background(), 2)
	r := wazero.NewRuntimeWithConfig(ctx, Config().WithCompilationCache(cache))
	if _, err := r.CompileModule(ctx, wasm); err != nil {
		if file := (*fs.PathError)(nil); errors.As(err, &file) { // the compiled code could not be written
			fmt.Fprintln(stderr, "cannot write to the cache directory:", err)
			return exitInternal
		}
		line, _, _ := strings.Cut(err.Error(), "\n")
		fmt.Fprintln(out, line)
		return exitRefused
	}
	return exitDone
}
