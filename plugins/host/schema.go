package host

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"github.com/santhosh-tekuri/jsonschema/v6"

	"ticketing/domain"
)

// schemaURL names a manifest's schema to the library; nothing is ever loaded.
const schemaURL = "manifest:config"

// nothingElse refuses every reference of a schema to something outside of it: the library would read files otherwise.
type nothingElse struct{}

func (nothingElse) Load(url string) (any, error) {
	return nil, fmt.Errorf("a schema may not refer to %q", short(url))
}

// A schema is the JSON Schema of a manifest, and what it costs to hold a configuration against it.
type schema struct {
	*jsonschema.Schema
	cost schemaCost
}

// compileSchema reads the JSON Schema of a manifest; an empty one is no schema. Faults are Invalid.
func compileSchema(text json.RawMessage) (*schema, error) {
	if len(text) == 0 {
		return nil, nil
	}

	doc, err := jsonschema.UnmarshalJSON(bytes.NewReader(text))
	if err != nil {
		return nil, invalid("The manifest's config is not valid JSON: %v.", err)
	}

	var m measure
	if err := m.value(doc); err != nil {
		return nil, invalid("The manifest's config is invalid: %v.", err)
	}

	c := jsonschema.NewCompiler()
	c.DefaultDraft(jsonschema.Draft2020)
	c.UseLoader(nothingElse{})
	c.UseRegexpEngine(patternEngine())
	if err := c.AddResource(schemaURL, doc); err != nil {
		return nil, invalid("The manifest's config is not a valid JSON Schema: %v.", err)
	}

	s, err := c.Compile(schemaURL)
	var fault *jsonschema.ValidationError
	if wrong := new(jsonschema.SchemaValidationError); errors.As(err, &wrong) && errors.As(wrong.Err, &fault) {
		fault = faultOf(fault)
		return nil, invalid("The manifest's config is not a valid JSON Schema: error at %s: %s.", placeOf(text, fault),
			sayFault(nil, fault))
	} else if err != nil {
		line, _, _ := strings.Cut(strings.ReplaceAll(err.Error(), "\n", " "), "\r")
		return nil, invalid("The manifest's config is not a valid JSON Schema: %s.", line)
	}

	cost, err := costOf(s)
	return &schema{s, cost}, err
}

// checkSchema holds a configuration against the schema of its module. The fault names the first place that is wrong.
func checkSchema(s *schema, config []byte) error {
	if s == nil {
		return nil
	}
	if config = withoutLists(config); len(config) == 0 {
		config = []byte("{}")
	}
	doc, err := jsonschema.UnmarshalJSON(bytes.NewReader(config))
	if err != nil {
		return invalid("its configuration is not valid JSON: %v.", err)
	}
	if err := s.cost.affords(config, doc); err != nil {
		return err
	}

	err = s.validate(doc)
	var fault *jsonschema.ValidationError
	if !errors.As(err, &fault) {
		return domain.Wrap("host.checkSchema", err)
	}

	fault = faultOf(fault)
	said := sayFault(s.Schema, fault)
	if !strings.HasSuffix(said, "?") {
		said += "."
	}
	return invalid("its configuration is invalid at %s: %s", placeOf(config, fault), said)
}

// Fits reports, as Invalid, why a configuration is not one of a module with a manifest.
func Fits(m *domain.Manifest, config []byte) error {
	const op = "host.Fits"
	s, err := compileSchema(m.Config)
	if err != nil {
		return domain.Wrap(op, err)
	}
	return domain.Wrap(op, checkSchema(s, config))
}

// Sound reports, as Invalid, what is wrong with the schema of a manifest.
func Sound(m *domain.Manifest) error {
	err := checkSchemaSize(m.Config)
	if err == nil {
		_, err = compileSchema(m.Config)
	}
	return domain.Wrap("host.Sound", err)
}

// Defaults returns the configuration of the defaults that a manifest's schema names: its own, or those of its members.
func Defaults(m *domain.Manifest) ([]byte, error) {
	config, err := json.Marshal(defaults(m.Config))
	if err != nil || string(config) == "null" {
		config = []byte("{}")
	}
	return config, Fits(m, config)
}

// defaults is the default of a schema, nil if there is none. Of an object without one it is the members that have some.
func defaults(text json.RawMessage) any {
	var s struct {
		Default    any                        `json:"default"`
		Properties map[string]json.RawMessage `json:"properties"`
	}
	if json.Unmarshal(text, &s) != nil { // true and false are schemas, too
		return nil
	}
	if s.Default != nil {
		return s.Default
	}

	members := map[string]any{}
	for name, of := range s.Properties {
		if value := defaults(of); value != nil {
			members[name] = value
		}
	}

	if len(members) == 0 {
		return nil
	}
	return members
}
