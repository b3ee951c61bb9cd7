package images

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"path"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"ticketing/actors/moderation"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/node/bucket"
	"ticketing/node/ownership"
)

// Options are what the service needs from its node.
type Options struct {
	Config    config.Config
	Cluster   string // the cluster's ID
	Directory Directory
	Records   moderation.Images
	Ownership *ownership.Guard
	Now       func() time.Time
	Log       *slog.Logger
}

// Service implements [domain.ImageService].
type Service struct {
	moderation.Images
	opts   Options
	bucket *bucket.Bucket         // nil without s3.bucket
	owner  *ownership.Destination // nil without s3.bucket
	folder atomic.Pointer[string]
	moved  atomic.Bool  // the data directory has no file left for the bucket
	moving sync.RWMutex // keeps deletions from overtaking the move of a file

	unshared atomic.Bool // see HasUnsharedFiles

	reads, writes, deletes breaker
	diskLow                atomic.Bool // the last upload was refused for lack of disk space

	Stats Stats
}

// Stats count since the node started.
type Stats struct {
	Stored, StoredBytes, Deleted, Damaged atomic.Uint64
	DiskRefusals                          atomic.Uint64 // uploads
	Retained                              atomic.Uint64 // deleted files of which the bucket keeps a version
}

var _ domain.ImageService = (*Service)(nil)

// New returns the service. It does not contact the bucket, so a node starts while the bucket is down.
func New(o Options) (s *Service, err error) {
	s = &Service{
		Images:  o.Records,
		opts:    o,
		reads:   breaker{operation: "read", log: o.Log},
		writes:  breaker{operation: "write", log: o.Log},
		deletes: breaker{operation: "delete", log: o.Log},
	}
	if o.Config.S3Bucket != "" {
		if s.bucket, err = bucket.New(o.Config, o.Config.S3Bucket, o.Config.S3Prefix); err != nil {
			return nil, fmt.Errorf("s3.endpoint: %w", err)
		}
		s.owner = o.Ownership.Add("s3.bucket", bucketClaims{s.bucket})
		if s.bucket.IsGoogle() { // its responses do not reveal the setting
			o.Log.Warn("Google Cloud Storage keeps deleted images unless soft delete and versioning are off",
				"bucket", o.Config.S3Bucket)
		}
	}
	s.findUnsharedFiles()
	return s, nil
}

// Close closes the idle connections to the bucket.
func (s *Service) Close() {
	if s.bucket != nil {
		s.bucket.Close()
	}
}

var errNoBucket = domain.Errorf(domain.Unavailable, "A cluster stores images in an S3-compatible bucket, and this "+
	"node has none. Set s3.endpoint, s3.bucket, s3.access_key and s3.secret_key on every node.")

// CanStoreImages implements domain.ImageService.
func (s *Service) CanStoreImages() error {
	if s.bucket == nil && s.opts.Config.Clustered() {
		return errNoBucket
	}
	return nil
}

// SaveImage implements domain.ImageService.
func (s *Service) SaveImage(ctx context.Context, c domain.SaveImage) (domain.ImageUpload, error) {
	if err := s.CanStoreImages(); err != nil {
		return domain.ImageUpload{}, err
	}
	if c.Image.IsRestricted() {
		return domain.ImageUpload{}, domain.Errorf(domain.Invalid, "%s", domain.ImageRejectedReason)
	}
	var entropy [8]byte
	rand.Read(entropy[:])
	c.At = s.opts.Now().UTC().Truncate(time.Millisecond) // the write lease starts now, not with the request
	id := domain.NewID(c.Owner.Slot(), c.At, binary.BigEndian.Uint64(entropy[:]))
	c.Image.Upload = id
	full := &c.Files[domain.ImageFull]
	c.Image.CopyWidth = full.Width
	c.Image.CopyHeight = full.Height
	for i := range c.Files {
		f := &c.Files[i]
		f.Bytes, f.SHA256 = uint32(len(f.Data)), sha256.Sum256(f.Data)
	}
	size := c.Files.Bytes()
	err := s.checkDiskSpace(size)
	if err == nil {
		err = s.writes.do(ctx, id, func() error { return s.write(ctx, &c) })
	}
	if err == nil && c.Deduplicate {
		err = s.CommitOnce(ctx, id, c.Meta)
	} else if err == nil {
		err = s.Commit(ctx, id, c.At)
	}
	if err != nil {
		return domain.ImageUpload{}, domain.Wrap("images.SaveImage", err)
	}
	s.Stats.Stored.Add(1)
	s.Stats.StoredBytes.Add(uint64(size))
	return moderation.NewUpload(&c), nil
}

// write reserves an upload and writes its files.
func (s *Service) write(ctx context.Context, c *domain.SaveImage) error {
	if err := s.Reserve(ctx, *c); err != nil {
		return err
	}
	var writes errgroup.Group
	for size := range c.Files {
		writes.Go(func() error { return s.put(ctx, File{c.Image.Upload, domain.ImageSize(size)}, c.Files[size].Data) })
	}
	err := writes.Wait()
	if err != nil {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), time.Second)
		defer cancel()
		_ = s.Abort(ctx, c.Image.Upload) // otherwise the lease expires
	}
	return err
}

// ReadImage implements domain.ImageService. A file that is missing or has another digest is NotFound.
func (s *Service) ReadImage(ctx context.Context, upload *domain.ImageUpload, size domain.ImageSize) ([]byte, error) {
	if size >= domain.ImageSizes {
		return nil, errNoFile
	}
	return s.ReadFile(ctx, File{upload.Image.Upload, size}, upload.Files[size].SHA256)
}

// LocalImage returns a reader for a file in the data directory, or nil if it is not there. The reader verifies nothing.
func (s *Service) LocalImage(upload *domain.ImageUpload, size domain.ImageSize) io.ReaderAt {
	if s.moved.Load() {
		return nil
	}
	return s.opts.Directory.Reader(File{upload.Image.Upload, size})
}

var errNoFile = domain.Errorf(domain.NotFound, "Image not found.")

// ReadFile is ReadImage for a caller that has kept only the digest.
func (s *Service) ReadFile(ctx context.Context, f File, digest domain.Digest) ([]byte, error) {
	data, err := s.get(ctx, f)
	if err == nil && sha256.Sum256(data) == digest {
		return data, nil
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	if _, err := s.ImageUpload(ctx, f.Upload); err == nil { // otherwise it was deleted in the meantime
		s.Stats.Damaged.Add(1)
		s.opts.Log.Warn("image file is missing or corrupt", "file", f.String())
	}
	return nil, errNoFile
}

// Failures returns how often each operation of the file store has failed since the node started.
func (s *Service) Failures() map[string]uint64 {
	failures := map[string]uint64{}
	for _, b := range []*breaker{&s.reads, &s.writes, &s.deletes} {
		failures[b.operation] = b.failures.Load()
	}
	return failures
}

// key returns the key of a name in this cluster's folder, below the configured prefix.
func (s *Service) key(ctx context.Context, name string) (string, error) {
	if s.folder.Load() == nil {
		folder, err := s.Folder(ctx, s.opts.Cluster+"-"+strings.ToLower(rand.Text()[:8]))
		if err != nil {
			return "", err
		}
		s.folder.Store(&folder)
	}
	return *s.folder.Load() + "/" + name, nil
}

func (s *Service) put(ctx context.Context, f File, data []byte) error {
	if s.bucket == nil {
		return s.opts.Directory.Put(f, data)
	}
	key, err := s.key(ctx, f.String())
	if err != nil {
		return err
	}
	return s.bucket.Put(ctx, key, data)
}

// replace writes a file of an existing upload. A copy of the server could bring back one that the original has erased.
func (s *Service) replace(ctx context.Context, f File, data []byte) error {
	return s.writes.do(ctx, f.Upload, func() error {
		if err := s.mayChangeFiles(ctx); err != nil {
			return err
		}
		return s.put(ctx, f, data)
	})
}

// get tries the data directory first: a file that moves is written to the bucket before it is deleted there.
func (s *Service) get(ctx context.Context, f File) (data []byte, err error) {
	if !s.moved.Load() {
		data, err = s.opts.Directory.Get(f)
		switch missing := errors.Is(err, fs.ErrNotExist); {
		case err == nil:
			return data, nil
		case !missing:
			s.reads.failures.Add(1)
			return nil, storeError(err)
		case s.bucket == nil && s.opts.Config.Clustered():
			return nil, errNoBucket
		case s.bucket == nil:
			return nil, err
		}
	}
	key, err := s.key(ctx, f.String())
	if err != nil {
		return nil, err
	}
	err = s.reads.do(ctx, f.Upload, func() (err error) {
		data, err = s.bucket.Get(ctx, key, MaxFileBytes)
		return err
	})
	return data, err
}

// remove deletes a file from the bucket and from the data directory.
func (s *Service) remove(ctx context.Context, f File) error {
	if err := s.mayChangeFiles(ctx); err != nil {
		return err
	}

	if s.bucket != nil {
		key, err := s.key(ctx, f.String())
		if err != nil {
			return err
		}
		retained, err := s.bucket.Remove(ctx, key)
		if err != nil {
			return err
		}
		if retained {
			s.Stats.Retained.Add(1)
			s.opts.Log.Warn("the bucket keeps a version of a deleted image; allow s3:DeleteObjectVersion and turn off "+
				"object lock", "key", path.Join(s.opts.Config.S3Prefix, key))
		}
	}
	return s.opts.Directory.Delete(f)
}

// DeleteFiles deletes every size of an upload whose record is a tombstone.
func (s *Service) DeleteFiles(ctx context.Context, upload domain.ID) error {
	s.moving.RLock()
	defer s.moving.RUnlock()
	err := s.deletes.do(ctx, upload, func() (err error) {
		for size := domain.ImageSize(0); size < domain.ImageSizes && err == nil; size++ {
			err = s.remove(ctx, File{upload, size})
		}
		return err
	})
	if s.bucket == nil && s.unshared.Load() {
		s.findUnsharedFiles()
	}
	if err == nil {
		err = s.CanStoreImages() // in a cluster without a bucket, the files may be on another node
	}
	if err == nil {
		s.Stats.Deleted.Add(1)
	}
	return err
}
