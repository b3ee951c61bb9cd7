package apicheck

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/getkin/kin-openapi/openapi3"
)

const maxCauses = 5

// concise reduces a schema violation to the fields that differ. The library's message has hundreds of lines.
func concise(err error) error {
	violation, ok := errors.AsType[*openapi3.SchemaError](err)
	if !ok {
		return err
	}

	part, _, _ := strings.Cut(err.Error(), ":") // such as the body, or a parameter
	causes := rootCauses(violation)
	slices.Sort(causes)
	causes = slices.Compact(causes)
	return fmt.Errorf("%s:\n%s", part, strings.Join(causes[:min(len(causes), maxCauses)], "\n"))
}

func rootCauses(err error) []string {
	violation, ok := err.(*openapi3.SchemaError)
	if !ok {
		return []string{err.Error()}
	}

	field := "/" + strings.Join(violation.JSONPointer(), "/")
	if isUndescribed(violation) {
		return []string{"the field " + field + " is not described: add it to the schema, or do not send it"}
	}
	all, ok := errors.AsType[openapi3.MultiError](violation.Origin)
	if !ok && violation.Unwrap() != nil {
		return []string{violation.Unwrap().Error()} // it names the field
	}
	if !ok {
		return []string{field + ": " + violation.Reason}
	}

	// If a schema fails, all of its fields count as undescribed, which is only a consequence.
	causes := slices.DeleteFunc(slices.Clone(all), isUndescribed)
	if len(causes) == 0 {
		causes = all
	}

	var messages []string
	for _, cause := range causes {
		messages = append(messages, rootCauses(cause)...)
	}
	return messages
}

// isUndescribed recognizes a violation of the keyword that closeSchema adds.
func isUndescribed(err error) bool {
	violation, ok := err.(*openapi3.SchemaError)
	return ok && violation.Origin == nil && strings.HasSuffix(violation.Reason, "false schema")
}
