package packaging

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"ticketing/test/testutil/tool"
)

// sandbox runs the script $3 in a temporary overlay of this machine's system, with the package $2 and its own network.
const sandbox = `
mount -t tmpfs tmpfs "$1"
mkdir "$1/upper" "$1/work" "$1/root"
mount -t overlay overlay -o "lowerdir=/,upperdir=$1/upper,workdir=$1/work" "$1/root"
mount -t tmpfs tmpfs "$1/root/run"
mount -t tmpfs tmpfs "$1/root/tmp"
mount -t proc proc "$1/root/proc"
mount --bind /dev "$1/root/dev"
cp "$2" "$1/root/tmp/ticketing.deb"
cp "$3" "$1/root/tmp/script"
DEBIAN_FRONTEND=noninteractive chroot "$1/root" bash -eux /tmp/script
`

// TestPackage: the package runs the main job where there is nothing else, and neither an upgrade nor a removal touches data or settings.
func TestPackage(t *testing.T) {
	tool.Need(t, "dpkg-deb", "jq")
	if os.Getuid() != 0 {
		if os.Getenv("CI") == "true" {
			t.Fatal("only root installs packages")
		}
		t.Skip("only root installs packages")
	}
	out := t.TempDir()
	run(t, "./build.sh", out)
	deb := only(t, out, "*.deb")
	root := unpack(t, deb)

	t.Run("version", func(t *testing.T) {
		wantVersion(t, filepath.Join(root, "usr/bin/ticketing"), output(t, "./version.sh"))
		got, want := output(t, "dpkg-deb", "--field", deb, "Version"), output(t, "./version.sh", "deb")
		if clean(got) != clean(want) {
			t.Errorf("the package has version %s, want %s", got, want)
		}
	})
	t.Run("notices", func(t *testing.T) {
		wantNotices(t, filepath.Join(root, "usr/bin/ticketing"), filepath.Join(root, "usr/share/doc/ticketing/copyright"))
		tree := filepath.Join(unpack(t, only(t, out, "*.tar.gz")), "ticketing")
		wantNotices(t, filepath.Join(tree, "ticketing"), filepath.Join(tree, "COPYRIGHT"))
	})
	t.Run("in an empty root", func(t *testing.T) {
		if err := os.Mkdir(filepath.Join(root, "tmp"), 0o1777); err != nil {
			t.Fatal(err)
		}
		var scores struct {
			Comments int
			All      struct{ Precision, Recall float64 }
		}
		if err := json.Unmarshal(run(t, "chroot", root, "/usr/bin/ticketing", "demo", "--json"), &scores); err != nil {
			t.Fatal(err)
		}
		if scores.Comments != 1584 || scores.All.Precision < 0.95 || scores.All.Recall < 0.75 {
			t.Errorf("%+v", scores)
		}
	})
	for _, script := range []string{"install_to_purge.sh", "init_behind_nginx.sh"} {
		t.Run(script, func(t *testing.T) {
			run(t, "unshare", "--mount", "--net", "--pid", "--fork", "--kill-child", "bash", "-euc", sandbox, "sandbox",
				t.TempDir(), deb, filepath.Join("testdata", script))
		})
	}
}

// run returns what a command prints on standard output.
func run(t *testing.T, name string, args ...string) []byte {
	t.Helper()
	c := exec.CommandContext(t.Context(), name, args...)
	var said strings.Builder
	c.Stderr = &said
	out, err := c.Output()
	if err != nil {
		t.Fatalf("%s: %v\n%s%s", name, err, out, said.String())
	}
	return out
}
