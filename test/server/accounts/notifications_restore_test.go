package accounts_test

import (
	"log/slog"
	"path/filepath"
	"testing"

	"ticketing/config"
	"ticketing/node"
	"ticketing/node/backup"
)

// A restore with more shards keeps follows, mentions and settings. The new read model has the same notifications, and
// neither it nor the old event logs cause an email.
func TestStoryRestoreKeepsFollowsAndSendsNothingAgain(t *testing.T) {
	t.Parallel()
	f := newForum(t)
	cy, dee := f.member("Cy"), f.member("Dee")
	f.follow(dee, f.post)
	f.comment(f.bob, f.post, top, "Before the backup, @cy.")
	f.expect("ann: Bob replied to you · Bicycles", "cy: Bob mentioned you · Bicycles")

	path, cfg := filepath.Join(t.TempDir(), "backup"), config.Default()
	tar, out := must(f.Operator.Backup(f.ctx, "")), must(backup.Create(path))
	defer tar.Close()
	must(backup.Receive(tar, out, nil, nil))
	cfg.Dev, cfg.Data, cfg.Cache, cfg.MemTable = true, t.TempDir(), 4, 1
	must(node.Restore(f.ctx, cfg, path, node.Restoration{Shards: 2}, node.Options{Log: slog.New(slog.DiscardHandler)}))
	f.start(func(c *config.Config) { c.Data, c.Shards = cfg.Data, 2 })

	f.notices(f.in("", cy), "mention")
	f.notices(f.in("", dee), "thread")
	f.comment(f.in("", f.bob), f.post, top, "After the restore.")
	f.expect("ann: Bob replied to you · Bicycles")
}
