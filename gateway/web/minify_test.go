package web

import (
	"strings"
	"testing"
)

func TestMinifyKeepsCode(t *testing.T) {
	const source = "// a\n  /**\n   * b\n   */\n  f(\"//x\", /** c */ y); // d\n  /** e */ (g).h();\n  i(/* j */'; // k');\n"
	const want = "f(\"//x\", /** c */ y);\n/** e */ (g).h();\ni(/* j */'; // k');\n"
	if got := string(minify("app.js", []byte(source))); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestMinifiedFilesHaveNoMultilineStrings(t *testing.T) {
	for _, name := range minified {
		for line := range strings.Lines(source(t, "gateway/web/static/"+name)) {
			if strings.Count(line, "`")%2 != 0 || strings.HasSuffix(line, "\\\n") {
				t.Errorf("%s continues a string after the line %q", name, line)
			}
		}
	}
}
