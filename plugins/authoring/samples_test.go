package authoring_test

import (
	"fmt"
	"strings"
	"testing"
	"unicode/utf8"

	"ticketing/plugins/authoring"
)

func TestReadSamples(t *testing.T) {
	for _, tc := range []struct{ name, column, content, want string }{
		{"a.txt", "", "\ufeffone, two\r\n\r\n[deleted]\r\n", `1:"one, two" 3:"[deleted]" `},
		{"a.txt", "", "\xff\xfeh\x00i\x00", `1:"hi" `},
		{"a.txt", "", "id\tComment\n1\thi\n", `2:"hi" `},
		{"a.csv", "", "Export\nid;Text\n1;\"a\nb\"\n;\n2;c", `3:"a\nb" 6:"c" `},
		{"a.csv", "", "text\none, two\n\"a \"\"b\"\"\"\n", `2:"one, two" 3:"a \"b\"" `},
		{"a.csv", "", "Export\ntext;\none, two;\n", `3:"one, two" `},
		{"a.csv", "said", "text,said\nno,yes\n", `2:"yes" `},
		{"a", "", `{"name":"Ann"}` + "\n\n" + `{"Body":"hi","author":7}` + "\n\"ho\"", `3:"hi" 4:"ho" `},
		{"a.json", "", "[\n {\"text\": \"a\"},\n \"b\"\n]\n", `2:"a" 3:"b" `},
		{"a.csv", "", "id,said\n1,hi\n", "--text: id, said"},
		{"a.csv", "", "id,text\n1,a,b\n", "line 2"},
		{"a.jsonl", "", "\"a\"\n{\"text\":", "line 2: invalid JSON"},
		{"a.jsonl", "", `{"text":"a","authorAge":"old"}`, "line 1"},
		{"a.txt", "", "ok\ncaf\xe9 noir\n", "line 2: invalid UTF-8"},
		{"a.txt", "", " \n", "no samples"},
		{"a.txt", "", strings.Repeat("a\n", 20_001), "the limit is 20000"},
	} {
		samples, err := authoring.ReadSamples(strings.NewReader(tc.content), tc.name, tc.column)
		got := ""
		for _, s := range samples {
			got += fmt.Sprintf("%d:%q ", s.Line, s.Item.Text)
		}
		if got != tc.want && (err == nil || !strings.Contains(err.Error(), tc.want)) {
			t.Errorf("%.60q: got %s, %v; want %s", tc.content, got, err, tc.want)
		}
	}
}

func FuzzReadSamples(f *testing.F) {
	f.Add("a.csv", "id,text\n1,\"a\"\n")
	f.Add("a", `[{"text":"a","kind":"post"},"b"]`)
	f.Fuzz(func(t *testing.T, name, content string) {
		samples, _ := authoring.ReadSamples(strings.NewReader(content), name, "")
		line := 1
		for _, s := range samples {
			if s.Line < line || s.Item.Text == "" || !utf8.ValidString(s.Item.Text) {
				t.Fatalf("%+v after line %d", s, line)
			}
			line = s.Line
		}
	})
}
