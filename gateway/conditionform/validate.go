package conditionform

import (
	"cmp"
	"encoding/json"
	"errors"
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/internal/rules/conditions"
)

// ParseJSON decodes and validates a condition tree that stands alone, such as that of a search.
func ParseJSON(when []byte) (none conditions.Node, _ error) {
	if !json.Valid(when) {
		return none, domain.InvalidField("when", "The conditions must be valid JSON.")
	}
	config, err := conditions.Decode(slices.Concat([]byte(`{"rules":[{"name":"search","when":`), when, []byte("}]}")))
	if err != nil {
		return none, FieldError(err)
	}
	return config.Rules[0].When, Validate(config.Rules[0].When)
}

// Validate checks a condition tree that stands alone. The error names the JSON path of the invalid part.
func Validate(n conditions.Node) error { return FieldError(validateAsRule(n)) }

// Validate checks the conditions of a form that has no rule. The error names the form field of the invalid part.
func (c *Condition) Validate() error {
	err := validateAsRule(c.Node())
	if invalid, ok := errors.AsType[*conditions.Error](err); ok {
		return c.Explain(invalid, "rules[0].when")
	}
	return err
}

func validateAsRule(n conditions.Node) error {
	config := conditions.Config{JudgeStaff: true, Rules: []conditions.Rule{{Name: "search", When: n}}}
	return config.Validate()
}

// FieldError turns an error about the rule that wraps a standalone tree into an error about the request's field. It
// returns other errors unchanged.
func FieldError(err error) error {
	if e, ok := errors.AsType[*conditions.Error](err); ok {
		return domain.InvalidField(cmp.Or(strings.TrimPrefix(e.Path, "rules[0]."), "when"),
			"These conditions cannot be used: %s.", strings.TrimSuffix(e.Problem, "?"))
	}
	return err
}

// Explain turns a validation error into an error about the form field that caused it. root is the JSON path of the
// tree in the validated configuration.
func (c *Condition) Explain(invalid *conditions.Error, root string) error {
	paths := map[string]*Condition{}
	longest := ""
	c.node(root, paths)
	for p := range paths {
		if strings.HasPrefix(invalid.Path, p) && len(p) > len(longest) {
			longest = p
		}
	}
	switch part := paths[longest]; {
	case part == nil:
		return domain.Errorf(domain.Invalid, "The rule cannot be saved: %s.", invalid.Problem)
	case part.Mode == "":
		return domain.InvalidField(part.Name("value"), "This value cannot be used: %s.", invalid.Problem)
	default:
		return domain.InvalidField(part.Name("mode"), "These conditions cannot be used: %s.", invalid.Problem)
	}
}
