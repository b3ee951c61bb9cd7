//go:build docker

package packaging

import (
	"context"
	"crypto/rand"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"
)

// TestCompose builds the image, and does what the top of compose.yaml says: three nodes become a cluster, stay one in
// new containers, and a Prometheus in a fourth reads their metrics. make test-compose runs it.
func TestCompose(t *testing.T) {
	p := newProject(t, engineUser(t))
	p.follow("mkdir ", "docker compose build", "docker compose run --rm admin cluster ", "docker compose up ")
	p.isCluster()
	p.follow("(umask ", "export METRICS_TOKEN=", "cat ", "docker compose --profile metrics up ")
	p.isCluster()
	prometheus := p.do("docker compose --profile metrics port prometheus 9090")
	p.await("Prometheus reads three nodes", func() bool {
		reply, err := http.Get("http://" + prometheus + "/api/v1/query?query=sum(up)")
		if err != nil {
			return false
		}
		defer reply.Body.Close()
		text, _ := io.ReadAll(reply.Body)
		return strings.Contains(string(text), `,"3"]`)
	})
}

// engineUser returns as whom containers get at this user's files, and fails the test if this machine has no engine.
func engineUser(t *testing.T) (env []string) {
	ask := func(args ...string) string {
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		out, err := exec.CommandContext(ctx, "docker", args...).Output()
		if err != nil {
			t.Fatalf("no Docker with Compose: docker %s: %v", args[0], err)
		}
		return string(out)
	}
	ask("compose", "version")
	if host := ask("context", "inspect", "--format", "{{.Endpoints.docker.Host}}"); !strings.HasPrefix(host, "unix:") {
		t.Fatal("the engine is on another machine, without the files and ports of this one")
	}
	if strings.Contains(ask("info"), "rootless") {
		return []string{"UID=0", "GID=0"}
	}
	return []string{fmt.Sprint("UID=", os.Getuid()), fmt.Sprint("GID=", os.Getgid())}
}

// A project is compose.yaml in a directory of its own, with names and ports that nobody else has.
type project struct {
	t         *testing.T
	dir, text string
	env       []string
}

func newProject(t *testing.T, user []string) *project {
	source, err := filepath.Abs("../..")
	if err != nil {
		t.Fatal(err)
	}
	text, err := os.ReadFile("../../compose.yaml")
	if err != nil {
		t.Fatal(err)
	}
	name := "ticketing-test-" + strings.ToLower(rand.Text()[:8])
	p := &project{t: t, dir: t.TempDir(),
		env: append(user, "COMPOSE_PROJECT_NAME="+name, "COMPOSE_FILE=compose.yaml", "METRICS_TOKEN=")}
	p.text = strings.NewReplacer("image: ticketing", "image: "+name, "build: .", "build: "+strconv.Quote(source),
		"./deploy/", source+"/deploy/").Replace(string(text))
	p.text = regexp.MustCompile(`127\.0\.0\.1:\d+:`).ReplaceAllString(p.text, "127.0.0.1::")
	if err := os.WriteFile(filepath.Join(p.dir, "compose.yaml"), []byte(p.text), 0o600); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { p.do("docker compose --profile metrics down --volumes; docker image rm --force " + name) })
	t.Cleanup(func() {
		if t.Failed() {
			t.Log(p.do("docker compose --profile metrics logs --tail 40"))
		}
	})
	return p
}

// do runs a script in the project, and returns what it prints.
func (p *project) do(script string) string {
	p.t.Helper()
	c := exec.Command("bash", "-euc", script)
	c.Dir, c.Env, c.Stderr = p.dir, append(os.Environ(), p.env...), p.t.Output()
	out, err := c.Output()
	if err != nil {
		p.t.Fatalf("%s: %v\n%s", script, err, out)
	}
	return strings.TrimSpace(string(out))
}

// follow runs the commands at the top of the file that begin so, in one shell.
func (p *project) follow(beginnings ...string) {
	p.t.Helper()
	var script []string
	for _, b := range beginnings {
		found := regexp.MustCompile(`(?m)^#   (`+regexp.QuoteMeta(b)+`.*)`).FindAllStringSubmatch(p.text, -1)
		if found == nil {
			p.t.Fatalf("compose.yaml has no command %q", b)
		}
		for _, line := range found {
			script = append(script, line[1])
		}
	}
	p.do(strings.Join(script, "\n"))
}

// isCluster waits until all nodes are ready at their published ports, and nothing is wrong with the cluster.
func (p *project) isCluster() {
	p.t.Helper()
	for _, node := range []string{"n1 8441", "n2 8442", "n3 8443"} {
		address := p.do("docker compose port " + node)
		p.await(node+" is ready", func() bool { return ready(p.t.Context(), address) })
	}
	status := p.do("docker compose exec -T n1 /ticketing cluster status --data /data --wait --timeout 3m")
	if !strings.Contains(status, "3 nodes") {
		p.t.Fatal(status)
	}
}

func (p *project) await(what string, so func() bool) {
	p.t.Helper()
	for end, tick := time.Now().Add(3*time.Minute), time.Tick(200*time.Millisecond); !so(); <-tick {
		if time.Now().After(end) {
			p.t.Fatal("never: ", what)
		}
	}
}
