package control

import (
	"testing"
	"time"

	"ticketing/domain"
)

// Records from before states were kept say "admitted" of everything; the rule set tells what they are. A record
// with a time tells itself.
func TestStateOfOldRecords(t *testing.T) {
	active, previous, idle := domain.DigestOf([]byte("a")), domain.DigestOf([]byte("b")),
		domain.DigestOf([]byte("c"))
	set := &domain.RuleSet{Rules: []domain.Rule{{Name: "spam", Active: idle},
		{Name: "links", Active: active, Previous: previous}}}
	for d, want := range map[domain.Digest]domain.VersionState{
		active: domain.VersionActive, previous: domain.VersionStandby, idle: domain.VersionAdmitted,
	} {
		old := domain.PluginVersion{Name: "links", Digest: d, State: domain.VersionAdmitted}
		if got := stateOf(&old, set); got != want {
			t.Errorf("%s, want %s", got, want)
		}
		old.ChangedAt = time.Now()
		if got := stateOf(&old, set); got != domain.VersionAdmitted {
			t.Errorf("a new record: %s", got)
		}
	}
}

// The order of versions is that of their uploads, not of their names.
func TestUploadOrder(t *testing.T) {
	if !(versionNumber("") < versionNumber("v2") && versionNumber("v2") < versionNumber("v10")) {
		t.Error(versionNumber(""), versionNumber("v2"), versionNumber("v10"))
	}
}
