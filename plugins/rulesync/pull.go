package rulesync

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"unicode"

	"ticketing/domain"
	"ticketing/internal/rules/ruleconfig"
	"ticketing/plugins/authoring"
	"ticketing/plugins/javascript"
)

// gitignore leaves out what builds produce. A module directly in plugins has no source, and is committed.
const gitignore = "node_modules/\n/*/target/\n/*/*.wasm\n"

// Pull writes the server's changes into the directory, and keeps the changes that were made only there. If any change
// is a Conflict, it writes nothing.
func Pull(ctx context.Context, o *Options) (Changes, error) {
	m, err := openMerge(ctx, o)
	if err != nil {
		return nil, err
	}

	changes := Changes{}
	all := m.compare(ctx)
	for _, c := range all {
		if c.file == c.server {
			continue
		}
		change := newChange(c.Key, m.dir.objects[c.Key], m.server.objects[c.Key])
		m.resolvePull(change, &c)
		changes = append(changes, change)
	}
	order := m.compareOrder(ctx, all)
	renumbered := m.pullOrder(order, &changes)
	if changes.Count(Conflict) > 0 {
		return changes, nil
	}

	for _, name := range renumbered {
		f := m.dir.files[Key{Condition, name}]
		if err := writeFile(f.path, withOrder(f.text, m.dir.order[name])); err != nil {
			return nil, err
		}
	}
	for _, c := range changes {
		if !c.Writes() || c.Kind == Order {
			continue
		}
		if err := m.dir.write(ctx, c.Key, c.to); err != nil {
			return nil, err
		}
	}
	return changes, m.writeLock(order.onServer)
}

// resolvePull skips a change that would overwrite one in the directory.
func (m *merge) resolvePull(change *Change, c *comparison) {
	switch {
	case c.permanent() && c.file == "":
	case c.server == c.base:
		change.skip(Keep, "changed in the directory, and not applied yet")
	case c.file != c.base && !m.Force:
		change.skip(Conflict, c.serverChange())
	}
}

// writeLock comes last, so that an interrupted pull can be repeated.
func (m *merge) writeLock(order sequence) error {
	if path := filepath.Join(m.Dir, pluginsDir, ".gitignore"); !exists(path) {
		if err := writeFile(path, []byte(gitignore)); err != nil {
			return err
		}
	}
	for _, sub := range []string{conditionsDir, listsDir} {
		if err := os.MkdirAll(filepath.Join(m.Dir, sub), 0o755); err != nil {
			return err
		}
	}

	record := pullRecord{Objects: map[string]string{}}
	base := maps.Clone(m.server.objects)
	if len(m.dir.order) > 0 && len(order) > 0 {
		maps.Copy(base, order.records())
	}
	for key, value := range base {
		record.Objects[key.String()] = fingerprint(value)
	}
	for _, a := range m.server.Applied {
		if a.Directory == m.lock.Directory {
			record.Serial = a.Serial
		}
	}
	m.lock.Servers[m.server.id()] = record
	return writeFile(filepath.Join(m.Dir, lockFile), indented(m.lock))
}

// write saves an object's file, or deletes it if value is nil.
func (d *directory) write(ctx context.Context, key Key, value any) (err error) {
	if key.Kind != Condition && strings.ContainsAny(key.Name, `./\`) {
		return fmt.Errorf("the server has a %s with the invalid name %q", key.Kind, key.Name)
	}
	old, hasFile := d.files[key]
	if key.Kind == Rule {
		if value, err = d.settingsFile(ctx, key, value); err != nil {
			return err
		}
	}
	if value == nil {
		return os.Remove(old.path)
	}

	if l, ok := value.(namedList); ok {
		path := filepath.Join(d.path, listsDir, key.Name+"."+l.Kind+".txt")
		if hasFile && old.path != path {
			if err := os.Remove(old.path); err != nil {
				return err
			}
		}
		return writeFile(path, []byte(l.textKeepingComments(string(old.text))))
	}

	text := indented(value)
	if number, ok := d.order[key.Name]; ok && key.Kind == Condition {
		text = withOrder(text, number)
	}
	if hasFile {
		return writeFile(old.path, text)
	}
	return writeFile(d.newPath(key), text)
}

// newPath returns the path for an object's new JSON file.
func (d *directory) newPath(key Key) string {
	if key.Kind != Condition {
		return filepath.Join(d.path, d.pathsOf(key)[0])
	}

	base := filepath.Join(d.path, conditionsDir, fileNameOf(key.Name))
	path := base + ".json"
	for n := 2; exists(path); n++ {
		path = fmt.Sprintf("%s-%d.json", base, n)
	}
	return path
}

// fileNameOf returns the usual name of a condition's file, without the extension.
func fileNameOf(name string) string {
	words := strings.FieldsFunc(strings.ToLower(name), func(r rune) bool {
		return !unicode.In(r, unicode.Letter, unicode.Mark, unicode.Digit)
	})
	if len(words) == 0 {
		return "rule"
	}
	return fmt.Sprintf("%.50s", strings.Join(words, "-"))
}

// settingsFile returns the content of a rule's settings file, without what follows from its plugin. It downloads the
// plugin, but never replaces a project: the settings then name the server's version.
func (d *directory) settingsFile(ctx context.Context, key Key, value any) (any, error) {
	s, on := value.(settings)
	if !on {
		text, err := ruleconfig.Set(d.files[key].text, "enabled", []byte("false"))
		return json.RawMessage(text), err
	}

	p := d.plugins[key.Name]
	if s.Version != builtIn && (p == nil || (!p.project && p.Digest.String() != s.Version)) {
		if err := d.download(ctx, key.Name, s.Version); err != nil {
			return nil, err
		}
		p = d.plugins[key.Name]
	}

	switch {
	case p == nil && s.Version == builtIn, p != nil && p.Digest.String() == s.Version:
		s.Version = ""
	case p != nil:
		d.notify(fmt.Sprintf(`warning: the server does not run the code in %s, so the rule's settings now have a `+
			`"version"; remove it to deploy your code`, p.path))
	}
	if p != nil && p.config.text != nil && fingerprint(json.RawMessage(p.config.text)) == fingerprint(s.Config) {
		s.Config = nil
	}
	return s, nil
}

// download saves a version as a project if its source gives the same module, and otherwise as a module.
func (d *directory) download(ctx context.Context, name, version string) error {
	var digest domain.Digest
	if err := digest.UnmarshalText([]byte(version)); err != nil {
		return err
	}
	module, err := d.server.api.Module(ctx, name, digest)
	if hasStatus(err, http.StatusForbidden) {
		d.notify("warning: only a signed-in operator of the server can download plugins, so the settings of " + name +
			" refer to the version that the server has")
		return nil
	}
	if err != nil {
		return err
	}

	path := filepath.Join(d.path, pluginsDir, name)
	if d.plugins[name] != nil || !unpack(ctx, path, module) {
		path += ".wasm"
		if err := writeFile(path, module); err != nil {
			return err
		}
	}
	delete(d.plugins, name)
	return d.readPlugin(ctx, path)
}

// unpack creates a script's project at path. It reports false, and creates nothing, unless the project builds the same
// module.
func unpack(ctx context.Context, path string, module []byte) bool {
	project, ok := javascript.Project(module)
	if !ok {
		return false
	}
	files, err := authoring.ProjectFiles(filepath.Base(path), project)
	if err != nil {
		return false
	}

	staging := filepath.Join(filepath.Dir(path), ".download")
	defer os.RemoveAll(staging)
	for name, content := range files {
		if writeFile(filepath.Join(staging, name), content) != nil {
			return false
		}
	}
	built, err := authoring.Build(ctx, staging)
	if err != nil || built.Digest != domain.DigestOf(module) {
		return false
	}
	if !exists(path) {
		return os.Rename(staging, path) == nil
	}

	// The leftovers of a deleted project stay, because they may include an editor's backups.
	for name, content := range files {
		if writeFile(filepath.Join(path, name), content) != nil {
			return false
		}
	}
	return true
}
