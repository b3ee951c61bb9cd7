// Package schema validates a rule's configuration against the JSON Schema in its manifest. Both come from users, so
// it limits the time and the memory of compiling and validating, and never loads an external reference.
package schema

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

// A Schema is a manifest's compiled JSON Schema, with the worst-case cost of validating against it.
type Schema struct {
	compiled *jsonschema.Schema
	cost     schemaCost
}

// Compile compiles a manifest's JSON Schema, or returns nil if text is empty. Errors are Invalid. It does not
// bound the compile time; CheckSize does that for new schemas.
func Compile(text json.RawMessage, compileRegex RegexCompiler) (*Schema, error) {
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
	c.UseRegexpEngine(patternEngine(compileRegex))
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
	return &Schema{s, cost}, err
}

// Check validates a configuration. The error describes the most specific violation and its location. An empty
// configuration counts as {}. A configuration that is too expensive to validate is Invalid too.
func (s *Schema) Check(config []byte) error {
	if len(config) == 0 {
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
		return domain.Wrap("schema.Check", err)
	}

	fault = mostSpecificError(fault)
	message := describeSchemaError(s.compiled, fault)
	if !strings.HasSuffix(message, "?") {
		message += "."
	}
	return invalid("its configuration is invalid at %s: %s", errorLocation(config, fault), message)
}

// Default returns a schema's own default, or else an object with the defaults of its properties, or else nil.
func Default(text json.RawMessage) any {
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
		if value := Default(of); value != nil {
			members[name] = value
		}
	}

	if len(members) == 0 {
		return nil
	}
	return members
}
