package authoring

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"ticketing/domain"
	"ticketing/internal/textfile"
	"ticketing/plugins/abi"
	"ticketing/plugins/host"
	"ticketing/plugins/sdk"
)

// Built is a module that was built.
type Built struct {
	Path     string          `json:"path"`
	Bytes    int             `json:"bytes"`
	Digest   domain.Digest   `json:"digest"`
	Manifest domain.Manifest `json:"manifest"`
}

// Build builds the rule in a directory with the tools of its language, appends the manifest, and writes NAME.wasm
// beside the source, where NAME is the manifest's. An error leaves a module that is there as it is.
func Build(ctx context.Context, dir string) (Built, error) {
	m, err := described(dir)
	if err != nil {
		return Built{}, err
	}
	lang, err := languageOf(dir)
	if err != nil {
		return Built{}, err
	}
	tmp, err := os.MkdirTemp("", "ticketing-build-")
	if err != nil {
		return Built{}, err
	}
	defer os.RemoveAll(tmp)
	module, err := lang.compile(ctx, job{dir: dir, tmp: tmp, manifest: m.raw})
	if err != nil {
		return Built{}, err
	}
	if err := m.adopt(module); err != nil {
		return Built{}, err
	}
	return m.pack(module, filepath.Join(dir, m.manifest.Name+".wasm"))
}

// Pack does the same with a module that other tools have built. An empty out is the file that Build writes.
func Pack(dir, built, out string) (Built, error) {
	m, err := described(dir)
	if err != nil {
		return Built{}, err
	}
	module, err := ReadModule(built)
	if err != nil {
		return Built{}, err
	}
	if out == "" {
		out = filepath.Join(dir, m.manifest.Name+".wasm")
	}
	return m.pack(module, out)
}

// A description is the manifest of a directory, as it is in a module, and as it reads.
type description struct {
	raw      []byte
	manifest domain.Manifest
}

func described(dir string) (d description, err error) {
	if d.raw, err = abi.ReadManifest(os.DirFS(dir)); err != nil {
		return d, fmt.Errorf("%s: %w", dir, err)
	}
	config, err := delivered(dir)
	if err != nil {
		return d, err
	}
	if d.raw, err = withConfig(d.raw, config); err != nil {
		return d, fmt.Errorf("%s: %w", dir, err)
	}
	if d.manifest, _, err = abi.ParseManifest(d.raw); err != nil {
		return d, err
	}
	if err := CheckName(d.manifest.Name); err != nil {
		return d, fmt.Errorf("%s: %w", filepath.Join(dir, abi.ManifestFile), err)
	}
	if err := host.Sound(&d.manifest); err != nil {
		return d, fmt.Errorf("%s: %s", filepath.Join(dir, abi.ManifestFile), message(err))
	}
	if config != nil {
		if err := host.Fits(&d.manifest, config); err != nil {
			return d, fmt.Errorf("%s: %s", filepath.Join(dir, abi.ConfigFile), message(err))
		}
	}
	return d, nil
}

// delivered reads the configuration that a rule is delivered with; nil if there is none.
func delivered(dir string) ([]byte, error) {
	path := filepath.Join(dir, abi.ConfigFile)
	if _, err := os.Stat(path); errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return textfile.Object(path)
}

// pack writes a module with the manifest.
func (d *description) pack(module []byte, out string) (Built, error) {
	module, err := abi.AppendManifest(module, d.raw)
	if err != nil {
		return Built{}, err
	}
	return Built{out, len(module), domain.DigestOf(module), d.manifest}, replace(out, module)
}

// withConfig lets the module bring the configuration of config.json along, as the default of its schema: whoever
// uploads it begins with that. A schema that has a default of its own keeps it.
func withConfig(manifest, config []byte) (with []byte, err error) {
	if config == nil {
		return manifest, nil
	}
	var all, schema map[string]json.RawMessage
	if err := json.Unmarshal(manifest, &all); err != nil {
		return nil, err
	}
	if text, ok := all["config"]; ok && json.Unmarshal(text, &schema) != nil { // true and false are schemas, too
		return manifest, nil
	}
	if schema == nil {
		schema = map[string]json.RawMessage{}
	}
	if _, ok := schema["default"]; ok {
		return manifest, nil
	}
	schema["default"] = config
	if all["config"], err = json.Marshal(schema); err != nil {
		return nil, err
	}
	if len(all["config"]) > domain.MaxRuleConfig/4 { // it would be too much for a manifest
		return manifest, nil
	}
	return json.Marshal(all)
}

// replace writes a file so that it is the old or the new one at every moment.
func replace(path string, data []byte) error {
	f, err := os.CreateTemp(filepath.Dir(path), ".build-")
	if err != nil {
		return err
	}
	defer os.Remove(f.Name())
	if _, err = f.Write(data); err == nil {
		err = f.Chmod(0o644)
	}
	if err = errors.Join(err, f.Close()); err != nil {
		return err
	}
	return os.Rename(f.Name(), path)
}

func compileGo(ctx context.Context, j job) ([]byte, error) {
	if _, err := exec.LookPath("go"); err != nil {
		return nil, errors.New("go is not installed; get it from https://go.dev/dl or your distribution")
	}
	out := filepath.Join(j.tmp, "rule.wasm")
	c := exec.CommandContext(ctx, "go", "build", "-buildmode=c-shared", "-trimpath", "-buildvcs=false", "-ldflags=-s -w",
		"-o", out, ".")
	c.Dir = j.dir
	c.Env = append(os.Environ(), "GOOS=wasip1", "GOARCH=wasm", "CGO_ENABLED=0", "GOWORK=off")
	if err := runTool(c); err != nil {
		return nil, err
	}
	return os.ReadFile(out)
}

func compileC(ctx context.Context, j job) ([]byte, error) {
	files, err := sdk.C()
	if err != nil {
		return nil, err
	}
	for name, content := range files { // for a directory that has none of its own
		if err := os.WriteFile(filepath.Join(j.tmp, name), content, 0o644); err != nil {
			return nil, err
		}
	}
	var sources []string
	for _, name := range glob(j.dir, "*.c") {
		sources = append(sources, filepath.Join(j.dir, name))
	}
	out := filepath.Join(j.tmp, "rule.wasm")
	if err := CompileC(ctx, out, []string{j.dir, j.tmp}, sources); err != nil {
		return nil, err
	}
	return os.ReadFile(out)
}

// runTool runs a compiler; what it says is the error.
func runTool(c *exec.Cmd) error {
	said, err := c.CombinedOutput()
	if err != nil {
		return &ToolError{Tool: filepath.Base(c.Path), Said: strings.TrimSpace(string(said)), Err: err}
	}
	return nil
}

// A ToolError is a compiler that failed, and what it said.
type ToolError struct {
	Tool, Said string
	Err        error
}

func (e *ToolError) Error() string {
	if e.Said == "" {
		return e.Tool + ": " + e.Err.Error()
	}
	return e.Tool + " failed:\n" + e.Said
}

func (e *ToolError) Unwrap() error { return e.Err }
