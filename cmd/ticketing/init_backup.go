package main

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"filippo.io/age"

	"ticketing/config"
)

func (s *setup) askBackups(ctx context.Context) error {
	var bucketURL string
	err := s.dialog.ask(question{
		source: "--backup.to",
		given:  s.flags.backupTo,
		intro: "Where should the daily backups go? Enter a directory, or s3://BUCKET/PATH.\n" +
			"Only a bucket or a copy on another machine survives the loss of this one.",
		prompt:   "Backups",
		fallback: s.target.backups,
		accept: func(answer string) error {
			if _, _, ok := config.SplitBucketURL(answer); !ok {
				return s.setBackupDirectory(answer)
			}
			if err := checkBucketURL(answer); err != nil {
				return err
			}
			bucketURL = answer
			return nil
		},
	})
	if err != nil {
		return err
	}

	if bucketURL != "" {
		if err := s.askBucket(ctx, bucketURL); err != nil {
			return err
		}
	} else if s.flags.s3Endpoint != "" || s.flags.s3Region != "" {
		return errors.New("--s3.endpoint and --s3.region require --backup.to s3://BUCKET/PATH")
	}

	if s.cfg.BackupTo == "" {
		return nil
	}
	return s.askEncryption()
}

func (s *setup) setBackupDirectory(answer string) error {
	if isNo(answer) {
		return nil
	}
	if strings.Contains(answer, "://") {
		return errors.New("expected a directory or s3://BUCKET/PATH")
	}

	dir, err := absolutePath(answer)
	if err != nil {
		return err
	}
	if err := s.target.checkWritable(dir); err != nil {
		return err
	}
	return s.change(func(c *config.Config) { c.BackupTo = dir })
}

// backupDirectory returns the directory for scheduled backups, or "" if they are off or go to a bucket.
func (s *setup) backupDirectory() string {
	if _, _, inBucket := config.SplitBucketURL(s.cfg.BackupTo); inBucket {
		return ""
	}
	return s.cfg.BackupTo
}

func (s *setup) askEncryption() error {
	q := question{
		source: "--backup.recipient",
		given:  s.flags.backupRecipient,
		intro: `Encrypted backups also contain the server's signing keys, so sessions and invitations survive
a restore. Enter yes to create a key, or paste your own age public key (age1...).`,
		prompt:   "Encrypt backups",
		fallback: "no",
	}
	asked := s.dialog.guided && q.given == ""
	if asked {
		q.fallback = "yes"
	}

	var create bool
	q.accept = func(answer string) error {
		create = asked && (strings.EqualFold(answer, "yes") || strings.EqualFold(answer, "y"))
		if create || isNo(answer) {
			return nil
		}
		return s.setRecipient(answer)
	}
	if err := s.dialog.ask(q); err != nil || !create {
		return err
	}
	return s.createBackupKey()
}

// setRecipient never quotes the answer, which may be a private key.
func (s *setup) setRecipient(answer string) error {
	if strings.Contains(strings.ToUpper(answer), "AGE-SECRET-KEY-") {
		return errors.New("this is a private key; keep it off the server, and enter the public key (age1...)")
	}
	if _, err := age.ParseX25519Recipient(answer); err != nil {
		return errors.New("expected a complete age public key, which starts with age1")
	}
	return s.change(func(c *config.Config) { c.BackupRecipient = answer })
}

// createBackupKey shows a new private key, and keeps only its public key.
func (s *setup) createBackupKey() error {
	identity, err := age.GenerateX25519Identity()
	if err != nil {
		return err
	}

	err = s.dialog.ask(question{
		intro: fmt.Sprintf(`This is the private key of your backups:

  %s

Save it in your password manager now, and not on this machine. It is not stored or shown again,
and nobody can restore a backup without it.`, identity),
		prompt: "Press Enter when you have saved it",
		accept: func(string) error { return nil },
	})
	if err != nil {
		return err
	}
	return s.setRecipient(identity.Recipient().String())
}
