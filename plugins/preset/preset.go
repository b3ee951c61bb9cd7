// Package preset chooses the default configuration for a plugin version when the operator has not supplied one.
package preset

import (
	"errors"

	"ticketing/domain"
	"ticketing/plugins/host"
	"ticketing/plugins/rules"
)

// Choose returns the first of the given configurations that is valid for a version. It falls back to the built-in
// rule's default configuration, and then to the schema's defaults.
func Choose(v *domain.PluginVersion, present ...domain.Preset) (domain.Preset, error) {
	for _, c := range append(present, domain.Preset{
		Config: rules.ConfigOf(v.Digest),
		From:   "the default of the built-in rule",
	}) {
		if len(c.Config) > 0 && host.ValidateConfig(&v.Manifest, c.Config) == nil {
			return c, nil
		}
	}
	config, err := host.DefaultConfig(&v.Manifest)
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
