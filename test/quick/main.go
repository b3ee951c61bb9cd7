// Command quick implements make test. It runs the core packages, the packages that differ from the main branch, and one
// story per feature. Then it says what it left out.
//
//	quick [-integration PACKAGES] go test [flags]
//
// It must run in the root of the module.
package main

import (
	"errors"
	"flag"
	"fmt"
	"log"
	"os"
	"os/exec"
	"slices"
	"strings"
	"syscall"
	"time"
)

func main() {
	log.SetFlags(0)
	integration := flag.String("integration", "", "the `packages` that need more than Go, and never run here")
	flag.Parse()
	if flag.NArg() == 0 {
		log.Fatal("usage: quick [-integration PACKAGES] go test [flags]")
	}

	if err := run(flag.Args(), strings.Fields(*integration)); err != nil {
		log.Fatal("FAIL: ", err)
	}
}

func run(goTest, integration []string) error {
	started := time.Now()
	hasTests, err := listPackages()
	if err != nil {
		return err
	}
	files, err := changedFiles(".")
	if err != nil {
		fmt.Printf("Changed packages are not added, because Git cannot compare with the main branch: %v\n", err)
	}
	p := newPlan(hasTests, files, integration)

	fmt.Printf("Testing %d core packages and %d changed packages.\n", len(p.core), len(p.changed))
	packagesErr := runTests(goTest, slices.Concat(p.core, p.changed))

	// The smoke package runs the server as a process, so Go's test cache would not notice that it has changed.
	fmt.Println("Testing one story per feature against a real server.")
	storiesErr := runTests(goTest, p.stories, "-count=1", "-run", storyPattern)

	fmt.Printf("\nThis took %.0f seconds and %.0f CPU-seconds.\n", time.Since(started).Seconds(), childrenCPU().Seconds())
	fmt.Print(p.omissions())
	return errors.Join(packagesErr, storiesErr)
}

// listPackages returns the module's packages by import path, and whether each has tests.
func listPackages() (map[string]bool, error) {
	cmd := exec.Command("go", "list", "-e", "-find", "-f",
		"{{.ImportPath}}{{if or .TestGoFiles .XTestGoFiles}} tested{{end}}", "./...")
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("go list: %w", err)
	}

	hasTests := map[string]bool{}
	for line := range strings.Lines(string(out)) {
		pkg, tested := strings.CutSuffix(strings.TrimSpace(line), " tested")
		hasTests[pkg] = tested
	}
	return hasTests, nil
}

func runTests(goTest, packages []string, flags ...string) error {
	cmd := exec.Command(goTest[0], slices.Concat(goTest[1:], flags, packages)...)
	cmd.Stdout = os.Stdout
	cmd.Stderr = os.Stderr
	return cmd.Run()
}

// childrenCPU returns the CPU time of all finished child processes, including compilers and servers.
func childrenCPU() time.Duration {
	var usage syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_CHILDREN, &usage) // fails only for invalid arguments
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}
