package schema

import (
	"bytes"
	"cmp"
	"encoding/json/jsontext"
	"strings"

	"github.com/santhosh-tekuri/jsonschema/v6"
)

// Limits of a schema's text. The library cannot be interrupted, and its compiler takes cubic time in the depth and
// quadratic time in the number of subschemas. It also stores the JSON pointer of every subschema.
const (
	maxSchemaDepth    = 32
	maxSchemaValues   = 20_000  // including enums, defaults and examples
	maxSchemaPointers = 2 << 20 // bytes of the pointers to all values
	// maxSchemaLookups limits references and IDs times subschemas: resolving one can copy the index of all subschemas.
	maxSchemaLookups = 1_000_000
)

// CheckSize refuses a schema that is too expensive to compile. It leaves syntax errors to the compiler.
func CheckSize(text []byte) error {
	d := jsontext.NewDecoder(bytes.NewReader(text), jsontext.AllowDuplicateNames(true), jsontext.AllowInvalidUTF8(true))
	var values, subschemas, pointers, references int
	for {
		container, position := d.StackIndex(d.StackDepth())
		token, err := d.ReadToken()
		if err != nil {
			return nil
		}
		kind := token.Kind()
		if kind == '}' || kind == ']' {
			continue
		} else if container == '{' && position%2 == 0 { // a member's name
			if name := token.String(); strings.HasPrefix(name, "$") && name != "$comment" {
				references++
			}
			continue
		}
		values++
		pointers += len(d.StackPointer())
		if kind == '{' || kind == 't' || kind == 'f' {
			subschemas++
		}
		switch {
		case d.StackDepth() > maxSchemaDepth:
			return invalid("The manifest's config is nested more than %d levels deep.", maxSchemaDepth)
		case subschemas > MaxSteps:
			return invalid("The manifest's config is too large: it has more than %d subschemas.", MaxSteps)
		case values > maxSchemaValues:
			return invalid("The manifest's config is too large: it has more than %d values.", maxSchemaValues)
		case references*subschemas > maxSchemaLookups:
			return invalid("The manifest's config has too many references for its size.")
		case pointers > maxSchemaPointers:
			return invalid("The manifest's config is too large: its property names are too long for its depth.")
		}
	}
}

// The library collects every error of a validation, about 200 bytes each, and a step can cause one.
const (
	maxReportedWork = 300_000 // steps of a validation that collects errors
	sampledElements = 20      // of each list of strings, in a configuration that needs more steps
)

var errNotLocated = invalid("its configuration does not match the module's schema, and is too large to locate the " +
	"error. Try it with shorter lists.")

// validate is Validate with bounded memory. Errors are a *jsonschema.ValidationError or errNotLocated. If a large doc
// is invalid, validate shortens its lists of strings in place, and looks for the error in what remains.
func (s *Schema) validate(doc any) error {
	if s.cost.steps*countValues(doc) <= maxReportedWork {
		return s.compiled.Validate(doc)
	}
	if (&jsonschema.Schema{Not: s.compiled}).Validate(doc) != nil { // below "not", the library collects no errors
		return nil
	}
	if doc = sampled(doc); s.cost.steps*countValues(doc) <= maxReportedWork {
		return cmp.Or(s.compiled.Validate(doc), errNotLocated)
	}
	return errNotLocated
}

// sampled cuts each array in v at its first string after sampledElements elements. It modifies v, and returns the
// result.
func sampled(v any) any {
	switch v := v.(type) {
	case []any:
		for i, e := range v {
			if _, isString := e.(string); isString && i >= sampledElements {
				return v[:i]
			}
			v[i] = sampled(e)
		}
	case map[string]any:
		for name, e := range v {
			v[name] = sampled(e)
		}
	}
	return v
}
