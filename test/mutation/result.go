package main

import (
	"fmt"
	"regexp"
	"strings"
)

type outcome string

const (
	killed    outcome = "killed"
	timedOut  outcome = "timed out" // the test neither passed nor failed within its time limit
	survived  outcome = "survived"
	notTested outcome = "not tested"
)

type result struct {
	outcome outcome
	detail  string
}

// String is the result's cell of the table. Outcomes that need attention are bold.
func (r result) String() string {
	switch r.outcome {
	case killed:
		return fmt.Sprintf("killed: %.120s", r.detail)
	case notTested:
		return fmt.Sprintf("**not tested**: %.600q", r.detail)
	}
	return fmt.Sprintf("**%s**", r.outcome)
}

var failureLine = regexp.MustCompile(`(?m)^(?:panic: |fatal error: |\s*--- FAIL: .*\n(?:\s*--- FAIL: .*\n)*).*`)

// classifyFailure interprets the output of a test binary that did not succeed. The first failure decides.
func classifyFailure(output string) result {
	found := failureLine.FindString(output)
	switch {
	case found == "":
		return result{notTested, output}
	case strings.HasPrefix(found, "panic: test timed out after "):
		return result{outcome: timedOut}
	}
	return result{killed, strings.TrimSpace(found[strings.LastIndex(found, "\n")+1:])}
}
