// Package preset chooses the default configuration for a plugin version when the operator has not supplied one.
package preset

import (
	"errors"

	"ticketing/domain"
	"ticketing/plugins/host"
	"ticketing/plugins/rules"
)

// Choose returns the first of some configurations that a version takes, or else the one that the version comes with as
// a built-in rule, or else the defaults of its schema.
func Choose(v *domain.PluginVersion, present ...domain.Preset) (domain.Preset, error) {
	for _, c := range append(present, domain.Preset{Config: rules.ConfigOf(v.Digest),
		From: "the default of the built-in rule"}) {
		if len(c.Config) > 0 && host.Fits(&v.Manifest, c.Config) == nil {
			return c, nil
		}
	}
	config, err := host.Defaults(&v.Manifest)
	if err == nil {
		return domain.Preset{Config: config, From: "the schema defaults of " + v.Version}, nil
	}
	why := err.Error()
	if e := new(domain.Error); errors.As(err, &e) {
		why = e.Msg
	}
	return domain.Preset{}, domain.Errorf(domain.Invalid,
		"%s of %s needs a configuration: with the schema defaults, %s", v.Version, v.Name, why)
}
