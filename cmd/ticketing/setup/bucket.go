package setup

import (
	"context"
	"errors"
	"strings"

	"ticketing/config"
	"ticketing/node/bucket"
)

// bucketAnswers are the answers about the bucket for backups. After a failed check, they are the defaults of the next
// try.
type bucketAnswers struct {
	location, endpoint, region     string
	accessKey, secretKey           string
	givenAccessKey, givenSecretKey string // from the environment
}

func (b *bucketAnswers) apply(c *config.Config) {
	c.BackupTo = b.location
	c.S3Endpoint = b.endpoint
	c.S3Region = b.region
	c.S3AccessKey = b.accessKey
	c.S3SecretKey = b.secretKey
}

// check lists the backups in the bucket, as the server will. It writes nothing.
func (b *bucketAnswers) check(ctx context.Context) error {
	var cfg config.Config
	b.apply(&cfg)
	name, prefix, _ := config.SplitBucketURL(b.location)
	client, err := bucket.New(cfg, name, prefix)
	if err != nil {
		return err
	}
	defer client.Close()

	_, err = client.List(ctx, "ticketing-")
	return err
}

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
func (s *setup) askBucket(b *bucketAnswers) error {
	questions := []question{{
		source:   "--s3.endpoint",
		given:    s.flags.S3Endpoint,
		prompt:   "S3 endpoint, such as s3.eu-central-1.amazonaws.com",
		fallback: b.endpoint,
		required: true,
		accept: func(answer string) (err error) {
			b.endpoint, err = parseS3Endpoint(answer)
			return err
		},
	}, {
		source: "--s3.region",
		given:  s.flags.S3Region,
		prompt: "Region (leave empty to detect it)",
		accept: store(&b.region),
	}, {
		source:   "TICKETING_S3_ACCESS_KEY",
		given:    b.givenAccessKey,
		prompt:   "Access key",
		fallback: b.accessKey,
		required: true,
		accept:   storeNonEmpty(&b.accessKey),
	}, {
		source:   "TICKETING_S3_SECRET_KEY",
		given:    b.givenSecretKey,
		prompt:   "Secret key",
		required: true,
		secret:   true,
		accept: func(answer string) error {
			answer = strings.TrimSpace(answer)
			if !isPlainText(answer) {
				return errors.New("the key contains a control character")
			}
			return storeNonEmpty(&b.secretKey)(answer)
		},
	}}
	for _, q := range questions {
		if err := s.dialog.ask(q); err != nil {
			return err
		}
	}
	return nil
}

func parseS3Endpoint(text string) (string, error) {
	if !strings.Contains(text, "://") {
		text = "https://" + text
	}

	c := sampleBucketSettings()
	c.S3Endpoint = strings.TrimSuffix(text, "/")
	return c.S3Endpoint, c.Validate()
}
