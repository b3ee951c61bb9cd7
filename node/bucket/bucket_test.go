package bucket

import (
	"context"
	"errors"
	"net"
	"testing"
	"time"

	"ticketing/config"
)

// Presigning computes a request's URL without sending anything.
func TestBucketKeepsTheConfiguredHost(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct{ endpoint, region, bucket, want string }{
		{"s3.eu-central-1.amazonaws.com", "eu-central-1", "b1b", "b1b.s3.eu-central-1.amazonaws.com"},
		{"s3.eu-central-1.amazonaws.com", "", "b.b", "s3.eu-central-1.amazonaws.com"},
		{"s3.dualstack.eu-west-1.amazonaws.com", "", "b.b", "s3.dualstack.eu-west-1.amazonaws.com"},
		{"s3.eu-future-9.amazonaws.com", "eu-future-9", "b1b", "b1b.s3.eu-future-9.amazonaws.com"},
		{"s3.amazonaws.com", "eu-west-1", "b1b", "b1b.s3.eu-west-1.amazonaws.com"},
		{"s3.example.org", "test", "b1b", "s3.example.org"},
	} {
		b, err := New(config.Config{S3Endpoint: "https://" + tc.endpoint, S3Region: tc.region,
			S3AccessKey: "access", S3SecretKey: "secret"}, tc.bucket, "")
		if err != nil {
			t.Fatal(err)
		}
		b.transport.DialContext = func(context.Context, string, string) (net.Conn, error) {
			return nil, errors.New("the test makes no connection")
		}
		u, err := b.client.PresignedGetObject(t.Context(), b.name, "key", time.Minute, nil)
		if err != nil || u.Host != tc.want {
			t.Errorf("%+v: %v, %v", tc, u, err)
		}
	}
}
