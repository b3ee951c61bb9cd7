package audit

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"ticketing/api"
	"ticketing/domain"
)

// Handlers can replace their route's action, so the test reads the source instead of the route table.
func TestEveryActionHasASentence(t *testing.T) {
	action := regexp.MustCompile(`(?:Audit: +|AuditAction\(|Audit\w+ += )"([a-z_]+\.[a-z_]+)"`)
	handlers, _ := filepath.Glob("../*/*.go")
	constants, _ := filepath.Glob("../../domain/audit*.go")
	found := 0
	for _, file := range append(handlers, constants...) {
		if strings.HasSuffix(file, "_test.go") {
			continue
		}
		source, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range action.FindAllStringSubmatch(string(source), -1) {
			if found++; sentences[m[1]] == "" {
				t.Errorf("%s: add the action %q to gateway/audit/sentences.go", file, m[1])
			}
		}
	}
	if found < len(sentences) {
		t.Errorf("found only %d uses of %d actions", found, len(sentences))
	}
}

func TestSentence(t *testing.T) {
	person := domain.ID{1}
	for _, tc := range []struct {
		action, target, name string
		person               domain.ID
		want                 sentence
	}{
		{"list.save", "casinos", "", domain.ID{}, sentence{"saved the list", "casinos", ""}},
		{"user.disable", "id", "ada", domain.ID{}, sentence{"disabled the account", "ada", ""}},
		{"sanction.create", "id", "ada", person, sentence{"sanctioned the user", "ada", ""}},
		{"sanction.create", "id", "", person, sentence{"sanctioned the user", "", ""}},
		{"ticket.separate", "id", "ada", person, sentence{"separated the ticket", "id", " from its group"}},
		{"import.start", person.String(), "", domain.ID{}, sentence{"started the", "import", ""}},
		{"backup.create", "", "", domain.ID{}, sentence{"created a backup", "", ""}},
		{"future.action", "id", "", domain.ID{}, sentence{"performed the action future.action", "", ""}},
	} {
		e := entryView{Name: tc.name, AuditEntry: api.AuditEntry{Action: tc.action, Person: tc.person,
			Target: api.AuditTarget{ID: tc.target}}}
		if got := e.Sentence(); got != tc.want {
			t.Errorf("%s: got %q, want %q", tc.action, got, tc.want)
		}
	}
}
