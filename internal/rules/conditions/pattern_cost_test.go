package conditions

import (
	"strings"
	"testing"
)

func TestWideCaseInsensitiveRangesAreRefused(t *testing.T) {
	for _, tc := range []struct {
		flags, part string
		refused     bool
	}{
		{"(?i)", `[B-\x{1e942}]`, true},
		{"(?si)", "[^\\x42-\U0001e942]", true},
		{"(?i)", `[\\x{1e941}-\x{00001E942}]`, true},
		{"(?(?#hidden)i)", `[B(?#hidden)-\x{1e942}]`, true},
		{"", `[B-\x{1e942}]`, false},
		{"(?i)", `[а-я\x{4e00}-\x{9fff}\x{1f600}-\x{1f64f}]`, false},
	} {
		leaf := Node{Field: FieldText, Op: OpMatches, Value: []string{tc.flags + strings.Repeat(tc.part, 5)}}
		config := Config{Rules: []Rule{{Name: "wide", When: Node{All: []Node{leaf, leaf}}}}}
		if err := config.Validate(); tc.refused != (err != nil) || tc.refused && !strings.Contains(err.Error(), "narrower") {
			t.Errorf("%s%s: got %v", tc.flags, tc.part, err)
		}
		if _, err := config.ValidateStored(); err != nil {
			t.Errorf("%s%s does not load: %v", tc.flags, tc.part, err)
		}
	}
}
