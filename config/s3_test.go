package config

import (
	"strings"
	"testing"
)

func TestS3Settings(t *testing.T) {
	valid := []string{"TICKETING_DEV=true", "TICKETING_S3_ENDPOINT=https://s3.example.org/", "TICKETING_S3_BUCKET=images",
		"TICKETING_S3_ACCESS_KEY=id", "TICKETING_S3_SECRET_KEY=hunter2"}
	for setting, want := range map[string]string{
		"PREFIX=forum/images/":                       "",
		"PREFIX=forum/../other":                      "s3.prefix",
		"ENDPOINT=s3.example.org":                    "s3.endpoint",
		"ENDPOINT=https://s3.example.org/images":     "s3.endpoint",
		"ENDPOINT=https://id:hunter2@s3.example.org": "s3.endpoint",
		"BUCKET=":     "s3.bucket",
		"SECRET_KEY=": "s3.secret_key",
	} {
		c, err := Load("", append(valid, "TICKETING_S3_"+setting), nil)
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", setting, err, want)
		}
		if err != nil && strings.Contains(err.Error(), "hunter2") || c.Redacted().S3SecretKey == "hunter2" {
			t.Errorf("%s: the secret is shown: %v", setting, err)
		}
	}
}
