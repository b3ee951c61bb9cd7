package images

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"net/url"
	"path"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"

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
	client, err := minio.New(endpoint.Host, &minio.Options{Secure: secure, Region: cfg.S3Region, Transport: transport,
		Creds: credentials.NewStaticV4(cfg.S3AccessKey, cfg.S3SecretKey, ""), MaxRetries: bucketAttempts})
	return &bucket{client, transport, cfg.S3Bucket, cfg.S3Prefix}, err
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

// remove succeeds for a missing object.
func (b *bucket) remove(ctx context.Context, key string) error {
	ctx, cancel := context.WithTimeout(ctx, bucketTimeout)
	defer cancel()
	err := b.client.RemoveObject(ctx, b.name, path.Join(b.prefix, key), minio.RemoveObjectOptions{})
	if minio.ToErrorResponse(err).Code == minio.NoSuchKey { // Google Cloud Storage
		return nil
	}
	return err
}
