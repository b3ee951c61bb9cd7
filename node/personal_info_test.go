package node

import (
	"slices"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/internal/rules/presets"
	"ticketing/node/rollout"
	"ticketing/plugins/rules"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/poll"
)

// upgradeWithPlugin returns a node whose operator uploaded a plugin before the upgrade to format 9.
func upgradeWithPlugin(t *testing.T, name string) *Node {
	fs := vfs.NewMem()
	closeNode(t, program{newest: domain.Format8}.open(t, fs))
	n := program{newest: domain.Format9}.open(t, fs)

	upload := domain.UploadPlugin{By: rollout.System, Name: name, Module: hosttest.HoldAll}
	if _, _, err := n.rules.Upload(t.Context(), upload); err != nil {
		t.Fatal(err)
	}

	raised(t, n, domain.Format9)
	return n
}

func isBuiltinPersonalInfo(v domain.PluginVersion) bool {
	return v.Name == rules.PersonalInfo && v.Builtin
}

func TestUpgradeInstallsPersonalInfo(t *testing.T) {
	t.Parallel()
	n := upgradeWithPlugin(t, "personal-data")
	defer closeNode(t, n)

	poll.Until(t, "the rule is installed", func() bool {
		versions, _ := n.rules.Plugins(t.Context())
		return slices.ContainsFunc(versions, isBuiltinPersonalInfo)
	})
}

func TestUpgradeKeepsUploadNamedPersonalInfo(t *testing.T) {
	t.Parallel()
	n := upgradeWithPlugin(t, rules.PersonalInfo)
	defer closeNode(t, n)

	if err := n.rules.RegisterBuiltin(t.Context(), rules.Named(rules.PersonalInfo)); err != nil {
		t.Fatal(err)
	}

	versions, err := n.rules.Plugins(t.Context())
	if err != nil || slices.ContainsFunc(versions, isBuiltinPersonalInfo) {
		t.Fatalf("the uploaded plugin got a built-in version, or: %v", err)
	}

	own := domain.Rule{Name: rules.PersonalInfo, Active: domain.DigestOf(hosttest.HoldAll)}
	state := presets.State{Space: domain.RuleSet{Rules: []domain.Rule{own}}, Versions: versions, Choose: n.rules.Preset}
	for _, p := range presets.All() {
		if slices.ContainsFunc(p.Plan(&state), func(s presets.Step) bool { return s.Rule == own.Name }) {
			t.Errorf("the preset %s changes the uploaded plugin", p.Name)
		}
	}
}
