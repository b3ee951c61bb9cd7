package node

import (
	"bytes"
	"fmt"
	"path/filepath"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/internal/auditlog"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/shortrun"
)

func appendAudit(t *testing.T, n *Node, r domain.AuditRecord) {
	t.Helper()
	if err := n.auditLog().AppendAudit(t.Context(), domain.Meta{Audit: &r}); err != nil {
		t.Fatal(err)
	}
}

// auditActions lists the log's actions and targets, oldest first.
func auditActions(t *testing.T, n *Node) (all []string) {
	t.Helper()
	r, err := n.auditLog().ReadAudit(t.Context(), 0, 100)
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range r.Entries {
		all = append(all, e.Action+":"+e.Target)
	}
	return all
}

func verifiedAudit(t *testing.T, n *Node, trust auditlog.Trust) auditlog.Report {
	t.Helper()
	var export bytes.Buffer
	err := auditlog.Export(&export, n.keys.Secret(), func(from int64) (domain.AuditRange, error) {
		return n.auditLog().ReadAudit(t.Context(), from, 100)
	})
	report, verifyErr := auditlog.Verify(&export, trust)
	if err != nil || verifyErr != nil {
		t.Fatal(err, verifyErr)
	}
	return report
}

func TestAuditDuplicatesAndLateRecords(t *testing.T) {
	t.Parallel()
	n, now, author := openShards(t, vfs.NewMem(), 1), time.Now(), domain.ID{0, 7}
	record := func(id byte, at time.Time, action, target string) {
		appendAudit(t, n, domain.AuditRecord{ID: domain.CommandID{2, id}, At: at, Action: action, Target: target,
			Person: author})
	}
	record(1, now, domain.AuditEraseAuthor, "erased")
	record(2, now.Add(-time.Second), "ticket.decide", "overtaken")
	record(3, now.Add(time.Second), "ticket.decide", "later")
	record(3, now.Add(time.Hour), "ticket.decide", "retry")
	record(3, now.Add(domain.KeyTTL+time.Hour), "ticket.decide", "expired-key")
	const want = "[author.erase: audit.erase: ticket.decide: audit.erase: " +
		"ticket.decide:later ticket.decide:expired-key]"
	if got := fmt.Sprint(auditActions(t, n)); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	verifiedAudit(t, n, auditlog.Trust{})
}

func TestRestoredAuditLogHasANewOrigin(t *testing.T) {
	t.Parallel()
	n := openShards(t, vfs.NewMem(), 2)
	appendAudit(t, n, domain.AuditRecord{At: time.Now(), Action: "backup.create"})
	before, path := verifiedAudit(t, n, auditlog.Trust{}), filepath.Join(t.TempDir(), "backup")
	newVisitor(t, n, nil).backup(path, "passphrase")
	for _, r := range []Restoration{{Passphrase: "passphrase"}, {Shards: 4}} {
		fs := vfs.NewMem()
		if _, err := Restore(t.Context(), smallConfig(0), path, r, quietOptions(t, fs)); err != nil {
			t.Fatal(err)
		}
		restored := openShards(t, fs, 0)
		after := verifiedAudit(t, restored, auditlog.Trust{Earlier: &before.Checkpoint})
		sameSecret := bytes.Equal(restored.keys.Secret(), n.keys.Secret())
		if after.Origin == before.Origin || sameSecret != (r.Passphrase != "") {
			t.Errorf("%+v: origin %s after %s; same secret: %t", r, after.Origin, before.Origin, sameSecret)
		}
	}
}

// Release c03cc67 had neither an audit log nor webhooks.
func TestAuditLogStartsWithTheUpgrade(t *testing.T) {
	shortrun.Skip(t, "opens and upgrades released data")
	t.Parallel()
	dir := unpackReleasedData(t, "c03cc67-killed")
	origins := map[string]bool{}
	for _, n := range []*Node{
		openReleasedData(t, filepath.Join(dir, "alone")),
		restoreReleasedBackup(t, dir),
		restoreReleasedBackup(t, dir),
	} {
		appendAudit(t, n, domain.AuditRecord{At: time.Now(), Action: "backup.create"})
		assert.Equal(t, "the audit log", auditActions(t, n), []string{"backup.create:"})
		origins[verifiedAudit(t, n, auditlog.Trust{}).Origin] = true
	}
	assert.Equal(t, "the number of origins", len(origins), 3)
}
