package integrations_test

import (
	"net/http"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func callSite(t *testing.T, s *testserver.Site) {
	reasons := []string{"Too fast."}
	version := must(s.Operator.Site(s.Ctx)).Version
	announcement := &client.Announcement{Text: "Closed."}
	change := client.SiteChange{Name: new("Elbe"), Reasons: &reasons, Announcement: announcement}
	changed := must(s.Operator.ChangeSite(s.Ctx, version, change))
	assert.Equal(t, "the name", changed.Name, "Elbe")
	assert.Equal(t, "the reasons", changed.Reasons, reasons)
	assert.Equal(t, "the announcement", changed.Announcement.Text, "Closed.")

	status := testserver.StatusOf(s.Operator.ChangeSite(s.Ctx, version, change))
	assert.Equal(t, "changing an older version", status, http.StatusPreconditionFailed)
	must(s.Operator.ChangeSite(s.Ctx, client.AnyVersion, client.SiteChange{Reasons: &[]string{}}))

	statistics := must(s.Operator.Statistics(s.Ctx, "week"))
	assert.Equal(t, "the period", statistics.By, "week")
	assert.Equal(t, "periods", len(statistics.Periods), 53)
}

func callBranding(t *testing.T, s *testserver.Site) {
	must(s.Operator.SetAccent(s.Ctx, "#0F766E"))
	must(s.Operator.SetLogo(s.Ctx, smallPNG()))
	branding := must(s.Operator.Branding(s.Ctx))
	assert.Equal(t, "the accent", branding.Accent, "#0f766e")
	assert.Equal(t, "the logo's width", branding.Logo.Width, 40)
	must(0, s.Operator.DeleteLogo(s.Ctx))

	links := []client.FooterLink{{Label: "Home", URL: "https://example.org/"}}
	changed := must(s.Operator.ChangeBranding(s.Ctx, client.BrandingChange{Links: &links}))
	assert.Equal(t, "the links", *changed.Links, links)
	assert.Equal(t, "the icon's width", must(s.Operator.SetLogoOfKind(s.Ctx, client.TabIcon, smallPNG())).Icon.Width, 40)
	must(0, s.Operator.DeleteLogoOfKind(s.Ctx, client.TabIcon))
}

func callInvitations(t *testing.T, s *testserver.Site) {
	invitation := must(s.Operator.CreateInvitation(s.Ctx, client.NewInvitation{Label: "Club"}))
	assert.Equal(t, "the listed link", onlyItem(t, must(s.Operator.Invitations(s.Ctx))).URL, invitation.URL)
	must(0, s.Operator.RevokeInvitation(s.Ctx, invitation.ID))
}

func callAudit(t *testing.T, s *testserver.Site) {
	must(s.Operator.Retire(s.Ctx, "blocklist", "*", ""))
	found := must(s.Operator.AuditLog(s.Ctx, client.AuditFilter{Action: "rule"}, client.Page{}))
	assert.Equal(t, "entries about rules", len(found.Items), 1)

	key := must(s.Operator.AuditCheckpoint(s.Ctx)).Key
	assert.Equal(t, "the checkpoint has a key", key != "", true)
	assert.Contains(t, "the export", readDownload(s.Operator.ExportAudit(s.Ctx)), key)
}

func callOperations(t *testing.T, s *testserver.Site) {
	assert.Equal(t, "ready", s.Operator.Ready(s.Ctx), true)
	assert.Equal(t, "healthy", s.Operator.Healthy(s.Ctx), true)
	assert.Equal(t, "has a quorum", s.Operator.HasQuorum(s.Ctx), true)
	assert.Equal(t, "the status has checks", len(must(s.Operator.Status(s.Ctx)).Checks) > 0, true)

	must(s.Operator.SendTestEmail(s.Ctx))
	must(s.Operator.RotateKeys(s.Ctx))
	must(s.Operator.Keys(s.Ctx))
	must(s.Operator.Description(s.Ctx))
	readDownload(s.Operator.Backup(s.Ctx, ""))
}

func callCluster(t *testing.T, s *testserver.Site) {
	assert.Equal(t, "nodes", len(must(s.Operator.Cluster(s.Ctx)).Nodes), 1)
	assert.Equal(t, "dead letters", len(must(s.Operator.DeadLetters(s.Ctx, 5))), 0)
	assert.Equal(t, "the format", must(s.Operator.RaiseFormat(s.Ctx)), s.Node.Format())
	assert.Equal(t, "raising the replication factor", s.Operator.RaiseReplication(s.Ctx, 5), nil)
	assert.Equal(t, "the replication factor", must(s.Operator.Cluster(s.Ctx)).Replication, 5)
	assert.Equal(t, "lowering it", testserver.StatusOf(nil, s.Operator.RaiseReplication(s.Ctx, 3)), http.StatusConflict)

	verification := must(s.Operator.VerifyShard(s.Ctx, domain.VerifyShard{Service: "comments"}))
	assert.Equal(t, "the comparison of one replica", verification.State, domain.VerificationSkipped)

	letter := domain.LetterID{Service: "comments", Shard: 3, Producer: "moderation", Seq: 512}
	results := map[string]error{
		"drainNode":   s.Operator.Drain(s.Ctx, "n2"),
		"undrainNode": s.Operator.Undrain(s.Ctx, "n2"),
		"removeNode":  s.Operator.RemoveNode(s.Ctx, "n2"),
		"redeliver":   s.Operator.Redeliver(s.Ctx, letter),
		"retryJob":    s.Operator.RetryJob(s.Ctx, "space-blog"),
	}
	for operation, want := range standaloneRefusals {
		err := results[operation]
		if assert.Equal(t, operation, testserver.StatusOf(nil, err), want.status) {
			assert.Contains(t, operation, err.Error(), want.detail)
		}
	}
}
