package main

import (
	"context"
	"errors"
	"os"
	"strings"

	"ticketing/config"
)

// sampleBucketSettings returns valid settings for backups in a bucket, in which one answer at a time can be validated.
func sampleBucketSettings() config.Config {
	c := config.Default()
	c.BackupTo = "s3://example"
	c.S3Endpoint = "https://s3.example.org"
	c.S3AccessKey = "example"
	c.S3SecretKey = "example"
	return c
}

func checkBucketURL(location string) error {
	c := sampleBucketSettings()
	c.BackupTo = location
	return c.Validate()
}

// askBucket asks how to reach the bucket for backups.
func (s *setup) askBucket(ctx context.Context, location string) error {
	var endpoint, region, accessKey, secretKey string
	questions := []question{{
		source:   "--s3.endpoint",
		given:    s.flags.s3Endpoint,
		prompt:   "S3 endpoint, such as s3.eu-central-1.amazonaws.com",
		required: true,
		accept: func(answer string) (err error) {
			endpoint, err = parseS3Endpoint(answer)
			return err
		},
	}, {
		source: "--s3.region",
		given:  s.flags.s3Region,
		prompt: "Region (leave empty to detect it)",
		accept: store(&region),
	}, {
		source:   "TICKETING_S3_ACCESS_KEY",
		given:    os.Getenv("TICKETING_S3_ACCESS_KEY"),
		prompt:   "Access key",
		required: true,
		accept:   storeNonEmpty(&accessKey),
	}, {
		source:   "TICKETING_S3_SECRET_KEY",
		given:    os.Getenv("TICKETING_S3_SECRET_KEY"),
		prompt:   "Secret key",
		required: true,
		secret:   true,
		accept: func(answer string) error {
			answer = strings.TrimSpace(answer)
			if !isPlainText(answer) {
				return errors.New("the key contains a control character")
			}
			return storeNonEmpty(&secretKey)(answer)
		},
	}}
	for _, q := range questions {
		if err := s.dialog.ask(q); err != nil {
			return err
		}
	}

	return s.change(func(c *config.Config) {
		c.BackupTo = location
		c.S3Endpoint = endpoint
		c.S3Region = region
		c.S3AccessKey = accessKey
		c.S3SecretKey = secretKey
	})
}

func parseS3Endpoint(text string) (string, error) {
	if !strings.Contains(text, "://") {
		text = "https://" + text
	}

	c := sampleBucketSettings()
	c.S3Endpoint = strings.TrimSuffix(text, "/")
	return c.S3Endpoint, c.Validate()
}
