package control_test

import (
	"strings"
	"testing"
	"time"

	"ticketing/domain"
)

// keep stores a long list.
func (r *registry) keep(text string) domain.Digest {
	r.t.Helper()
	d, err := r.KeepList(r.t.Context(), domain.KeepList{Meta: r.meta(), By: operator, Text: []byte(text)})
	must(r.t, err)
	return d
}

// A long list stays as long as a rule names it, whoever sends it again, and goes afterwards.
func TestLongLists(t *testing.T) {
	r := newRegistry(t)
	long := strings.Repeat("a word\n", 100_000)
	named, unnamed := r.keep(long), r.keep("another")
	r.done(domain.SetRule{Name: "r", Active: r.probed("r", "module"),
		Config: []byte(`{"match":[{"words":"` + named.String() + `"}]}`)})
	r.at = r.at.Add(2 * time.Hour)
	r.keep("a third")
	if text, err := r.Module(t.Context(), named); err != nil || string(text) != long {
		t.Errorf("%d bytes of the list, %v", len(text), err)
	}
	if _, err := r.Module(t.Context(), unnamed); domain.KindOf(err) != domain.NotFound {
		t.Errorf("a list that nobody names is still there: %v", err)
	}
	member := domain.KeepList{Meta: r.meta(), By: domain.Principal{Roles: domain.RoleUser}, Text: []byte("x")}
	if _, err := r.KeepList(t.Context(), member); domain.KindOf(err) != domain.Forbidden {
		t.Errorf("a member keeps a list: %v", err)
	}
}
