//go:build chaos && linux

package installation

import (
	"context"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"ticketing/test/testutil/checkout"
)

// ownerHome is the working directory of every command in a machine.
const ownerHome = "/home/owner"

// bootScript boots the root $1. It hides this host's systemd and all other cgroups from systemd-nspawn, which therefore
// behaves the same on every host.
const bootScript = `
mount -t tmpfs tmpfs /run
mount -t tmpfs tmpfs /sys/fs/cgroup
mount -t cgroup2 cgroup2 /sys/fs/cgroup
exec systemd-nspawn --boot --directory "$1" --machine forum --private-network --keep-unit --register=no \
	--link-journal=no --resolv-conf=off --timezone=off --console=pipe
`

// A machine is a Debian system with systemd as its first process, and with no network but its own loopback interface.
type machine struct {
	t      *testing.T
	root   string
	cgroup string
	pid    string        // of the machine's systemd, as this host sees it
	exited chan struct{} // closed when the machine has shut down
}

// newMachine boots a fresh copy of a root, and prepares it with testdata/prepare_machine.sh.
func newMachine(t *testing.T, root string) *machine {
	t.Helper()
	m := &machine{t: t, root: filepath.Join(t.TempDir(), "root")}
	onHost(t, "cp", "--archive", "--reflink=auto", root, m.root)
	m.boot()

	onHost(t, "cp", checkout.Path("test/installation/testdata/prepare_machine.sh"), filepath.Join(m.root, "root"))
	if out, err := m.enter("", "bash", "/root/prepare_machine.sh"); err != nil {
		t.Fatalf("preparing the machine: %v\n%s", err, out)
	}
	return m
}

// boot starts the machine, and waits until its services have started. The machine ends with the test, even if the
// test's process is killed.
func (m *machine) boot() {
	m.t.Helper()
	m.cgroup = newCgroup(m.t)
	cgroup, err := os.Open(m.cgroup)
	if err != nil {
		m.t.Fatal(err)
	}
	defer cgroup.Close()

	var console strings.Builder
	nspawn := exec.Command("unshare", "--mount", "--cgroup", "--net", "--pid", "--fork", "--kill-child", "--mount-proc",
		"sh", "-euc", bootScript, "boot", m.root)
	nspawn.Stdout = &console
	nspawn.Stderr = &console
	nspawn.SysProcAttr = &syscall.SysProcAttr{UseCgroupFD: true, CgroupFD: int(cgroup.Fd()), Pdeathsig: syscall.SIGKILL}
	if err := nspawn.Start(); err != nil {
		m.t.Fatal(err)
	}

	exited := make(chan struct{})
	m.exited = exited
	go func() {
		_ = nspawn.Wait() // a reboot and a kill both count as failures
		close(exited)
	}()
	m.t.Cleanup(func() {
		if m.t.Failed() && m.exited == exited {
			log, _ := m.enter("", "journalctl", "--unit=ticketing", "--lines=30", "--no-pager")
			m.t.Logf("the end of the service's log:\n%s", log)
		}
		_ = nspawn.Process.Kill() // fails if the machine has shut down
		<-exited
	})

	waitUntil(m.t, "the machine has booted", func() (string, bool) {
		select {
		case <-exited:
			m.t.Fatalf("the machine did not boot:\n%s", &console)
		default:
		}
		pids, _ := os.ReadFile(filepath.Join(m.cgroup, "payload/init.scope/cgroup.procs"))
		if len(strings.Fields(string(pids))) != 1 {
			return "systemd has not started", false
		}
		m.pid = strings.TrimSpace(string(pids))
		state, _ := m.enter("", "systemctl", "is-system-running", "--wait")
		return state, state == "running" || state == "degraded"
	})
}

// reboot shuts the machine down in order, and boots it again.
func (m *machine) reboot() {
	m.t.Helper()
	out, err := m.try("sudo systemctl reboot") // the shutdown may kill the command
	select {
	case <-m.exited:
	case <-time.After(stepTimeout):
		m.t.Fatalf("the machine did not shut down: %v\n%s", err, out)
	}
	m.boot()
}

// enter runs a command in the machine as root, and returns its trimmed output and errors.
func (m *machine) enter(input string, command ...string) (string, error) {
	ctx, cancel := context.WithTimeout(context.Background(), stepTimeout)
	defer cancel()

	nsenter := exec.CommandContext(ctx, "nsenter", append([]string{"--all", "--target", m.pid}, command...)...)
	nsenter.Env = []string{"PATH=/usr/sbin:/usr/bin:/sbin:/bin"}
	nsenter.Stdin = strings.NewReader(input)
	nsenter.WaitDelay = time.Second
	out, err := nsenter.CombinedOutput()
	return strings.TrimSpace(string(out)), err
}

// try runs a script as the machine's owner, who needs sudo for anything outside the home directory. Each line of input
// goes to its standard input. The script ends at the first line that fails, even if that line is an && list.
func (m *machine) try(script string, input ...string) (string, error) {
	script = strings.ReplaceAll(strings.TrimSpace(script), "\\\n", "")
	var checked strings.Builder
	for line := range strings.Lines(script) {
		checked.WriteString("{ " + strings.TrimSpace(line) + "\n} || exit\n")
	}
	return m.enter(strings.Join(input, "\n")+"\n", "runuser", "--user", "owner", "--",
		"env", "--chdir", ownerHome, "bash", "-o", "pipefail", "-c", checked.String())
}

// run is like try, but ends the test if the script fails.
func (m *machine) run(script string, input ...string) string {
	m.t.Helper()
	out, err := m.try(script, input...)
	if err != nil {
		m.t.Fatalf("%s\n%v\n%s", script, err, out)
	}
	return out
}

// refuse runs a script that must fail, and returns its output.
func (m *machine) refuse(script string, input ...string) string {
	m.t.Helper()
	out, err := m.try(script, input...)
	if err == nil {
		m.t.Errorf("%s\nsucceeded, and should have failed:\n%s", script, out)
	}
	return out
}

// await repeats a script until it succeeds, and returns its output.
func (m *machine) await(script string) (out string) {
	m.t.Helper()
	waitUntil(m.t, "this succeeds: "+script, func() (string, bool) {
		var err error
		out, err = m.try(script)
		return out, err == nil
	})
	return out
}

// upload copies a file or directory of this host into the owner's home directory. As with scp, the copy belongs to the
// owner.
func (m *machine) upload(path string) {
	m.t.Helper()
	onHost(m.t, "cp", "--recursive", path, filepath.Join(m.root, ownerHome))
	m.run("sudo chown --recursive owner: " + filepath.Base(path))
}

// stepTimeout is generous, because only a failing test reaches it.
const stepTimeout = 4 * time.Minute

// waitUntil is like poll.Until, but suits a condition that starts processes, and reports the last state that it saw.
func waitUntil(t *testing.T, what string, condition func() (state string, ok bool)) {
	t.Helper()
	tick := time.NewTicker(500 * time.Millisecond)
	defer tick.Stop()
	for end := time.Now().Add(stepTimeout); ; <-tick.C {
		state, ok := condition()
		if ok {
			return
		}
		if time.Now().After(end) {
			t.Fatalf("timed out waiting until %s\n%s", what, state)
		}
	}
}

// newCgroup creates a cgroup below that of this process, and removes it with its descendants when the test ends.
func newCgroup(t *testing.T) string {
	t.Helper()
	mount := onHost(t, "findmnt", "--first-only", "--noheadings", "--types", "cgroup2", "--output", "TARGET")
	own := onHost(t, "sed", "-n", "s/^0:://p", "/proc/self/cgroup")
	cgroup, err := os.MkdirTemp(filepath.Join(strings.TrimSpace(mount), strings.TrimSpace(own)), "ticketing-test-")
	if err != nil {
		t.Fatal(err)
	}

	t.Cleanup(func() {
		waitUntil(t, "the machine's processes have ended", func() (string, bool) {
			if err := removeCgroup(cgroup); err != nil {
				return err.Error(), false
			}
			return "", true
		})
	})
	return cgroup
}

// removeCgroup removes only directories, because the kernel does not let anyone remove a cgroup's files.
func removeCgroup(cgroup string) error {
	var dirs []string
	err := filepath.WalkDir(cgroup, func(path string, entry fs.DirEntry, err error) error {
		if err == nil && entry.IsDir() {
			dirs = append(dirs, path)
		}
		return err
	})
	if err != nil {
		return err
	}

	for _, dir := range slices.Backward(dirs) {
		if err := os.Remove(dir); err != nil {
			return err
		}
	}
	return nil
}
