package authoring

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing/fstest"

	"ticketing/domain"
	"ticketing/internal/textfile"
	"ticketing/plugins/abi"
	"ticketing/plugins/host"
	"ticketing/plugins/javascript"
)

// BuildScript returns the module for a JavaScript project that is held in memory. The bytes are the same as those that
// Build writes for a directory with these files. The script is neither parsed nor bundled. A mistake is Invalid, and
// the error's field is "script", "manifest", "tests" or "config".
func BuildScript(p domain.ScriptProject) ([]byte, error) {
	return buildScript(p, nil)
}

func buildScript(p domain.ScriptProject, lines []string) ([]byte, error) {
	for _, text := range projectFiles(&p) {
		*text = strings.ReplaceAll(*text, "\r\n", "\n") // so that the digest does not depend on a checkout or a browser
	}
	manifest, err := scriptManifest(p)
	if err != nil {
		return nil, err
	}
	return javascript.Build(javascript.Source{Project: p, Manifest: manifest, Lines: lines})
}

func projectFiles(p *domain.ScriptProject) map[string]*string {
	return map[string]*string{
		javascript.ScriptFile: &p.Script,
		abi.ManifestFile:      &p.Manifest,
		abi.GoldenFile:        &p.Tests,
		abi.ConfigFile:        &p.Config,
	}
}

// scriptManifest does for a project what described does for a directory.
func scriptManifest(p domain.ScriptProject) ([]byte, error) {
	files := fstest.MapFS{}
	for name, text := range projectFiles(&p) {
		if strings.TrimSpace(*text) != "" || name == abi.ManifestFile {
			files[name] = &fstest.MapFile{Data: []byte(*text)}
		}
	}
	raw, err := abi.ReadManifest(files)
	if err != nil {
		file, _, _ := strings.Cut(message(err), ":")
		return nil, fileError(file, message(err))
	}
	var config []byte
	if f := files[abi.ConfigFile]; f != nil {
		config = f.Data
	}
	if raw, err = withConfig(raw, config); err != nil {
		return nil, fileError(abi.ConfigFile, abi.ConfigFile+": "+message(err))
	}
	m, _, err := abi.ParseManifest(raw)
	if err == nil {
		err = CheckName(m.Name)
	}
	if err == nil {
		err = host.ValidateSchema(&m)
	}
	if err != nil {
		return nil, fileError(abi.ManifestFile, abi.ManifestFile+": "+message(err))
	}
	if config != nil {
		if err := host.ValidateConfig(&m, config); err != nil {
			return nil, fileError(abi.ConfigFile, abi.ConfigFile+": "+message(err))
		}
	}
	return raw, nil
}

func fileError(file, msg string) error {
	field := "manifest"
	switch file {
	case abi.GoldenFile:
		field = "tests"
	case abi.ConfigFile:
		field = "config"
	}
	return domain.InvalidField(field, "%s", msg)
}

// ReadScriptProject reads the files of a JavaScript plugin. Missing files are empty.
func ReadScriptProject(dir fs.FS) (p domain.ScriptProject, err error) {
	for name, text := range projectFiles(&p) {
		f, err := dir.Open(name)
		if errors.Is(err, fs.ErrNotExist) {
			continue
		} else if err != nil {
			return p, err
		}
		content, err := textfile.All(f)
		if err = errors.Join(err, f.Close()); err != nil {
			return p, fmt.Errorf("%s: %w", name, err)
		}
		*text = string(content)
	}
	return p, nil
}

// ScriptFiles returns the files that New writes for a JavaScript plugin, by slash-separated path.
func ScriptFiles(name string) (map[string][]byte, error) {
	l, err := languageNamed("javascript")
	if err != nil {
		return nil, err
	}
	return starter(name, l)
}

// compileScript returns the compiler for plugins whose entry point is the given file.
func compileScript(entry string) func(context.Context, job) ([]byte, error) {
	return func(_ context.Context, j job) ([]byte, error) {
		dir, err := filepath.Abs(j.dir)
		if err == nil {
			dir, err = filepath.EvalSymlinks(dir)
		}
		if err != nil {
			return nil, err
		}
		p, err := ReadScriptProject(os.DirFS(dir))
		if err != nil {
			return nil, err
		}
		b, err := bundle(dir, entry, j.warn)
		if err != nil {
			return nil, err
		}

		var lines []string
		if entry != javascript.ScriptFile || b.files > 1 { // otherwise, keep the author's text for the editor
			p.Script = b.script
			lines = b.lines
		}
		module, err := buildScript(p, lines)
		if e, ok := errors.AsType[*domain.Error](err); ok && len(e.Fields) == 1 { // its Msg speaks of a request
			return nil, errors.New(e.Fields[0].Message)
		}
		return module, err
	}
}

// adopt replaces the description by the manifest in a module, because building a script completes its manifest.
func (d *description) adopt(module []byte) (err error) {
	if _, isScript := javascript.Project(module); !isScript {
		return nil
	}
	if d.raw, err = abi.FindManifest(module); err == nil {
		d.manifest, _, err = abi.ParseManifest(d.raw)
	}
	return err
}
