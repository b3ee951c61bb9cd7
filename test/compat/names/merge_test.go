package main

import (
	"strings"
	"testing"
)

func TestMergeKeepsEveryGuarantee(t *testing.T) {
	const (
		fieldA   = "\tvar _ *int = &v.A\n"
		fieldB   = "\tvar _ *int = &v.B\n"
		methodA  = "\tA()\n"
		methodB  = "\tB()\n"
		fields   = "var _ = func(v *p.T) {\n%}\n"
		methods  = "var _ interface {\n%} = new(p.T)\n"
		callers  = "var _ p.I = (interface {\n%})(nil)\n"
		unnamed  = "var _ = func(v *p.T) {\n\tvar _ *struct {\n%\t} = &v.S\n}\n"
		constant = "var _ = map[bool]int{false: p.C, p.C == %: p.C}\n"
	)
	for _, tc := range []struct {
		name, template, recorded, release string
		covered                           bool
	}{
		{"same constant", constant, "1", "1", true},
		{"changed constant", constant, "1", "2", false},
		{"added field", fields, fieldB, fieldA + fieldB, true},
		{"removed field", fields, fieldA + fieldB, fieldB, false},
		{"added method", methods, methodA, methodA + methodB, true},
		{"removed method", methods, methodA + methodB, methodA, false},
		{"method of another type", "var _ interface {\n\tA()\n} = new(p.%)\n", "T", "U", false},
		{"added method that callers must implement", callers, methodA, methodA + methodB, false},
		{"added field of an unnamed struct", unnamed, "\t\tA int\n", "\t\tA int\n\t\tB int\n", false},
		{"no longer comparable", "var _ map[p.%]bool\n", "T", "U", false},
	} {
		t.Run(tc.name, func(t *testing.T) {
			recorded := strings.Replace(tc.template, "%", tc.recorded, 1)
			release := strings.Replace(tc.template, "%", tc.release, 1)
			want := header + "\t\"io\"\n\t\"p\"\n)\n\n" + release
			if !tc.covered {
				want += recorded
			}

			got, err := merge([]byte(header+"\t\"io\"\n\t\"p\"\n)\n\n"+recorded), []byte(header+"\t\"p\"\n)\n\n"+release))
			if err != nil || string(got) != want {
				t.Errorf("got %v:\n%s\nwant:\n%s", err, got, want)
			}
		})
	}
}
