package presets

import (
	"testing"

	"ticketing/domain"
)

func TestAllowSwearingInPresets(t *testing.T) {
	const schema = `{"properties":{"allow_swearing":{}}}`
	const allowed = `{"allow_swearing":true}`
	for _, tc := range []struct {
		preset               Preset
		schema, server, want string
	}{
		{chat, schema, `{}`, "true"},
		{chat, `{"properties":{}}`, `{}`, ""}, // an older version
		{strict, schema, allowed, ""},
		{forum, schema, allowed, "true"},
	} {
		version := domain.PluginVersion{Name: "toxicity", Digest: domain.DigestOf(nil), State: domain.VersionActive,
			Manifest: domain.Manifest{Config: []byte(tc.schema)}}
		rule := domain.Rule{Name: "toxicity", Active: version.Digest, Config: []byte(tc.server)}
		state := State{Server: domain.RuleSet{Rules: []domain.Rule{rule}}, Versions: []domain.PluginVersion{version},
			Choose: func(_ domain.PluginVersion, p ...domain.Preset) (domain.Preset, error) { return p[0], nil }}

		_, config, ok := state.rule(managed[0]).target(tc.preset.settings["toxicity"])
		if !ok || valueAt(config, allowSwearing) != tc.want {
			t.Errorf("%s with the schema %s: %s, %v", tc.preset.Name, tc.schema, config, ok)
		}
	}
}
