package contract

import (
	"crypto/sha256"
	"fmt"
	"image"
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/chromedp"

	"ticketing/test/testutil/testimage"
)

// unsupportedJPEG is progressive, subsampled and has restart markers. Browsers can decode it, and the server cannot.
func unsupportedJPEG(t *testing.T) []byte {
	file, err := os.ReadFile("../../internal/images/imaging/testdata/progressive-restarts.jpg")
	if err != nil {
		t.Fatal(err)
	}
	return file
}

// stripPNG is a PNG of 10 × 8000 pixels.
func stripPNG() []byte { return testimage.PNG(image.NewGray(image.Rect(0, 0, 10, 8000))) }

func TestConvertingImagesInBrowser(t *testing.T) {
	t.Parallel()
	s := serve(t, t.TempDir())
	s.operator().must(t, 200, "PATCH", "/api/site", map[string]bool{"imageUploads": true})
	_, post := thread(t, s, "ada")
	b, path := s.open(t), "/posts/"+post
	b.signIn("ada@example.org", password)
	b.visit(path)
	paste := func(name string, file []byte) {
		ask[bool](b, transfer(`document.querySelector("#reply textarea")`, "paste", name, file))
	}
	png := testimage.PNG(testimage.Photo(1, 96, 64))
	for name, file := range map[string][]byte{"cut.jpg": photoFile(1), "cut.png": png} {
		paste(name, file[:len(file)/2])
		b.shows("#reply .attachments [role=alert]", name+": The ")
		b.shows("#reply .attachments [role=alert]", "file is incomplete.")
	}
	paste("restarts.jpg", unsupportedJPEG(t))
	paste("strip.png", stripPNG())
	paste("too-long.png", testimage.PNG(image.NewAlpha(image.Rect(0, 0, 20_000, 100))))
	b.click("#reply .buttons button")
	b.arrives(path + "?comment=*")
	b.waitFor("all images are shown, and none is too tall", `[...document.querySelectorAll(".images img")]
		.map(i => (i.loading = "eager", [i.naturalWidth, i.offsetHeight <= 482])).join() === "96,true,1,true,640,true"`)
	b.waitFor("the converted image is still transparent", `fetch(document.querySelector(".images a:last-child").href)
		.then(r => window.type = r.headers.get("Content-Type")), window.type === "image/png"`)
	b.picture("attachments-converted")

	b.visit("/account/profile")
	choose := func(file []byte) {
		path := filepath.Join(t.TempDir(), "picture.jpg")
		if err := os.WriteFile(path, file, 0o600); err != nil {
			t.Fatal(err)
		}
		b.run(chromedp.SetUploadFiles(chromedp.CSS("#f-file"), []string{path}))
		b.click("[action='/account/picture'] button")
	}
	choose([]byte("not an image"))
	b.shows("#e-file", "The file is not a JPEG, PNG, GIF or WebP image.")
	b.inspectDressed("picture-refused")

	// A converted copy would have another SHA-256.
	blocked := photoFile(4)
	s.operator().must(t, 201, "PUT", "/api/hash-lists/scams", map[string]string{"action": "reject"})
	s.operator().must(t, 200, "POST", "/api/hash-lists/scams/hashes",
		map[string][]string{"hashes": {fmt.Sprintf("sha256 %x", sha256.Sum256(blocked))}})
	choose(blocked)
	b.shows("#e-file", "This image is not allowed here.")

	choose(unsupportedJPEG(t))
	b.shows("#notice", "Your new profile picture is held for review.")
}
