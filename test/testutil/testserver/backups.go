package testserver

import (
	"bytes"
	"io"
	"log/slog"
	"path/filepath"

	"ticketing/config"
	"ticketing/node"
	"ticketing/node/backup"
	"ticketing/test/testutil/assert"
)

// Backup returns a new backup as an uncompressed tar. It has the state, the event logs and the deduplication records.
func (s *Site) Backup() []byte {
	archive := Must(s.Operator.Backup(s.Ctx, ""))
	defer archive.Close()
	return Must(io.ReadAll(archive))
}

// WantInBackup checks that a new backup contains all of the texts.
func (s *Site) WantInBackup(texts ...string) {
	s.T.Helper()
	data := s.Backup()
	for _, text := range texts {
		if !bytes.Contains(data, []byte(text)) {
			s.T.Errorf("the backup lacks %q", text)
		}
	}
}

// WantNotInBackup checks that a new backup contains none of the texts.
func (s *Site) WantNotInBackup(texts ...string) {
	s.T.Helper()
	assert.Lacks(s.T, "the backup", string(s.Backup()), texts...)
}

// Restore backs the site up, and starts another server from that backup. A passphrase includes the keys.
func (s *Site) Restore(passphrase string, options ...Option) *Site {
	s.T.Helper()
	var courier *backup.Courier
	recipient := ""
	if passphrase != "" {
		courier = Must(backup.NewCourier(passphrase))
		courier.Work = 4
		recipient = courier.Recipient()
	}

	path := filepath.Join(s.T.TempDir(), "backup")
	archive := Must(s.Operator.Backup(s.Ctx, recipient))
	defer archive.Close()
	Must(backup.Receive(archive, Must(backup.Create(path)), courier, nil))

	cfg := config.Default()
	cfg.Dev = true
	cfg.Data = dataDir(s.T)
	quiet := node.Options{Log: slog.New(slog.DiscardHandler)}
	Must(node.Restore(s.Ctx, cfg, path, node.Restoration{Passphrase: passphrase}, quiet))
	return Start(s.T, append(options, WithData(cfg.Data))...)
}
