package config

import (
	"strings"
	"testing"
	"time"
)

func TestBackupSettings(t *testing.T) {
	const bucket = " S3_ENDPOINT=https://s3.example.org S3_ACCESS_KEY=id S3_SECRET_KEY=hunter2"
	for settings, want := range map[string]string{
		"BACKUP_TO=/var/backups/ticketing":                 "",
		"BACKUP_TO=/var/lib/ticketing-backups":             "",
		"BACKUP_TO=/b BACKUP_EVERY=1s BACKUP_KEEP=1":       "",
		"BACKUP_TO=s3://backups" + bucket:                  "",
		"BACKUP_TO=S3://backups/forum/" + bucket:           "",
		"BACKUP_TO=/var/lib/ticketing":                     "in the data directory",
		"BACKUP_TO=/var/lib/other/../ticketing/backups":    "in the data directory",
		"BACKUP_TO=user@host:/backups":                     "on this machine",
		"BACKUP_TO=s3:backups/forum":                       "on this machine",
		"BACKUP_TO=“/backups”":                             "quotation mark",
		"BACKUP_TO=/backups/12:00":                         "",
		"BACKUP_TO=~/backups":                              "full path",
		"BACKUP_TO=https://id:hunter2@s3.example.org/b":    "s3.endpoint",
		"BACKUP_TO=s3://backups":                           "s3.access_key",
		"BACKUP_TO=s3://id:hunter2@backups" + bucket:       "name of a bucket",
		"BACKUP_TO=s3://backups/a/../b" + bucket:           "name of a bucket",
		"BACKUP_TO=s3://backups S3_PREFIX=a" + bucket:      "s3.bucket",
		"BACKUP_TO=/b BACKUP_EVERY=0s":                     "backup.every",
		"BACKUP_TO=/b BACKUP_EVERY=1d":                     "a day is 24h",
		"BACKUP_TO=/b BACKUP_KEEP=0":                       "backup.keep",
		"BACKUP_RECIPIENT=AGE-SECRET-KEY-1hunter2":         "private key",
		"BACKUP_TO=/b BACKUP_RECIPIENT=ssh-ed25519hunter2": "starts with age1",
	} {
		environ := []string{"TICKETING_DEV=true", "TICKETING_DATA=/var/lib/ticketing"}
		for setting := range strings.FieldsSeq(settings) {
			environ = append(environ, "TICKETING_"+setting)
		}

		_, err := Load("", environ, nil)
		switch {
		case (err == nil) != (want == ""), err != nil && !strings.Contains(err.Error(), want):
			t.Errorf("%s: got %v, want %q", settings, err, want)
		case err != nil && strings.Contains(err.Error(), "hunter2"):
			t.Errorf("%s: the error quotes a secret: %v", settings, err)
		}
	}
}

func TestBackupsAreOffByDefault(t *testing.T) {
	c := Default()
	if c.BackupTo != "" || c.BackupEvery != 24*time.Hour || c.BackupKeep != 7 {
		t.Fatalf("to %q, every %v, keep %d", c.BackupTo, c.BackupEvery, c.BackupKeep)
	}
}

func TestBackupsCanBeTurnedOffByAWord(t *testing.T) {
	for _, word := range []string{"none", "Off", "false", "disabled"} {
		if c, err := Load("", []string{"TICKETING_BACKUP_TO=" + word}, nil); err != nil || c.BackupTo != "" {
			t.Errorf("%s: backups go to %q: %v", word, c.BackupTo, err)
		}
	}
}
