package contract

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"ticketing/test/testutil/hosttest"
)

// perspectiveExamples are programs that were made for Google's Perspective API.
const perspectiveExamples = "../../examples/perspective"

// runTool runs a program in a directory, and returns what it prints.
func runTool(t *testing.T, dir, name string, args ...string) string {
	t.Helper()
	c := exec.Command(name, args...)
	c.Dir = dir
	var problems strings.Builder
	c.Stderr = &problems
	out, err := c.Output()
	if err != nil {
		t.Fatalf("%s %s: %v\n%s%s", name, strings.Join(args, " "), err, out, problems.String())
	}
	return string(out)
}

// A clientKit makes a client's example runnable in an empty directory, with the newest release from its registry,
// and returns how it is run.
type clientKit func(t *testing.T, dir string) []string

func pythonKit(t *testing.T, dir string) []string {
	runTool(t, dir, "python3", "-m", "venv", "--without-pip", ".") // the pip of make deps fills it
	runTool(t, dir, filepath.Join(bring(t, dir), "python/bin/pip"), "--python", "bin/python", "install", "--quiet",
		"--disable-pip-version-check", "--no-compile", "google-api-python-client")
	return []string{filepath.Join(dir, "bin/python"), "client.py"}
}

func nodeKit(t *testing.T, dir string) []string {
	runTool(t, dir, "npm", "install", "--no-fund", "--no-audit", "--loglevel=error", "googleapis-common")
	return []string{"node", "client.mjs"}
}

// Google's own clients score texts here, told nothing but another address.
func TestPerspectiveClients(t *testing.T) {
	t.Parallel()
	const key = "AIzaSy-made-up-for-tests"
	s := serveWith(t, t.TempDir(), append(operatorEnv(), "TICKETING_ANALYZE_KEYS="+key+"=100",
		"TICKETING_ANALYZE_KEEP=true"))
	op := s.operator()
	digest := push(t, op, "toxicity", hosttest.Scores, nil)
	for name, kit := range map[string]clientKit{"python": pythonKit, "node": nodeKit} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			run := kit(t, dir)
			program, err := os.ReadFile(filepath.Join(perspectiveExamples, run[1]))
			if err != nil {
				t.Fatal(err)
			}
			if err := os.WriteFile(filepath.Join(dir, run[1]), program, 0o600); err != nil {
				t.Fatal(err)
			}
			out := runTool(t, dir, run[0], run[1], s.url, key, "You idiot.")
			if value := toxicity(t, []byte(out)); value != 0.9123 {
				t.Errorf("%v in %s", value, out)
			}
			refused := exec.Command(run[0], run[1], s.url, "another-key", "You idiot.")
			refused.Dir = dir
			if out, err := refused.CombinedOutput(); err == nil || !strings.Contains(string(out), "API key not valid") {
				t.Errorf("with a wrong key: %v, %s", err, out)
			}
		})
	}
	t.Run("coral", func(t *testing.T) {
		coral(t, s.client(), key)
		learnt(t, op, digest)
	})
}

// learnt waits for a backtest of the rule, which is compared with what Coral's moderator said.
func learnt(t *testing.T, op *client, digest string) {
	t.Helper()
	id := op.must(t, 201, "POST", "/api/backtests",
		map[string]any{"rule": "toxicity", "digest": digest, "cpu": 1}).str("id")
	var b reply
	wait(t, "the backtest ends", func() bool {
		b = op.must(t, 200, "GET", "/api/backtests/"+id, nil)
		return b.str("state") == "done"
	})
	if !strings.Contains(b.raw, `"labels":{"truePositive":1,"falsePositive":0,"trueNegative":0,"falseNegative":0,`) {
		t.Errorf("%s", b.raw)
	}
}

// toxicity reads the score as programs do.
func toxicity(t *testing.T, answer []byte) float64 {
	t.Helper()
	var a struct {
		Scores map[string]struct {
			Summary struct{ Value float64 } `json:"summaryScore"`
		} `json:"attributeScores"`
	}
	if err := json.Unmarshal(answer, &a); err != nil {
		t.Fatalf("%v: %s", err, answer)
	}
	return a.Scores["TOXICITY"].Summary.Value
}

// coral sends what Coral does: it adds the call to the address of its settings, and reads the score of one attribute.
func coral(t *testing.T, c *client, key string) {
	for call, want := range map[string]string{"analyze": `"value":0.025`, "suggestscore": `"clientToken":"comment:c-17"`} {
		body, err := os.ReadFile(filepath.Join(perspectiveExamples, "coral", call+".json"))
		if err != nil {
			t.Fatal(err)
		}
		if r := c.must(t, 200, "POST", "/v1alpha1/comments:"+call+"?key="+key, string(body)); !strings.Contains(r.raw, want) {
			t.Errorf("%s: %s", call, r.raw)
		}
	}
}
