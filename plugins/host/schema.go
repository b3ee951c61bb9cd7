package host

import (
	"encoding/json"

	"ticketing/domain"
	"ticketing/plugins/abi"
	"ticketing/plugins/host/schema"
)

// compileSchema compiles a manifest's schema, whose patterns have the same limits as those of a configuration.
func compileSchema(text json.RawMessage) (*schema.Schema, error) {
	return schema.Compile(text, compileRegex)
}

// checkSchema validates a configuration against a schema, which may be nil. The stored lists in "match" count as empty.
func checkSchema(s *schema.Schema, config []byte) error {
	if s == nil {
		return nil
	}
	return s.Check(withoutLists(config))
}

// ValidateConfig validates a configuration against a manifest's schema. Violations are Invalid.
func ValidateConfig(m *domain.Manifest, config []byte) error {
	const op = "host.ValidateConfig"
	s, err := compileSchema(m.Config)
	if err != nil {
		return domain.Wrap(op, err)
	}
	return domain.Wrap(op, checkSchema(s, config))
}

// ValidateSchema checks that a manifest's schema is valid and within the limits. Errors are Invalid.
func ValidateSchema(m *domain.Manifest) error {
	err := schema.CheckSize(m.Config)
	if err == nil {
		_, err = compileSchema(m.Config)
	}
	return domain.Wrap("host.ValidateSchema", err)
}

// DefaultConfig builds a configuration from the defaults in a manifest's schema. If that configuration does not satisfy
// the schema, it is returned together with the error.
func DefaultConfig(m *domain.Manifest) ([]byte, error) {
	config, err := json.Marshal(schema.Default(m.Config))
	if err != nil || string(config) == "null" {
		config = []byte("{}")
	}
	return config, ValidateConfig(m, config)
}

// checkNewSchema applies schema.CheckSize to a module that is not stored yet. Stored modules are exempt, so that those
// admitted by earlier releases keep running. It ignores a malformed manifest, which admit reports.
func checkNewSchema(wasm []byte) error {
	section, _ := abi.FindManifest(wasm)
	manifest, _, _ := abi.ParseManifest(section)
	return schema.CheckSize(manifest.Config)
}
