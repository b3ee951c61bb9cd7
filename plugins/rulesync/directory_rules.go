package rulesync

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/internal/rules/ruleconfig"
	"ticketing/plugins/abi"
	"ticketing/plugins/authoring"
	"ticketing/plugins/host"
	"ticketing/plugins/preset"
)

// A plugin is a module in the directory, or one that was built from a project there.
type plugin struct {
	domain.PluginVersion
	path    string
	project bool
	module  []byte
	config  file // a project's config.json, if it has one
}

// readRules makes a rule of each settings file, and of each plugin that has none.
func (d *directory) readRules(ctx context.Context) error {
	entries, err := d.entries(pluginsDir)
	for _, e := range entries {
		err = errors.Join(err, d.readPlugin(ctx, filepath.Join(d.path, pluginsDir, e.Name())))
	}
	if err != nil {
		return err
	}
	if err := d.eachFile(settingsDir, ".json", d.readSettings); err != nil {
		return err
	}

	for _, name := range slices.Sorted(maps.Keys(d.plugins)) {
		if _, ok := d.files[Key{Rule, name}]; !ok {
			err = errors.Join(err, d.addRule(name, settings{}))
		}
	}
	return err
}

func (d *directory) readPlugin(ctx context.Context, path string) error {
	name, isModule := strings.CutSuffix(filepath.Base(path), ".wasm")
	info, err := os.Stat(path)
	if err != nil || (!isModule && !info.IsDir()) { // such as a package.json that the projects share
		return err
	}
	if info.IsDir() && authoring.HasOnlyLeftovers(path) {
		d.notify(path + " has only build output or dependencies, so it counts as removed; you can delete it")
		return nil
	}
	if other := d.plugins[name]; other != nil {
		return fmt.Errorf("%s: %s is the same plugin; keep one of them", path, other.path)
	}

	p := &plugin{path: path, project: !isModule}
	if p.project {
		d.notify("building " + path)
		built, err := authoring.Build(ctx, path)
		if err != nil {
			return fmt.Errorf("%s: %s", path, strings.TrimPrefix(message(err), path+": "))
		}
		for _, warning := range built.Warnings {
			for line := range strings.SplitSeq("warning: "+warning, "\n") {
				d.notify(line)
			}
		}
		path = built.Path
	}
	if config := filepath.Join(p.path, abi.ConfigFile); exists(config) {
		if p.config, err = readFile(config); err != nil {
			return err
		}
	}

	if p.module, err = authoring.ReadModule(path); err != nil {
		return err
	}
	p.PluginVersion = domain.PluginVersion{Name: name, Version: "this version", Digest: domain.DigestOf(p.module)}
	if section, err := abi.FindManifest(p.module); err == nil {
		p.Manifest, _, _ = abi.ParseManifest(section) // the server reports what is wrong with a module
	}
	d.plugins[name] = p
	return nil
}

func (d *directory) readSettings(name string, f file) error {
	var s settings
	if err := f.decode(&s); err != nil {
		return err
	}
	if slices.ContainsFunc(s.Scope, func(k domain.ItemKind) bool { return !k.Judged() }) {
		return f.errorAt([]string{"scope"}, "the scope can have post and comment")
	}
	if s.Config != nil && s.Config[0] != '{' {
		return f.errorAt([]string{"config"}, "config must be an object")
	}

	d.files[Key{Rule, name}] = f
	return d.addRule(name, s)
}

// addRule fills in a rule's default version and configuration.
func (d *directory) addRule(name string, s settings) error {
	key := Key{Rule, name}
	f := d.source(key)
	switch {
	case !domain.ValidPluginName(name):
		return f.locate(domain.CheckPluginName(name))
	case name == domain.LearnedRule:
		return f.errorAt(nil, "the server trains learned policies, so they cannot be applied from files")
	case s.off() && key != conditionsKey():
		return nil
	}

	v, err := d.selectVersion(name, &s)
	if err != nil {
		return f.errorAt([]string{"version"}, err.Error())
	}
	if p := d.plugins[name]; s.Config == nil && p != nil && p.config.text != nil {
		f = p.config
		s.Config = f.text
	}
	if s.Config == nil {
		chosen, err := preset.Choose(v)
		if err != nil {
			return f.locate(err)
		}
		s.Config = chosen.Config
	}

	if s.Config, err = d.checkConfig(v, f, s.Config); err != nil {
		return err
	}
	d.objects[key] = s.normalized(name)
	return nil
}

// selectVersion sets s.Version if it is empty, and returns that version.
func (d *directory) selectVersion(name string, s *settings) (*domain.PluginVersion, error) {
	if p := d.plugins[name]; p != nil {
		if s.Version == "" || s.Version == p.Digest.String() {
			s.Version = p.Digest.String()
			return &p.PluginVersion, nil
		}
		d.notify(fmt.Sprintf(`warning: %s is not used, because %s has a "version"`, p.path, d.files[Key{Rule, name}].path))
	}

	if s.Version == "" {
		s.Version = builtIn
	}
	if s.Version != builtIn && new(domain.Digest).UnmarshalText([]byte(s.Version)) != nil {
		return nil, fmt.Errorf("the version must be %q, or a digest from ticketing plugin list", builtIn)
	}
	v := d.server.version(name, s.Version)
	switch project := filepath.Join(d.path, pluginsDir, name); {
	case v == nil && s.Version == builtIn:
		return nil, fmt.Errorf("%s is not a built-in rule, and there is no plugin in %s", name, project)
	case v == nil:
		return nil, fmt.Errorf("the server does not have this version; put its source into %s", project)
	case v.Builtin && s.Version != builtIn:
		return nil, errors.New("remove the version, and use ticketing plugin activate to choose among built-in versions")
	}
	return v, nil
}

// checkConfig validates a configuration from a file, and returns it as the server would store it.
func (d *directory) checkConfig(v *domain.PluginVersion, f file, config []byte) ([]byte, error) {
	current, _ := d.server.objects[Key{Rule, v.Name}].(settings)
	config, err := ruleconfig.Understood(f.inPlace(config), current.Config)
	if err != nil {
		member, _, _ := strings.Cut(err.Error(), ":")
		return nil, f.errorAt(splitPath("config."+member), err.Error())
	}

	// A longer configuration fits only after the server has moved its lists out.
	if len(config) <= domain.MaxRuleConfig {
		if err := host.ValidateConfig(&v.Manifest, config); err != nil {
			return nil, f.locate(err)
		}
	}
	if v.Name != domain.ConditionsRule {
		return config, nil
	}

	shared, err := conditions.Decode(config)
	switch {
	case err != nil && v.Builtin:
		return nil, f.errorAt([]string{"config"}, err.Error())
	case err != nil:
		return config, nil
	case len(shared.Rules) > 0:
		return nil, f.errorAt([]string{"config", "rules"}, "move each rule to a file of its own in "+
			filepath.Join(d.path, conditionsDir))
	}
	shared.Rules = nil
	return encode(shared), nil
}
