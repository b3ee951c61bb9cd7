// Command quick divides the tests of a landing between three make targets, so that each test runs once.
//
//	quick [-integration PACKAGES] [-first PACKAGES] PART go test [flags]
//
// PART is one of these:
//
//	verify  the checks of lists and generated files
//	test    the core packages, the packages that differ from the main branch, and one story per feature
//	rest    all other tests
//	fix     the tests that generate files, with -update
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

const usage = "usage: quick [-integration PACKAGES] [-first PACKAGES] verify|test|rest|fix go test [flags]"

func main() {
	log.SetFlags(0)
	integration := flag.String("integration", "", "the `packages` that only make test-integration runs")
	first := flag.String("first", "", "the `packages` with which the part rest starts")
	flag.Parse()
	if flag.NArg() < 2 {
		log.Fatal(usage)
	}

	if err := run(flag.Arg(0), flag.Args()[1:], strings.Fields(*integration), strings.Fields(*first)); err != nil {
		log.Fatal("FAIL: ", err)
	}
}

func run(part string, goTest, integration, first []string) error {
	switch part {
	case "verify":
		return runAll(goTest, verifyRuns())
	case "fix":
		return runAll(goTest, fixRuns())
	case "test", "rest":
	default:
		return errors.New(usage)
	}

	started := time.Now()
	hasTests, err := listPackages()
	if err != nil {
		return err
	}
	files, err := changedFiles(".")
	if err != nil {
		fmt.Printf("No package counts as changed, because Git cannot compare with the main branch: %v\n", err)
	}
	p := newPlan(hasTests, files, integration)
	if part == "rest" {
		return runAll(goTest, p.restRuns(first))
	}

	fmt.Printf("Testing %d core packages, %d changed packages, and one story per feature.\n",
		len(p.core), len(p.changed))
	err = runAll(goTest, p.testRuns())
	fmt.Printf("\nThis took %.0f seconds and %.0f CPU-seconds.\n", time.Since(started).Seconds(), childrenCPU().Seconds())
	fmt.Print(p.omissions())
	return err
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

// runAll continues after a failure.
func runAll(goTest []string, runs []testRun) error {
	var errs []error
	for _, r := range runs {
		cmd := exec.Command(goTest[0], slices.Concat(goTest[1:], r.arguments())...)
		cmd.Stdout = os.Stdout
		cmd.Stderr = os.Stderr
		errs = append(errs, cmd.Run())
	}
	return errors.Join(errs...)
}

// childrenCPU returns the CPU time of all finished child processes, including compilers and servers.
func childrenCPU() time.Duration {
	var usage syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_CHILDREN, &usage) // fails only for invalid arguments
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}
