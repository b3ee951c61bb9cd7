package contract

import (
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/chromedp"

	"ticketing/test/testutil/testimage"
)

// transfer returns an expression that pastes or drops a file into an element.
func transfer(element, event, name string, file []byte) string {
	return fmt.Sprintf(`(target => {
		const data = new DataTransfer(), init = {bubbles: true, cancelable: true, clipboardData: data, dataTransfer: data};
		data.items.add(new File([Uint8Array.from(atob(%q), c => c.charCodeAt(0))], %q, {type: %q}));
		return !target.dispatchEvent(%q === "paste" ? new ClipboardEvent("paste", init) : new DragEvent("drop", init));
	})(%s)`, base64.StdEncoding.EncodeToString(file), name, http.DetectContentType(file), event, element)
}

func photoFile(seed uint64) []byte { return testimage.JPEG(testimage.Photo(seed, 800, 600)) }

// inspectDressed runs axe on the page, wide in light colors and narrow in dark ones.
func (b *tab) inspectDressed(name string) {
	b.t.Helper()
	for _, width := range []int64{360, 1280} {
		b.dress(width, map[int64]string{360: "dark", 1280: "light"}[width])
		b.waitFor("a widget follows the colors", `[...document.querySelectorAll("ticketing-comments")].every(w =>
			!!w.shadowRoot.querySelector(".dark") === matchMedia("(prefers-color-scheme: dark)").matches)`)
		b.waitFor("no widget is sending", `[...document.querySelectorAll("ticketing-comments")].every(w =>
			!w.shadowRoot.querySelector('form[aria-busy="true"]'))`)
		b.inspect(name)
		b.picture(fmt.Sprint(name, "-", width))
	}
}

func TestAttachingImagesInBrowser(t *testing.T) {
	t.Parallel()
	s := serve(t, t.TempDir())
	s.operator().must(t, 200, "PATCH", "/api/site", map[string]bool{"imageUploads": true})
	ada, post := thread(t, s, "ada")
	comment := "#c-" + publish(t, ada, post, "", "Show me your beds.")
	b, path := s.open(t), "/posts/"+post
	b.signIn("ada@example.org", password)
	openReply := func() { b.visit(path); b.click(comment + " [data-icon=reply]") }
	send := func(event, name string, file []byte) {
		if !b.is(transfer(`document.querySelector(".thread textarea")`, event, name, file)) {
			t.Fatalf("the composer ignores %s", event)
		}
	}

	openReply()
	send("drop", "notes.jpg", []byte("not an image"))
	b.shows(comment+" .attachments [role=alert]", "notes.jpg: The file is not a JPEG, PNG, GIF or WebP image.")
	send("paste", "phone.jpg", testimage.PhonePhoto(testimage.Photo(1, 600, 800)))
	b.click(comment + " .attachments [aria-label='Image description']")
	b.run(chromedp.KeyEvent("The north bed"))
	if b.is(`document.activeElement.dispatchEvent(
		new KeyboardEvent("keydown", {key: "Enter", bubbles: true, cancelable: true}))`) {
		t.Error("Enter in a description sends the form")
	}
	b.inspectDressed("attachments-composer")

	openReply()
	b.waitFor("the draft has its image", `document.querySelector(".thread [name^=alt]")?.value === "The north bed"`)
	ask[bool](b, `window.release = Promise.withResolvers(), window.send = fetch,
		window.fetch = (...args) => release.promise.then(() => send(...args)), true`)
	send("drop", "second.jpg", photoFile(2))
	b.click(comment + " .buttons button") // during the upload
	ask[bool](b, `setTimeout(release.resolve), true`)
	b.arrives(path + "?comment=*")
	b.waitFor("both images are shown upright", `[...document.querySelectorAll(".images img")]
		.map(i => [i.alt, i.naturalWidth, i.naturalHeight]).join() ===
		"The north bed,480,640,Image without a description,640,480"`)
	b.shows(".branch .reason", "Held for review")
	b.inspectDressed("attachments-thread")
	openReply()
	if b.is(`!!document.querySelector(".attachments li")`) {
		t.Error("the draft outlasts its comment")
	}

	b.visit("/new")
	b.fill("title", "A bitmap")
	ask[bool](b, transfer(`document.querySelector("textarea")`, "paste", "one.bmp", []byte(bitmap)))
	b.waitFor("the browser converts a format that the server refuses", `!!document.querySelector("[name=image]")`)
	b.inspectDressed("attachments-new-post")
}

func TestRefusedPasteSaysWhy(t *testing.T) {
	t.Parallel()
	s := serve(t, t.TempDir())
	ada, post := thread(t, s, "ada")
	comment := "#c-" + publish(t, ada, post, "", "Show me your beds.")
	b := s.open(t)
	b.signIn("ada@example.org", password)

	b.visit("/posts/" + post)
	b.click(comment + " [data-icon=reply]")
	ask[bool](b, transfer(`document.querySelector(".thread textarea")`, "paste", "bed.jpg", photoFile(2)))
	b.shows(comment+" [role=status]", "Image uploads are turned off here.")
	b.inspectDressed("attachments-refused")

	b.visit("/new")
	if !b.is(transfer(`document.querySelector("textarea")`, "drop", "bed.jpg", photoFile(2))) {
		t.Error("the browser would open the dropped file in place of the form")
	}
	b.shows("form [role=status]", "Image uploads are turned off here.")
}

// bitmap is a BMP file with one red pixel.
const bitmap = "BM\x1e\x00\x00\x00\x00\x00\x00\x00\x1a\x00\x00\x00" +
	"\x0c\x00\x00\x00\x01\x00\x01\x00\x01\x00\x18\x00\x00\x00\xff\x00"

func TestImagesWithoutScripts(t *testing.T) {
	t.Parallel()
	s := serve(t, t.TempDir())
	s.operator().must(t, 200, "PATCH", "/api/site", map[string]bool{"imageUploads": true})
	_, post := thread(t, s, "ada")
	file := filepath.Join(t.TempDir(), "photo.jpg")
	if err := os.WriteFile(file, photoFile(3), 0o600); err != nil {
		t.Fatal(err)
	}
	b, path := s.open(t), "/posts/"+post
	b.without()
	b.signIn("ada@example.org", password)
	b.visit(path)
	b.run(chromedp.SetUploadFiles(chromedp.CSS("[name=attach]"), []string{file}))
	b.goes("[name=upload]", path+"/comments*")
	b.click("[name^=alt]")
	b.run(chromedp.KeyEvent("A fern"))
	b.picture("attachments-plain")
	b.goes("#reply .buttons button", path+"?comment=*")
	b.waitFor("the image is shown", `document.querySelector(".images img[alt='A fern']")?.naturalWidth === 640`)

	b.visit("/account/profile")
	b.run(chromedp.SetUploadFiles(chromedp.CSS("#f-file"), []string{file}))
	b.click("[action='/account/picture'] button")
	b.shows("#notice", "Your new profile picture is held for review.")

	b = s.open(t)
	b.signIn(operatorEmail, operatorPassword)
	b.visit("/queue/next?kind=support")
	b.shows("#p-pending-picture", "Requested profile picture")
	b.inspectDressed("picture-review")
	b.goes("[action$=approve] button", "/queue*")
	b.visit("/u/ada")
	b.waitFor("the profile shows the picture", `document.querySelector(".profile img.avatar")?.naturalWidth === 640`)
	b.visit("/account/profile")
	b.run(chromedp.SetUploadFiles(chromedp.CSS("#f-file"), []string{file}))
	b.click("[action='/account/picture'] button")
	b.shows("#notice", "Your profile picture was changed.")
	b.inspectDressed("picture-edit")
	for name, page := range map[string]string{"picture-thread": path, "picture-settings": "/site"} {
		b.visit(page)
		b.inspectDressed(name)
	}
	b.calm()
}

func TestImagesInWidget(t *testing.T) {
	t.Parallel()
	b := startBlog(t)
	b.staff.must(t, 200, "PATCH", "/api/spaces/blog", map[string]bool{"imageUploads": true})
	b.signUp("ann")
	d := newChromiumDriver(b.open(t))
	d.blockThirdPartyCookies()
	r := b.reader(t, d)
	const shown = `all(".images img").map(i => (i.loading = "eager", [i.alt, i.naturalWidth])).join() === %s`
	phone := testimage.PhonePhoto(testimage.Photo(1, 600, 800))
	r.step("paste, reload and send", func(r *reader) {
		r.visit("/tomatoes/")
		r.signInWithPopup("Sign in to comment", "ann")
		r.expect(transfer(`all("textarea")[0]`, "paste", "phone.jpg", phone))
		r.write("Image description", "Sungold")
		r.reload()
		r.until(`all(".attachments input")[0].value === "Sungold"`)
		r.eval(`all(".attachments img")[0].src += "expired"`)
		r.until(`(i => (i.loading = "eager", !i.src.endsWith("expired") && i.naturalWidth))(all(".attachments img")[0])`)
		d.inspectDressed("widget-composer")
		r.click("", "Comment")
		r.sees("Held for review")
		r.until(shown, "Sungold,480")
		r.expect(`!all(".attachments li").length`)
	})
	r.step("edit", func(r *reader) {
		r.choose("", "Edit")
		r.expect(transfer(`all(".edit textarea")[0]`, "drop", "second.jpg", photoFile(2)))
		r.click("", "Save") // during the upload
		r.until(shown, "Sungold,480,Image without a description,640")
		d.inspectDressed("widget-images")
		r.choose("", "Edit")
		r.click("", "Remove image")
		r.click("", "Save")
		r.until(shown, "Sungold,480")
	})
	r.step("convert", func(r *reader) {
		r.choose("", "Edit")
		r.expect(transfer(`all(".edit textarea")[0]`, "drop", "restarts.jpg", unsupportedJPEG(t)))
		r.expect(transfer(`all(".edit textarea")[0]`, "drop", "strip.png", stripPNG()))
		r.click("", "Save")
		r.until(shown, "Sungold,480,Image without a description,96,Image without a description,1")
		r.expect(`all(".images img").every(i => i.offsetHeight <= 482)`)
		d.inspectDressed("widget-converted")
	})
	r.step("blocked image", func(r *reader) {
		b.staff.must(t, 201, "PUT", "/api/hash-lists/scams", map[string]string{"action": "reject"})
		b.staff.must(t, 200, "POST", "/api/hash-lists/scams/hashes",
			map[string][]string{"hashes": {fmt.Sprintf("sha256 %x", sha256.Sum256(phone))}})
		d.run(command(network.SetCacheDisabled, network.SetCacheDisabledParams{CacheDisabled: true}))
		r.reload()
		r.until(shown, "Image without a description,96,Image without a description,1")
		r.sees("This image is not available.")
		r.expect(`all(".images a").length === 2`)
		d.picture("widget-blocked-image")

		r.choose("", "Edit")
		r.until(`all(".attachments img").map(i => i.loading = "eager").length === 2`)
		r.expect(`all(".attachments li")[0].innerText.includes("This image is not available.")`)
	})
}
