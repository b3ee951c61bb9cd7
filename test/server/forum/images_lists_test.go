package forum_test

import (
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestListsApplyWhenAnImageIsAttached(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	f := newImageFixture(s)
	image := uploadPhoto(s, f.ann.Client, 1)
	picture := must(s.Operator.SetPicture(s.Ctx, photo(1))).Picture
	listFile(s, "scams", domain.HashListSettings{Action: domain.HashListReject}, photo(1))

	m := f.attach(f.ann.Client, image)
	assert.Equal(t, "the comment's status", m.Status, domain.Rejected)
	assert.Equal(t, "the comment's reason", m.Reason, domain.ImageRejectedReason)

	own := s.Get(f.ann.Token(), "/api/posts/"+f.post.String()+"/comments/"+m.ID.String()).Want(200).Body
	assert.Lacks(t, "the author's view", own, "scams", "sha256")
	f.wantViewers("a profile picture that was listed", picture)
	assert.Equal(t, "a new profile picture", refusal(f.bob.SetPicture(s.Ctx, photo(1))),
		"403 This image is not allowed here.")
}

func TestRestrictedImageIsNeverShown(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	f := newImageFixture(s)
	image := uploadPhoto(s, s.Operator, 1)

	f.attach(s.Operator, image)
	listFile(s, "sealed", domain.HashListSettings{Action: domain.HashListReject, Restricted: true}, photo(1))
	f.wantViewers("published before it was listed", image.ID)
	assert.Equal(t, "uploading", refusal(f.ann.UploadImage(s.Ctx, photo(1))), "403 This image is not allowed here.")
}

func TestDeletedAccountLeavesNoBrokenImages(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	f := newImageFixture(s)
	m := f.attach(f.ann.Client, uploadPhoto(s, f.ann.Client, 1))

	approveComment(s, m)
	s.Do(f.ann.Token(), "DELETE", "/api/users/me", `{"password":"`+testserver.Password+`"}`).Want(200)
	s.Until("the thread explains the missing image", func() bool {
		return strings.Contains(s.Get("", "/posts/"+f.post.String()).Body, "Images were deleted")
	})
	assert.Equal(t, "images", len(must(f.bob.Comments(s.Ctx, f.post, client.Page{})).Items[0].Images.All()), 0)

	for _, path := range []string{"/search?q=photo", "/api/search?q=photo", "/search?author=" + f.ann.ID.String(),
		"/api/export", "/people/" + f.ann.ID.String() + "/comments"} {
		page := s.Get(s.Operator.Token(), path).Body
		assert.Lacks(t, path, strings.ReplaceAll(page, "</mark>", ""), "Photo 1")
	}

	s.Get("", "/api/search?q=photo").Want(200, `"items":[]`)
}
