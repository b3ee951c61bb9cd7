package presets

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"ticketing/domain"
)

// upgradedState has a plugin whose v1 and v3 are built in, and whose v2 and v4 are uploads. The server and the space
// run the versions with the given numbers. A space with its own rule does not inherit the server's.
func upgradedState(name string, server, own int) *State {
	s := &State{Choose: func(_ domain.PluginVersion, p ...domain.Preset) (domain.Preset, error) { return p[0], nil }}
	for i := 1; i <= 4; i++ {
		v := domain.PluginVersion{Name: name, Version: fmt.Sprint("v", i), Digest: domain.DigestOf([]byte{byte(i)}),
			State: domain.VersionProbed, Builtin: i%2 == 1}
		s.Versions = append(s.Versions, v)

		rules := []domain.Rule{{Name: name, Active: v.Digest, Version: v.Version, Config: []byte(`{"kept":1}`)}}
		if i == server {
			s.Server.Rules = rules
		}
		if i == own {
			s.Space.Rules = rules
			s.Without = []string{name}
		}
	}
	return s
}

// applyTo takes the preset's step for one rule, and returns it.
func applyTo(s *State, p Preset, name string) Step {
	steps := p.Plan(s)
	i := slices.IndexFunc(steps, func(step Step) bool { return step.Rule == name })
	if i < 0 {
		return Step{}
	}

	for _, c := range steps[i].Commands {
		s.Space.Rules = []domain.Rule{{Name: name, Active: c.Active, Config: c.Config, Changed: 1}}
	}
	if steps[i].StopsServerRule() {
		s.Without = []string{name}
	}
	return steps[i]
}

func TestPresetUpdatesOnlyBuiltinVersions(t *testing.T) {
	for _, tc := range []struct {
		preset            Preset
		rule              string
		server, own, want int
	}{
		{chat, "toxicity", 3, 1, 3},
		{chat, "toxicity", 1, 0, 3},
		{strict, "spam", 1, 0, 3},
		{forum, "spam", 3, 1, 3},
		{prompts, "blocklist", 3, 1, 3},
		{chat, "toxicity", 3, 2, 2},
		{chat, "toxicity", 2, 0, 2},
	} {
		t.Run(fmt.Sprint(tc.preset.Name, "/", tc.rule, tc.server, tc.own), func(t *testing.T) {
			s := upgradedState(tc.rule, tc.server, tc.own)
			step := applyTo(s, tc.preset, tc.rule)

			own := find(&s.Space, tc.rule)
			if own.Active != s.Versions[tc.want-1].Digest || valueAt(own.Config, "kept") != "1" {
				t.Errorf("want v%d with the settings kept, got %s with %s", tc.want, own.Active, own.Config)
			}
			if strings.Contains(fmt.Sprint(step.Changes), "[v1] [v3]") != (tc.want == 3) {
				t.Errorf("preview: %v", step.Changes)
			}
			if again := applyTo(s, tc.preset, tc.rule); again.Action != "" {
				t.Errorf("a second application does %s", again.Action)
			}
		})
	}
}

func TestForumReturnsToOutdatedServerRule(t *testing.T) {
	s := upgradedState("toxicity", 1, 0)
	applyTo(s, strict, "toxicity")

	for _, want := range []string{Disable, ""} {
		if step := applyTo(s, forum, "toxicity"); step.Action != want {
			t.Errorf("got %q, want %q", step.Action, want)
		}
	}
}

func TestPresetReportsMissingRule(t *testing.T) {
	for _, p := range All() {
		step := applyTo(&State{}, p, "personal-info")
		if (step.Action == Skip) != (p.Name == strict.Name) {
			t.Errorf("%s: %q", p.Name, step.Action)
		}
	}
}
