package node

import (
	"bytes"
	"crypto/ed25519"
	"fmt"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/node/rollout"
	"ticketing/test/testutil/cleanup"
	"ticketing/test/testutil/hosttest"
)

// A node that is told to take only signed versions serves with none other: what judged before is in quarantine, and what is uploaded is not
// even compiled until it is signed. What came with the program goes on.
func TestNodeTakesSignedVersions(t *testing.T) {
	fs := vfs.NewMem()
	n := openShards(t, fs, 1)
	old, _, err := n.rules.Upload(t.Context(), domain.UploadPlugin{By: rollout.System, Name: "links", Module: hosttest.HoldAll})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := n.rules.SetRule(t.Context(), domain.SetRule{By: rollout.System, Name: "links", Active: old.Digest, IfMatch: domain.AnyMatch}); err != nil {
		t.Fatal(err)
	}
	closeNode(t, n)
	cfg := smallConfig(1)
	cfg.RulesSigned = true
	if n, err = Open(t.Context(), cfg, quietOptions(t, fs)); err != nil {
		t.Fatal(err)
	}
	cleanup.Add(t, func() { closeNode(t, n) })
	set, err := n.rules.RuleSet(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range set.Rules {
		if suspended := !r.SuspendedUntil.IsZero(); suspended != (r.Name == "links") {
			t.Errorf("%s is suspended: %v", r.Name, suspended)
		}
	}
	became(t, n, old.Digest, domain.VersionQuarantined)
	item := &domain.Item{Kind: domain.KindComment, Text: "x", At: n.opts.Now()}
	if _, _, err := n.rules.Try(t.Context(), domain.Rule{Name: "links", Active: old.Digest}, item); domain.KindOf(err) != domain.Conflict {
		t.Errorf("an unsigned version is tried: %v", err)
	}
	if _, err := n.backtests.OpenCandidate(t.Context(), &domain.Backtest{Rule: "links", Digest: old.Digest}); domain.KindOf(err) != domain.Conflict {
		t.Errorf("a backtest goes on with an unsigned version: %v", err)
	}

	v, _, err := n.rules.Upload(t.Context(), domain.UploadPlugin{By: rollout.System, Name: "links", Module: hosttest.RejectAll})
	if err != nil || v.State != domain.VersionAdmitted || v.Reason != rollout.AwaitsSignature {
		t.Fatalf("%+v, %v", v, err)
	}
	if err := n.rules.ResumeUploads(t.Context(), true); err != nil {
		t.Fatal(err)
	}
	if v := became(t, n, v.Digest, domain.VersionAdmitted); v.Reason != rollout.AwaitsSignature {
		t.Errorf("%+v", v)
	}
	if v = signer(0).sign(t, n, v); v.State != domain.VersionProbed || v.Reason != "" {
		t.Errorf("%+v", v)
	}
}

// signer is somebody whose key is made from a number.
type signer byte

func (s signer) private() ed25519.PrivateKey {
	return ed25519.NewKeyFromSeed(bytes.Repeat([]byte{byte(s)}, ed25519.SeedSize))
}

func (s signer) key() domain.SignerKey {
	return domain.SignerKey{Name: fmt.Sprint("signer ", s), Public: s.private().Public().(ed25519.PublicKey)}
}

// sign makes the signatures of a key count, and attaches one to a version.
func (s signer) sign(t *testing.T, n *Node, v domain.PluginVersion) domain.PluginVersion {
	t.Helper()
	if _, err := n.rules.SetSigner(t.Context(), domain.SetSigner{By: rollout.System, Key: s.key()}); err != nil {
		t.Fatal(err)
	}
	v, err := n.rules.Sign(t.Context(), domain.SignVersion{By: rollout.System, Name: v.Name, Digest: v.Digest, Signature: domain.Signature{Key: s.key().ID(),
		Sig: ed25519.Sign(s.private(), domain.SignedMessage(v.Digest, v.Name, v.Manifest.Version))}})
	if err != nil {
		t.Fatal(err)
	}
	return v
}

// leave makes the signatures of a key count no longer.
func (s signer) leave(t *testing.T, n *Node) {
	t.Helper()
	if _, err := n.rules.SetSigner(t.Context(), domain.SetSigner{By: rollout.System, Key: s.key(), Remove: true}); err != nil {
		t.Fatal(err)
	}
}

// A rule that asks for signatures gives a version up when the key is removed that it relied on: the version before judges while that one is signed, and
// then every item gets the failure policy. Operators find a ticket that tells of both. A rule that asks for none goes on.
func TestRemovedKeyWithdrawsVersions(t *testing.T) {
	n := openShards(t, vfs.NewMem(), 2)
	first, second := signer(1), signer(2)
	push := func(name string, module []byte, by signer, signed bool) domain.Digest {
		v, _, err := n.rules.Upload(t.Context(), domain.UploadPlugin{By: rollout.System, Name: name, Module: module})
		if err != nil {
			t.Fatal(err)
		}
		by.sign(t, n, v)
		if _, err := n.rules.SetRule(t.Context(), domain.SetRule{By: rollout.System, Name: name, Active: v.Digest, Signed: signed, IfMatch: domain.AnyMatch}); err != nil {
			t.Fatal(err)
		}
		return v.Digest
	}
	careless := push("careless", hosttest.ApproveAll, second, false)
	good, newest := push("strict", hosttest.ApproveAll, first, true), push("strict", hosttest.HoldAll, second, true)
	stands(t, n, "strict", good, domain.VersionStandby)

	second.leave(t, n)
	if v := became(t, n, newest, domain.VersionQuarantined); v.Reason != "it has no signature of a known key, and the rule takes only signed versions" {
		t.Errorf("%+v", v)
	}
	stands(t, n, "strict", good, domain.VersionActive)
	stands(t, n, "careless", careless, domain.VersionActive)

	first.leave(t, n)
	stands(t, n, "strict", good, domain.VersionQuarantined)
	if r := ruleNow(t, n, "strict"); r.Active != good || r.SuspendedUntil.IsZero() {
		t.Errorf("an unsigned version judges: %+v", r)
	}
	stands(t, n, "careless", careless, domain.VersionActive)
	eventually(t, "operators find a ticket that tells of both", func() bool {
		found, err := n.query.Tickets(t.Context(), domain.TicketFilter{Kind: domain.TicketRule, State: domain.TicketOpen}, domain.Page{Limit: 10})
		if err != nil {
			t.Fatal(err)
		}
		return len(found.Tickets) == 1 && found.Tickets[0].Rule == "strict" && found.Tickets[0].Notes == 1
	})
}
