package widget

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"ticketing/gateway/translation"
)

func TestScriptFitsItsBudget(t *testing.T) {
	s, err := loadScript()
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("embed.js has %d bytes, and %d gzipped", len(s.body), len(s.gzip))
	if len(s.gzip) > 30_000 {
		t.Error("embed.js exceeds 30 KB gzipped")
	}
}

func TestScriptAndStringsAgree(t *testing.T) {
	files, err := filepath.Glob("src/*.js")
	if err != nil {
		t.Fatal(err)
	}
	uses := regexp.MustCompile(`(?:text\.(?:get|count)\((?:[\w.]+ \? )?|this\.get\(|submit: |\{name: )"(\w+)"(?: : "(\w+)")?`)
	used := make(map[string]bool)
	for _, file := range files {
		source, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, match := range uses.FindAllStringSubmatch(string(source), -1) {
			for _, name := range match[1:] {
				if used[name] = true; name != "" && english[name] == "" {
					t.Errorf("%s uses the string %q, which strings.go does not define", file, name)
				}
			}
		}
	}
	for name := range english {
		if !used[strings.TrimSuffix(name, ".one")] {
			t.Errorf("the script does not use the string %q", name)
		}
	}
}

func TestEveryLanguageHasAllStrings(t *testing.T) {
	languages, err := translation.Languages()
	if err != nil {
		t.Fatal(err)
	}
	for _, language := range languages {
		texts := Strings(language)
		for name, text := range english {
			if texts[name] == "" && !strings.HasSuffix(name, ".one") {
				t.Errorf("%s.json lacks %q in the group %q", language.Tag, text, catalogGroup)
			}
		}
		if language.Tag == "de" && (texts["comments.one"] != "{1} Kommentar" || texts["comments"] != "{1} Kommentare") {
			t.Errorf("the plural forms are %q and %q", texts["comments.one"], texts["comments"])
		}
	}
}
