package restore

import (
	"encoding/json"
	jsonv2 "encoding/json/v2"
	"errors"
	"fmt"
	"reflect"
	"strings"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/internal/textfile"
)

// Limits of a line's JSON. An item has at most 10,000 decisions.
const (
	maxDepth   = 8
	maxObjects = 100_000
)

// decode reads a record. Apart from a [json.SyntaxError], its errors name the field that is wrong.
func decode(line []byte, r *api.Record) error {
	if depth, objects := textfile.JSONShape(line); depth > maxDepth || objects > maxObjects {
		return fmt.Errorf("a record can have at most %d objects, nested %d levels deep", maxObjects, maxDepth)
	}
	err := json.Unmarshal(line, r)
	if _, syntax := errors.AsType[*json.SyntaxError](err); err == nil || syntax {
		return err
	}
	// Package encoding/json does not say where a time or an ID is malformed.
	wrong, ok := errors.AsType[*jsonv2.SemanticError](jsonv2.Unmarshal(line, new(api.Record)))
	if !ok || wrong.GoType == nil {
		return errors.New("a field has an invalid value")
	}
	field := strings.ReplaceAll(strings.TrimPrefix(string(wrong.JSONPointer), "/"), "/", ".")
	if field == "" {
		return errors.New("a record must be a JSON object")
	}
	if invalid, ok := errors.AsType[*domain.Error](wrong.Err); ok {
		why := invalid.Msg
		if len(invalid.Fields) > 0 {
			why = invalid.Fields[0].Message
		}
		return fmt.Errorf("the field %s is invalid: %.200s", field, why)
	}
	return fmt.Errorf("the field %s must be %s", field, expected(wrong.GoType))
}

func expected(t reflect.Type) string {
	switch kind := t.Kind(); {
	case t == reflect.TypeFor[time.Time]():
		return "a time such as 2026-11-23T12:00:00Z"
	case kind == reflect.String || t.Implements(reflect.TypeFor[fmt.Stringer]()):
		return "a string"
	case kind == reflect.Bool:
		return "true or false"
	case kind == reflect.Slice:
		return "a list"
	case kind == reflect.Struct || kind == reflect.Pointer:
		return "an object"
	}
	return "an integer within its range, written without a decimal point"
}
