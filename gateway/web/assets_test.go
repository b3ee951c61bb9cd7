package web

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"regexp"
	"strings"
	"testing"

	"ticketing/gateway/translation"
	"ticketing/gateway/web/static"
)

// The German catalog has words such as "post", "open" and "reject" for pages. Scripts use them as code.
func TestTranslatedScriptsKeepTheirIdentifiers(t *testing.T) {
	languages, err := translation.Languages()
	if err != nil {
		t.Fatal(err)
	}

	identifier := regexp.MustCompile(`"[a-z]+"`)
	for _, script := range []string{"app.js", "composer.js", "drafts.js", "draft_notes.js", "forum.js", "topic_list.js"} {
		english, _ := assetBody(script, nil)
		for _, l := range languages {
			translated, err := assetBody(script, l)
			if err != nil {
				t.Fatal(err)
			}
			for _, word := range identifier.FindAll(english, -1) {
				if !bytes.Contains(translated, word) && string(word) != `"yesterday"` { // which is a text
					t.Errorf("%s in %s has lost %s", script, l.Code(), word)
				}
			}
		}
	}
}

// What others wrote is what the record says, and everything on record is there.
func TestVendoredFiles(t *testing.T) {
	record, err := static.Files.ReadFile("vendor/README.md")
	if err != nil {
		t.Fatal(err)
	}
	files, err := static.Files.ReadDir("vendor")
	if err != nil {
		t.Fatal(err)
	}
	recorded := 0
	for _, f := range files {
		if !strings.HasSuffix(f.Name(), ".js") && !strings.HasSuffix(f.Name(), ".css") {
			continue
		}
		body, err := static.Files.ReadFile("vendor/" + f.Name())
		if err != nil {
			t.Fatal(err)
		}
		sum := sha256.Sum256(body)
		found := false
		for line := range strings.Lines(string(record)) {
			found = found || strings.HasPrefix(line, "| "+f.Name()+" |") && strings.Contains(line, "| "+hex.EncodeToString(sum[:])+" |")
		}
		if !found {
			t.Errorf("%s is not the file on record", f.Name())
		}
		recorded++
	}
	if recorded != 3 {
		t.Errorf("%d files", recorded)
	}
}
