package bucket

import (
	"context"
	"io"
	"path"
	"strings"

	"github.com/minio/minio-go/v7"
)

// partSize is the size of an upload's parts, one of which is held in memory. S3 allows 10,000 parts, so an object can
// have up to 156 GiB.
const partSize = 16 << 20

// Upload stores a stream of unknown length. The object appears only if data is read to its end without an error.
//
// Upload returns as soon as ctx ends, and may then still be reading data. The client library continues for up to a
// minute to discard the parts, which would delay a shutdown while the bucket is unreachable.
func (b *Bucket) Upload(ctx context.Context, key string, data io.Reader) error {
	options := minio.PutObjectOptions{PartSize: partSize, SendContentMd5: true, DisableContentSha256: true,
		ContentType: "application/octet-stream"}
	done := make(chan error, 1)
	go func() {
		_, err := b.client.PutObject(ctx, b.name, path.Join(b.prefix, key), data, -1, options)
		done <- err
	}()

	select {
	case err := <-done:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}

// AbortUploads discards the parts of the unfinished uploads whose keys start with start and satisfy match. A bucket
// keeps such parts, and charges for them, without listing them as objects.
func (b *Bucket) AbortUploads(ctx context.Context, start string, match func(key string) bool) error {
	const limit = 1000
	core := minio.Core{Client: b.client}
	found, err := core.ListMultipartUploads(ctx, b.name, b.folder()+start, "", "", "", limit)
	if err != nil {
		return err
	}

	for _, upload := range found.Uploads {
		if !match(strings.TrimPrefix(upload.Key, b.folder())) {
			continue
		}
		if err := core.AbortMultipartUpload(ctx, b.name, upload.Key, upload.UploadID); err != nil {
			return err
		}
	}
	return nil
}
