package contract

import (
	"os"
	"path/filepath"
	"testing"

	"ticketing/test/testutil/hosttest"
)

// generators is where .ci/deps puts them, and what their clients import.
const generators = "../../.ci/generators"

// generated are programs that use a client of the API, by what makes that from the description and makes the program runnable.
var generated = map[string]clientKit{"program.ts": typescriptKit, "program.go": goKit, "program.py": generatedPythonKit}

// Generators read the description, and what they make compiles and works: the same program in three languages.
func TestGeneratedClients(t *testing.T) {
	t.Parallel()
	for name, kit := range generated {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			// With a fifth of the usual limits, the second sign-up within an hour is one too many.
			s := serveWith(t, t.TempDir(), append(operatorEnv(), "TICKETING_LIMITS=0.2"))
			program, err := os.ReadFile(filepath.Join("testdata/generated", name))
			if err != nil {
				t.Fatal(err)
			}
			dir := t.TempDir()
			for file, text := range map[string][]byte{name: program, "openapi.json": []byte(s.client().must(t, 200, "GET", "/openapi.json", nil).raw),
				"scores.wasm": hosttest.Scores} {
				if err := os.WriteFile(filepath.Join(dir, file), text, 0o600); err != nil {
					t.Fatal(err)
				}
			}
			run := append(kit(t, dir), s.url, operatorEmail, operatorPassword, "scores.wasm")
			if got := runTool(t, dir, run[0], run[1:]...); got != "true Three 412 version_conflict 429 rate_limited true probed\n" {
				t.Errorf("the program says %s", got)
			}
		})
	}
}

// bring copies or links what a client needs into its directory.
func bring(t *testing.T, dir string, names ...string) string {
	t.Helper()
	from, err := filepath.Abs(generators)
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range names {
		if _, err := os.Stat(filepath.Join(from, name)); err != nil {
			t.Fatalf("run make deps: %v", err)
		}
		if err := os.Symlink(filepath.Join(from, name), filepath.Join(dir, name)); err != nil {
			t.Fatal(err)
		}
	}
	return from
}

// typescriptKit uses openapi-typescript. Hey API has to take the description, too.
func typescriptKit(t *testing.T, dir string) []string {
	bring(t, dir, "node_modules", "package.json")
	const bin = "node_modules/.bin/"
	runTool(t, dir, bin+"openapi-typescript", "openapi.json", "-o", "api.d.ts")
	runTool(t, dir, bin+"openapi-ts", "-i", "openapi.json", "-o", "hey", "--no-log-file")
	runTool(t, dir, bin+"tsc", "--strict", "--target", "es2022", "--module", "esnext", "--moduleResolution", "bundler", "--skipLibCheck",
		"--types", "node", "program.ts")
	return []string{"node", "program.js"}
}

func goKit(t *testing.T, dir string) []string {
	bring(t, dir, "go.mod", "go.sum")
	runTool(t, dir, "go", "tool", "oapi-codegen", "-package", "main", "-generate", "types,client", "-o", "api.go", "openapi.json")
	runTool(t, dir, "go", "build", "-gcflags=-N -l", "-o", "program", ".")
	return []string{"./program"}
}

func generatedPythonKit(t *testing.T, dir string) []string {
	python := filepath.Join(bring(t, dir, "python.yaml"), "python/bin/python")
	runTool(t, dir, python, "-m", "openapi_python_client", "generate", "--path", "openapi.json", "--meta", "none", "--output-path", "ticketing",
		"--config", "python.yaml")
	return []string{python, "program.py"}
}
