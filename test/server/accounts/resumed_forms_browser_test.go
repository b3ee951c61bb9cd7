package accounts_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"ticketing/test/testutil/chromium"
	"ticketing/test/testutil/testserver"
)

func TestScriptedFormsResumeInBrowser(t *testing.T) {
	chromium.Need(t)
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	ctx, stop := chromium.Start(t)
	defer stop()
	b := &passkeyTab{t: t, ctx: ctx}
	fill := func(name, value string) {
		b.until(fmt.Sprintf(`document.querySelector("main [name=%s]").value = %q`, name, value))
	}

	enterPassword := func() {
		fill("password", testserver.OperatorPassword)
		b.click("form:has([name=password]) button")
	}

	b.do(chromedp.Navigate(s.URL + "/login?next=/moderation/models/edit"))
	fill("email", testserver.OperatorEmail)
	enterPassword()

	// htmx sends this form.
	fill("url", "not-an-address")
	s.Advance(16 * time.Minute)
	b.click("#test")
	b.see("Your form will be submitted afterward")
	enterPassword()
	b.until(`document.querySelector("[name=url]").value === "not-an-address"`)

	// app.js sends this form. The file is too large to be in each form of the prompt.
	b.do(chromedp.Navigate(s.URL + "/plugins"))
	s.Advance(16 * time.Minute)
	b.until(`(() => {
		const form = document.querySelector("#upload"), chosen = new DataTransfer();
		chosen.items.add(new File([new Uint8Array(900000)], "zeros.wasm"));
		form.elements.file.files = chosen.files;
		form.elements.name.value = "zeros";
		form.requestSubmit();
		return true;
	})()`)
	b.see("Your form will be submitted afterward")
	b.until(`document.body.appendChild(document.querySelector("[name=kept_large]"))`) // as if another form had it
	enterPassword()
	b.until(`/WebAssembly|module/.test(document.querySelector("#upload #faults").textContent)`)
}
