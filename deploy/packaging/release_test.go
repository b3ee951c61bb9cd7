//go:build chaos

package packaging

import (
	"crypto/sha256"
	"debug/buildinfo"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
)

// TestRelease builds the release of HEAD twice, with a tag that exists only in a temporary clone. make test-release
// runs it. It compiles for two architectures, which is too expensive for CI.
func TestRelease(t *testing.T) {
	const version = "7.8.9-rc.1"
	clone, exported := t.TempDir(), t.TempDir()
	run(t, "git", "clone", "--quiet", "--no-tags", sourceRoot, clone)
	run(t, "git", "-C", clone, "tag", "v"+version)
	run(t, "make", "-C", clone, "release")
	dist := filepath.Join(clone, "dist")
	sums := read(t, filepath.Join(dist, "SHA256SUMS"))

	t.Run("checksums", func(t *testing.T) {
		run(t, "sh", "-euc", `cd "$0" && sha256sum --check --strict SHA256SUMS`, dist)
		files, err := os.ReadDir(dist)
		if err != nil || strings.Count(sums, "\n") != len(files)-1 {
			t.Errorf("dist has %v, %v, and the checksums are:\n%s", files, err, sums)
		}
	})

	t.Run("a source archive gives the same bytes", func(t *testing.T) {
		run(t, "bash", "-euo", "pipefail", "-c",
			`umask 077; git -C "$0" archive HEAD | tar -x --touch --no-same-permissions -C "$1"
			TZ=Asia/Tokyo make -C "$1" release`, clone, exported)
		if again := read(t, filepath.Join(exported, "dist/SHA256SUMS")); again != sums {
			t.Errorf("from the clone:\n%sfrom the archive:\n%s", sums, again)
		}
	})

	for _, arch := range []string{"amd64", "arm64"} {
		t.Run(arch, func(t *testing.T) { checkArchitecture(t, dist, version, arch) })
	}

	t.Run("plugin and clients", func(t *testing.T) {
		for _, c := range []struct{ archive, license, metadata, want string }{
			{"*-7.8.9-rc.1.zip", "*/LICENSE", "*/ticketing-moderation.php", " * Version:           " + version + "\n"},
			{"*-7.8.9-rc.1.zip", "*/LICENSE", "*/readme.txt", "Stable tag: " + version + "\n"},
			{"*-7.8.9-rc.1.tgz", "package/LICENSE", "package/package.json", `"version": "` + version + `"`},
			{"*-7.8.9rc1-*.whl", "*/licenses/LICENSE", "*/METADATA", "Version: 7.8.9rc1\n"},
			{"*-7.8.9rc1.tar.gz", "*/LICENSE", "*/PKG-INFO", "Version: 7.8.9rc1\n"},
		} {
			dir := unpack(t, only(t, dist, c.archive))
			wantLicense(t, only(t, dir, c.license))
			if !strings.Contains(read(t, only(t, dir, c.metadata)), c.want) {
				t.Errorf("%s in %s lacks %q", c.metadata, c.archive, c.want)
			}
		}
	})
}

// checkArchitecture checks that the package, the tarball, the image and the SBOM have one binary, and its notices.
func checkArchitecture(t *testing.T, dist, version, arch string) {
	name := filepath.Join(dist, "ticketing_"+version)
	deb := unpack(t, name+"_"+arch+".deb")
	tarball := unpack(t, name+"_"+arch+".tar.gz")
	root := unpackImage(t, name+"_oci.tar", version, arch)
	binary := filepath.Join(root, "ticketing")

	for file, summary := range map[string]string{
		deb + "/usr/bin/ticketing":       deb + "/usr/share/doc/ticketing/copyright",
		tarball + "/ticketing/ticketing": tarball + "/ticketing/COPYRIGHT",
		binary:                           root + "/usr/share/doc/ticketing/copyright",
	} {
		run(t, "cmp", binary, file)
		wantNotices(t, file, summary)
	}
	run(t, "sh", "-euc", `go version -m "$0" | grep -F "GOARCH=$1"`, binary, arch)
	checkSBOM(t, name+"_"+arch+".cdx.json", binary, version)

	want := "Version: " + strings.Replace(version, "-", "~", 1) + "\nArchitecture: " + arch
	if got := output(t, "dpkg-deb", "--field", name+"_"+arch+".deb", "Version", "Architecture"); got != want {
		t.Errorf("the package has %q, want %q", got, want)
	}
	if arch == runtime.GOARCH {
		wantVersion(t, binary, version)
	}

	t.Run("the image has the Dockerfile's files", func(t *testing.T) {
		if os.Getuid() != 0 {
			t.Skip("only root sets the owners of files")
		}
		built, _, _ := image(t)
		const list = `cd "$0" && find . -mindepth 1 ! -path '*/licences/*' -printf '%p %U:%G %m\n' | sort`
		if got, want := output(t, "sh", "-c", list, root), output(t, "sh", "-c", list, built); got != want {
			t.Errorf("the image has:\n%s\nthe Dockerfile makes:\n%s", got, want)
		}
	})
}

// unpackImage checks the version of one architecture's image in an OCI archive, and extracts its layers.
func unpackImage(t *testing.T, archive, version, arch string) (root string) {
	layout := unpack(t, archive)
	blob := func(digest string) string {
		return filepath.Join(layout, "blobs", strings.Replace(digest, ":", "/", 1))
	}
	query := func(filter, file string) string { return output(t, "jq", "-er", "--arg", "arch", arch, filter, file) }

	index := blob(query(".manifests[0].digest", filepath.Join(layout, "index.json")))
	manifest := blob(query(".manifests[] | select(.platform.architecture == $arch) | .digest", index))
	config := blob(query(".config.digest", manifest))
	if got := query(`.config.Labels["org.opencontainers.image.version"]`, config); got != version {
		t.Errorf("the image has version %s, want %s", got, version)
	}

	root = t.TempDir()
	for digest := range strings.FieldsSeq(query(".layers[].digest", manifest)) {
		run(t, "tar", "--extract", "--numeric-owner", "--file", blob(digest), "--directory", root)
	}
	return root
}

func checkSBOM(t *testing.T, file, binary, version string) {
	type component struct{ Name, Version string }
	var sbom struct {
		Metadata   struct{ Component component }
		Components []component
	}
	text := read(t, file)
	if err := json.Unmarshal([]byte(text), &sbom); err != nil {
		t.Fatal(err)
	}
	sum := fmt.Sprintf("%x", sha256.Sum256([]byte(read(t, binary))))
	if sbom.Metadata.Component.Version != "v"+version || !strings.Contains(text, sum) {
		t.Errorf("the SBOM describes another binary: %+v", sbom.Metadata)
	}

	info, err := buildinfo.ReadFile(binary)
	if err != nil {
		t.Fatal(err)
	}
	for _, module := range info.Deps {
		if module.Replace == nil && !slices.Contains(sbom.Components, component{module.Path, module.Version}) {
			t.Errorf("the SBOM lacks %s %s", module.Path, module.Version)
		}
	}
	for _, name := range []string{"std", "htmx.org", "@picocss/pico", "@codemirror/view", "quickjs-ng", "wasi-libc"} {
		if !slices.ContainsFunc(sbom.Components, func(c component) bool { return c.Name == name }) {
			t.Errorf("the SBOM lacks %s", name)
		}
	}
}
