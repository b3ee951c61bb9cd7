package rulesync

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/plugins/authoring"
)

// The entries of a rules directory.
const (
	pluginsDir    = "plugins"
	settingsDir   = "settings"
	conditionsDir = "conditions"
	listsDir      = "lists"
	policiesDir   = "policies"
	strikesFile   = "strikes.json"
	inheritedFile = "inherited.json"
)

// directory is the content of a rules directory.
type directory struct {
	path    string
	server  *server
	notify  func(string)
	objects objects
	files   map[Key]file // also those of rules that are turned off, which have no object
	plugins map[string]*plugin
	order   map[string]int // the numbers of the conditions whose files have one
}

// readDirectory builds the plugins and reads all files. It reports the first error of every file.
func readDirectory(ctx context.Context, o *Options, s *server) (*directory, error) {
	d := &directory{
		path:    o.Dir,
		server:  s,
		notify:  o.Notify,
		objects: objects{},
		files:   map[Key]file{},
		plugins: map[string]*plugin{},
		order:   map[string]int{},
	}

	d.warnOfMisplacedFiles()
	return d, errors.Join(d.readRules(ctx),
		d.eachFile(conditionsDir, ".json", d.readCondition),
		d.eachFile(listsDir, ".txt", d.readList),
		d.eachFile(policiesDir, ".json", d.readPolicy),
		d.readStrikes(),
		d.readInherited())
}

// entries lists a subdirectory, without documentation and the files that editors and operating systems leave behind.
func (d *directory) entries(sub string) ([]fs.DirEntry, error) {
	all, err := os.ReadDir(filepath.Join(d.path, sub))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return slices.DeleteFunc(all, func(e fs.DirEntry) bool {
		name := strings.ToLower(e.Name())
		return authoring.IsClutter(name) || filepath.Ext(name) == ".md" || name == "node_modules"
	}), err
}

// eachFile reads the files of a subdirectory. Another extension is an error, because a rule that is silently ignored
// would not protect anybody, or would be pruned.
func (d *directory) eachFile(sub, extension string, read func(name string, f file) error) error {
	entries, err := d.entries(sub)
	errs := []error{err}
	for _, e := range entries {
		path := filepath.Join(d.path, sub, e.Name())
		if !strings.EqualFold(filepath.Ext(path), extension) {
			errs = append(errs, fmt.Errorf("%s: expected a file whose name ends with %s", path, extension))
			continue
		}

		f, err := readFile(path)
		if err == nil {
			err = read(strings.TrimSuffix(e.Name(), filepath.Ext(path)), f)
		}
		errs = append(errs, err)
	}
	return errors.Join(errs...)
}

func (d *directory) add(key Key, f file, value any) error {
	if other, ok := d.files[key]; ok {
		return f.errorAt([]string{"name"}, fmt.Sprintf("%s also defines the %s %q", other.path, key.Kind, key.Name))
	}
	d.files[key] = f
	d.objects[key] = value
	return nil
}

func (d *directory) readCondition(_ string, f file) error {
	text, number, err := cutOrder(f)
	if err != nil {
		return err
	}
	c, err := conditions.Decode(fmt.Appendf(nil, `{"rules":[%s]}`, text))
	if err != nil {
		return locateCondition(err.Error(), []file{f}, f)
	}

	r := c.Rules[0]
	if number != nil {
		d.order[r.Name] = *number
	}
	return d.add(Key{Condition, r.Name}, f, normalizedCondition(r, r.BodyOnly == nil || *r.BodyOnly))
}

func (d *directory) readList(base string, f file) error {
	name, kind, _ := strings.Cut(base, ".")
	if !domain.ValidPluginName(name) || (kind != domain.ListWords && kind != domain.ListDomains) {
		return f.errorAt(nil, "name the file NAME.words.txt or NAME.domains.txt, where NAME has up to 40 lowercase "+
			"letters, digits and hyphens")
	}

	key := Key{List, name}
	stored, _ := d.server.objects[key].(namedList)
	l, read := parseList(kind, string(f.text), stored.Entries)
	switch {
	case read.Invalid > 0:
		return fmt.Errorf("%s: %s", f.path, read.Refused[0])
	case read.TooLong:
		return fmt.Errorf("%s: a list can have at most %d MiB", f.path, domain.MaxNamedList>>20)
	}

	if fingerprint(l) != fingerprint(d.server.objects[key]) {
		for _, note := range read.Warned {
			d.notify(fmt.Sprintf("warning: %s: %s", f.path, note))
		}
	}
	return d.add(key, f, l)
}

func (d *directory) readPolicy(id string, f file) error {
	var p client.NewPolicy
	if err := f.decode(&p); err != nil {
		return err
	}
	set, err := putPolicy(id, p).Apply(&domain.PolicySet{})
	if err != nil {
		return f.locate(err)
	}
	return d.add(Key{Policy, id}, f, policyValue(&set.Policies[0]))
}

func (d *directory) readStrikes() error {
	path := filepath.Join(d.path, strikesFile)
	if !exists(path) {
		return nil
	}
	f, err := readFile(path)
	if err != nil {
		return err
	}

	c := domain.ChangePolicies{Strikes: new(domain.DefaultStrikeSettings())}
	if err := f.decode(c.Strikes); err != nil {
		return err
	}
	set, err := c.Apply(&domain.PolicySet{})
	if err != nil {
		return f.locate(err)
	}
	return d.add(Key{Kind: Strikes}, f, set.Strikes)
}

// source returns the file to blame for a problem with an object. Without one, its path describes the object.
func (d *directory) source(key Key) file {
	if f, ok := d.files[key]; ok {
		return f
	}
	if p := d.plugins[key.Name]; p != nil && key.Kind == Rule {
		return file{path: p.path}
	}
	return file{path: key.String()}
}

// pathsOf returns paths, relative to the directory, that cover all files of an object, even deleted ones.
func (d *directory) pathsOf(key Key) []string {
	switch key.Kind {
	case Rule:
		module := filepath.Join(pluginsDir, key.Name)
		return []string{filepath.Join(settingsDir, key.Name+".json"), module, module + ".wasm"}
	case List:
		return []string{filepath.Join(listsDir, key.Name+".*")}
	case Policy:
		return []string{filepath.Join(policiesDir, key.Name+".json")}
	case Condition:
		return []string{filepath.Join(conditionsDir, filepath.Base(d.files[key].path))}
	case Order:
		return []string{conditionsDir}
	case Inherited:
		return []string{inheritedFile}
	}
	return []string{strikesFile}
}
