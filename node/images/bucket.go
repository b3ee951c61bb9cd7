package images

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"net/url"
	"path"
	"strings"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"
	"github.com/minio/minio-go/v7/pkg/s3utils"

	"ticketing/config"
)

const (
	// bucketTimeout limits a request to the bucket with its retries. It leaves an HTTP request, which may take ten
	// seconds, enough time to report the failure. A write gets a further second for each megabyte.
	bucketTimeout = 7 * time.Second
	// bucketAttempts is how often a request is sent.
	bucketAttempts = 3
)

// A bucket is a client for the part of an S3-compatible bucket that is below the configured prefix.
type bucket struct {
	client       *minio.Client
	transport    *http.Transport
	name, prefix string
}

// newBucket makes no request. The keys come only from the settings, never from the environment's default providers.
func newBucket(cfg config.Config) (*bucket, error) {
	endpoint, err := url.Parse(cfg.S3Endpoint)
	if err != nil {
		return nil, err
	}
	secure := endpoint.Scheme == "https"
	transport, err := minio.DefaultTransport(secure)
	if err != nil {
		return nil, err
	}
	client, err := minio.New(endpoint.Host, &minio.Options{Secure: secure, Region: cfg.S3Region,
		MaxRetries: bucketAttempts, Transport: versionReader{transport},
		Creds: credentials.NewStaticV4(cfg.S3AccessKey, cfg.S3SecretKey, "")})
	if err != nil {
		return nil, err
	}
	keepHost(client, endpoint, cfg)
	return &bucket{client, transport, cfg.S3Bucket, cfg.S3Prefix}, nil
}

func (b *bucket) put(ctx context.Context, key string, data []byte) error {
	ctx, cancel := context.WithTimeout(ctx, bucketTimeout+time.Duration(len(data))*time.Microsecond)
	defer cancel()
	// Content-MD5 and a single request are what all compatible stores understand.
	_, err := b.client.PutObject(ctx, b.name, path.Join(b.prefix, key), bytes.NewReader(data), int64(len(data)),
		minio.PutObjectOptions{SendContentMd5: true, DisableMultipart: true, DisableContentSha256: true,
			ContentType: http.DetectContentType(data)})
	return err
}

// get returns [fs.ErrNotExist] for a missing object.
func (b *bucket) get(ctx context.Context, key string) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, bucketTimeout)
	defer cancel()
	body, info, _, err := minio.Core{Client: b.client}.GetObject(ctx, b.name, path.Join(b.prefix, key),
		minio.GetObjectOptions{})
	if minio.ToErrorResponse(err).Code == minio.NoSuchKey {
		return nil, fmt.Errorf("%s: %w", key, fs.ErrNotExist)
	} else if err != nil {
		return nil, err
	}
	defer body.Close()
	data := bytes.NewBuffer(make([]byte, 0, min(max(info.Size, 0), MaxFileBytes)+bytes.MinRead))
	_, err = data.ReadFrom(io.LimitReader(body, MaxFileBytes))
	return data.Bytes(), err
}

// keepHost stops the client library from replacing an AWS endpoint with one from its own table, which prefers dual-stack
// hosts and sends regions that it does not know to us-east-1.
func keepHost(client *minio.Client, endpoint *url.URL, cfg config.Config) {
	client.SetS3EnableDualstack(strings.Contains(endpoint.Host, ".dualstack."))
	region := s3utils.GetRegionFromURL(*endpoint)
	if region != "" && region == cmp.Or(cfg.S3Region, region) && strings.HasPrefix(endpoint.Host, "s3.") &&
		!strings.Contains(cfg.S3Bucket, ".") {
		client.SetS3TransferAccelerate(endpoint.Host) // this only sets the host, and refuses bucket names with dots
	}
}

// refused reports whether the bucket has responded that it will not carry out a request, so that a retry cannot help.
func refused(err error) bool {
	status := minio.ToErrorResponse(err).StatusCode
	return status == http.StatusNotImplemented ||
		(status/100 == 4 && status != http.StatusRequestTimeout && status != http.StatusTooManyRequests)
}
