package node

import (
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/node/backup"
	"ticketing/node/images"
	"ticketing/test/testutil/storetest"
)

func (s *imageSite) delete(upload domain.ImageUpload) {
	s.t.Helper()
	s.must(s.images.DeleteImages(s.t.Context(), domain.DeleteImages{Owner: upload.Owner, Uploads: []domain.ID{upload.Image.Upload}}))
}

func restoreImages(t *testing.T, path string, shards int) *Node {
	t.Helper()
	fs := vfs.NewMem()
	if _, err := Restore(t.Context(), smallConfig(0), path, Restoration{Shards: shards}, quietOptions(t, fs)); err != nil {
		t.Fatal(err)
	}
	return openShards(t, fs, 0)
}

func TestBackupRestoresImages(t *testing.T) {
	t.Parallel()
	s := newImageSite(t, vfs.NewMem())
	uploads := []domain.ImageUpload{s.postImage(0, ""), s.postImage(1, ""), s.setPicture(2), s.postImage(3, ""),
		s.upload(s.users[4].ID, domain.ImageUse{})}
	s.delete(s.upload(s.users[0].ID, domain.ImageUse{}))
	for name, shards := range map[string]int{"directory": 0, "resharded.tar.zst": 4} {
		path := filepath.Join(t.TempDir(), name)
		s.backup(path, "")
		restored := &imageSite{backupFixture: newVisitor(t, restoreImages(t, path, shards), s.users)}
		restored.wantOnly(uploads...)
		restored.delete(uploads[0]) // the backup's pause was not restored
		restored.wantOnly(uploads[1:]...)
	}
}

func TestVerifyFindsDamagedImages(t *testing.T) {
	t.Parallel()
	s := newImageSite(t, vfs.NewMem())
	upload, dir := s.postImage(0, ""), filepath.Join(t.TempDir(), "backup")
	s.backup(dir, "")
	name := "images/" + upload.Image.Upload.String() + ".full"
	path, stray := filepath.Join(dir, name), filepath.Join(dir, "images", s.posts[0].String()+".full")
	wantError := func(want string) {
		t.Helper()
		if _, err := backup.Verify(t.Context(), dir, nil); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
	s.must(os.WriteFile(path, []byte("other pixels"), 0o600))
	wantError(name + " is corrupt")
	s.must(os.Remove(path))
	wantError(name + " is missing")
	s.must(os.WriteFile(path, pixelsOf(domain.ImageFull), 0o600))
	s.must(second(backup.Verify(t.Context(), dir, nil)))
	s.must(os.WriteFile(stray, pixelsOf(domain.ImageFull), 0o600))
	wantError("does not belong to this backup")
}

func TestCorruptImageIsNeitherServedNorBackedUp(t *testing.T) {
	t.Parallel()
	s := newImageSite(t, vfs.NewMem())
	intact, corrupt, dir := s.postImage(0, ""), s.postImage(1, ""), filepath.Join(t.TempDir(), "backup")
	s.must(s.imageDirectory().Put(images.File{Upload: corrupt.Image.Upload}, []byte("other pixels")))
	if data, err := s.images.ReadImage(t.Context(), &corrupt, domain.ImageFull); domain.KindOf(err) != domain.NotFound {
		t.Errorf("read %q, %v", data, err)
	}
	s.backup(dir, "")
	b, err := backup.Verify(t.Context(), dir, nil)
	s.must(err)
	if got := b.Manifest.Images; got.Files != 5 || got.Missing != 1 || s.images.Stats.Damaged.Load() != 2 {
		t.Errorf("%+v, and %d damaged reads", got, s.images.Stats.Damaged.Load())
	}
	wantImages(t, restoreImages(t, dir, 0), intact)
}

func TestRecoveryWritesOnlyLostFiles(t *testing.T) {
	t.Parallel()
	s := newImageSite(t, vfs.NewMem())
	upload := s.postImage(0, "")
	f := images.File{Upload: upload.Image.Upload}
	offer := func(data []byte, want bool) {
		t.Helper()
		if got, err := s.images.Recover(t.Context(), f, data); got != want || err != nil {
			t.Errorf("recovered: %v, %v", got, err)
		}
	}

	offer(pixelsOf(f.Size), false)
	s.must(s.imageDirectory().Delete(f))
	offer([]byte("other pixels"), false)
	offer(pixelsOf(f.Size), true)

	s.delete(upload)
	s.wantOnly()
	offer(pixelsOf(f.Size), false)
	s.wantOnly()
}

func TestBackupThatCrashedWithAWrongClockDoesNotStopImageDeletion(t *testing.T) {
	t.Parallel()
	s := newImageSite(t, vfs.NewMem())
	upload := s.postImage(0, "")
	s.must(s.images.PauseDeletion(t.Context(), "crashed", s.opts.Now().AddDate(1, 0, 0), time.Minute))
	s.delete(upload)
	s.wantOnly()
}

func TestImageDeletionWaitsForBackup(t *testing.T) {
	t.Parallel()
	s := newImageSite(t, vfs.NewMem())
	upload, path := s.postImage(0, ""), filepath.Join(t.TempDir(), "backup.tar")
	b, err := s.backups.BeginBackup(t.Context(), "")
	s.must(err)
	s.delete(upload)
	if _, err := s.images.ImageUpload(t.Context(), upload.Image.Upload); domain.KindOf(err) != domain.NotFound {
		t.Errorf("the deleted upload is still readable: %v", err)
	}
	if due := s.images.Due(s.opts.Now()); len(due) > 0 {
		t.Errorf("the cleanup may delete %v", due)
	}
	out, err := os.Create(path)
	s.must(err)
	s.must(b.WriteTar(out))
	s.must(out.Close())
	b.Close()
	s.wantOnly()
	wantImages(t, restoreImages(t, path, 0), upload)
}

// crashingDisk takes a crash image of the disk whenever an image file has got its name.
type crashingDisk struct {
	*storetest.Disk
	halfway atomic.Pointer[storetest.Disk]
}

func (d *crashingDisk) Rename(from, to string) error {
	err := d.Disk.Rename(from, to)
	if strings.Contains(to, "/images/") {
		d.halfway.Store(d.CrashClone(vfs.CrashCloneCfg{}))
	}
	return err
}

func TestImagesAfterPowerLoss(t *testing.T) {
	t.Parallel()
	disk := &crashingDisk{Disk: storetest.NewDisk()}
	s := newImageSite(t, disk)
	first, last := s.postImage(0, ""), s.upload(s.users[1].ID, domain.ImageUse{})
	for crashed, want := range map[*storetest.Disk][]domain.ImageUpload{
		disk.CrashClone(vfs.CrashCloneCfg{}): {first, last},
		disk.halfway.Load():                  {first},
	} {
		clock := &later{}
		clock.by.Add(int64(time.Hour))
		(&imageSite{backupFixture: newVisitor(t, open(t, crashed, clock), s.users)}).wantOnly(want...)
	}
}
