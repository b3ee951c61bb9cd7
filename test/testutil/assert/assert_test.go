package assert

import (
	"fmt"
	"strings"
	"testing"
)

type recorder struct {
	testing.TB
	message string
}

func (r *recorder) Errorf(format string, args ...any) { r.message += fmt.Sprintf(format, args...) }

func TestFailuresSayWhatDiffers(t *testing.T) {
	type point struct{ x, y int }
	r := &recorder{TB: t}
	for _, tc := range []struct {
		name   string
		assert func() bool
		want   string // part of the message; "" if the assertion holds
	}{
		{"equal", func() bool { return Equal(r, "it", point{1, 2}, point{1, 2}) }, ""},
		{"nil and empty", func() bool { return Equal(r, "it", nil, []int{}) }, ""},
		{"a field", func() bool { return Equal(r, "it", point{1, 2}, point{1, 3}) }, "y: 3"},
		{"a type", func() bool { return Equal[any](r, "it", 1, "1") }, `string("1")`},
		{"present", func() bool { return Contains(r, "it", "a b", "b", "a") }, ""},
		{"missing", func() bool { return Contains(r, "it", "a b", "a", "c") }, `it lacks ["c"]`},
		{"in order", func() bool { return ContainsInOrder(r, "it", "a b", "a", "b") }, ""},
		{"out of order", func() bool { return ContainsInOrder(r, "it", "a b", "b", "a") }, `it lacks "a"`},
		{"absent", func() bool { return Lacks(r, "it", "a b", "c") }, ""},
		{"unwanted", func() bool { return Lacks(r, "it", "a b", "c", "b") }, `it contains "b"`},
	} {
		r.message = ""
		holds := tc.assert()
		if holds != (tc.want == "") || holds != (r.message == "") || !strings.Contains(r.message, tc.want) {
			t.Errorf("%s: got %t with the message %q, want %q", tc.name, holds, r.message, tc.want)
		}
	}
}
