package node

import (
	"bytes"
	"slices"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/internal/rules/presets"
	"ticketing/node/rollout"
	"ticketing/plugins/rules"
	"ticketing/runtime/shard"
	"ticketing/runtime/store"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/poll"
)

// forgetBuiltin stops a standalone node, and removes the version of a built-in rule that this release has installed.
func forgetBuiltin(t *testing.T, n *Node, b rules.Rule) {
	t.Helper()
	const tableVersion, tableDigest, tableMark = 'p', 'd', 'f'
	rewriteRows(t, n, control.Name, store.KindState, func(key shard.Key, value []byte) []byte {
		var installed bool
		switch key.Table() {
		case tableVersion:
			installed = decodeRow[domain.PluginVersion](t, value).Digest == b.Digest
		case tableDigest:
			installed = bytes.HasSuffix(key, b.Digest[:])
		case tableMark:
			installed = bytes.HasSuffix(key, []byte(b.Digest.String()))
		}
		if installed {
			return nil
		}
		return value
	})
}

// upgradeWithPlugin returns a node whose operator uploaded a plugin before the rule for personal information existed.
func upgradeWithPlugin(t *testing.T, name string) *Node {
	fs := vfs.NewMem()
	n := openShards(t, fs, 2)

	upload := domain.UploadPlugin{By: rollout.System, Name: name, Module: hosttest.HoldAll}
	if _, _, err := n.rules.Upload(t.Context(), upload); err != nil {
		t.Fatal(err)
	}

	forgetBuiltin(t, n, rules.Named(rules.PersonalInfo))
	return openShards(t, fs, 2)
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
