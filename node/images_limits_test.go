package node

import (
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
)

// saveLarge stores an upload of 20 MB.
func (s *imageSite) saveLarge(user int) (domain.ImageUpload, error) {
	c := newImage(s.users[user].ID)
	c.Files[domain.ImageFull].Data = make([]byte, 20<<20)
	return s.images.SaveImage(s.t.Context(), c)
}

// postLarge attaches a large upload to a post. The post is held if the author is a newcomer.
func (s *imageSite) postLarge(user int, want domain.Status) domain.ID {
	s.t.Helper()
	upload, err := s.saveLarge(user)
	s.must(err)
	m := s.meta()
	use := domain.ImageUse{Kind: domain.KindPost, Subject: domain.NewID(7, m.At, s.random.Uint64())}
	s.must(s.attach(&upload, use))
	s.must(second(s.Services().Posts.CreatePost(s.t.Context(), domain.CreatePost{Meta: m, ID: use.Subject,
		Author: domain.Author{ID: upload.Owner, Name: "Ann"}, Title: "A photo",
		Images: domain.NewImages([]domain.Image{upload.Image})})))
	waitIdle(s.t, s.Node)
	if p, err := s.Services().Posts.Post(s.t.Context(), use.Subject); err != nil || p.Status != want {
		s.t.Fatalf("the post is %v, want %v: %v", p.Status, want, err)
	}
	return use.Subject
}

func (s *imageSite) wantLimited(user int, cause string) {
	s.t.Helper()
	if _, err := s.saveLarge(user); domain.KindOf(err) != domain.Limited || !strings.Contains(err.Error(), cause) {
		s.t.Fatalf("got %v, want a refusal with %q", err, cause)
	}
}

func TestUnpublishedImagesHaveAByteLimit(t *testing.T) {
	t.Parallel()
	s := newImageSite(t, vfs.NewMem())
	s.postLarge(0, domain.Held)
	s.must(second(s.saveLarge(0)))
	s.wantLimited(0, "50 MB")
	s.upload(s.users[0].ID, domain.ImageUse{})
	s.must(second(s.saveLarge(1)))

	s.clock.by.Add(int64(25 * time.Hour))
	eventually(t, "the unattached uploads expire", func() bool { return localImageFiles(s.Node) == domain.ImageSizes })
	held := s.postLarge(0, domain.Held)
	s.wantLimited(0, "50 MB")
	s.must(second(s.Services().Posts.DeletePost(t.Context(), domain.DeleteItem{Meta: s.meta(), ID: held,
		By: domain.Principal{ID: s.users[0].ID}, IfMatch: domain.AnyMatch})))
	waitIdle(t, s.Node)
	s.must(second(s.saveLarge(0)))
}

func TestPublishedImagesHaveADailyByteLimit(t *testing.T) {
	t.Parallel()
	s := newImageSite(t, vfs.NewMem())
	s.clock.by.Add(int64(domain.NewcomerAge + time.Hour))
	for range 4 {
		s.postLarge(0, domain.Approved)
		s.clock.by.Add(int64(time.Hour))
	}
	s.wantLimited(0, "100 MB")
	s.clock.by.Add(int64(24 * time.Hour))
	s.must(second(s.saveLarge(0)))
}

// sizedDisk reports a size and free space.
type sizedDisk struct {
	vfs.FS
	total, free atomic.Uint64
}

func (d *sizedDisk) GetDiskUsage(string) (vfs.DiskUsage, error) {
	return vfs.DiskUsage{TotalBytes: d.total.Load(), AvailBytes: d.free.Load()}, nil
}

func TestUploadsStopBeforeTheDiskIsFull(t *testing.T) {
	t.Parallel()
	disk := &sizedDisk{FS: vfs.NewMem()}
	s := newImageSite(t, disk)
	for _, tc := range []struct {
		total, free uint64 // MiB
		refused     bool
	}{{40 << 10, 900, true}, {40 << 10, 1100, false}, {256, 70, true}, {256, 198, false}} {
		disk.total.Store(tc.total << 20)
		disk.free.Store(tc.free << 20)
		for _, use := range []domain.ImageUse{{}, {Profile: true}, {Kind: domain.KindText, Subject: s.posts[0]}} {
			c := newImage(s.users[0].ID)
			c.Use = use
			_, err := s.images.SaveImage(t.Context(), c)
			if (err != nil) != tc.refused || err != nil && !strings.Contains(err.Error(), "disk space") {
				t.Errorf("%+v, %+v: %v", tc, use, err)
			}
		}
		s.post(s.random)
	}
}
