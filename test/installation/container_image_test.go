//go:build chaos && linux

package installation

import (
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"ticketing/test/testutil/checkout"
)

// containerBuildFiles returns a directory with the current image archive, and with the build context of releasedCommit
// in "old".
func containerBuildFiles(t *testing.T) string {
	t.Helper()
	files := t.TempDir()
	// A tag cannot contain the "+" in the version of a changed checkout, so the archive is named after the tag.
	containerShell(t, checkout.Path("."), `ARCHS=$1 deploy/packaging/image.sh "$2"
		mv "$2"/*.tar "$3/ticketing_$(deploy/packaging/version.sh oci)_oci.tar"`, runtime.GOARCH, t.TempDir(), files)

	old := cachedDirectory(t, releasedCommit+"-image-"+runtime.GOARCH, func(dir string) { containerOldContext(t, dir) })
	onHost(t, "cp", "-a", old, filepath.Join(files, "old"))
	return files
}

// containerOldContext writes a build context with the last stage of releasedCommit's Dockerfile. The first stage needs
// a base image from a registry, so its commands run here instead.
func containerOldContext(t *testing.T, dir string) {
	t.Helper()
	source := t.TempDir()
	containerShell(t, checkout.Path("."), `git archive "$1" | tar -x -C "$2"`, releasedCommit, source)
	dockerfile, err := os.ReadFile(filepath.Join(source, "Dockerfile"))
	if err != nil {
		t.Fatal(err)
	}
	firstStage, lastStage, _ := strings.Cut(string(dockerfile), "FROM scratch\n")
	_, build, _ := strings.Cut(firstStage, "COPY . .\nRUN ")

	containerShell(t, source, `install -D -m 0644 {,"$1"}/etc/ssl/certs/ca-certificates.crt`, dir)
	containerShell(t, source, strings.ReplaceAll(build, " /out", ` "$1"/out`), dir)
	containerWrite(t, filepath.Join(dir, "Dockerfile"), "FROM scratch AS build\nCOPY . /\nFROM scratch\n"+lastStage)
}

// containerNewRelease returns the version in the name of the current image archive.
func containerNewRelease(t *testing.T) string {
	t.Helper()
	archives, err := filepath.Glob(filepath.Join(os.Getenv(containerFilesVariable), "ticketing_*_oci.tar"))
	if err != nil || len(archives) != 1 {
		t.Fatalf("the image archives are %q: %v", archives, err)
	}
	return strings.TrimSuffix(strings.TrimPrefix(filepath.Base(archives[0]), "ticketing_"), "_oci.tar")
}
