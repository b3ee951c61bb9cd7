package rulesync

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/plugins/abi"
	"ticketing/plugins/authoring"
)

// maxMisplacedDepth is how many levels of other directories are searched for misplaced files.
const maxMisplacedDepth = 3

// warnOfMisplacedFiles names the files that look like rules, but are in a place that is not read. A repository can have
// other files too, so they are no error.
func (d *directory) warnOfMisplacedFiles() {
	d.searchMisplaced("", 0)

	entries, _ := d.entries(pluginsDir) // readRules reports the error
	for _, e := range entries {
		if !e.IsDir() && filepath.Ext(e.Name()) != ".wasm" {
			d.checkPlace(filepath.Join(pluginsDir, e.Name()))
		}
	}
}

func (d *directory) searchMisplaced(sub string, depth int) {
	entries, _ := d.entries(sub) // a directory that cannot be read has no rules of ours
	for _, e := range entries {
		name := filepath.Join(sub, e.Name())
		path := filepath.Join(d.path, name)
		switch {
		case depth == 0 && d.isRead(path):
		case !e.IsDir():
			d.checkPlace(name)
		case exists(filepath.Join(path, lockFile)): // another rules directory, such as that of a space
		case isProject(path):
			d.warnMisplaced(name, "a plugin", filepath.Join(pluginsDir, e.Name()))
		case depth < maxMisplacedDepth && !authoring.IsGenerated(e.Name()):
			d.searchMisplaced(name, depth+1)
		}
	}
}

// isRead reports whether path is a regular entry of the directory. Whether case matters depends on the file system.
func (d *directory) isRead(path string) bool {
	info, err := os.Stat(path)
	names := []string{
		pluginsDir, settingsDir, conditionsDir, listsDir, policiesDir, strikesFile, inheritedFile, lockFile,
	}
	return err == nil && slices.ContainsFunc(names, func(name string) bool {
		regular, err := os.Stat(filepath.Join(d.path, name))
		return err == nil && os.SameFile(info, regular)
	})
}

func isProject(dir string) bool {
	f, err := readFile(filepath.Join(dir, abi.ManifestFile))
	return err == nil && strings.Contains(string(f.text), `"ticketing/`)
}

// These also match a file with a syntax error.
var (
	conditionPattern = regexp.MustCompile(`"when"\s*:\s*\{\s*"(field|op|value|all|any|not)"`)
	scriptPattern    = regexp.MustCompile(`\bfrom\s*["']ticketing["']`)
)

// checkPlace warns about a file that is not read, if it looks like a rule.
func (d *directory) checkPlace(name string) {
	base := filepath.Base(name)
	lower := strings.ToLower(base)
	extension := filepath.Ext(lower)
	stem := strings.TrimSuffix(lower, extension)
	switch {
	case extension == ".wasm":
		d.warnMisplaced(name, "a plugin", filepath.Join(pluginsDir, base))
		return
	case strings.HasSuffix(lower, ".words.txt"), strings.HasSuffix(lower, ".domains.txt"):
		d.warnMisplaced(name, "a list", filepath.Join(listsDir, base))
		return
	case !slices.Contains([]string{".json", ".txt", ".js", ".ts"}, extension):
		return
	}

	f, err := readFile(filepath.Join(d.path, name))
	if err != nil {
		return
	}
	if extension == ".js" || extension == ".ts" {
		if scriptPattern.Match(f.text) && strings.Contains(string(f.text), "export default") {
			d.notify(fmt.Sprintf("warning: %s looks like a plugin's script, but is ignored; create a project for it in %s "+
				"with ticketing plugin new", f.path, filepath.Join(d.path, pluginsDir)))
		}
		return
	}

	var members map[string]json.RawMessage
	isObject := f.decode(&members) == nil
	hasAny := func(names ...string) bool {
		return slices.ContainsFunc(names, func(name string) bool { return members[name] != nil })
	}
	jsonName := strings.TrimSuffix(stem, ".json") + ".json" // Notepad appends .txt
	switch {
	case conditionPattern.Match(f.text):
		d.warnMisplaced(name, "a condition", filepath.Join(conditionsDir, jsonName))
	case !isObject:
	case f.decode(new(settings)) == nil &&
		(bundled(stem).Name != "" || hasAny("config", "enabled", "onFailure", "scope", "limits")):
		d.warnMisplaced(name, "a rule's settings", filepath.Join(settingsDir, jsonName))
	case len(members) > 0 && f.decode(new(domain.StrikeSettings)) == nil:
		d.warnMisplaced(name, "the strike settings", strikesFile)
	case f.decode(new(client.NewPolicy)) == nil && hasAny("reason", "weight", "severity", "category", "rules"):
		d.warnMisplaced(name, "a policy", filepath.Join(policiesDir, jsonName))
	}
}

// warnMisplaced takes paths that are relative to the directory.
func (d *directory) warnMisplaced(name, kind, place string) {
	d.notify(fmt.Sprintf("warning: %s looks like %s, but is ignored; move it to %s",
		filepath.Join(d.path, name), kind, filepath.Join(d.path, place)))
}
