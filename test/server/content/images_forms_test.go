package content_test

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
	"ticketing/test/testutil/testserver"
	"ticketing/test/testutil/widgetauth"
)

var inputs = regexp.MustCompile(`<input (?:type="hidden" )?name="([\w.]+)" value="([^"]*)"`)

// send submits the form of a page that has an action, as a browser without JavaScript does. The fields replace those of
// the page.
func send(b *widgetauth.Browser, page widgetauth.Response, action string, fields url.Values,
	files ...[]byte) widgetauth.Response {
	_, form, _ := strings.Cut(page.Body, `action="`+action+`" enctype="multipart/form-data"`)
	form, _, _ = strings.Cut(form, "</form>")
	var body bytes.Buffer
	w := multipart.NewWriter(&body)
	for _, m := range inputs.FindAllStringSubmatch(form, -1) {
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

// listed returns the images in a page's composer.
func listed(page widgetauth.Response) (ids []string) {
	for _, m := range inputs.FindAllStringSubmatch(page.Body, -1) {
		if m[1] == "image" {
			ids = append(ids, m[2])
		}
	}
	return ids
}

func TestFailedFormLosesNothing(t *testing.T) {
	f := newForum(t)
	b := f.Browser(t, f.ann.Email, testserver.Password)
	page := send(b, b.Do("GET", "/new", ""), "/new", url.Values{"title": {"My beds"}, "body": {"Both of them."}},
		photo(1), []byte("not an image"), photo(2)).
		Want(400, "The file is not a JPEG, PNG, GIF or WebP image.", `value="My beds"`, "Both of them.")
	ids := listed(page)
	f.equal("the accepted files", len(ids), 2)

	page = send(b, page, "/new", url.Values{"title": {""}, "alt." + ids[1]: {`The "north" bed`}}).Want(400)
	page = send(b, page, "/new", url.Values{"upload": {"1"}, "remove": {ids[0]}}, photo(3)).Want(200)
	f.equal("after removing one and adding one", listed(page)[0], ids[1])
	page = send(b, page, "/new", url.Values{"title": {"My beds"}}, photo(4), photo(5), photo(6)).
		Want(400, "You can attach at most 4 images.")
	page = send(b, page, "/new", url.Values{"title": {"My beds"}}).Want(200, `alt="The &#34;north&#34; bed"`)
	f.equal("the images in the thread", strings.Count(page.Body, `/thumbnail" width="640" height="480"`), 4)

	edit := page.Path + "/edit"
	page = send(b, b.Do("GET", edit, ""), edit, url.Values{"title": {"My beds"}, "remove": {ids[1]}}).Want(200)
	f.equal("the images after an edit", strings.Count(page.Body, `/thumbnail" width="640"`), 3)

	staff := f.Do(t, f.Operator.Token(), "GET", edit, "").Want(200).Body
	f.equal("the blurred and the sharp images in a moderator's form",
		[]int{strings.Count(staff, `/blurred"`), strings.Count(staff, `/thumbnail"`)}, []int{3, 0})
}

func TestCommentFormCountsOnce(t *testing.T) {
	f := newForum(t)
	b, thread := f.Browser(t, f.ann.Email, testserver.Password), "/posts/"+f.post.String()
	page := b.Do("GET", thread, "")
	for range 2 {
		send(b, page, thread+"/comments", nil, photo(1)).Want(200, `alt="Image without a description"`)
	}
	f.equal("comments", len(must(f.ann.Comments(t.Context(), f.post, client.Page{})).Items), 1)
	f.contains(b.Do("GET", "/dashboard", "").Body, ">An image without a description.</a>")

	page = b.Do("GET", thread, "")
	send(b, page, thread+"/comments", url.Values{"text": {"Too large."}}, make([]byte, domain.MaxImageBytes+1)).
		Want(400, "An image can be at most 10 MB.", "Too large.")
	f.allowUploads(false)
	send(b, page, thread+"/comments", url.Values{"text": {"Too late."}}, photo(2)).
		Want(400, "Image uploads are turned off here.", "Too late.")
	f.equal("the composer offers uploads", strings.Contains(b.Do("GET", thread, "").Body, `name="attach"`), false)
}

func TestSettingsForms(t *testing.T) {
	f := newForum(t)
	f.Do(t, f.Operator.Token(), "POST", "/api/spaces", `{"slug":"club","name":"Club"}`).Want(201)
	b := f.Browser(t, testserver.OperatorEmail, testserver.OperatorPassword)
	for page, resource := range map[string]string{"/site": "/api/site", "/spaces/club/settings": "/api/spaces/club"} {
		for _, values := range [][]string{{"on", "off"}, {"off"}} { // the checkbox precedes a hidden field
			form := url.Values{"name": {"Club"}, "imageUploads": values}
			for _, m := range inputs.FindAllStringSubmatch(b.Do("GET", page, "").Body, -1) {
				if m[1] == "csrf_token" || m[1] == "version" {
					form.Set(m[1], m[2])
				}
			}
			saved := b.Do("POST", page, form.Encode(), "Content-Type", "application/x-www-form-urlencoded").Want(200)
			on := values[0] == "on"
			f.equal(page, strings.Contains(saved.Body, `name="imageUploads" value="on" checked`), on)
			f.equal(resource, strings.Contains(f.Do(t, f.Operator.Token(), "GET", resource, "").Body,
				`"imageUploads":true`), on)
		}
	}
}
