package textfile

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestObject(t *testing.T) {
	path := filepath.Join(t.TempDir(), "config.json")
	for text, want := range map[string]string{
		"{\"a\":1}":                  "",
		"\xef\xbb\xbf{\"a\":1}\r\n":  "",
		"{\n  \"a\": [1,\n  2,],\n}": "line 3, column 5: remove the trailing comma before this position",
		"{\n  \"é\": 1 \"b\": 2\n}":  "line 2, column 10: not valid JSON: ",
		"{":                          "line 1, column 1: not valid JSON: unexpected end",
		"[]":                         "the value must be an object, found array",
		" \n":                        "the input is empty",
		"null":                       "expected an object, found null",
		"{\n\"a\":\"caf\xe9\"}":      "line 2: invalid UTF-8: this looks like Windows-1252",
	} {
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		b, err := Object(path)
		if want == "" && (err != nil || !strings.HasPrefix(string(b), "{")) ||
			want != "" && (err == nil || !strings.HasPrefix(err.Error(), path+": "+want)) {
			t.Errorf("%q: %q, %v", text, b, err)
		}
	}
	if _, err := Object(path + "x"); err == nil || err.Error() != path+"x: no such file or directory" {
		t.Error(err)
	}
}

func TestPointer(t *testing.T) {
	text := []byte("{\n  \"hold\": 3,\n  \"match\": [\n    {\"word\": []}, [1]\n  ]\n}")
	for want, path := range map[string][]string{
		"line 1, column 1": {}, "line 2, column 3": {"hold"}, "line 4, column 5": {"match", "0"},
		"line 4, column 6": {"match", "0", "word"}, "line 4, column 19": {"match", "1"}, "": {"match", "2"},
	} {
		if got := Pointer(text, path...); got != want {
			t.Errorf("%v: %q, want %q", path, got, want)
		}
	}
}

// What is wrong with a value is said where it stands, in words of JSON.
func TestJSON(t *testing.T) {
	var v struct{ Name, Items any }
	var typed struct {
		Name  string `json:"name"`
		Items []int  `json:"items"`
	}
	for text, want := range map[string]string{
		"{\n \"name\": 3}":        "line 2, column 10: name must be a string, found number",
		"{\"items\": {\"a\": 1}}": "items must be a list, found object",
		"[]":                      "the value must be an object",
		"{\"name\": \"a\"}\n{}":   "line 2, column 1: not valid JSON",
	} {
		if err := JSON([]byte(text), &typed); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %q", text, err, want)
		}
	}
	if err := JSON([]byte(`{"name": 3}`), &v); err != nil {
		t.Error(err)
	}
}
