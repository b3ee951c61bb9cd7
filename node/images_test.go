package node

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/node/images"
)

// imageSite is a node with users, and helpers that store images as the gateway does.
type imageSite struct {
	*backupFixture
	random *rand.Rand
	clock  *later
}

func newImageSite(t *testing.T, fs vfs.FS) *imageSite {
	clock := &later{}
	return &imageSite{newBackupFixture(t, open(t, fs, clock)), rand.New(rand.NewPCG(5, 9)), clock}
}

func (s *imageSite) must(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

func (s *imageSite) meta() domain.Meta {
	at := s.opts.Now().UTC().Truncate(time.Millisecond)
	return domain.Meta{ID: domain.NewCommandID(at, s.random.Uint64()), At: at, Fresh: true}
}

func pixelsOf(size domain.ImageSize) []byte { return fmt.Appendf(nil, "the pixels of size %d", size) }

// newImage returns the same image for everybody.
func newImage(owner domain.ID) domain.SaveImage {
	c := domain.SaveImage{Owner: owner, Image: domain.Image{SHA256: domain.Digest{1}, Width: 8, Height: 6}}
	for size := range c.Files {
		c.Files[size] = domain.ImageFile{MediaType: "image/png", Data: pixelsOf(domain.ImageSize(size))}
	}
	return c
}

func (s *imageSite) upload(owner domain.ID, use domain.ImageUse) domain.ImageUpload {
	s.t.Helper()
	c := newImage(owner)
	c.Use = use
	upload, err := s.images.SaveImage(s.t.Context(), c)
	s.must(err)
	return upload
}

func (s *imageSite) attach(upload *domain.ImageUpload, use domain.ImageUse) error {
	return second(s.images.AttachImages(s.t.Context(), domain.AttachImages{Meta: s.meta(), Owner: upload.Owner, Use: use,
		Uploads: []domain.ID{upload.Image.Upload}}))
}

// postImage writes a post with a new upload.
func (s *imageSite) postImage(user int, space string) domain.ImageUpload {
	s.t.Helper()
	u, m := s.users[user], s.meta()
	use := domain.ImageUse{Kind: domain.KindPost, Subject: domain.NewID(7, m.At, s.random.Uint64())}
	upload := s.upload(u.ID, domain.ImageUse{})
	s.must(s.attach(&upload, use))
	s.must(second(s.Services().Posts.CreatePost(s.t.Context(), domain.CreatePost{Meta: m, ID: use.Subject, Space: space,
		Author: domain.Author{ID: u.ID, Name: u.Name}, Title: "A photo", Images: domain.NewImages([]domain.Image{upload.Image})})))
	upload.Use = use
	return upload
}

// wantImages checks that a node has the records of uploads, and all their files.
func wantImages(t *testing.T, n *Node, uploads ...domain.ImageUpload) {
	t.Helper()
	for i := range uploads {
		upload, err := n.images.ImageUpload(t.Context(), uploads[i].Image.Upload)
		if err != nil {
			t.Fatalf("upload %d on %s: %v", i, n.name, err)
		}
		for size := range domain.ImageSize(domain.ImageSizes) {
			if data, err := n.images.ReadImage(t.Context(), &upload, size); err != nil || !bytes.Equal(data, pixelsOf(size)) {
				t.Fatalf("upload %d on %s, size %d: %q, %v", i, n.name, size, data, err)
			}
		}
	}
}

func localImageFiles(n *Node) (files int) {
	if n.imageDirectory().Walk(func(images.File) error { files++; return nil }) != nil {
		return -1
	}
	return files
}

// wantOnly waits until the cleanup is idle and the data directory has the files of exactly these uploads.
func (s *imageSite) wantOnly(uploads ...domain.ImageUpload) {
	s.t.Helper()
	waitIdle(s.t, s.Node)
	eventually(s.t, "the cleanup is idle", func() bool { return len(s.images.Due(s.opts.Now())) == 0 })
	if got, want := localImageFiles(s.Node), len(uploads)*domain.ImageSizes; got != want {
		s.t.Fatalf("%d files are left, want %d", got, want)
	}
	wantImages(s.t, s.Node, uploads...)
}

func TestImageAttachmentIsExclusive(t *testing.T) {
	t.Parallel()
	s := newImageSite(t, vfs.NewMem())
	posted := s.postImage(0, "")
	s.must(s.attach(&posted, posted.Use))
	stolen := s.upload(s.users[0].ID, domain.ImageUse{})
	stolen.Owner = s.users[1].ID
	for name, err := range map[string]error{
		"another item":  s.attach(&posted, domain.ImageUse{Kind: domain.KindPost, Subject: s.posts[0]}),
		"the profile":   s.attach(&posted, domain.ImageUse{Profile: true}),
		"another owner": s.attach(&stolen, domain.ImageUse{Profile: true}),
	} {
		if domain.KindOf(err) != domain.Invalid {
			t.Errorf("%s: %v", name, err)
		}
	}
	s.must(s.images.DeleteImages(t.Context(), domain.DeleteImages{Owner: stolen.Owner, Uploads: []domain.ID{stolen.Image.Upload}}))
	s.wantOnly(posted, stolen)
}

func TestImageCleanupKeepsOnlyWhatIsInUse(t *testing.T) {
	t.Parallel()
	s := newImageSite(t, vfs.NewMem())
	u := s.users[0]
	posted, unattached, attachedLate := s.postImage(0, ""), s.upload(u.ID, domain.ImageUse{}), s.upload(u.ID, domain.ImageUse{})
	neverPosted := s.upload(u.ID, domain.ImageUse{Kind: domain.KindComment, Subject: domain.NewID(1, time.Now(), 1)})
	failedEdit := s.upload(u.ID, posted.Use)
	picture := s.setPicture(0)
	s.wantOnly(posted, unattached, attachedLate, neverPosted, failedEdit, picture)

	s.clock.by.Add(int64(23 * time.Hour))
	s.must(s.attach(&attachedLate, domain.ImageUse{Profile: true}))
	s.clock.by.Add(int64(2 * time.Hour))
	s.wantOnly(posted, picture, attachedLate)
	if err := s.attach(&unattached, posted.Use); domain.KindOf(err) != domain.Invalid {
		t.Errorf("attaching an expired upload: %v", err)
	}
	s.clock.by.Add(int64(24 * time.Hour))
	s.wantOnly(posted, s.setPicture(0))
}

// setPicture does not delete the picture that it replaces, like a request that fails halfway.
func (s *imageSite) setPicture(user int) domain.ImageUpload {
	s.t.Helper()
	u := s.users[user]
	upload := s.upload(u.ID, domain.ImageUse{Profile: true})
	_, _, err := s.Services().ProfileEdits.ChangePicture(s.t.Context(), domain.ChangePicture{Meta: s.meta(),
		By: domain.Principal{ID: u.ID}, User: u.ID, Action: domain.PictureSet, Upload: upload.Image.Upload})
	s.must(err)
	return upload
}

func TestImagesAreDeletedWithTheirPostOrProfile(t *testing.T) {
	t.Parallel()
	s := newImageSite(t, vfs.NewMem())
	deleted, kept, others, othersPicture := s.postImage(0, ""), s.postImage(0, ""), s.postImage(1, ""), s.setPicture(1)
	s.must(second(s.Services().Posts.DeletePost(t.Context(), domain.DeleteItem{Meta: s.meta(), ID: deleted.Use.Subject,
		By: domain.Principal{ID: deleted.Owner}, IfMatch: domain.AnyMatch})))
	s.wantOnly(kept, others, othersPicture)

	s.setPicture(0)
	s.upload(kept.Owner, domain.ImageUse{})
	s.must(second(s.Node.users.RemoveUser(t.Context(), domain.RemoveUser{Meta: s.meta(), User: kept.Owner, PasswordHash: townHash()})))
	s.wantOnly(kept, others, othersPicture)
	s.upload(kept.Owner, domain.ImageUse{}) // a request that was under way
	s.wantOnly(kept, others, othersPicture)
}

func TestDailyImageQuota(t *testing.T) {
	t.Parallel()
	s := newImageSite(t, vfs.NewMem())
	for range domain.DailyImageUploads {
		s.upload(s.users[0].ID, domain.ImageUse{})
	}
	c := newImage(s.users[0].ID)
	if _, err := s.images.SaveImage(t.Context(), c); domain.KindOf(err) != domain.Limited {
		t.Fatalf("past the quota: %v", err)
	}
	c.Import = true
	s.must(second(s.images.SaveImage(t.Context(), c)))
	s.upload(s.users[1].ID, domain.ImageUse{})
	s.clock.by.Add(int64(25 * time.Hour))
	s.wantOnly(s.upload(s.users[0].ID, domain.ImageUse{}))
}
