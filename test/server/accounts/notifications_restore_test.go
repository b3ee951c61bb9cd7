package accounts_test

import (
	"log/slog"
	"path/filepath"
	"testing"

	"ticketing/config"
	"ticketing/node"
	"ticketing/node/backup"
	"ticketing/test/testutil/testserver"
)

// A restore with more shards keeps follows, mentions and settings. The new read model has the same notifications, and
// neither it nor the old event logs cause an email.
func TestStoryRestoreKeepsFollowsAndSendsNothingAgain(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)
	cy := s.Verify(s.Member("Cy"))
	dee := s.Verify(s.Member("Dee"))

	followTopic(s, dee, f.post)
	wantApproved(t, s.Comment(f.bob, f.post, "Before the backup, @cy."))
	f.wantEmails("ann: Bob replied to you · Bicycles", "cy: Bob mentioned you · Bicycles")

	path := filepath.Join(t.TempDir(), "backup")
	tar := must(s.Operator.Backup(s.Ctx, ""))
	defer tar.Close()
	must(backup.Receive(tar, must(backup.Create(path)), nil, nil))

	cfg := config.Default()
	cfg.Dev = true
	cfg.Data = t.TempDir()
	cfg.Cache = 4
	cfg.MemTable = 1
	must(node.Restore(s.Ctx, cfg, path, node.Restoration{Shards: 2}, node.Options{Log: slog.New(slog.DiscardHandler)}))
	s = testserver.Start(t, testserver.WithData(cfg.Data), testserver.WithShards(2), testserver.WithSMTP(s.SMTP))
	f.site = s

	wantNotifications(s, s.SignIn(credentials(cy.Email, testserver.Password)), "mention")
	wantNotifications(s, s.SignIn(credentials(dee.Email, testserver.Password)), "thread")
	bob := s.SignIn(credentials(f.bob.Email, testserver.Password))
	wantApproved(t, s.Comment(bob, f.post, "After the restore."))
	f.wantEmails("ann: Bob replied to you · Bicycles")
}
