package config

import (
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"
)

// bucketScheme starts a backup location that is in a bucket.
const bucketScheme = "s3://"

// maxBackupsKept limits BackupKeep.
const maxBackupsKept = 10_000

// remoteLocation matches a URL, and the host:path of scp and rclone. Either would otherwise name a local directory.
var remoteLocation = regexp.MustCompile(`^[^/]*:|://`)

// meansOff reports whether a value of backup.to asks for no backups, instead of naming a directory.
func meansOff(location string) bool {
	return slices.Contains([]string{"none", "off", "no", "false", "disabled"}, strings.ToLower(location))
}

// SplitBucketURL splits a location such as s3://bucket/path into the bucket's name and the path within the bucket,
// which may be empty. ok is false for any other location.
func SplitBucketURL(location string) (bucket, key string, ok bool) {
	if len(location) < len(bucketScheme) || !strings.EqualFold(location[:len(bucketScheme)], bucketScheme) {
		return "", "", false
	}

	bucket, key, _ = strings.Cut(location[len(bucketScheme):], "/")
	return bucket, strings.Trim(key, "/"), true
}

// validateBackup validates the settings of scheduled backups. It never quotes backup.recipient, where a private key may
// have been pasted by mistake.
func (c Config) validateBackup(fault func(format string, args ...any)) {
	switch {
	case strings.Contains(strings.ToUpper(c.BackupRecipient), "AGE-SECRET-KEY-"):
		fault("backup.recipient: this is a private key; keep it off the server, and set the public key (age1…) instead")
	case c.BackupRecipient != "" && !strings.HasPrefix(c.BackupRecipient, "age1"):
		fault("backup.recipient: expected an age public key, which starts with age1")
	}
	if c.BackupTo == "" {
		return
	}

	if c.BackupEvery < time.Second {
		fault("backup.every: %v is less than 1s", c.BackupEvery)
	}
	if c.BackupKeep < 1 || c.BackupKeep > maxBackupsKept {
		fault("backup.keep: %d is not between 1 and %d", c.BackupKeep, maxBackupsKept)
	}

	bucket, prefix, inBucket := SplitBucketURL(c.BackupTo)
	switch {
	case inBucket && (!bucketName.MatchString(bucket) || (prefix != "" && !validPrefix(prefix))):
		fault("backup.to: expected the name of a bucket and an optional path, such as s3://example-backups/forum; " +
			"both may contain only letters, digits, dots, hyphens and underscores")
	case inBucket:
	case remoteLocation.MatchString(c.BackupTo):
		fault("backup.to: expected a directory on this machine, or s3://BUCKET/PATH with the service's URL in " +
			"s3.endpoint; other remote locations are not supported")
	case strings.IndexAny(c.BackupTo, "\"'“”„‘’«`") == 0:
		fault("backup.to: the path starts with a quotation mark; remove the quotation marks")
	case strings.HasPrefix(c.BackupTo, "~"):
		fault("backup.to: ~ is not expanded; write the full path")
	case isWithin(c.BackupTo, c.Data):
		fault("backup.to: %s is in the data directory, and would be lost with it; choose another directory", c.BackupTo)
	}
}

func validPrefix(prefix string) bool {
	return bucketPrefix.MatchString(prefix) && path.Clean(prefix) == prefix
}

// isWithin reports whether a path names dir or something below it. It does not follow symbolic links.
func isWithin(name, dir string) bool {
	name, nameErr := filepath.Abs(name)
	dir, dirErr := filepath.Abs(dir)
	if nameErr != nil || dirErr != nil {
		return false
	}

	relative, err := filepath.Rel(dir, name)
	return err == nil && filepath.IsLocal(relative)
}
