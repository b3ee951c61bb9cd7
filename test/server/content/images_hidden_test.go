package content_test

import (
	"crypto/sha256"
	"fmt"
	"strings"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/testimage"
	"ticketing/test/testutil/testserver"
)

// wantSigned checks what a visitor gets from URLs that the author and the operator have just signed.
func (f *forum) wantSigned(when string, id domain.ID, status int) {
	f.t.Helper()
	for _, c := range []*client.Client{f.ann.Client, f.Operator} {
		signed := must(c.SignImage(f.t.Context(), id))
		f.equal(when, f.Do(f.t, "", "GET", signed.URL, "").Status, status)
		f.equal(when+", conditionally", f.Do(f.t, "", "GET", signed.ThumbnailURL, "", "If-None-Match", `"1"`).Status,
			map[int]int{200: 304, 404: 404}[status])
	}
}

func (f *forum) ban(m testserver.Member, space string) domain.ID {
	return must(f.Operator.CreateSanction(f.t.Context(), space,
		client.NewSanction{User: m.ID, Kind: "ban", Reason: "Spam."})).ID
}

func TestVisitorsGetNoBlockedImage(t *testing.T) {
	f := newForum(t)
	ctx := t.Context()
	uploaded, draft := must(f.ann.UploadImage(ctx, photo(1))), must(f.ann.UploadImage(ctx, photo(1)))
	f.approve(f.comment(f.ann.Client, client.AttachmentRef{ID: uploaded.ID}))
	mirrored := must(f.ann.UploadImage(ctx, testimage.JPEG(testimage.Mirror(testimage.Photo(1, 800, 600))))).ID
	near := f.comment(f.ann.Client, client.AttachmentRef{ID: mirrored})
	f.blockImage(client.ImageToBlock{Hashes: &client.ImageHashes{SHA256: fmt.Sprintf("%x", sha256.Sum256(photo(1)))}})
	f.equal("the URL of the upload", f.Do(t, "", "GET", uploaded.URL, "").Status, 404)
	f.equal("an unattached copy", f.Do(t, "", "GET", draft.URL, "").Status, 404)
	f.wantSigned("blocked", uploaded.ID, 404)
	f.wantViewers("blocked", uploaded.ID, "ann", "operator")

	f.blockImage(client.ImageToBlock{ID: uploaded.ID})
	f.wantSigned("a held near match", mirrored, 200)
	must(f.Operator.RemoveComment(ctx, f.post, near.ID, "*", "The same image."))
	f.wantSigned("a rejected near match", mirrored, 404)

	published := f.upload(f.ann.Client, 2)
	f.approve(f.comment(f.ann.Client, published))
	f.list("scams", domain.HashListSettings{}, photo(2))
	f.wantViewers("listed after its publication", published.ID, "ann", "operator")
}

// blockPhoto blocks a published photo, and returns the action.
func (f *forum) blockPhoto(seed int) domain.ID {
	image := f.upload(f.Operator, seed)
	f.comment(f.Operator, image)
	return f.blockImage(client.ImageToBlock{ID: image.ID})
}

// blockImage blocks an image, and returns the action once it has finished.
func (f *forum) blockImage(image client.ImageToBlock) domain.ID {
	ctx := f.t.Context()
	id := must(f.Operator.BlockImage(ctx, client.NewImageBlock{ImageToBlock: image})).ID
	f.until("the block has finished", func() bool { return !must(f.Operator.BulkAction(ctx, id)).State.Active() })
	return id
}

func mirroredPhoto(seed uint64) []byte {
	return testimage.JPEG(testimage.Mirror(testimage.Photo(seed, 800, 600)))
}

func TestNearMatchHasASignedURLOnlyDuringItsReview(t *testing.T) {
	f := newForum(t)
	ctx := t.Context()
	earlier := must(f.ann.UploadImage(ctx, mirroredPhoto(1)))
	f.blockPhoto(1)
	later := must(f.ann.UploadImage(ctx, mirroredPhoto(1)))
	for _, url := range []string{earlier.URL, later.URL, must(f.ann.SignImage(ctx, later.ID)).ThumbnailURL} {
		f.equal("an unattached near match", f.Do(t, "", "GET", url, "").Status, 404)
	}
	f.wantViewers("unattached", later.ID, "ann")
	f.comment(f.ann.Client, client.AttachmentRef{ID: later.ID})
	f.wantSigned("held", later.ID, 200)
	f.wantSigned("a pending picture", must(f.ann.SetPicture(ctx, mirroredPhoto(1))).PendingPicture, 200)
}

func TestBlockHidesPicturesThatResembleTheImage(t *testing.T) {
	f := newForum(t)
	ctx := t.Context()
	publish := func() domain.ID {
		picture := must(f.ann.SetPicture(ctx, mirroredPhoto(1))).PendingPicture
		must(0, f.Operator.ApprovePicture(ctx, f.ann.ID, picture))
		return picture
	}
	picture, pending := publish(), must(f.bob.SetPicture(ctx, mirroredPhoto(1))).PendingPicture
	block := f.blockPhoto(1)
	f.wantViewers("approved before the block", picture, "ann", "operator")
	f.wantSigned("approved before the block", picture, 404)
	f.equal("approving an earlier picture", refusal(0, f.Operator.ApprovePicture(ctx, f.bob.ID, pending))[:3], 409)
	must(f.Operator.UndoBulkAction(ctx, block))
	f.until("the undo ends", func() bool { return !must(f.Operator.BulkAction(ctx, block)).State.Active() })
	f.wantViewers("after the undo", picture, everyone...)

	f.blockPhoto(1)
	picture = publish()
	f.blockPhoto(2)
	f.wantViewers("approved after the block", picture, everyone...)
}

func TestVisitorsGetOnlyThePublishedImagesOfABannedMember(t *testing.T) {
	f := newForum(t)
	ctx := t.Context()
	picture := must(f.ann.SetPicture(ctx, photo(1))).PendingPicture
	must(0, f.Operator.ApprovePicture(ctx, f.ann.ID, picture))
	published, held, draft := f.upload(f.ann.Client, 2), f.upload(f.ann.Client, 3), f.upload(f.ann.Client, 4)
	f.approve(f.comment(f.ann.Client, published))
	f.comment(f.ann.Client, held)
	pending := must(f.ann.SetPicture(ctx, photo(5))).PendingPicture

	ban := f.ban(f.ann, "")
	f.wantSigned("held", held.ID, 404)
	f.wantSigned("a pending picture", pending, 404)
	f.wantSigned("the picture", picture, 404)
	f.wantViewers("the picture", picture, "ann", "operator")
	f.equal("bylines show the initial",
		strings.Contains(f.Do(t, "", "GET", api.ImagePath(picture, domain.ImageThumbnail), "").Body, ">A</text>"), true)
	f.wantViewers("published", published.ID, everyone...)
	f.wantViewers("unattached", draft.ID)

	must(f.Operator.LiftSanction(ctx, ban))
	f.wantSigned("held, after the ban", held.ID, 200)
	f.wantViewers("the picture, after the ban", picture, everyone...)

	draft = f.upload(f.ann.Client, 4)
	must(f.Operator.Suspend(ctx, f.ann.ID, time.Now().Add(time.Hour), "Spam."))
	f.wantSigned("held, during a suspension", held.ID, 404)
	f.wantViewers("unattached, during a suspension", draft.ID)
}

func TestBanInASpaceAffectsOnlyItsImages(t *testing.T) {
	f := newForum(t)
	ctx := t.Context()
	f.Do(t, f.Operator.Token(), "POST", "/api/spaces", `{"slug":"club","name":"Club","public":true}`).Want(201)
	must(f.Operator.ChangeSpace(ctx, "club", domain.SpaceChange{ImageUploads: new(true)}))
	inClub := f.Client(f.ann.Token(), "club")
	held, draft, elsewhere := f.upload(inClub, 1), f.upload(inClub, 2), must(f.ann.UploadImage(ctx, photo(3)))
	must(inClub.CreatePostWithImages(ctx, "", "Mine", "", held))
	f.ban(f.ann, "club")
	f.wantSigned("held", held.ID, 404)
	f.wantViewers("unattached", draft.ID)
	f.Do(t, "", "GET", elsewhere.URL, "").Want(200)
}
