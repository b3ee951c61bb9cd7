package clusterconfig

import (
	"slices"

	"github.com/spf13/pflag"

	"ticketing/config"
)

// A Draft holds the settings for a config that is about to be generated.
type Draft struct {
	config.Config
	explicit []string // these settings are never inherited
}

// ReadDraft reads settings like [config.Load], but does not validate them.
func ReadDraft(path string, environ []string, flags *pflag.FlagSet) (*Draft, error) {
	c, explicit, err := config.ReadExplicit(path, environ, flags)
	if err != nil {
		return nil, err
	}

	if !slices.Contains(explicit, "limits") {
		c.Limits = defaultsFor(c).Limits
	}
	return &Draft{Config: c, explicit: explicit}, nil
}

// Inheritance lists what has become of another config's settings.
type Inheritance struct {
	Copied  []string
	LeftOut []string // settings of the other machine, for which the draft has no value of its own
}

// Inherit copies the settings of another node, except for those that depend on its machine.
func (d *Draft) Inherit(from config.Config) Inheritance { return d.copyFrom(from, inherited) }

// InheritAll is Inherit for an earlier config of the same node, so it includes the settings of the machine.
func (d *Draft) InheritAll(from config.Config) Inheritance { return d.copyFrom(from, machine) }

func (d *Draft) copyFrom(from config.Config, narrowest scope) (in Inheritance) {
	keys := changedKeys(from, defaultsFor(from))
	for _, key := range keys {
		switch {
		case scopes[key] == membership || slices.Contains(d.explicit, key):
		case scopes[key] < narrowest:
			in.LeftOut = append(in.LeftOut, key)
		default:
			field(&d.Config, key).Set(field(&from, key))
			in.Copied = append(in.Copied, key)
		}
	}

	if !slices.Contains(keys, "limits") && !slices.Contains(d.explicit, "limits") {
		d.Limits = defaultsFor(d.Config).Limits // dev may have changed
	}
	return in
}

// Template returns the config in the authority's directory from which new nodes inherit their settings. That is the
// first node's, which has no join token, or else any other node's. The path is empty if there is none.
func (a *Authority) Template(dir string) (path string, template config.Config, err error) {
	paths, err := configPaths(dir)
	for _, candidate := range paths {
		d, err := ReadDraft(candidate, nil, nil)
		if err != nil {
			continue // it may still be being written
		}

		// A certificate in a file may exist only on the node's machine.
		cluster, err := ClusterOf(d.Config)
		if err == nil && cluster != a.Cluster() {
			continue
		}
		if d.ClusterToken == "" {
			return candidate, d.Config, nil
		}
		if path == "" {
			path = candidate
			template = d.Config
		}
	}
	return path, template, err
}
