package users

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
)

var derivedNames = map[string]string{
	"Ada Lovelace": "ada_lovelace", "  Jürgen  Groß ": "jurgen_gross", "O’Brien": "obrien", "Łukasz": "lukasz",
	"Иван Петров": "ivan_petrov", "Νίκος": "nikos", "𝐀𝐝𝐚": "ada", "李 Wei": "wei", "X": `x\d\d`,
	"田中": `user\d{4}`, "محمد": `user\d{4}`, "🙂": `user\d{4}`, "Site Admin": `user\d{4}`,
	strings.Repeat("ab ", 20): "ab(_ab){6}",
}

func TestDerivedHandles(t *testing.T) {
	for name, want := range derivedNames {
		got := slices.Collect(handleCandidates(domain.ID{0, 1}, name, domain.RoleUser))[0]
		if !regexp.MustCompile("^" + want + "$").MatchString(got) {
			t.Errorf("%q becomes %q, want %s", name, got, want)
		}
	}
}

func FuzzHandleCandidates(f *testing.F) {
	for name := range derivedNames {
		f.Add(name, uint64(1))
	}
	f.Fuzz(func(t *testing.T, name string, entropy uint64) {
		all := slices.Collect(handleCandidates(domain.NewID(1, time.Time{}, entropy), name, domain.RoleUser))
		if len(all) < 5 {
			t.Errorf("%q has only the candidates %q", name, all)
		}
		for _, handle := range all {
			if err := domain.CheckHandle(handle); err != nil || domain.IsReservedHandle(handle) {
				t.Errorf("%q becomes %q: %v", name, handle, err)
			}
		}
	})
}

func TestNamesakesNeedFewAttempts(t *testing.T) {
	const accounts = 2000
	taken, attempts := map[string]bool{}, 0
	for i := range uint64(accounts) {
		for handle := range handleCandidates(domain.NewID(1, time.Time{}, i), "Anonymous", domain.RoleUser) {
			if attempts++; !taken[domain.HandleSkeleton(handle)] {
				taken[domain.HandleSkeleton(handle)] = true
				break
			}
		}
	}
	if len(taken) != accounts || attempts > 4*accounts {
		t.Errorf("%d accounts got %d handles in %d attempts", accounts, len(taken), attempts)
	}
}
