//go:build chaos && linux

package installation

import (
	"bufio"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"
)

// containerEngineConfig adapts Podman to a machine without systemd, whose resource limits may be lower than Podman's
// defaults. The volume makes each container trust the test's servers as it would trust public ones.
const containerEngineConfig = `[containers]
default_ulimits = ["nofile=4096:4096", "nproc=4096:4096"]
log_driver = "k8s-file"
volumes = ["/etc/test-servers.pem:/etc/ssl/certs/test-servers.pem:ro"]
[network]
network_backend = "cni"
[engine]
runtime = "runc"
cgroup_manager = "cgroupfs"
events_logger = "file"
`

// containerInit is a machine's first process, and runs in the directory that is its disk. It uses the host's programs,
// but replaces every directory that Podman or the manual writes to. It ends when its standard input is closed.
const containerInit = `mount -t overlay overlay -o lowerdir=/etc,upperdir=etc,workdir=work /etc
mount -t tmpfs tmpfs /run
mount -t tmpfs tmpfs /dev/shm
mount --no-canonicalize --bind var /var
rm -rf /var/lib/cni/networks    # as Podman's tmpfiles.d does at boot
echo booted
read -r || true`

// A containerHost is a machine with Podman. It has its own network, processes, /etc, /run and /var. Only one can be
// switched on at a time, because all have the address of forum.example.org.
type containerHost struct {
	t        *testing.T
	network  *containerNetwork
	disk     string
	pid      string // of the process that owns the namespaces
	powerOff func() // kills all processes, and discards /run and the firewall's rules
}

// containerNewHost boots a fresh machine, whose home directory /var/home has the image archives.
func containerNewHost(t *testing.T, network *containerNetwork) *containerHost {
	t.Helper()
	h := &containerHost{t: t, network: network, disk: t.TempDir()}
	containerShell(t, h.disk, `mkdir -p etc/containers work var/{backups,bin,home,lib,tmp}
		ln -s /run var/run
		ln -s "$(command -v podman)" var/bin/docker
		cp -a --link "$1/." var/home/`, os.Getenv(containerFilesVariable))
	h.write("/etc/hosts", containerHosts)
	h.write("/etc/resolv.conf", "nameserver 192.0.2.1\n")
	h.write("/etc/test-servers.pem", string(network.trust))
	h.write("/etc/containers/containers.conf", containerEngineConfig)
	h.write("/etc/containers/storage.conf", `[storage]
		driver = "overlay"
		graphroot = "/var/lib/containers/storage"
		runroot = "/run/containers/storage"`)

	h.boot()
	t.Cleanup(h.discard)
	return h
}

func (h *containerHost) boot() {
	h.t.Helper()
	cmd := exec.Command("unshare", "--net", "--pid", "--mount-proc", "--kill-child", "bash", "-euc", containerInit)
	cmd.Dir = h.disk
	cmd.Stderr = h.t.Output()
	power, err := cmd.StdinPipe()
	if err != nil {
		h.t.Fatal(err)
	}
	console, err := cmd.StdoutPipe()
	if err != nil {
		h.t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		h.t.Fatal(err)
	}
	if _, err := bufio.NewReader(console).ReadString('\n'); err != nil {
		h.t.Fatalf("the machine does not boot: %v", cmd.Wait())
	}

	h.pid = strconv.Itoa(cmd.Process.Pid)
	h.powerOff = func() {
		containerShell(h.t, h.disk, "ip link delete cable")
		power.Close()
		_ = cmd.Wait() // the processes are gone, whatever the status
		h.powerOff = nil
	}
	containerShell(h.t, h.disk, `ip link add name cable type veth peer name eth0 address 02:00:00:00:00:02 netns "$1"
		ip link set cable master internet up`, h.pid)
	h.run(`ip link set lo up
		ip address add 192.0.2.2/24 dev eth0
		ip link set eth0 up
		ip route add default via 192.0.2.1`)
}

// reboot cuts the power, boots the machine, and runs the command of the unit podman-restart, which the manual enables.
func (h *containerHost) reboot() {
	h.t.Helper()
	h.powerOff()
	h.boot()
	h.run(`LOGGING=; eval "$(sed -n 's/^ExecStart=//p' /lib/systemd/system/podman-restart.service)"`)
}

// discard switches the machine off for good. Its disk stays until the end of the test.
func (h *containerHost) discard() {
	if h.powerOff == nil {
		return
	}
	if h.t.Failed() {
		log, _ := h.try("docker ps --all; docker logs --tail 60 ticketing")
		h.t.Log(log)
	}
	if out, err := h.try("docker rm --all --force --time 0"); err != nil {
		h.t.Errorf("%v: %s", err, out)
	}
	h.powerOff()
}

// try runs a script as root in the machine's home directory, and returns its output.
func (h *containerHost) try(script string) (string, error) {
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Minute) // also runs during the cleanup
	defer cancel()

	cmd := exec.CommandContext(ctx, "nsenter", "--target", h.pid, "--net", "--mount",
		fmt.Sprintf("--pid=/proc/%s/ns/pid_for_children", h.pid), "bash", "-euc", "cd\n"+script)
	cmd.Env = []string{"HOME=/var/home", "PATH=/var/bin:" + os.Getenv("PATH")}
	cmd.WaitDelay = 10 * time.Second
	out, err := cmd.CombinedOutput()
	return string(out), err
}

// run is try for a script that must succeed. The shell's -e does not cover the first command of "a && b", so each
// command line is followed by a check of its status.
func (h *containerHost) run(script string) string {
	h.t.Helper()
	lines := strings.Split(strings.ReplaceAll(strings.TrimSpace(script), "\\\n", ""), "\n")
	out, err := h.try(strings.Join(lines, "\ntest $? = 0\n"))
	h.t.Logf("# %s\n%s", strings.TrimSpace(script), out)
	if err != nil {
		h.t.Fatal(err)
	}
	return out
}

// write creates a file in /etc or /var of the machine's disk. While it runs, only /var may be written this way.
func (h *containerHost) write(path, text string) {
	h.t.Helper()
	containerWrite(h.t, filepath.Join(h.disk, path), text)
}

func containerWrite(t *testing.T, path, text string) {
	t.Helper()
	if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
}

// containerShell runs a script in a directory, outside any machine.
func containerShell(t *testing.T, dir, script string, args ...string) {
	t.Helper()
	cmd := exec.Command("bash", append([]string{"-euo", "pipefail", "-c", script, "bash"}, args...)...)
	cmd.Dir = dir
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%s\n%v: %s", script, err, out)
	}
}
