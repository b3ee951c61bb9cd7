package web

import (
	"crypto/sha256"
	"encoding/hex"
	"strings"
	"testing"

	"ticketing/gateway/web/static"
)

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
