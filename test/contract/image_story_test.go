package contract

import (
	"bytes"
	"fmt"
	"image"
	"testing"

	"github.com/chromedp/chromedp"

	"ticketing/domain"
	"ticketing/test/cluster"
	"ticketing/test/testutil/seaweedfs"
	"ticketing/test/testutil/testimage"
)

func TestImageStoryOnOneNode(t *testing.T) {
	t.Parallel()
	s := serveWith(t, t.TempDir(), append(operatorEnv(), "TICKETING_LIMITS=0"))
	imageStory(t, s, s, s, (*tab).review)
}

// The member, the moderator and the API client each use another node.
func TestImageStoryOnThreeNodesWithS3(t *testing.T) {
	t.Parallel()
	bucket := seaweedfs.Start(t)
	c := cluster.Start(t, cluster.Options{Shards: 1, Config: fmt.Sprintf(
		"s3: {endpoint: %q, bucket: %q, access_key: %q, secret_key: %q}\n",
		bucket.Endpoint, seaweedfs.Bucket, seaweedfs.AccessKey, seaweedfs.SecretKey)})
	node := func(i int) *server { return &server{t: t, url: c.Nodes()[i].URL} }
	imageStory(t, node(0), node(1), node(2), func(*tab, string) {})
	if keys := bucket.Keys(); len(keys) < 3*domain.ImageSizes {
		t.Errorf("the bucket has only %q", keys)
	}
}

// A pageReview inspects the current page under a name.
type pageReview func(*tab, string)

// A member pastes a sideways phone photo, and it appears upright without its GPS data. A moderator blocks it. A smaller,
// mirrored copy is then held, in the forum and through the API, and an unrelated photo is not.
func imageStory(t *testing.T, forum, queue, api *server, review pageReview) {
	op, upright := api.operator(), testimage.Photo(1, 900, 1200)
	post := openPhotoThread(t, op, forum.signUp("mira"))
	mira, moderator := forum.open(t), queue.open(t)
	mira.signIn("mira@example.org", password)
	moderator.signIn(operatorEmail, operatorPassword)

	comment := mira.commentWithImage(post, testimage.PhonePhoto(upright), "approved")
	path := ask[string](mira, fmt.Sprintf(`document.querySelector("#c-%s .images a").pathname`, comment))
	wantUpright(t, []byte(api.client().must(t, 200, "GET", path, nil).raw), upright)
	mira.waitFor("the photo is shown upright",
		`(e => e.naturalHeight > e.naturalWidth)(document.querySelector(".images img"))`)
	moderator.visit("/posts/" + post)
	moderator.shows("#c-"+comment, "Block this image…")
	review(moderator, "image-thread")

	report := map[string]string{"kind": "report", "subjectKind": "comment", "subject": comment, "text": "This is a scam."}
	moderator.revealImage(api.signUp("rex").must(t, 201, "POST", "/api/tickets", report).str("id"), review)
	moderator.goes("a.block-image", "/moderation/investigate/image?*")
	moderator.shows("#exact", "1 item")
	review(moderator, "image-block")
	moderator.goes("#block", "/moderation/investigate/actions/*")
	moderator.shows("#progress", "finished")
	review(moderator, "image-blocked")
	wait(t, "visitors no longer get the photo", func() bool {
		r, err := forum.client().do(t.Context(), "GET", path, nil)
		return err == nil && r.status == 404
	})

	copied := testimage.JPEG(testimage.Mirror(testimage.Shrink(upright, 450)))
	other := testimage.JPEG(testimage.Photo(2, 640, 480))
	mira.commentWithImage(post, other, "approved")
	held := mira.commentWithImage(post, copied, "held")
	for want, file := range map[string][]byte{"hold": copied, "allow": other} {
		v := op.must(t, 200, "POST", "/api/spaces/garden/judge", map[string]any{"id": want,
			"author": map[string]string{"id": "player"}, "images": []map[string][]byte{{"data": file}}})
		if v.str("action") != want {
			t.Errorf("the API responds with %s, want %s", v.raw, want)
		}
	}
	moderator.reviewHeldCopy(post, held, review)
	mira.calm()
	moderator.calm()
}

// openPhotoThread creates a space with uploads and returns a post in it. The member writes enough to be no newcomer.
func openPhotoThread(t *testing.T, op, member *client) (post string) {
	op.must(t, 201, "POST", "/api/spaces", map[string]any{"slug": "garden", "name": "Garden", "public": true})
	op.must(t, 200, "PATCH", "/api/spaces/garden", map[string]bool{"imageUploads": true}, "If-Match", "*")
	wait(t, "the member's node knows the setting", func() bool {
		r, err := member.do(t.Context(), "GET", "/api/spaces/garden", nil)
		return err == nil && r.body["imageUploads"] == true
	})
	write := func(path string, body map[string]string) string {
		id := member.must(t, 201, "POST", path, body).str("id")
		wait(t, "the content is published", func() bool {
			return member.must(t, 200, "GET", path+"/"+id, nil).str("status") == "approved"
		})
		return id
	}
	earlier := write("/api/posts", map[string]string{"title": "My plants", "body": "A list.", "space": "garden"})
	for _, plant := range []string{"Ferns", "Roses", "Tulips", "Basil", "Mint", "Ivy", "Sage", "Thyme", "Lilies"} {
		write("/api/posts/"+earlier+"/comments", map[string]string{"text": plant})
	}
	return write("/api/posts", map[string]string{"title": "Show your garden", "body": "Any photo.", "space": "garden"})
}

// commentWithImage pastes a JPEG file into the composer, and returns the ID of the comment once it has a status.
func (b *tab) commentWithImage(post string, file []byte, status string) (id string) {
	b.t.Helper()
	b.visit("/posts/" + post)
	ask[bool](b, transfer(`document.querySelector("#reply textarea")`, "paste", "photo.jpg", file))
	b.waitFor("the image is uploaded", `!!document.querySelector("#reply [name=image]")`)
	upload := ask[string](b, `document.querySelector("#reply [name=image]").value`)
	b.click("#reply .buttons button")
	shown := fmt.Sprintf(`document.querySelector("li[id^=c-]:has(.images img[src*='%s'])")`, upload)
	b.waitFor("the comment is shown", "!!"+shown)
	id = ask[string](b, shown+".id.slice(2)")
	var got struct{ Status, Reason string }
	wait(b.t, "the rules have decided", func() bool {
		got = ask[struct{ Status, Reason string }](b,
			fmt.Sprintf(`fetch("/api/posts/%s/comments/%s").then(r => r.json())
				.then(c => ({Status: c.status, Reason: c.reason ?? ""}))`, post, id))
		return got.Status != "pending"
	})
	if got.Status != status {
		b.t.Fatalf("the comment is %+v, want %s", got, status)
	}
	return id
}

func wantUpright(t *testing.T, file []byte, upright image.Image) {
	t.Helper()
	if bytes.Contains(file, []byte("Exif")) || bytes.Contains(file, []byte(testimage.Location)) {
		t.Error("the served file has the photo's metadata")
	}
	got, _, err := image.Decode(bytes.NewReader(file))
	if err != nil {
		t.Fatal(err)
	}
	if got.Bounds() != upright.Bounds() {
		t.Fatalf("the served file has the size %v, want %v", got.Bounds(), upright.Bounds())
	}
	for _, p := range []image.Point{{100, 100}, {800, 100}, {100, 1100}, {800, 1100}} {
		r1, g1, b1, _ := got.At(p.X, p.Y).RGBA()
		r2, g2, b2, _ := upright.At(p.X, p.Y).RGBA()
		if max(r1, r2)-min(r1, r2)+max(g1, g2)-min(g1, g2)+max(b1, b2)-min(b1, b2) > 48<<8 {
			t.Errorf("the pixel %v is %v, want %v", p, got.At(p.X, p.Y), upright.At(p.X, p.Y))
		}
	}
}

// unblurredLoads is a script that counts the requests for images other than blurred previews.
const unblurredLoads = `performance.getEntriesByType("resource")
	.filter(e => /\/images\/\w+\/(full|thumbnail)/.test(e.name)).length`

// revealImage opens a ticket, which must load only a preview, and then shows and hides its image with the keyboard.
func (b *tab) revealImage(ticket string, review pageReview) {
	b.t.Helper()
	const image = `document.querySelector(".staff-images img")`
	b.visit("/queue/" + ticket)
	b.waitFor("only the preview is loaded", image+".naturalWidth > 0 && "+image+".naturalWidth < 16 && !"+unblurredLoads)
	review(b, "image-ticket")
	b.run(chromedp.KeyEvent("g"))
	b.waitFor("the image is gray", image+`.naturalWidth > 16 && getComputedStyle(`+image+`).filter === "grayscale(1)"`)
	b.run(chromedp.KeyEvent("i"))
	b.waitFor("the image has colors", `getComputedStyle(`+image+`).filter === "none"`)
	review(b, "image-ticket-shown")
	b.click(".staff-images button")
	b.waitFor("the image is hidden again", image+".naturalWidth < 16")
}

// reviewHeldCopy finds a held near match in its thread and in the queue.
func (b *tab) reviewHeldCopy(post, comment string, review pageReview) {
	b.t.Helper()
	b.visit("/posts/" + post)
	b.shows("#c-"+comment+" .staff-images", "Near match")
	review(b, "image-thread-held")
	b.visit("/queue")
	b.shows("#waiting", "1 image")
	review(b, "image-queue")
	b.goes("#waiting .rows a", "/queue/*")
	b.shows(".staff-images .match", domain.BlockList)
	review(b, "image-ticket-match")
}
