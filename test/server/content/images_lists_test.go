package content_test

import (
	"crypto/sha256"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/testserver"
)

// list creates a server-wide hash list with the SHA-256 of a file, and waits until it matches.
func (f *forum) list(name string, settings domain.HashListSettings, file []byte) {
	f.t.Helper()
	ctx, services := f.t.Context(), f.Node.Services()
	by := domain.Principal{ID: domain.NewID(0, time.Now(), 1), Roles: domain.RoleOperator}
	must(services.HashLists.SaveHashList(ctx, domain.SaveHashList{Meta: domain.Meta{At: time.Now()}, By: by, Name: name,
		HashListSettings: settings}))
	must(services.HashLists.ChangeHashes(ctx, domain.ChangeHashes{Meta: domain.Meta{At: time.Now()}, By: by, Name: name,
		Mode: domain.AddHashes, Hashes: []domain.ImageHash{{Type: domain.HashSHA256, Value: sha256.Sum256(file)}},
		IfMatch: domain.AnyMatch}))
	f.until("the list matches", func() bool {
		images := []domain.Image{{SHA256: sha256.Sum256(file)}}
		return services.ImageMatcher.MatchImages(ctx, "", images) == nil && len(images[0].Matches) == 1
	})
}

func TestListsApplyWhenAnImageIsAttached(t *testing.T) {
	f := newForum(t)
	image := f.upload(f.ann.Client, 1)
	picture := must(f.Operator.SetPicture(t.Context(), photo(1))).Picture
	f.list("scams", domain.HashListSettings{Action: domain.HashListReject}, photo(1))

	m := f.comment(f.ann.Client, image)
	f.equal("the comment", []any{m.Status, m.Reason}, []any{domain.Rejected, domain.ImageRejectedReason})
	own := f.Do(t, f.ann.Token(), "GET", "/api/posts/"+f.post.String()+"/comments/"+m.ID.String(), "").Want(200).Body
	f.equal("the author learns the list", strings.Contains(own, "scams") || strings.Contains(own, "sha256"), false)
	f.wantViewers("a profile picture that was listed", picture)
	f.equal("a new profile picture", refusal(f.bob.SetPicture(t.Context(), photo(1))),
		"403 This image is not allowed here.")
}

func TestRestrictedImageIsNeverShown(t *testing.T) {
	f := newForum(t)
	image := f.upload(f.Operator, 1)
	f.comment(f.Operator, image)
	f.list("sealed", domain.HashListSettings{Action: domain.HashListReject, Restricted: true}, photo(1))
	f.wantViewers("published before it was listed", image.ID)
	f.equal("uploading", refusal(f.ann.UploadImage(t.Context(), photo(1))), "403 This image is not allowed here.")
}

func TestDeletedAccountLeavesNoBrokenImages(t *testing.T) {
	f := newForum(t)
	m := f.comment(f.ann.Client, f.upload(f.ann.Client, 1))
	f.approve(m)
	f.Do(t, f.ann.Token(), "DELETE", "/api/users/me", `{"password":"`+testserver.Password+`"}`).Want(200)
	f.until("the thread explains the missing image", func() bool {
		return strings.Contains(f.Do(t, "", "GET", "/posts/"+f.post.String(), "").Body, "Images were deleted")
	})
	f.equal("images", len(must(f.bob.Comments(t.Context(), f.post, client.Page{})).Items[0].Images.All()), 0)
	for _, path := range []string{"/search?q=photo", "/api/search?q=photo", "/search?author=" + f.ann.ID.String(),
		"/api/export", "/people/" + f.ann.ID.String() + "/comments"} {
		page := f.Do(t, f.Operator.Token(), "GET", path, "").Body
		f.equal(path+" has the alt text", strings.Contains(strings.ReplaceAll(page, "</mark>", ""), "Photo 1"), false)
	}
	f.contains(f.Do(t, "", "GET", "/api/search?q=photo", "").Body, `"items":[]`)
}
