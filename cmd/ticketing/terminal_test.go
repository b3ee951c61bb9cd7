package main

import (
	"encoding/json"
	"strings"
	"testing"
)

// Text from a file or an argument cannot send escape sequences to the terminal through any command.
func TestErrorsDoNotControlTheTerminal(t *testing.T) {
	_, _, stderr := command(t, "", "plugin", "inspect", "\x1b[31mred\u009b2J\a.wasm")
	if strings.ContainsAny(stderr, "\x1b\u009b\a") || !strings.Contains(stderr, `\u001b[31mred\u009b2J\u0007.wasm`) {
		t.Errorf("stderr is %q", stderr)
	}
}

func TestEscapingWriter(t *testing.T) {
	for _, tc := range []struct{ in, want string }{
		{"plain\ttext, Köln, 👩‍🔧, \u2068שלום\u2069\n", "plain\ttext, Köln, 👩‍🔧, \u2068שלום\u2069\n"},
		{"\x1b]0;title\a", `\u001b]0;title\u0007`},
		{"approved\rrejected\b\x7f", `approved\u000drejected\u0008\u007f`},
		{"\u202egpj.exe", `\u202egpj.exe`},
		{"cut \xc3", "cut \xc3"},
	} {
		var got strings.Builder
		if n, err := (escapingWriter{&got}).Write([]byte(tc.in)); n != len(tc.in) || err != nil || got.String() != tc.want {
			t.Errorf("%q: wrote %q and returned %d, %v; want %q", tc.in, got.String(), n, err, tc.want)
		}
	}
}

func TestEscapedJSONKeepsItsValue(t *testing.T) {
	const text = "a\x1b\u009b\x7f\u202e\r\nb"
	var out strings.Builder
	if err := encode(escapingWriter{&out}, text); err != nil {
		t.Fatal(err)
	}
	var got string
	if err := json.Unmarshal([]byte(out.String()), &got); err != nil || got != text {
		t.Errorf("%s decodes to %q, %v", out.String(), got, err)
	}
}
