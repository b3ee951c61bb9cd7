package rulesync

import (
	"context"
	"encoding/hex"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"ticketing/domain"
)

// A checkout is one copy of a rules directory. Git is optional: it lets a copy build on what another copy has applied.
type checkout struct {
	dir      string
	id       string
	head     string          // empty outside a repository
	headTime int64           // in Unix seconds
	includes map[string]bool // a cache, by commit
}

func openCheckout(ctx context.Context, dir string) *checkout {
	// If one of these fails, the ID is only less specific.
	host, _ := os.Hostname()
	path, _ := filepath.Abs(dir)
	if resolved, err := filepath.EvalSymlinks(path); err == nil {
		path = resolved
	}

	c := &checkout{dir: dir, id: fingerprint([]string{host, path}), includes: map[string]bool{}}
	head, _ := c.git(ctx, "log", "-1", "--no-show-signature", "--format=%H %ct")
	_, _ = fmt.Sscan(head, &c.head, &c.headTime) // fails outside a repository
	return c
}

func (c *checkout) git(ctx context.Context, args ...string) (output string, ok bool) {
	cmd := exec.CommandContext(ctx, "git", append([]string{"--no-optional-locks"}, args...)...)
	cmd.Dir = c.dir
	out, err := cmd.Output()
	return strings.TrimSpace(string(out)), err == nil
}

// commitOf returns the current commit, or "" if the paths have uncommitted changes.
func (c *checkout) commitOf(ctx context.Context, paths ...string) string {
	if c.head == "" {
		return ""
	}
	changes, ok := c.git(ctx, append([]string{"status", "--porcelain", "--untracked-files=normal", "--"}, paths...)...)
	if !ok || changes != "" {
		return ""
	}
	return c.head
}

// knows reports whether the checkout has seen the content that a record describes. Otherwise a stale clone would look
// like a revert, and undo a colleague's change. A shallow clone, as in CI, can compare only the commits' times.
func (c *checkout) knows(ctx context.Context, a *domain.AppliedObject) bool {
	if a.Checkout == c.id {
		return true
	}
	if _, err := hex.DecodeString(a.Commit); err != nil || a.Commit == "" {
		return false
	}

	if _, cached := c.includes[a.Commit]; !cached {
		_, ancestor := c.git(ctx, "merge-base", "--is-ancestor", a.Commit, "HEAD")
		shallow, _ := c.git(ctx, "rev-parse", "--is-shallow-repository")
		c.includes[a.Commit] = ancestor || (shallow == "true" && c.headTime >= a.CommitTime)
	}
	return c.includes[a.Commit]
}

// reason describes the deployment for the history of rules.
func (c *checkout) reason(ctx context.Context) string {
	if c.commitOf(ctx, ".") == "" {
		return "applied from files"
	}
	commit, _ := c.git(ctx, "log", "-1", "--no-show-signature", "--format=%h: %<(100,trunc)%s")
	return "applied from commit " + commit
}
