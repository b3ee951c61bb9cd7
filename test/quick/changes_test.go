package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"

	"ticketing/test/testutil/tool"
)

func TestChangedFilesFollowGit(t *testing.T) {
	tool.Need(t, "git")
	dir := t.TempDir()
	t.Setenv("GIT_CONFIG_GLOBAL", os.DevNull)
	t.Setenv("GIT_CEILING_DIRECTORIES", filepath.Dir(dir))
	if files, err := changedFiles(dir); err == nil {
		t.Errorf("a directory without a repository has the changes %q", files)
	}

	for _, step := range []struct {
		script string
		want   []string
	}{
		{`git init -b main; git config user.name Test; git config user.email test@example.org
			echo a >a; echo b >b; echo ignored >.gitignore; touch ignored; git add .; git commit -m first`, nil},
		{`git update-ref refs/remotes/origin/main HEAD; git mv a moved; git commit -m unpushed`, []string{"a", "moved"}},
		{`git update-ref -d refs/remotes/origin/main; git checkout -b topic HEAD~`, nil}, // only main has moved on
		{`echo more >>b; touch 'new ß'`, []string{"b", "new ß"}},
	} {
		cmd := exec.Command("sh", "-ec", step.script)
		cmd.Dir = dir
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("%s: %v\n%s", step.script, err, out)
		}
		if got, err := changedFiles(dir); err != nil || !slices.Equal(got, step.want) {
			t.Errorf("after %s: got %q, %v; want %q", step.script, got, err, step.want)
		}
	}
}
