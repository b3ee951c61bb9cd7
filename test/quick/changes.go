package main

import (
	"fmt"
	"os/exec"
	"strings"
)

// changedFiles returns the files below dir that were added, modified or deleted since the checkout left the main
// branch, whether or not they are committed. The paths are relative to dir.
func changedFiles(dir string) ([]string, error) {
	// The remote branch comes first, so that unpushed commits on main count as changes.
	base, err := git(dir, "merge-base", "HEAD", "refs/remotes/origin/main")
	if err != nil {
		base, err = git(dir, "merge-base", "HEAD", "refs/heads/main")
	}
	if err != nil {
		return nil, err
	}

	tracked, err := git(dir, "diff", "-z", "--name-only", "--no-renames", "--relative", strings.TrimSpace(base), "--")
	if err != nil {
		return nil, err
	}
	untracked, err := git(dir, "ls-files", "-z", "--others", "--exclude-standard")
	if err != nil {
		return nil, err
	}
	return strings.FieldsFunc(tracked+untracked, func(r rune) bool { return r == 0 }), nil
}

func git(dir string, args ...string) (string, error) {
	cmd := exec.Command("git", args...)
	cmd.Dir = dir
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("git %s: %w", args[0], err)
	}
	return string(out), nil
}
