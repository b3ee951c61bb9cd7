package forum_test

import (
	"bytes"
	"html"
	"mime/multipart"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

var formInputs = regexp.MustCompile(`<input (?:type="hidden" )?name="([\w.]+)" value="([^"]*)"`)

// submitWithFiles submits the form of a page that has an action, as a browser without JavaScript does. The fields
// replace those of the page.
func submitWithFiles(b *browser.Browser, page browser.Response, action string, fields url.Values,
	files ...[]byte) browser.Response {
	_, form, _ := strings.Cut(page.Body, `action="`+action+`" enctype="multipart/form-data"`)
	form, _, _ = strings.Cut(form, "</form>")
	var body bytes.Buffer
	w := multipart.NewWriter(&body)
	for _, m := range formInputs.FindAllStringSubmatch(form, -1) {
		if !fields.Has(m[1]) {
			must(0, w.WriteField(m[1], html.UnescapeString(m[2])))
		}
	}
	for name := range fields {
		must(0, w.WriteField(name, fields.Get(name)))
	}
	field := regexp.MustCompile(`name="(attach|file)"`).FindStringSubmatch(form)[1]
	for _, file := range files {
		must(must(w.CreateFormFile(field, "photo.jpg")).Write(file))
	}
	if len(files) == 0 {
		must(w.CreateFormFile(field, ""))
	}
	must(0, w.Close())
	return b.Do("POST", action, body.String(), "Content-Type", w.FormDataContentType())
}

// composerImages returns the images in a page's composer.
func composerImages(page browser.Response) (ids []string) {
	for _, m := range formInputs.FindAllStringSubmatch(page.Body, -1) {
		if m[1] == "image" {
			ids = append(ids, m[2])
		}
	}
	return ids
}

func TestFailedFormLosesNothing(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	f := newImageFixture(s)
	b := s.SignedInBrowser(f.ann.Email, testserver.Password)
	page := submitWithFiles(b, b.Get("/new"), "/new", url.Values{"title": {"My beds"}, "body": {"Both of them."}},
		photo(1), []byte("not an image"), photo(2)).
		Want(400, "The file is not a JPEG, PNG, GIF or WebP image.", `value="My beds"`, "Both of them.")
	ids := composerImages(page)
	assert.Equal(t, "the accepted files", len(ids), 2)

	page = submitWithFiles(b, page, "/new", url.Values{"title": {""}, "alt." + ids[1]: {`The "north" bed`}}).Want(400)
	page = submitWithFiles(b, page, "/new", url.Values{"upload": {"1"}, "remove": {ids[0]}}, photo(3)).Want(200)
	assert.Equal(t, "after removing one and adding one", composerImages(page)[0], ids[1])
	page = submitWithFiles(b, page, "/new", url.Values{"title": {"My beds"}}, photo(4), photo(5), photo(6)).
		Want(400, "You can attach at most 4 images.")
	page = submitWithFiles(b, page, "/new", url.Values{"title": {"My beds"}}).Want(200, `alt="The &#34;north&#34; bed"`)
	assert.Equal(t, "the images in the thread", strings.Count(page.Body, `/thumbnail" width="640" height="480"`), 4)

	edit := page.Path + "/edit"
	page = submitWithFiles(b, b.Get(edit), edit, url.Values{"title": {"My beds"}, "remove": {ids[1]}}).Want(200)
	assert.Equal(t, "the images after an edit", strings.Count(page.Body, `/thumbnail" width="640"`), 3)

	staff := s.Get(s.Operator.Token(), edit).Want(200).Body
	assert.Equal(t, "the blurred and the sharp images in a moderator's form",
		[]int{strings.Count(staff, `/blurred"`), strings.Count(staff, `/thumbnail"`)}, []int{3, 0})
}

func TestCommentFormCountsOnce(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	f := newImageFixture(s)
	b := s.SignedInBrowser(f.ann.Email, testserver.Password)
	thread := "/posts/" + f.post.String()
	page := b.Get(thread)

	for range 2 {
		submitWithFiles(b, page, thread+"/comments", nil, photo(1)).Want(200, `alt="Image without a description"`)
	}

	assert.Equal(t, "comments", len(must(f.ann.Comments(s.Ctx, f.post, client.Page{})).Items), 1)
	b.Get("/dashboard").Want(200, ">An image without a description.</a>")

	page = b.Get(thread)
	submitWithFiles(b, page, thread+"/comments", url.Values{"text": {"Too large."}},
		make([]byte, domain.MaxImageBytes+1)).
		Want(400, "An image can be at most 10 MB.", "Too large.")
	allowUploads(s, false)
	submitWithFiles(b, page, thread+"/comments", url.Values{"text": {"Too late."}}, photo(2)).
		Want(400, "Image uploads are turned off here.", "Too late.")
	assert.Lacks(t, "the composer", b.Get(thread).Body, `name="attach"`)
}

func TestSettingsForms(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	allowUploads(s, true)
	s.Do(s.Operator.Token(), "POST", "/api/spaces", `{"slug":"club","name":"Club"}`).Want(201)

	b := s.SignedInBrowser(testserver.OperatorEmail, testserver.OperatorPassword)
	for page, resource := range map[string]string{"/site": "/api/site", "/spaces/club/settings": "/api/spaces/club"} {
		for _, values := range [][]string{{"on", "off"}, {"off"}} { // the checkbox precedes a hidden field
			form := url.Values{"name": {"Club"}, "imageUploads": values}
			for _, m := range formInputs.FindAllStringSubmatch(b.Get(page).Body, -1) {
				if m[1] == "csrf_token" || m[1] == "version" {
					form.Set(m[1], m[2])
				}
			}
			saved := b.Do("POST", page, form.Encode(), "Content-Type", "application/x-www-form-urlencoded").Want(200)
			on := values[0] == "on"
			assert.Equal(t, page, strings.Contains(saved.Body, `name="imageUploads" value="on" checked`), on)
			assert.Equal(t, resource,
				strings.Contains(s.Get(s.Operator.Token(), resource).Body, `"imageUploads":true`), on)
		}
	}
}
