package domain

import (
	"flag"
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"
)

var update = flag.Bool("update", false, "add new codes to domain/testdata/codes.txt")

// Programs act on codes: each that was ever there stays, with its kind.
func TestCodesStay(t *testing.T) {
	const path = "testdata/codes.txt"
	known, err := os.ReadFile(path)
	if err != nil && !*update {
		t.Fatal(err)
	}
	now := map[string]bool{}
	for _, c := range Codes() {
		line := fmt.Sprintf("%s: %s", c.Code, c.Kind)
		if now[line] || !regexp.MustCompile("^[a-z]+(_[a-z]+)*$").MatchString(string(c.Code)) || !strings.HasSuffix(c.Meaning, ".") {
			t.Errorf("%s is there twice, has another form, or no sentence", line)
		}
		if now[line] = true; !strings.Contains("\n"+string(known), "\n"+line+"\n") {
			known = append(known, line+"\n"...)
			if !*update {
				t.Errorf("%s is new: go test ./domain -run Codes -update", line)
			}
		}
	}
	for line := range strings.Lines(string(known)) {
		if !now[strings.TrimSpace(line)] {
			t.Errorf("%s is gone", strings.TrimSpace(line))
		}
	}
	if *update {
		if err := os.WriteFile(path, known, 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

// What refuses without a code of its own has that of its kind, and a code makes errors of its kind.
func TestKindsHaveCodes(t *testing.T) {
	for kind := Internal; int(kind) < len(kindNames); kind++ {
		if got := kind.Code().Kind(); got != kind {
			t.Errorf("the code of %v is one of %v", kind, got)
		}
	}
	if e := CodeTicketClosed.Errorf("x").(*Error); e.Kind != Conflict || e.Code != CodeTicketClosed {
		t.Errorf("%+v", e)
	}
}
