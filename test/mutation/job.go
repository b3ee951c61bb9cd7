package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"time"
)

// A job is a mutant with the test binary that contains it.
type job struct {
	mutant
	id     int  // activates the mutant in a shared binary
	shared bool // other jobs may use the same binary
	build  func() (testBinary, error)
}

// plan returns a job for each mutant. The jobs compile their binaries into dir when they first need them.
func plan(ctx context.Context, dir string, selected []mutant, o options) ([]job, error) {
	var jobs []job
	var stale []error
	schemas := map[string]*schema{}                         // by file
	sharedFiles := overlay{}                                // complete before any job runs
	sharedBuilds := map[string]func() (testBinary, error){} // by package

	for id, m := range selected {
		original, mutated, err := m.sources()
		if err != nil {
			stale = append(stale, fmt.Errorf("%s: %w", m.what, err))
			continue
		}

		if schemas[m.file] == nil {
			schemas[m.file] = newSchema(m.file, original)
		}

		j := job{mutant: m, id: id}
		j.shared = !o.separate && schemas[m.file].add(id, mutated)
		if j.shared {
			sharedFiles[m.file] = schemas[m.file].source()
			if sharedBuilds[m.pkg] == nil {
				sharedBuilds[m.pkg] = compileOnce(ctx, dir, sharedFiles, m.pkg)
			}
			j.build = sharedBuilds[m.pkg]
		} else {
			j.build = compileOnce(ctx, dir, overlay{m.file: mutated}, m.pkg)
		}
		jobs = append(jobs, j)
	}
	return jobs, errors.Join(stale...)
}

// run runs the mutant's test.
func (j job) run(ctx context.Context, timeout time.Duration) result {
	binary, err := j.build()
	if err != nil {
		return result{notTested, err.Error()}
	}
	if !j.shared {
		defer os.Remove(binary.path)
	}

	if j.pkg == "./test/soak" {
		timeout *= 6
	}
	// The binary's own timer does not cover initialization and TestMain.
	ctx, cancel := context.WithTimeout(ctx, timeout+time.Minute)
	defer cancel()

	cmd := exec.CommandContext(ctx, binary.path, "-test.run=^"+j.test+"$", "-test.failfast",
		"-test.timeout="+timeout.String())
	cmd.Dir = j.pkg
	cmd.Env = append(cmd.Environ(), binary.goFlags, activeMutantEnv+"="+strconv.Itoa(j.id))
	cmd.WaitDelay = 5 * time.Second // a test that panics can leave processes behind, which hold its output open
	output, err := cmd.CombinedOutput()

	switch {
	case ctx.Err() != nil:
		return result{outcome: timedOut}
	case err != nil:
		return classifyFailure(string(output) + err.Error())
	case strings.Contains(string(output), "testing: warning: no tests to run"):
		return result{notTested, j.pkg + " has no such test"}
	}
	return result{outcome: survived}
}

// A testBinary is a package's tests, compiled with an overlay.
type testBinary struct {
	path    string
	goFlags string // the environment variable that selects the overlay, for tests that build the server themselves
}

// compiling serializes builds. Concurrent go commands would each compile the packages that they have in common.
var compiling sync.Mutex

// compileOnce returns a function that compiles a package's tests on its first call, in a new directory below parent.
func compileOnce(ctx context.Context, parent string, files overlay, pkg string) func() (testBinary, error) {
	return sync.OnceValues(func() (testBinary, error) {
		compiling.Lock()
		defer compiling.Unlock()

		dir, err := os.MkdirTemp(parent, "")
		if err != nil {
			return testBinary{}, err
		}

		index, err := files.write(dir)
		if err != nil {
			return testBinary{}, err
		}

		binary := testBinary{
			path:    filepath.Join(dir, filepath.Base(pkg)+".test"),
			goFlags: "GOFLAGS=" + os.Getenv("GOFLAGS") + " -overlay=" + index,
		}
		cmd := exec.CommandContext(ctx, "go", "test", "-c", "-vet=off", "-tags=chaos", "-ldflags=-s -w",
			"-o", binary.path, pkg)
		cmd.Env = append(os.Environ(), binary.goFlags, "GOGC=400")
		if output, err := cmd.CombinedOutput(); err != nil {
			return testBinary{}, fmt.Errorf("%s%w", output, err)
		}
		return binary, nil
	})
}
