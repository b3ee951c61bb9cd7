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

// schemaURL identifies a manifest's schema to the validator. It is never fetched.
const schemaURL = "manifest:config"

// rejectingLoader rejects all external references in a schema. The default loader would read local files.
type rejectingLoader struct{}

func (rejectingLoader) Load(url string) (any, error) {
	return nil, fmt.Errorf("a schema may not refer to %q", truncateName(url))
}

// A schema is a manifest's compiled JSON Schema, with the worst-case cost of validating against it.
type schema struct {
	*jsonschema.Schema
	cost schemaCost
}

// compileSchema compiles a manifest's JSON Schema, or returns nil if text is empty. Errors are Invalid. It does not
// bound the compile time; checkSchemaSize does that for new schemas.
func compileSchema(text json.RawMessage) (*schema, error) {
	if len(text) == 0 {
		return nil, nil
	}

	doc, err := jsonschema.UnmarshalJSON(bytes.NewReader(text))
	if err != nil {
		return nil, invalid("The manifest's config is not valid JSON: %v.", err)
	}

	var m jsonSize
	if err := m.add(doc); err != nil {
		return nil, invalid("The manifest's config is invalid: %v.", err)
	}

	c := jsonschema.NewCompiler()
	c.DefaultDraft(jsonschema.Draft2020)
	c.UseLoader(rejectingLoader{})
	c.UseRegexpEngine(patternEngine())
	if err := c.AddResource(schemaURL, doc); err != nil {
		return nil, invalid("The manifest's config is not a valid JSON Schema: %v.", err)
	}

	s, err := c.Compile(schemaURL)
	var fault *jsonschema.ValidationError
	if wrong := new(jsonschema.SchemaValidationError); errors.As(err, &wrong) && errors.As(wrong.Err, &fault) {
		fault = mostSpecificError(fault)
		return nil, invalid("The manifest's config is not a valid JSON Schema: error at %s: %s.",
			errorLocation(text, fault), describeSchemaError(nil, fault))
	} else if err != nil {
		line, _, _ := strings.Cut(strings.ReplaceAll(err.Error(), "\n", " "), "\r")
		return nil, invalid("The manifest's config is not a valid JSON Schema: %s.", line)
	}

	cost, err := costOf(s)
	return &schema{s, cost}, err
}

// checkSchema validates a configuration against a schema, which may be nil. The error describes the most specific
// violation and its location. An empty configuration counts as {}, and the stored lists in "match" count as empty. A
// configuration that is too expensive to validate is Invalid too.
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
	if err := s.cost.checkWork(config, doc); err != nil {
		return err
	}

	err = s.validate(doc)
	var fault *jsonschema.ValidationError
	if !errors.As(err, &fault) {
		return domain.Wrap("host.checkSchema", err)
	}

	fault = mostSpecificError(fault)
	message := describeSchemaError(s.Schema, fault)
	if !strings.HasSuffix(message, "?") {
		message += "."
	}
	return invalid("its configuration is invalid at %s: %s", errorLocation(config, fault), message)
}

// Fits validates a configuration against a manifest's schema. Violations are Invalid.
func Fits(m *domain.Manifest, config []byte) error {
	const op = "host.Fits"
	s, err := compileSchema(m.Config)
	if err != nil {
		return domain.Wrap(op, err)
	}
	return domain.Wrap(op, checkSchema(s, config))
}

// Sound checks that a manifest's schema is valid and within the limits. Errors are Invalid.
func Sound(m *domain.Manifest) error {
	err := checkSchemaSize(m.Config)
	if err == nil {
		_, err = compileSchema(m.Config)
	}
	return domain.Wrap("host.Sound", err)
}

// Defaults builds a configuration from the defaults in a manifest's schema. If that configuration does not satisfy the
// schema, it is returned together with the error.
func Defaults(m *domain.Manifest) ([]byte, error) {
	config, err := json.Marshal(schemaDefault(m.Config))
	if err != nil || string(config) == "null" {
		config = []byte("{}")
	}
	return config, Fits(m, config)
}

// schemaDefault returns a schema's own default, or else an object with the defaults of its properties, or else nil.
func schemaDefault(text json.RawMessage) any {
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
		if value := schemaDefault(of); value != nil {
			members[name] = value
		}
	}

	if len(members) == 0 {
		return nil
	}
	return members
}
