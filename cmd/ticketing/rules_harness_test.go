package main

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/test/testutil/testserver"
)

// rulesRepo is a rules directory with its server. Commands use an API key that has only the rules scope.
type rulesRepo struct {
	*testserver.Site
	t          *testing.T
	dir, token string
}

func newRulesRepo(t *testing.T) *rulesRepo {
	t.Parallel()
	r := (&rulesRepo{t: t, dir: t.TempDir()}).on(testserver.Start(t))
	r.ok("pull")
	return r
}

// on returns the same directory with another server, or with the key of a space.
func (r *rulesRepo) on(s *testserver.Site, keyFlags ...string) *rulesRepo {
	args := []string{"api-key", "create", "CI", "--scope", "rules", "--url", s.URL, "--token", s.Operator.Token()}
	return &rulesRepo{s, r.t, r.dir, strings.TrimSpace(succeed(r.t, "", append(args, keyFlags...)...))}
}

// elsewhere returns an empty directory for the same server.
func (r *rulesRepo) elsewhere() *rulesRepo { return &rulesRepo{r.Site, r.t, r.t.TempDir(), r.token} }

// run runs a rules command, and checks its exit code and its output.
func (r *rulesRepo) run(wantCode int, line string, want ...string) string {
	r.t.Helper()
	args := append(strings.Fields("rules "+line), r.dir, "--url", r.URL, "--token", r.token)
	code, out, errs := command(r.t, "", args...)
	out += errs
	if code != wantCode {
		r.t.Fatalf("rules %s: exit code %d, want %d:\n%s", line, code, wantCode, out)
	}
	for _, w := range want {
		if !strings.Contains(out, w) {
			r.t.Errorf("rules %s: the output lacks %q:\n%s", line, w, out)
		}
	}
	return out
}

func (r *rulesRepo) ok(line string, want ...string) string {
	r.t.Helper()
	return r.run(0, line, want...)
}

// readOnly is like run, and also checks that the command writes nothing to the server.
func (r *rulesRepo) readOnly(wantCode int, line string, want ...string) string {
	r.t.Helper()
	before := r.snapshot()
	out := r.run(wantCode, line, want...)
	if !bytes.Equal(before, r.snapshot()) {
		r.t.Errorf("rules %s changed the server:\n%s", line, out)
	}
	return out
}

func (r *rulesRepo) snapshot() []byte {
	ctx := r.t.Context()
	api := r.Client(r.token, "")
	var b bytes.Buffer
	r.check(encode(&b, []any{testserver.Must(api.Rules(ctx)), len(testserver.Must(api.Plugins(ctx))),
		testserver.Must(api.NamedLists(ctx)), testserver.Must(api.Deployment(ctx))}))
	return b.Bytes()
}

func (r *rulesRepo) check(err error) {
	r.t.Helper()
	if err != nil {
		r.t.Fatal(err)
	}
}

func (r *rulesRepo) write(name, text string) {
	path := filepath.Join(r.dir, name)
	r.check(os.MkdirAll(filepath.Dir(path), 0o755))
	r.check(os.WriteFile(path, []byte(text), 0o644))
}

func (r *rulesRepo) read(name string) string {
	return string(testserver.Must(os.ReadFile(filepath.Join(r.dir, name))))
}

func (r *rulesRepo) remove(name string) { r.check(os.RemoveAll(filepath.Join(r.dir, name))) }

// script writes a plugin whose function has the given body.
func (r *rulesRepo) script(name, body string) {
	r.write("plugins/"+name+"/plugin.json", `{"name": "`+name+`", "version": "1.0.0", "abi": "ticketing/1"}`)
	r.write("plugins/"+name+"/rule.js", "import { increment } from \"ticketing\"\nexport default function (item) {\n"+
		body+"\n}\n")
}

func (r *rulesRepo) git(args ...string) {
	r.t.Helper()
	cmd := exec.Command("git", append([]string{"-c", "user.name=Test", "-c", "user.email=test@example.org"}, args...)...)
	cmd.Dir = r.dir
	log, _ := os.ReadFile(filepath.Join(r.dir, ".git", "logs", "HEAD")) // it grows with each commit, and so does the date
	cmd.Env = append(os.Environ(), "GIT_CONFIG_GLOBAL="+os.DevNull,
		fmt.Sprintf("GIT_COMMITTER_DATE=%d +0000", 1_700_000_000+len(log)))
	if out, err := cmd.CombinedOutput(); err != nil {
		r.t.Fatalf("git %v: %v: %s", args, err, out)
	}
}

func (r *rulesRepo) commit() {
	r.git("init")
	r.git("add", ".")
	r.git("commit", "-m", "Change the rules")
}

func (r *rulesRepo) clone(flags ...string) *rulesRepo {
	c := r.elsewhere()
	c.git(append([]string{"clone", "file://" + r.dir, "."}, flags...)...)
	return c
}

func wordCondition(name, word string) string {
	return fmt.Sprintf(`{"name": %q, "when": {"field": "text", "op": "containsWord", "value": [%q]}}`, name, word)
}

// saveInBuilder adds or replaces a condition as a moderator does.
func (r *rulesRepo) saveInBuilder(name, word string) {
	current := testserver.Must(r.Operator.Conditions(r.t.Context()))
	config := testserver.Must(conditions.Decode(current.Config))
	rules := []conditions.Rule{decode[conditions.Rule](r.t, wordCondition(name, word))}
	for _, rule := range config.Rules {
		if rule.Name != name {
			rules = append(rules, rule)
		}
	}
	config.Rules = rules
	testserver.Must(r.Operator.SaveConditions(r.t.Context(), "*",
		client.ConditionsChange{Config: testserver.Must(config.Marshal())}))
}

// posts checks the decision about a new post.
func (r *rulesRepo) posts(author testserver.Member, text string, want domain.Status) {
	r.t.Helper()
	post := testserver.Must(author.CreatePost(r.t.Context(), "", "From my garden", text))
	if got := testserver.Must(r.Operator.Decisions(r.t.Context(), post.ID))[0]; got.Status != want {
		r.t.Errorf("%q is %s, want %s: %+v", text, got.Status, want, got)
	}
}
