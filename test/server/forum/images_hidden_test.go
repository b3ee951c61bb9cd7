package forum_test

import (
	"crypto/sha256"
	"fmt"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testimage"
	"ticketing/test/testutil/testserver"
)

// wantSigned checks what a visitor gets from URLs that the author and the operator have just signed.
func (f *imageFixture) wantSigned(when string, id domain.ID, status int) {
	s := f.site
	s.T.Helper()
	for _, c := range []*client.Client{f.ann.Client, s.Operator} {
		signed := must(c.SignImage(s.Ctx, id))
		assert.Equal(s.T, when, s.Get("", signed.URL).Status, status)
		assert.Equal(s.T, when+", conditionally", s.Get("", signed.ThumbnailURL, "If-None-Match", `"1"`).Status,
			map[int]int{200: 304, 404: 404}[status])
	}
}

func TestVisitorsGetNoBlockedImage(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	f := newImageFixture(s)
	uploaded := must(f.ann.UploadImage(s.Ctx, photo(1)))
	draft := must(f.ann.UploadImage(s.Ctx, photo(1)))

	approveComment(s, f.attach(f.ann.Client, client.AttachmentRef{ID: uploaded.ID}))
	mirrored := must(f.ann.UploadImage(s.Ctx, mirroredPhoto(1))).ID
	near := f.attach(f.ann.Client, client.AttachmentRef{ID: mirrored})
	blockImage(s, client.ImageToBlock{Hashes: &client.ImageHashes{SHA256: fmt.Sprintf("%x", sha256.Sum256(photo(1)))}})
	assert.Equal(t, "the URL of the upload", s.Get("", uploaded.URL).Status, 404)
	assert.Equal(t, "an unattached copy", s.Get("", draft.URL).Status, 404)
	f.wantSigned("blocked", uploaded.ID, 404)
	f.wantViewers("blocked", uploaded.ID, "ann", "operator")

	blockImage(s, client.ImageToBlock{ID: uploaded.ID})
	f.wantSigned("a held near match", mirrored, 200)
	must(s.Operator.RemoveComment(s.Ctx, f.post, near.ID, "*", "The same image."))
	f.wantSigned("a rejected near match", mirrored, 404)

	published := uploadPhoto(s, f.ann.Client, 2)
	approveComment(s, f.attach(f.ann.Client, published))
	listFile(s, "scams", domain.HashListSettings{}, photo(2))
	f.wantViewers("listed after its publication", published.ID, "ann", "operator")
}

// blockPhoto blocks a published photo, and returns the action.
func (f *imageFixture) blockPhoto(seed int) domain.ID {
	s := f.site
	image := uploadPhoto(s, s.Operator, seed)
	f.attach(s.Operator, image)
	return blockImage(s, client.ImageToBlock{ID: image.ID})
}

// blockImage blocks an image, and returns the action once it has finished.
func blockImage(s *testserver.Site, image client.ImageToBlock) domain.ID {
	action := must(s.Operator.BlockImage(s.Ctx, client.NewImageBlock{ImageToBlock: image}))
	return s.AwaitBulkAction(s.Operator, action).ID
}

func mirroredPhoto(seed uint64) []byte {
	return testimage.JPEG(testimage.Mirror(testimage.Photo(seed, 800, 600)))
}

func TestNearMatchHasASignedURLOnlyDuringItsReview(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	f := newImageFixture(s)
	earlier := must(f.ann.UploadImage(s.Ctx, mirroredPhoto(1)))

	f.blockPhoto(1)
	later := must(f.ann.UploadImage(s.Ctx, mirroredPhoto(1)))
	for _, url := range []string{earlier.URL, later.URL, must(f.ann.SignImage(s.Ctx, later.ID)).ThumbnailURL} {
		assert.Equal(t, "an unattached near match", s.Get("", url).Status, 404)
	}

	f.wantViewers("unattached", later.ID, "ann")
	f.attach(f.ann.Client, client.AttachmentRef{ID: later.ID})
	f.wantSigned("held", later.ID, 200)
	f.wantSigned("a pending picture", must(f.ann.SetPicture(s.Ctx, mirroredPhoto(1))).PendingPicture, 200)
}

func TestBlockHidesPicturesThatResembleTheImage(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	f := newImageFixture(s)

	publish := func() domain.ID {
		picture := must(f.ann.SetPicture(s.Ctx, mirroredPhoto(1))).PendingPicture
		must(0, s.Operator.ApprovePicture(s.Ctx, f.ann.ID, picture))
		return picture
	}

	picture := publish()
	pending := must(f.bob.SetPicture(s.Ctx, mirroredPhoto(1))).PendingPicture
	block := f.blockPhoto(1)
	f.wantViewers("approved before the block", picture, "ann", "operator")
	f.wantSigned("approved before the block", picture, 404)
	assert.Equal(t, "approving an earlier picture",
		testserver.StatusOf(0, s.Operator.ApprovePicture(s.Ctx, f.bob.ID, pending)), 409)
	s.AwaitBulkAction(s.Operator, must(s.Operator.UndoBulkAction(s.Ctx, block)))
	f.wantViewers("after the undo", picture, everyone...)

	f.blockPhoto(1)
	picture = publish()
	f.blockPhoto(2)
	f.wantViewers("approved after the block", picture, everyone...)
}

func TestVisitorsGetOnlyThePublishedImagesOfABannedMember(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	f := newImageFixture(s)
	picture := must(f.ann.SetPicture(s.Ctx, photo(1))).PendingPicture
	must(0, s.Operator.ApprovePicture(s.Ctx, f.ann.ID, picture))
	published := uploadPhoto(s, f.ann.Client, 2)
	held := uploadPhoto(s, f.ann.Client, 3)
	draft := uploadPhoto(s, f.ann.Client, 4)

	approveComment(s, f.attach(f.ann.Client, published))
	f.attach(f.ann.Client, held)
	pending := must(f.ann.SetPicture(s.Ctx, photo(5))).PendingPicture

	ban := s.Ban("", f.ann).ID
	f.wantSigned("held", held.ID, 404)
	f.wantSigned("a pending picture", pending, 404)
	f.wantSigned("the picture", picture, 404)
	f.wantViewers("the picture", picture, "ann", "operator")
	assert.Contains(t, "bylines show the initial", s.Get("", api.ImagePath(picture, domain.ImageThumbnail)).Body,
		">A</text>")
	f.wantViewers("published", published.ID, everyone...)
	f.wantViewers("unattached", draft.ID)

	must(s.Operator.LiftSanction(s.Ctx, ban))
	f.wantSigned("held, after the ban", held.ID, 200)
	f.wantViewers("the picture, after the ban", picture, everyone...)

	draft = uploadPhoto(s, f.ann.Client, 4)
	must(s.Operator.Suspend(s.Ctx, f.ann.ID, s.Now().Add(time.Hour), "Spam."))
	f.wantSigned("held, during a suspension", held.ID, 404)
	f.wantViewers("unattached, during a suspension", draft.ID)
}

func TestBanInASpaceAffectsOnlyItsImages(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	f := newImageFixture(s)

	s.Do(s.Operator.Token(), "POST", "/api/spaces", `{"slug":"club","name":"Club","public":true}`).Want(201)
	must(s.Operator.ChangeSpace(s.Ctx, "club", domain.SpaceChange{ImageUploads: new(true)}))
	inClub := s.In("club", f.ann)
	held := uploadPhoto(s, inClub, 1)
	draft := uploadPhoto(s, inClub, 2)
	elsewhere := must(f.ann.UploadImage(s.Ctx, photo(3)))
	must(inClub.CreatePost(s.Ctx, "", "Mine", "", client.WithImages(held)))
	s.Ban("club", f.ann)
	f.wantSigned("held", held.ID, 404)
	f.wantViewers("unattached", draft.ID)
	s.Get("", elsewhere.URL).Want(200)
}
