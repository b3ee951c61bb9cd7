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
	"ticketing/plugins/javascript"
	"ticketing/plugins/sdk"
)

// Built describes the module that a build produced.
type Built struct {
	Path     string          `json:"path"`
	Bytes    int             `json:"bytes"`
	Digest   domain.Digest   `json:"digest"`
	Manifest domain.Manifest `json:"manifest"`
	Warnings []string        `json:"warnings,omitempty"` // each may have several lines
}

// Build compiles the rule in a directory with its language's toolchain, appends the manifest, and writes NAME.wasm next
// to the source. NAME comes from the manifest. On error, an existing module is left unchanged.
func Build(ctx context.Context, dir string) (Built, error) {
	m, err := readDescription(dir)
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

	var warnings []string
	module, err := lang.compile(ctx, job{
		dir:      dir,
		tmp:      tmp,
		manifest: m.raw,
		warn:     func(warning string) { warnings = append(warnings, warning) },
	})
	if err != nil {
		return Built{}, err
	}
	if err := m.adopt(module); err != nil {
		return Built{}, err
	}

	built, err := m.pack(module, filepath.Join(dir, m.manifest.Name+".wasm"))
	built.Warnings = append(warnings, built.Warnings...)
	return built, err
}

// Pack appends the manifest in dir to a module that other tools have built, and writes the result to out. If out is
// empty, it uses the same path as Build.
func Pack(dir, built, out string) (Built, error) {
	m, err := readDescription(dir)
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

// A description holds a directory's manifest in encoded and parsed form.
type description struct {
	raw      []byte
	manifest domain.Manifest
}

func readDescription(dir string) (d description, err error) {
	if d.raw, err = abi.ReadManifest(os.DirFS(dir)); err != nil {
		return d, fmt.Errorf("%s: %w", dir, err)
	}
	config, err := readDefaultConfig(dir)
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
	if err := host.ValidateSchema(&d.manifest); err != nil {
		return d, fmt.Errorf("%s: %s", filepath.Join(dir, abi.ManifestFile), message(err))
	}
	if config != nil {
		if err := host.ValidateConfig(&d.manifest, config); err != nil {
			return d, fmt.Errorf("%s: %s", filepath.Join(dir, abi.ConfigFile), message(err))
		}
	}
	return d, nil
}

// readDefaultConfig reads a rule's config.json. It returns nil if the file does not exist.
func readDefaultConfig(dir string) ([]byte, error) {
	path := filepath.Join(dir, abi.ConfigFile)
	if _, err := os.Stat(path); errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return textfile.Object(path)
}

// pack appends the manifest to a module, and writes the result to out.
func (d *description) pack(module []byte, out string) (Built, error) {
	module, err := abi.AppendManifest(module, d.raw)
	if err != nil {
		return Built{}, err
	}
	built := Built{
		Path:     out,
		Bytes:    len(module),
		Digest:   domain.DigestOf(module),
		Manifest: d.manifest,
		Warnings: javascript.Warnings(module),
	}
	return built, textfile.WriteAtomically(out, module)
}

// withConfig embeds config in the manifest as the default of its schema, so that an uploaded module starts with that
// configuration. An existing default is kept.
func withConfig(manifest, config []byte) (with []byte, err error) {
	if config == nil {
		return manifest, nil
	}
	var all, schema map[string]json.RawMessage
	if err := json.Unmarshal(manifest, &all); err != nil {
		return nil, err
	}
	if text, ok := all["config"]; ok && json.Unmarshal(text, &schema) != nil { // the schema is true or false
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
	if len(all["config"]) > domain.MaxRuleConfig/4 { // too large for a manifest
		return manifest, nil
	}
	return json.Marshal(all)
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
	// Go has no warnings. A successful build prints only which modules it downloads.
	if err := runTool(c, func(string) {}); err != nil {
		return nil, err
	}
	return os.ReadFile(out)
}

func compileC(ctx context.Context, j job) ([]byte, error) {
	files, err := sdk.C()
	if err != nil {
		return nil, err
	}
	for name, content := range files { // a fallback for directories without a copy of the SDK
		if err := os.WriteFile(filepath.Join(j.tmp, name), content, 0o644); err != nil {
			return nil, err
		}
	}
	var sources []string
	for _, name := range glob(j.dir, "*.c") {
		sources = append(sources, filepath.Join(j.dir, name))
	}
	out := filepath.Join(j.tmp, "rule.wasm")
	if err := CompileC(ctx, out, []string{j.dir, j.tmp}, sources, j.warn); err != nil {
		return nil, err
	}
	return os.ReadFile(out)
}

// runTool runs a compiler. If it fails, the error contains its output. Otherwise, any output is passed to warn.
func runTool(c *exec.Cmd, warn func(string)) error {
	tool := filepath.Base(c.Path)
	output, err := c.CombinedOutput()
	if err != nil {
		return &ToolError{Tool: tool, Said: strings.TrimSpace(string(output)), Err: err}
	}

	warnOfOutput(tool, string(output), warn)
	return nil
}

// warnOfOutput turns the output of a successful compiler, if there is any, into one warning.
func warnOfOutput(tool, output string, warn func(string)) {
	if text := strings.TrimSpace(output); text != "" {
		warn(tool + " reported:\n" + text)
	}
}

// A ToolError reports a failed compiler run, with the compiler's output in Said.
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
