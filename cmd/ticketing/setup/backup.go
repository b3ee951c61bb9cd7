package setup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"strings"

	"filippo.io/age"

	"ticketing/config"
)

func (s *setup) askBackups(ctx context.Context) error {
	if err := s.askDestination(ctx); err != nil || s.cfg.BackupTo == "" {
		return err
	}
	return s.askEncryption()
}

func (s *setup) askDestination(ctx context.Context) error {
	var b bucketAnswers
	b.givenAccessKey = os.Getenv("TICKETING_S3_ACCESS_KEY")
	b.givenSecretKey = os.Getenv("TICKETING_S3_SECRET_KEY")
	for {
		if err := s.askLocation(&b.location); err != nil {
			return err
		}
		if b.location == "" && (s.flags.S3Endpoint != "" || s.flags.S3Region != "") {
			return errors.New("--s3.endpoint and --s3.region require --backup.to s3://BUCKET/PATH")
		}
		if b.location == "" {
			return nil
		}
		if err := s.askBucket(&b); err != nil {
			return err
		}

		next, err := s.checkConnection(ctx, "the bucket at "+b.endpoint, "Use a directory instead", b.check)
		if err != nil {
			return err
		}
		if next == keepAnswers {
			return s.change(b.apply)
		}

		if next == dropAnswers {
			b.location = ""
		}
		s.flags.BackupTo = ""
		s.flags.S3Endpoint = ""
		s.flags.S3Region = ""
		b.givenAccessKey = ""
		b.givenSecretKey = ""
	}
}

// askLocation applies a directory at once. It stores a bucket in bucketURL, which is otherwise empty afterward.
func (s *setup) askLocation(bucketURL *string) error {
	return s.dialog.ask(question{
		source: "--backup.to",
		given:  s.flags.BackupTo,
		intro: "Where should the daily backups go? Enter a directory, or s3://BUCKET/PATH.\n" +
			"Only a bucket or a copy on another machine survives the loss of this one.",
		prompt:   "Backups",
		fallback: cmp.Or(*bucketURL, s.target.Backups),
		accept: func(answer string) error {
			if _, _, inBucket := config.SplitBucketURL(answer); inBucket {
				*bucketURL = answer
				return checkBucketURL(answer)
			}
			*bucketURL = ""
			return s.setBackupDirectory(answer)
		},
	})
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
		given:  s.flags.BackupRecipient,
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
	//lint:ignore SA1019 Owners have X25519 keys, which every release of age can read.
	if _, err := age.ParseX25519Recipient(answer); err != nil {
		return errors.New("expected a complete age public key, which starts with age1")
	}
	return s.change(func(c *config.Config) { c.BackupRecipient = answer })
}

// createBackupKey shows a new private key, and keeps only its public key.
func (s *setup) createBackupKey() error {
	//lint:ignore SA1019 Owners have X25519 keys, which every release of age can read.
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
