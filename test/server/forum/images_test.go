package forum_test

import (
	"bytes"
	"image"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testimage"
	"ticketing/test/testutil/testserver"
)

func TestUploadIsUprightWithoutMetadata(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	f := newImageFixture(s)
	image := must(s.Operator.UploadImage(s.Ctx, testimage.PhonePhoto(testimage.Photo(1, 1201, 2500))))
	post := postWithImages(s, s.Operator, client.AttachmentRef{ID: image.ID, Alt: ` A "tall" <fern> `})

	shown := must(f.bob.Post(s.Ctx, post)).Images.All()[0]
	r := s.Get("", shown.URL).Want(200)
	assert.Equal(t, "the size of the file", sizeOf([]byte(r.Body)), [2]int{1201, 2500})
	assert.Equal(t, "the size in the API", [2]int{shown.Width, shown.Height}, [2]int{1201, 2500})
	assert.Lacks(t, "the file", r.Body, testimage.Location)

	for name, want := range map[string]string{
		"Content-Type":           "image/jpeg",
		"X-Content-Type-Options": "nosniff",
		"Cache-Control":          "private, max-age=300",
	} {
		assert.Equal(t, name, r.Header.Get(name), want)
	}

	assert.Equal(t, "sandboxed", strings.HasSuffix(r.Header.Get("Content-Security-Policy"), "; sandbox"), true)
	s.Get("", shown.URL, "If-None-Match", r.Header.Get("ETag")).Want(304)
	s.Get("", "/images/"+image.ID.String()+"/original").Want(404)

	assert.Equal(t, "the thumbnail",
		sizeOf(must(f.bob.DownloadImage(s.Ctx, image.ID, domain.ImageThumbnail))), [2]int{307, 640})
	const tag = `width="230" height="480" loading="lazy" alt="A &#34;tall&#34; &lt;fern&gt;"`
	s.Get("", "/posts/"+post.String()).Want(200, tag)
	s.Get("", "/search?q=tall").Want(200, "<mark>tall</mark>")
}

func TestStoryImageIsAsVisibleAsItsComment(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	f := newImageFixture(s)
	first := uploadPhoto(s, f.ann.Client, 1)
	second := uploadPhoto(s, f.ann.Client, 2)

	f.wantViewers("not attached", first.ID, "ann")
	m := f.attach(f.ann.Client, first)
	assert.Equal(t, "a newcomer's image", m.Status, domain.Held)
	f.wantViewers("held", first.ID, "ann", "operator")
	approveComment(s, m)
	f.wantViewers("published", first.ID, everyone...)

	decidedComment(s, must(f.ann.SetCommentImages(s.Ctx, f.post, m.ID, "*", second)))
	f.wantViewers("published while an edit is held", first.ID, everyone...)
	f.wantViewers("in the held edit", second.ID, "ann", "operator")
	assert.Equal(t, "what readers get", must(f.bob.Comment(s.Ctx, f.post, m.ID)).Images.All()[0].ID, first.ID)
	approveComment(s, m)
	f.wantViewers("replaced", first.ID, "ann", "operator")
	f.wantViewers("in the approved edit", second.ID, everyone...)

	must(s.Operator.RemoveComment(s.Ctx, f.post, m.ID, "*", "Off topic."))
	f.wantViewers("removed", second.ID, "ann", "operator")
	must(f.ann.DeleteComment(s.Ctx, f.post, m.ID, "*"))
	f.wantViewers("deleted", second.ID)
}

func TestImageFollowsItsThread(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	f := newImageFixture(s)
	inComment := uploadPhoto(s, s.Operator, 1)

	f.attach(s.Operator, inComment)
	signed := must(f.bob.SignImage(s.Ctx, inComment.ID)).URL
	s.Do(s.Operator.Token(), "POST", "/api/spaces", `{"slug":"club","name":"Club"}`).Want(201)
	s.Do(s.Operator.Token(), "POST", "/api/spaces/club/members", `{"email":"`+f.ann.Email+`","role":"member"}`).
		Want(200)

	s.Do(s.Operator.Token(), "PUT", "/api/posts/"+f.post.String()+"/space", `{"space":"club"}`).Want(200)
	s.Get("", signed).Want(404)
	f.wantViewers("in a private space", inComment.ID, "ann", "operator")
	assert.Equal(t, "an outsider asks for a signed URL", testserver.StatusOf(f.bob.SignImage(s.Ctx, inComment.ID)), 404)
	signed = must(f.ann.SignImage(s.Ctx, inComment.ID)).URL
	s.Get("", signed).Want(200)

	must(s.Operator.DeletePost(s.Ctx, f.post, "*"))
	f.wantViewers("below a deleted post", inComment.ID)
	s.Get("", signed).Want(404)
}

func TestSignedURLs(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	f := newImageFixture(s)
	image := uploadPhoto(s, f.ann.Client, 1)
	other := uploadPhoto(s, f.ann.Client, 2)
	m := f.attach(f.ann.Client, image)
	authors := must(f.ann.SignImage(s.Ctx, image.ID)).URL

	s.Get("", authors).Want(200)
	s.Get("", strings.Replace(authors, image.ID.String(), other.ID.String(), 1)).Want(404)
	s.Get("", authors[:len(authors)-2]).Want(404)

	approveComment(s, m)
	readers := must(f.ann.SignImage(s.Ctx, image.ID)).URL
	must(s.Operator.RemoveComment(s.Ctx, f.post, m.ID, "*", "Off topic."))
	s.Get("", readers).Want(404)
	assert.Equal(t, "a URL from before the removal", s.Get("", authors).Status, 404)
	authors = must(f.ann.SignImage(s.Ctx, image.ID)).URL
	s.Get("", authors).Want(200)
	s.Advance(31 * time.Minute)
	s.Get("", authors).Want(404)
}

func TestAttachingIsChecked(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	f := newImageFixture(s)
	mine := uploadPhoto(s, f.ann.Client, 1)
	used := uploadPhoto(s, f.ann.Client, 2)

	write := func(key string, images ...client.AttachmentRef) (client.Comment, error) {
		return f.ann.CreateComment(s.Ctx, key, f.post, domain.ID{}, "", client.WithImages(images...))
	}

	m := must(write("the-same-key", used))
	assert.Equal(t, "a retry", must(write("the-same-key", used)).ID, m.ID)
	for want, images := range map[string][]client.AttachmentRef{
		"Enter":                   nil,
		"belongs to another":      {used},
		"does not exist":          {uploadPhoto(s, f.bob.Client, 3)},
		"has expired":             {{}},
		"attached twice":          {mine, mine},
		"at most 4 images":        {mine, mine, mine, mine, mine},
		"must be one line":        {{ID: mine.ID, Alt: "a\nb"}},
		"at most 1000 characters": {{ID: mine.ID, Alt: strings.Repeat("é", 1001)}},
	} {
		if got := refusal(write("", images...)); !strings.HasPrefix(got, "400 ") || !strings.Contains(got, want) {
			t.Errorf("got %q, want a 400 with %q", got, want)
		}
	}

	assert.Equal(t, "a comment's image in a post",
		testserver.StatusOf(f.ann.CreatePost(s.Ctx, "", "Mine", "", client.WithImages(used))), 400)
	assert.Equal(t, "a moderator adds an image",
		refusal(s.Operator.SetCommentImages(s.Ctx, f.post, m.ID, "*", used, uploadPhoto(s, s.Operator, 4))),
		"400 Only the author can add images.")
	assert.Equal(t, "not an image", testserver.StatusOf(f.ann.UploadImage(s.Ctx, []byte("<svg/>"))), 400)
	assert.Equal(t, "too large", testserver.StatusOf(f.ann.UploadImage(s.Ctx, bytes.Repeat([]byte{1}, 11<<20))), 413)
}

func TestRetryAfterFailedComment(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	f := newImageFixture(s)
	image := uploadPhoto(s, f.ann.Client, 1)
	lock := "/api/posts/" + f.post.String() + "/lock"

	s.Do(s.Operator.Token(), "PUT", lock, "")
	for range 2 {
		got := refusal(f.ann.CreateComment(s.Ctx, "", f.post, domain.ID{}, "", client.WithImages(image)))
		assert.Contains(t, "the refusal", got, "locked")
	}

	f.wantViewers("after the failure", image.ID, "ann")
	s.Do(s.Operator.Token(), "DELETE", lock, "")
	approveComment(s, f.attach(f.ann.Client, image, uploadPhoto(s, f.ann.Client, 2)))
	f.wantViewers("after the retry", image.ID, everyone...)
}

func TestTurningUploadsOff(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	f := newImageFixture(s)
	kept := uploadPhoto(s, s.Operator, 1)
	late := uploadPhoto(s, s.Operator, 2)
	post := postWithImages(s, s.Operator, kept)

	allowUploads(s, false)
	const off = " Image uploads are turned off here."
	assert.Equal(t, "uploading", refusal(f.ann.UploadImage(s.Ctx, photo(3))), "403"+off)
	assert.Equal(t, "attaching", refusal(s.Operator.SetPostImages(s.Ctx, post, "*", kept, late)), "400"+off)
	f.wantViewers("after uploads were turned off", kept.ID, everyone...)

	assert.Equal(t, "a text edit", len(must(s.Operator.EditPost(s.Ctx, post, "*", "Ferns", "")).Images.All()), 1)
	assert.Equal(t, "removing the only content", testserver.StatusOf(s.Operator.SetPostImages(s.Ctx, post, "*")), 400)
	kept.Alt = "A fern"
	assert.Equal(t, "describing", must(s.Operator.SetPostImages(s.Ctx, post, "*", kept)).Images.All()[0].Alt, "A fern")

	must(s.Operator.EditPost(s.Ctx, post, "*", "Ferns", "No photo."))
	assert.Equal(t, "removing", must(s.Operator.SetPostImages(s.Ctx, post, "*")).Images, nil)

	allowUploads(s, true)
	s.Do(s.Operator.Token(), "POST", "/api/spaces", `{"slug":"club","name":"Club","public":true}`).Want(201)
	inClub := s.In("club", f.ann)
	must(inClub.UploadImage(s.Ctx, photo(7))) // a new space follows the site's setting
	must(s.Operator.ChangeSpace(s.Ctx, "club", domain.SpaceChange{ImageUploads: new(false)}))
	assert.Equal(t, "a space that overrides it", refusal(inClub.UploadImage(s.Ctx, photo(4))), "403"+off)
	assert.Equal(t, "another space's upload",
		refusal(inClub.CreatePost(s.Ctx, "", "Mine", "", client.WithImages(uploadPhoto(s, f.ann.Client, 5)))), "400"+off)

	must(s.Operator.ChangeSpace(s.Ctx, "club", domain.SpaceChange{ImageUploads: new(true)}))
	must(inClub.CreatePost(s.Ctx, "", "Mine", "", client.WithImages(uploadPhoto(s, inClub, 6))))
}

func sizeOf(file []byte) [2]int {
	header, _, err := image.DecodeConfig(bytes.NewReader(file))
	return must([2]int{header.Width, header.Height}, err)
}
