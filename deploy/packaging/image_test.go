package packaging

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"strings"
	"syscall"
	"testing"
	"time"

	"ticketing/internal/freeport"
	"ticketing/test/testutil/tool"
)

// contain runs a command of an image as the image's user, with nothing but the image's files and the system's /proc.
const contain = `mount -t proc proc "$1/proc"; exec chroot --userspec="$2" "$1" "${@:3}"`

// TestImage does what the Dockerfile says, without an engine: its files are enough for a server.
func TestImage(t *testing.T) {
	tool.Need(t, "unshare", "chroot")
	if os.Getuid() != 0 {
		if os.Getenv("CI") == "true" {
			t.Fatal("only root changes the root directory")
		}
		t.Skip("only root changes the root directory")
	}
	if _, err := os.Stat("/usr/share/ca-certificates/mozilla"); err != nil {
		if os.Getenv("CI") == "true" {
			t.Fatal(err)
		}
		t.Skip("this machine trusts no authority: ", err)
	}
	root, user, command := image(t)
	wantVersion(t, filepath.Join(root, "ticketing"), output(t, "./version.sh"))
	wantNotices(t, filepath.Join(root, "ticketing"), filepath.Join(root, "usr/share/doc/ticketing/copyright"))
	run(t, "grep", "MPL", filepath.Join(root, "usr/share/doc/ca-certificates/copyright"))
	bundle := read(t, filepath.Join(root, "etc/ssl/certs/ca-certificates.crt"))
	if !x509.NewCertPool().AppendCertsFromPEM([]byte(bundle)) {
		t.Error("the image has no CA certificates")
	}

	if err := os.Mkdir(filepath.Join(root, "proc"), 0o755); err != nil { // as engines do
		t.Fatal(err)
	}
	in := func(args ...string) *exec.Cmd {
		return exec.CommandContext(t.Context(), "unshare", append([]string{"--mount", "--pid", "--fork", "--kill-child", "bash",
			"-euc", contain, "contain", root, user}, args...)...)
	}
	if out, err := in("/ticketing", "cluster", "init", "--data", "/data").CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	for _, args := range [][]string{
		{"cluster", "init", "--dir", "/tmp/keys", "--data", "/tmp/n1", "--advertise", "127.0.0.1:7000"},
		{"config", "check", "--config", "/tmp/keys/n1.yaml"}, // needs a temporary directory
	} {
		if out, err := in(append([]string{"/ticketing"}, args...)...).CombinedOutput(); err != nil {
			t.Fatalf("%v: %v: %s", args, err, out)
		}
	}
	address, err := freeport.Address()
	if err != nil {
		t.Fatal(err)
	}
	server := in(append([]string{"/ticketing"}, command...)...)
	server.Env = []string{"PATH=" + os.Getenv("PATH"), "TICKETING_HTTP=" + address}
	server.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	server.Stderr = t.Output()
	if err := server.Start(); err != nil {
		t.Fatal(err)
	}
	ended := make(chan error, 1)
	go func() { ended <- server.Wait() }()
	t.Cleanup(func() { _ = syscall.Kill(-server.Process.Pid, syscall.SIGKILL); <-ended; ended <- nil })
	for end := time.Now().Add(2 * time.Minute); !ready(t.Context(), address); time.Sleep(50 * time.Millisecond) {
		select {
		case err := <-ended:
			ended <- err
			t.Fatalf("it has ended: %v", err)
		default:
		}
		if time.Now().After(end) {
			t.Fatal("it is never ready")
		}
	}
}

// The image of make release takes its settings from image.json, which must agree with the Dockerfile.
func TestImageSettingsMatchDockerfile(t *testing.T) {
	set := func(list, suffix string) map[string]any {
		members := map[string]any{}
		for name := range strings.FieldsSeq(list) {
			members[name+suffix] = map[string]any{}
		}
		return members
	}
	decode := func(text string) (value any) {
		if err := json.Unmarshal([]byte(text), &value); err != nil {
			t.Fatal(err)
		}
		return value
	}

	want := map[string]any{}
	_, lastStage, _ := strings.Cut(read(t, "../../Dockerfile"), "FROM scratch\n")
	for line := range strings.Lines(lastStage) {
		switch word, rest, _ := strings.Cut(strings.TrimSpace(line), " "); word {
		case "USER":
			want["User"] = rest
		case "WORKDIR":
			want["WorkingDir"] = rest
		case "VOLUME":
			want["Volumes"] = set(rest, "")
		case "EXPOSE":
			want["ExposedPorts"] = set(rest, "/tcp")
		case "ENTRYPOINT":
			want["Entrypoint"] = decode(rest)
		case "CMD":
			want["Cmd"] = decode(rest)
		case "", "#", "COPY":
		default:
			t.Errorf("image.json has no equivalent of %s", word)
		}
	}

	if got := decode(read(t, "image.json")); !reflect.DeepEqual(got, want) {
		t.Errorf("image.json has %v, want %v", got, want)
	}
}

// ready asks as a balancer does, which does not look at the certificate.
func ready(ctx context.Context, address string) bool {
	c := &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}, DisableKeepAlives: true}}
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, "https://"+address+"/readyz", http.NoBody)
	if err != nil {
		return false
	}
	answer, err := c.Do(r)
	if err != nil {
		return false
	}
	answer.Body.Close()
	return answer.StatusCode == http.StatusOK
}

// image makes the files of the Dockerfile's last stage in a directory, and returns it with the user and the command.
func image(t *testing.T) (root, user string, command []string) {
	t.Helper()
	root = t.TempDir()
	if err := os.Chmod(root, 0o755); err != nil {
		t.Fatal(err)
	}
	out := t.TempDir()
	text, err := os.ReadFile("../../Dockerfile")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(strings.ReplaceAll(string(text), "\\\n", " ")) {
		word, rest, _ := strings.Cut(strings.TrimSpace(line), " ")
		switch {
		case word == "RUN" && strings.Contains(rest, " /out"):
			run(t, "sh", "-euc", "cd ../.. && "+strings.ReplaceAll(rest, " /out", " "+out))
		case word == "COPY" && strings.HasPrefix(rest, "--from=build "):
			fields := strings.Fields(strings.TrimPrefix(rest, "--from=build "))
			owner := "0:0"
			if o, ok := strings.CutPrefix(fields[0], "--chown="); ok {
				owner, fields = o, fields[1:]
			}
			from, to := strings.Replace(fields[0], "/out/", out+"/", 1), filepath.Join(root, fields[1])
			run(t, "sh", "-euc", `mkdir -p "$(dirname "$2")"
				if [ -d "$1" ]; then chown -R "$3" "$1"; cp -a "$1/." "$2"; chown 0:0 "$2"; else install -o "${3%:*}" "$1" "$2"; fi`,
				"copy", from, to, owner)
		case word == "USER":
			user = rest
		case word == "CMD":
			if err := json.Unmarshal([]byte(rest), &command); err != nil {
				t.Fatal(err)
			}
		}
	}
	return root, user, command
}
