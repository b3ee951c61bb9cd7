package bucket

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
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

func TestCanceledUploadDoesNotWaitForABucketThatHangs(t *testing.T) {
	t.Parallel()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	release := make(chan struct{})
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Query().Has("uploads") {
			fmt.Fprint(w, "<InitiateMultipartUploadResult><UploadId>1</UploadId></InitiateMultipartUploadResult>")
			return
		}
		cancel()
		<-release
	}))
	defer server.Close()
	defer close(release)

	b, err := New(config.Config{S3Endpoint: server.URL, S3Region: "test", S3AccessKey: "a", S3SecretKey: "s"}, "b1b", "")
	if err != nil {
		t.Fatal(err)
	}
	done := make(chan error, 1)
	go func() { done <- b.Upload(ctx, "key", strings.NewReader("data")) }()
	select {
	case err := <-done:
		if !errors.Is(err, context.Canceled) {
			t.Error(err)
		}
	case <-time.After(30 * time.Second):
		t.Error("the upload is still waiting")
	}
}
