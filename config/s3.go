package config

import (
	"net/url"
	"regexp"
	"strings"
)

var (
	bucketName   = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9._-]{1,61}[A-Za-z0-9]$`)
	bucketPrefix = regexp.MustCompile(`^[A-Za-z0-9_-][A-Za-z0-9._/-]{0,199}$`)
)

// validateS3 validates the S3 settings. It never quotes s3.endpoint, which may contain a key.
func (c Config) validateS3(fault func(format string, args ...any)) {
	_, _, forBackups := SplitBucketURL(c.BackupTo)
	if !forBackups && c.S3Endpoint+c.S3Bucket+c.S3Region+c.S3Prefix+c.S3AccessKey+c.S3SecretKey == "" {
		return
	}

	u, err := url.Parse(c.S3Endpoint)
	if err != nil || (u.Scheme != "https" && u.Scheme != "http") || u.Hostname() == "" || u.User != nil ||
		strings.Trim(u.Path, "/") != "" || u.RawQuery != "" || u.Fragment != "" {
		fault("s3.endpoint: expected a URL without a path or a bucket, such as https://s3.example.org")
	}
	onlyForBackups := forBackups && c.S3Bucket+c.S3Prefix == ""
	if !onlyForBackups && !bucketName.MatchString(c.S3Bucket) {
		fault("s3.bucket: expected the name of a bucket, with 3 to 63 letters, digits, dots and hyphens")
	}
	if c.S3Prefix != "" && !validPrefix(strings.TrimSuffix(c.S3Prefix, "/")) {
		fault("s3.prefix: %q is not a relative path such as forum/images", c.S3Prefix)
	}
	if c.S3AccessKey == "" || c.S3SecretKey == "" {
		fault("s3: set both s3.access_key and s3.secret_key")
	}
}
