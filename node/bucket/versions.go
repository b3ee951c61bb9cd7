package bucket

import (
	"context"
	"net/http"
	"path"
	"slices"

	"github.com/minio/minio-go/v7"
)

// maxVersions is far more than the versions that the retries of a write can leave.
const maxVersions = 100

// An objectVersion is what a response says about an object's version. It is zero in a bucket without versioning.
type objectVersion struct {
	id           string
	deleteMarker bool
}

// versionKey is the context key of the *objectVersion that a request fills in.
type versionKey struct{}

// versionReader reads the version headers of responses, which the client library does not return for a deletion.
type versionReader struct{ http.RoundTripper }

func (t versionReader) RoundTrip(req *http.Request) (*http.Response, error) {
	resp, err := t.RoundTripper.RoundTrip(req)
	if v, ok := req.Context().Value(versionKey{}).(*objectVersion); ok && err == nil {
		*v = objectVersion{resp.Header.Get("X-Amz-Version-Id"), resp.Header.Get("X-Amz-Delete-Marker") == "true"}
	}
	return resp, err
}

// Remove deletes an object with all its versions, and succeeds for a missing object. retained reports that the bucket
// has only hidden the object, because it refused to delete a version.
func (b *Bucket) Remove(ctx context.Context, key string) (retained bool, err error) {
	key = path.Join(b.prefix, key)
	deleted, gone, err := b.deleteVersions(ctx, key)
	if (err != nil && !Refused(err)) || (gone && deleted > 0) {
		return false, err
	}
	// This also runs for a missing object, because the response to HEAD does not tell that from a missing bucket.
	marker, err := b.deleteObject(ctx, key, "")
	if err != nil || marker == (objectVersion{}) {
		return false, err
	}
	if gone && marker.id != "" {
		_, _ = b.deleteObject(ctx, key, marker.id) // a delete marker that stays hides nothing
	}
	return !gone, nil
}

// deleteVersions deletes an object's newest version or delete marker until none is left, which needs no permission to
// list versions. gone is false for an object that has no version ID.
func (b *Bucket) deleteVersions(ctx context.Context, key string) (deleted int, gone bool, err error) {
	var ids []string
	for len(ids) < maxVersions {
		newest, exists, err := b.stat(ctx, key)
		if err != nil || newest.id == "" || (!exists && !newest.deleteMarker) || slices.Contains(ids, newest.id) {
			return len(ids), err == nil && !exists && !newest.deleteMarker, err
		}
		if _, err := b.deleteObject(ctx, key, newest.id); err != nil {
			return len(ids), false, err
		}
		ids = append(ids, newest.id)
	}
	return len(ids), false, nil
}

func (b *Bucket) stat(ctx context.Context, key string) (newest objectVersion, exists bool, err error) {
	ctx, cancel := context.WithTimeout(context.WithValue(ctx, versionKey{}, &newest), requestTimeout)
	defer cancel()
	_, err = b.client.StatObject(ctx, b.name, key, minio.StatObjectOptions{})
	switch response := minio.ToErrorResponse(err); {
	case response.StatusCode == http.StatusNotFound:
		return newest, false, nil
	case response.StatusCode == 0 && response.Code != "": // a success whose other headers the library cannot parse
		return newest, true, nil
	}
	return newest, err == nil, err
}

// deleteObject deletes one version or, for an empty ID, the object by its name. It returns the version in the response.
func (b *Bucket) deleteObject(ctx context.Context, key, versionID string) (v objectVersion, err error) {
	ctx, cancel := context.WithTimeout(context.WithValue(ctx, versionKey{}, &v), requestTimeout)
	defer cancel()
	err = b.client.RemoveObject(ctx, b.name, key, minio.RemoveObjectOptions{VersionID: versionID})
	if minio.ToErrorResponse(err).Code == minio.NoSuchKey { // Google Cloud Storage
		return objectVersion{}, nil
	}
	return v, err
}
