package contract

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"
)

// guides are the pages whose examples are run, in the order in which a new user reads them.
var guides = []string{
	"README.md",
	"docs/guides/getting-started.md",
	"docs/reference/forum-api.md",
	"docs/guides/spaces.md",
	"docs/guides/moderation-api.md",
	"docs/reference/moderation-api.md",
	"docs/guides/trial.md",
	"docs/guides/openai-moderation.md",
	"docs/guides/matrix.md",
	"docs/guides/api-keys.md",
	"docs/guides/webhooks.md",
	"docs/guides/importing.md",
	"docs/guides/perspective-api.md",
	"docs/reference/http-api.md",
}

// shellExample matches a fenced sh block and, if a json block follows directly, its documented output.
var shellExample = regexp.MustCompile("(?s)```sh\n(.*?)```\n(?:\n```json\n(.*?)```)?")

// TestGuideExamples runs the sh blocks of the guides against one server, and compares their output with the documented
// JSON. Commands that need a placeholder or another process are indented in the guides instead, and are not run.
func TestGuideExamples(t *testing.T) {
	t.Parallel()
	s, dir := serve(t, t.TempDir()), t.TempDir()
	path, _ := binary() // serve has checked the error
	if err := os.Symlink(filepath.Dir(path), filepath.Join(dir, "bin")); err != nil {
		t.Fatal(err)
	}
	for _, page := range guides {
		source, err := os.ReadFile(filepath.Join("../..", page))
		if err != nil {
			t.Fatal(err)
		}
		text := strings.ReplaceAll(string(source), "http://127.0.0.1:8080", s.url)
		examples := shellExample.FindAllStringSubmatch(text, -1)
		if len(examples) == 0 {
			t.Errorf("%s has no sh block", page)
		}
		for _, m := range examples {
			script, want := m[1], m[2]
			if strings.HasPrefix(script, "make ") {
				continue // the server is already running
			}
			// Moderation is asynchronous, so a GET is repeated until it returns the documented result.
			read := strings.HasPrefix(script, "curl ") && !strings.Contains(script, " -d ")
			err := runExample(dir, s.url, script, want)
			for end := time.Now().Add(time.Minute); err != nil && read && time.Now().Before(end); {
				time.Sleep(100 * time.Millisecond)
				err = runExample(dir, s.url, script, want)
			}
			if err != nil {
				t.Fatalf("%s:\n%s%v", page, script, err)
			}
		}
	}
}

// runExample runs a script in bash. Variables carry over to the next script through a file, as in one terminal.
func runExample(dir, url, script, want string) error {
	const prelude = "set -aeuo pipefail\n[ ! -e vars ] || . ./vars\n"
	cmd := exec.Command("bash", "-c", prelude+script+"export -p >vars")
	var stderr bytes.Buffer
	cmd.Dir, cmd.Env, cmd.Stderr = dir, append(os.Environ(), "TICKETING_URL="+url), &stderr
	out, err := cmd.Output()
	if err != nil {
		return fmt.Errorf("%w\n%s%s", err, out, &stderr)
	}
	if want == "" {
		return nil
	}
	documented, wantErr := jsonValues(want)
	printed, outErr := jsonValues(string(out))
	if err := errors.Join(wantErr, outErr); err != nil || !matchesDocumented(documented, printed) {
		return errors.Join(err, fmt.Errorf("got:\n%swant:\n%s", out, want))
	}
	return nil
}

// jsonValues decodes a sequence of JSON values, as jq prints it.
func jsonValues(text string) (values []any, err error) {
	for d := json.NewDecoder(strings.NewReader(text)); ; {
		var v any
		if err := d.Decode(&v); errors.Is(err, io.EOF) {
			return values, nil
		} else if err != nil {
			return nil, err
		}
		values = append(values, v)
	}
}

// matchesDocumented compares two JSON values. A documented string that ends in "…" matches any string.
func matchesDocumented(want, got any) bool {
	switch want := want.(type) {
	case []any:
		got, ok := got.([]any)
		return ok && slices.EqualFunc(want, got, matchesDocumented)
	case map[string]any:
		got, ok := got.(map[string]any)
		return ok && maps.EqualFunc(want, got, matchesDocumented)
	case string:
		got, ok := got.(string)
		return ok && (want == got || strings.HasSuffix(want, "…"))
	}
	return want == got
}
