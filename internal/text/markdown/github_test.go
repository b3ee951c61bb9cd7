package markdown

import (
	"encoding/json"
	"os"
	"strings"
	"testing"
)

// The file maps sources to the output of "cmark-gfm --hardbreaks -e autolink -e table", version 0.29.0.gfm.6.
func TestRendersLikeGitHub(t *testing.T) {
	data, err := os.ReadFile("testdata/cmark-gfm.json")
	if err != nil {
		t.Fatal(err)
	}
	var cases map[string]string
	if err := json.Unmarshal(data, &cases); err != nil {
		t.Fatal(err)
	}

	normalize := strings.NewReplacer(attributes, "", ` tabindex="0"`, "", " />", ">", "h1>", "h3>", "h2>", "h4>")
	for source, want := range cases {
		if got := HTML(source); normalize.Replace(got) != normalize.Replace(want) {
			t.Errorf("%q: got %q, want %q", source, got, want)
		}
	}
}
