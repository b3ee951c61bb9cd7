package packaging

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// install makes a copy of this machine's system, of which nothing stays, and installs the package twice, removes and purges it there.
const install = `
mount -t tmpfs tmpfs "$1"
mkdir "$1/upper" "$1/work" "$1/root"
mount -t overlay overlay -o "lowerdir=/,upperdir=$1/upper,workdir=$1/work" "$1/root"
mount -t tmpfs tmpfs "$1/root/run"
mount -t tmpfs tmpfs "$1/root/tmp"
mount --bind /dev "$1/root/dev"
cp "$2" "$1/root/tmp/ticketing.deb"
cat >"$1/root/tmp/life" <<'END'
set -eux
export DEBIAN_FRONTEND=noninteractive
dpkg --install /tmp/ticketing.deb
cd /
ticketing config check --config /etc/ticketing/node.yaml
runuser -u ticketing -- ticketing cluster init --data /var/lib/ticketing
test "$(stat -c '%U:%G %a' /var/lib/ticketing /etc/ticketing /etc/ticketing/node.yaml | paste -sd ,)" = 'ticketing:ticketing 700,root:ticketing 750,root:ticketing 640'
bash -c '. /usr/share/bash-completion/completions/ticketing && complete -p ticketing'
echo 'log: warn' >>/etc/ticketing/node.yaml
sums() { find /var/lib/ticketing /etc/ticketing -type f -exec sha256sum {} + | sort; }
before=$(sums)
dpkg --install /tmp/ticketing.deb
dpkg --remove ticketing
! command -v ticketing
dpkg --purge ticketing
dpkg --install /tmp/ticketing.deb
test "$before" = "$(sums)"
runuser -u ticketing -- ticketing user create --data /var/lib/ticketing --email ann@example.org --name Ann --password-stdin <<<'a long passphrase'
END
chroot "$1/root" bash /tmp/life
`

// TestPackage: the package runs the main job where there is nothing else, and neither an upgrade nor a removal touches data or settings.
func TestPackage(t *testing.T) {
	if os.Getuid() != 0 {
		if os.Getenv("CI") == "true" {
			t.Fatal("only root installs packages")
		}
		t.Skip("only root installs packages")
	}
	out := t.TempDir()
	run(t, "./build.sh", out)
	debs, err := filepath.Glob(filepath.Join(out, "*.deb"))
	if err != nil || len(debs) != 1 {
		t.Fatalf("%q, %v", debs, err)
	}
	t.Run("in an empty root", func(t *testing.T) {
		root := t.TempDir()
		run(t, "dpkg-deb", "--extract", debs[0], root)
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
	t.Run("from installation to purge", func(t *testing.T) {
		run(t, "unshare", "--mount", "bash", "-euc", install, "install", t.TempDir(), debs[0])
	})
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
