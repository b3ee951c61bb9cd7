// Command timing runs go test, and appends the duration of each package and top-level test to a file, as lines of the
// form "SECONDS package PATH" and "SECONDS test PATH NAME". Skipped tests have no line. It prints what go test prints
// without -v.
//
//	timing FILE [go test arguments]
package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"os"
	"os/exec"
	"slices"
	"strings"
)

// An event is a line of go test -json.
type event struct {
	Action, Package, Test, Output string
	Elapsed                       float64
}

func main() {
	log.SetFlags(0)
	times, err := os.OpenFile(os.Args[1], os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		log.Fatal(err)
	}
	cmd := exec.Command("go", append([]string{"test", "-json"}, os.Args[2:]...)...)
	cmd.Stderr = os.Stderr
	events, err := cmd.StdoutPipe()
	if err = errors.Join(err, cmd.Start()); err != nil {
		log.Fatal(err)
	}
	if err := errors.Join(report(events, os.Stdout, times), events.Close(), cmd.Wait()); err != nil {
		log.Fatal("go test: ", err)
	}
}

// report holds back each package's output until the package ends, and drops the output of tests that did not fail.
func report(events io.Reader, out, times io.Writer) error {
	held := map[string][]event{}
	for decoder := json.NewDecoder(events); ; {
		var e event
		if err := decoder.Decode(&e); err == io.EOF {
			return nil
		} else if err != nil {
			return err
		}
		lines := held[e.Package]
		ofTest := func(line event) bool { return line.Test == e.Test }
		switch ended := e.Action == "pass" || e.Action == "fail" || e.Action == "skip"; {
		case e.Action == "build-output":
			fmt.Fprint(out, e.Output)
		case e.Test != "" && strings.HasPrefix(e.Output, "--- FAIL") && slices.ContainsFunc(lines, ofTest):
			lines = slices.Insert(lines, slices.IndexFunc(lines, ofTest), e) // the name goes before the messages
		case e.Action == "output" && !strings.HasPrefix(e.Output, "=== "):
			lines = append(lines, e)
		case ended && e.Test == "":
			if e.Action != "fail" {
				lines = lines[max(len(lines)-1, 0):] // the summary
			}
			for _, line := range lines {
				fmt.Fprint(out, line.Output)
			}
			fmt.Fprintf(times, "%.1f package %s\n", e.Elapsed, e.Package)
		case ended:
			if e.Action != "fail" {
				lines = slices.DeleteFunc(lines, ofTest)
			}
			if e.Action != "skip" && !strings.Contains(e.Test, "/") {
				fmt.Fprintf(times, "%.1f test %s %s\n", e.Elapsed, e.Package, e.Test)
			}
		}
		held[e.Package] = lines
	}
}
