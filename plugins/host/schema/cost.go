package schema

import (
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"github.com/santhosh-tekuri/jsonschema/v6"

	"ticketing/domain"
)

// Limits on the cost of schemas, which are untrusted and are evaluated on every node.
const (
	MaxSteps          = 10_000    // steps per value, with all references expanded
	maxSchemaPatterns = 2_000     // total instructions of the schema's regular expressions
	maxSchemaWork     = 8_000_000 // steps per configuration, which take about a second
	maxExponent       = 400       // the validator uses exact fractions, whose size grows with a number's exponent
)

// A schemaCost bounds the cost of validation. A value visits each subschema at most once per path from the root, so the
// size of the expanded schema times the number of values is an upper bound.
type schemaCost struct {
	steps    int // steps per value
	patterns int // regular expression instructions per byte
	unique   int // number of uniqueItems constraints
}

// costOf computes the cost of a schema with its references expanded. A recursive or oversized schema is Invalid.
func costOf(s *jsonschema.Schema) (schemaCost, error) {
	w := schemaWalk{ancestors: map[*jsonschema.Schema]bool{}}
	err := w.visit(s)
	return w.cost, domain.Wrap("host.costOf", err)
}

// A schemaWalk adds up the cost of a schema in a depth-first traversal.
type schemaWalk struct {
	cost      schemaCost
	ancestors map[*jsonschema.Schema]bool // the path from the root, to detect cycles
}

// visit adds the cost of s and its subschemas. It fails on features with unbounded cost, and at a limit.
func (w *schemaWalk) visit(s *jsonschema.Schema) error {
	if s == nil {
		return nil
	}

	switch {
	case w.ancestors[s]:
		return invalid("The manifest's config is a schema that refers to itself.")
	case s.DynamicRef != nil || s.RecursiveRef != nil:
		return invalid("The manifest's config may not use dynamic references.")
	case s.Format != nil && s.Format.Validate != nil && s.Format.Name == "regex":
		return invalid("The manifest's config may not use the format regex.")
	}

	w.ancestors[s] = true
	defer delete(w.ancestors, s)
	w.addKeywords(s)
	if w.cost.steps > MaxSteps {
		return invalid("The manifest's config is too large: it has more than %d subschemas with references expanded.",
			MaxSteps)
	}
	if w.cost.patterns > maxSchemaPatterns {
		return invalid("The regular expressions in the manifest's config are too large in total.")
	}
	return w.visitChildren(s)
}

// addKeywords adds the cost of a schema's own keywords, without its subschemas.
func (w *schemaWalk) addKeywords(s *jsonschema.Schema) {
	w.cost.steps += 1 + len(s.Required) + len(s.DependentRequired)
	if s.Enum != nil {
		for _, v := range s.Enum.Values {
			w.cost.steps += countValues(v)
		}
	}
	if s.Const != nil {
		w.cost.steps += countValues(*s.Const)
	}
	for _, names := range s.DependentRequired {
		w.cost.steps += len(names)
	}

	for _, of := range s.Dependencies {
		if names, ok := of.([]string); ok {
			w.cost.steps += len(names)
		}
	}

	if s.UniqueItems {
		w.cost.unique++
	}
	if p, ok := s.Pattern.(*schemaPattern); ok {
		w.cost.patterns += p.size
	}
	for of := range s.PatternProperties {
		if p, ok := of.(*schemaPattern); ok {
			w.cost.patterns += p.size
		}
	}
}

// visitChildren visits every direct subschema of s.
func (w *schemaWalk) visitChildren(s *jsonschema.Schema) error {
	children := []*jsonschema.Schema{
		s.Ref, s.Not, s.If, s.Then, s.Else, s.PropertyNames, s.UnevaluatedProperties, s.Contains, s.Items2020,
		s.UnevaluatedItems, s.ContentSchema,
	}
	for _, list := range [][]*jsonschema.Schema{s.AllOf, s.AnyOf, s.OneOf, s.PrefixItems} {
		children = append(children, list...)
	}

	for _, child := range s.Properties {
		children = append(children, child)
	}

	for _, child := range s.PatternProperties {
		children = append(children, child)
	}

	for _, child := range s.DependentSchemas {
		children = append(children, child)
	}

	untyped := []any{s.AdditionalProperties, s.Items, s.AdditionalItems}
	for _, child := range s.Dependencies {
		untyped = append(untyped, child)
	}

	for _, child := range untyped {
		switch child := child.(type) {
		case *jsonschema.Schema:
			children = append(children, child)
		case []*jsonschema.Schema:
			children = append(children, child...)
		}
	}

	for _, child := range children {
		if err := w.visit(child); err != nil {
			return err
		}
	}
	return nil
}

// checkWork returns Invalid if validating a configuration could exceed maxSchemaWork. doc is the decoded config.
func (c *schemaCost) checkWork(config []byte, doc any) error {
	var m jsonSize
	if err := m.add(doc); err != nil {
		return invalid("its configuration is invalid: %v.", err)
	}
	work := c.steps*m.values + c.patterns*len(config)/16
	if c.unique > 0 {
		work += c.unique * m.widest * m.widest
	}
	if work > maxSchemaWork {
		return invalid("its configuration is too large to validate against the module's schema.")
	}
	return nil
}

// A jsonSize measures a decoded JSON value.
type jsonSize struct {
	values int // number of values and property names
	widest int // the most non-string elements in one array; only those can collide in uniqueItems
}

// add measures v recursively. It rejects numbers whose exponent exceeds maxExponent.
func (m *jsonSize) add(v any) error {
	m.values++
	switch v := v.(type) {
	case json.Number:
		if _, exponent, ok := strings.Cut(strings.ToLower(v.String()), "e"); ok {
			if n, err := strconv.Atoi(exponent); err != nil || n > maxExponent || n < -maxExponent {
				return fmt.Errorf("the number %s is too large or too small", truncateName(v.String()))
			}
		}
	case []any:
		others := 0
		for _, e := range v {
			if _, text := e.(string); !text {
				others++
			}
			if err := m.add(e); err != nil {
				return err
			}
		}
		m.widest = max(m.widest, others)
	case map[string]any:
		m.values += len(v)
		for _, e := range v {
			if err := m.add(e); err != nil {
				return err
			}
		}
	}
	return nil
}

// countValues returns the number of values and property names in a decoded JSON value.
func countValues(v any) int {
	var m jsonSize
	_ = m.add(v) // Compile or checkWork has already checked the numbers
	return m.values
}

// A schemaPattern is a schema's regular expression, with its size in instructions.
type schemaPattern struct {
	*regexp.Regexp
	size int
}

// A RegexCompiler compiles a regular expression, and returns its size in instructions.
type RegexCompiler func(pattern string) (re *regexp.Regexp, size int, err error)

// patternEngine returns a regular expression compiler for one schema. It refuses further patterns once their total size
// exceeds maxSchemaPatterns.
func patternEngine(compileRegex RegexCompiler) jsonschema.RegexpEngine {
	all := 0
	return func(pattern string) (jsonschema.Regexp, error) {
		if all > maxSchemaPatterns {
			return nil, errors.New("the regular expressions are too large in total")
		}
		re, size, err := compileRegex(pattern)
		if err != nil {
			return nil, err
		}
		all += size
		return &schemaPattern{re, size}, nil
	}
}
