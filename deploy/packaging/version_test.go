package packaging

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"ticketing/test/testutil/tool"
)

// A repository is a temporary Git repository with the files that version.sh needs.
type repository struct {
	t   *testing.T
	dir string
}

func newRepository(t *testing.T) repository {
	tool.Need(t, "git", "dpkg")

	r := repository{t, t.TempDir()}
	run(t, "sh", "-euc", `cd ../.. && cp --parents .gitattributes .gitignore deploy/packaging/version.sh \
		deploy/packaging/commit.txt "$0"`, r.dir)

	t.Setenv("GIT_CONFIG_GLOBAL", os.DevNull)
	t.Setenv("GIT_COMMITTER_DATE", "2027-02-03T06:05:06+02:00")
	r.do("git init && git config user.name Ann && git config user.email ann@example.org")
	r.do("echo text >file && git add . && git commit -m first")
	return r
}

func (r repository) do(script string) string {
	r.t.Helper()
	return strings.TrimSpace(string(run(r.t, "sh", "-euc", `cd "$0"; `+script, r.dir)))
}

func (r repository) version(syntax string) string {
	r.t.Helper()
	return r.do("deploy/packaging/version.sh " + syntax)
}

// export unpacks a source archive inside the repository, whose own state must not count.
func (r repository) export() repository {
	r.do("rm -rf dist && mkdir dist && git archive HEAD | tar -xC dist")
	return repository{r.t, filepath.Join(r.dir, "dist")}
}

func TestVersionsFollowTagsAndSortInOrder(t *testing.T) {
	const commit = "git commit --allow-empty -m next"
	r := newRepository(t)
	previous := "0.0.0~20270104191433-c0643456a551" // a released package

	for _, step := range []struct{ script, semver, deb, python string }{
		{"git tag nightly", "0.0.0-TIME-ID", "0.0.0~TIME-ID", "0.0.0.devTIME+ID"},
		{"git tag v1.0.0-beta.2", "1.0.0-beta.2", "1.0.0~beta.2", "1.0.0b2"},
		{commit, "1.0.0-beta.2.0.TIME-ID", "1.0.0~beta.2.0.TIME-ID", "1.0.0b2.post0.devTIME+ID"},
		{"git tag v1.0.0-rc.1", "1.0.0-rc.1", "1.0.0~rc.1", "1.0.0rc1"},
		{"git tag -m final v1.0.0", "1.0.0", "1.0.0", "1.0.0"},
		{commit, "1.0.1-0.TIME-ID", "1.0.1~0.TIME-ID", "1.0.1.devTIME+ID"},
		{"git tag v1.0.1-alpha.1", "1.0.1-alpha.1", "1.0.1~alpha.1", "1.0.1a1"},
	} {
		r.do(step.script)
		fill := strings.NewReplacer("TIME", "20270203040506", "ID", r.do("git rev-parse HEAD")[:12]).Replace
		for syntax, want := range map[string]string{"semver": step.semver, "deb": step.deb, "python": step.python} {
			if got := r.version(syntax); got != fill(want) {
				t.Errorf("after %s, the %s version is %s, want %s", step.script, syntax, got, fill(want))
			}
		}
		if got, want := r.export().version("ldflags"), r.version("ldflags"); got != want {
			t.Errorf("after %s, the source archive has %s, want %s", step.script, got, want)
		}

		run(t, "dpkg", "--compare-versions", previous, "lt", fill(step.deb))
		previous = fill(step.deb)
	}
}

func TestChangedTreeDoesNotPassForItsCommit(t *testing.T) {
	for change, want := range map[string]string{
		"echo more >>file":           "1.2.3+dirty 1.2.3+dirty 1.2.3_dirty",
		"rm file":                    "1.2.3+dirty 1.2.3+dirty 1.2.3_dirty",
		"touch new.go":               "1.2.3+dirty 1.2.3+dirty 1.2.3_dirty",
		"mkdir bin && touch bin/new": "1.2.3 1.2.3 1.2.3",
	} {
		checkout := newRepository(t)
		checkout.do("git tag v1.2.3")
		for _, r := range []repository{checkout.export(), checkout} {
			r.do(change)
			if got := r.version("semver") + " " + r.version("python") + " " + r.version("oci"); got != want {
				t.Errorf("after %s in %s, the versions are %s, want %s", change, r.dir, got, want)
			}
		}
	}
}

func TestUnknownVersionIsAnError(t *testing.T) {
	for script, want := range map[string]string{
		"git tag v1.2.3-final": "must look like v1.2.3",
		"rm -rf .git":          "The version is unknown",
	} {
		r := newRepository(t)
		r.do(script)
		out, err := exec.CommandContext(t.Context(), filepath.Join(r.dir, "deploy/packaging/version.sh")).CombinedOutput()
		if err == nil || !strings.Contains(string(out), want) {
			t.Errorf("after %s: %v, %s", script, err, out)
		}
	}
}

// clean removes the mark of a changed tree. It can come and go while other tests run in the checkout.
func clean(version string) string {
	return strings.Replace(version, "+dirty", "", 1)
}

// wantVersion checks the version that a binary prints.
func wantVersion(t *testing.T, binary, version string) {
	t.Helper()
	if got := output(t, binary, "version"); !strings.HasPrefix(clean(got), "ticketing v"+clean(version)+" ") {
		t.Errorf("the binary prints %q, want version %s", got, version)
	}
}

// output returns what a command prints, without the final newline.
func output(t *testing.T, name string, args ...string) string {
	t.Helper()
	return strings.TrimSpace(string(run(t, name, args...)))
}
