package contract

import (
	"encoding/json"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
)

const (
	markedRules = `{"config": {"rules": [
		{"name": "Price", "action": "reject", "beforeSending": true, "message": "Please add a **price**, such as $20.",
			"when": {"all": [
				{"field": "content", "op": "containsWord", "value": "selling"},
				{"not": {"field": "content", "op": "matches", "value": "\\$\\d"}}]}},
		{"name": "Thanks", "action": "flag", "beforeSending": true, "message": "A like says it too.",
			"when": {"field": "content", "op": "containsWord", "value": "thanks"}}]}}`

	// watchChecks counts the checks in window.checks. If window.stub is set, it responds in place of the server.
	watchChecks = `(send => { window.checks = 0; window.fetch = (url, init) => {
		if (!String(url).includes("/api/drafts/check")) return send(url, init);
		window.checks++;
		return window.stub ? window.stub() : send(url, init);
	}; return true })(fetch)`
	// failingCheck and hangingCheck are values for window.stub.
	failingCheck = `!!(window.stub = async () => new Response("", {status: 503}))`
	hangingCheck = `!!(window.stub = () => new Promise(() => {}))`
	// patientSend keeps a slow test machine from sending a form before its check has answered.
	patientSend = `(set => !!(window.setTimeout = (f, delay, ...rest) =>
		set(f, delay === 5000 && !window.stub ? 60000 : delay, ...rest)))(setTimeout)`
)

func TestCorrectingDraftsInBrowser(t *testing.T) {
	t.Parallel()
	site := startBlog(t)
	site.allowGuests("allowed")
	ada, post := thread(t, site.server, "ada")
	comment := "#c-" + publish(t, ada, post, "", "Who has a bike?")
	b := site.open(t)
	b.signIn("ada@example.org", password)
	b.dress(390, "light")
	r := site.reader(t, newChromiumDriver(b))

	b.visit("/posts/" + post)
	r.expect(`!document.querySelector("[src*=draft_notes], [href*=draft_notes], .draft-notes")`)
	r.visit("/unmarked/")
	r.eval(watchChecks)
	r.write("Write a comment", "Selling a bike.")
	r.write("Your name", "Robin")
	r.click("", "Comment as guest")
	r.seesPublished("Selling a bike.")
	r.expect(`checks === 0`)
	r.eval(`localStorage.clear()`)

	for _, query := range []string{"", "?space=blog"} {
		site.staff.must(t, 200, "PUT", "/api/conditions"+query, json.RawMessage(markedRules), "If-Match", "*")
	}
	correctsTopic(b)
	sendsRepliesAndEdits(b, post, comment)
	r.step("guest", func(r *reader) { correctsDraftAsGuest(r, b) })

	for _, query := range []string{"", "?space=blog"} {
		if tickets := site.staff.must(t, 200, "GET", "/api/tickets"+query, nil).items(); len(tickets) > 0 {
			t.Errorf("tickets were opened: %v", tickets)
		}
	}
	b.calm()
}

// retype replaces a field's text by keyboard.
func (b *tab) retype(selector, text string) {
	b.t.Helper()
	b.click(selector)
	ask[bool](b, `document.activeElement.select(), true`)
	b.run(chromedp.KeyEvent(text))
}

func correctsTopic(b *tab) {
	const place = `JSON.stringify(document.getElementById("f-body").getBoundingClientRect())`
	b.run(command(emulation.SetDeviceMetricsOverride, // the form is taller than this screen
		emulation.SetDeviceMetricsOverrideParams{Width: 390, Height: 640, DeviceScaleFactor: 1}))
	b.visit("/new")
	ask[bool](b, watchChecks+"&&"+patientSend)
	b.fill("title", "A red bike")
	b.retype("#f-body", "Selling")
	before := ask[string](b, place)
	b.shows(".draft-notes", "Please add a price, such as $20.If you send this as it is, it will be rejected.")
	if after := ask[string](b, place); after != before {
		b.t.Errorf("the field moved from %s to %s", before, after)
	}
	if !b.is(`document.querySelector(".draft-notes").getBoundingClientRect().bottom <= innerHeight`) {
		b.t.Error("the note is below the screen")
	}
	b.dress(390, "light")
	b.inspect("a topic with a note")
	b.picture("draft-notes-topic")

	ask[bool](b, `checks = 0, window.note = document.querySelector(".draft-notes > *"), true`)
	b.click("main .buttons button")
	b.waitFor("the note has the focus", `document.activeElement.matches(".draft-notes")`)
	if !b.is(`checks === 0 && note.isConnected`) {
		b.t.Error("an unchanged draft was checked or announced again")
	}

	b.retype("#f-body", "Selling it for $40.")
	b.waitFor("the note is gone", `!!document.querySelector(".draft-notes:empty ~ .buttons .anyway[hidden]")`)
	b.goes("main .buttons button", "/posts/*")
}

func sendsRepliesAndEdits(b *tab, post, comment string) {
	const form = ".thread .composer "
	reply := func(text string) {
		b.waitFor("the previous form is closed", `!document.querySelector(".thread .composer")`)
		b.click(comment + " > article [data-icon=reply]")
		b.retype(form+"textarea", text)
		ask[bool](b, `document.activeElement.form.requestSubmit(), true`)
	}
	b.visit("/posts/" + post)
	ask[bool](b, watchChecks+"&&"+patientSend)

	reply("Selling mine.")
	b.shows(form+".draft-notes", "Please add a price")
	b.dress(390, "dark")
	b.inspect("a reply with a note")
	b.picture("draft-notes-reply")
	b.dress(390, "light")
	b.click(form + ".anyway")
	b.shows(".thread .reason", "This was rejected.")

	reply("Thanks!")
	b.shows(form+".draft-notes", "You can still send this")
	b.click(form + ".buttons button")
	b.shows(".thread .text", "Thanks!")

	b.waitFor("the reply is closed", `!document.querySelector(".thread .composer")`)
	ask[bool](b, `document.querySelector("`+comment+` > article [data-icon=edit]").click(), true`)
	b.retype(form+"textarea", "Selling a bike.")
	b.shows(form+".draft-notes", "Please add a price")
	b.click(form + ".buttons a")

	ask[bool](b, failingCheck+`&& !(checks = 0)`)
	b.click(comment + " > article [data-icon=reply]")
	b.retype(form+"textarea", "Selling a lamp.")
	b.waitFor("the check has failed", `checks > 0`)
	ask[bool](b, `!(window.stub = null)`)
	b.click(form + ".buttons button")
	b.shows(form+".draft-notes", "Please add a price")
	b.click(form + ".anyway")
	b.shows(".thread .text", "Selling a lamp.")

	for stub, text := range map[string]string{failingCheck: "Selling a book.", hangingCheck: "Selling a table."} {
		ask[bool](b, stub)
		reply(text)
		b.shows(".thread .text", text)
	}
}

func correctsDraftAsGuest(r *reader, page *tab) {
	const places = `JSON.stringify(within("", "textarea, input").map(f => f.getBoundingClientRect()))`
	r.visit("/marked/")
	r.eval(watchChecks + "&&" + patientSend)
	r.write("Write a comment", "Selling my bike.")
	r.write("Your name", "Gil")
	before := r.eval(places)
	r.sees("Please add a price")
	r.expect(places+` === %s`, before)
	r.expect(`all(".notes p").length === 1`) // although the server and the space both have the rule
	r.click("", "Comment as guest")
	r.until(`widget.shadowRoot.activeElement.matches(".notes") && !all("form[aria-busy=true]").length`)
	r.expect(`!all(".account .name").length`)
	page.inspect("the widget with a note")
	page.picture("draft-notes-widget")

	r.write("Write a comment", "Selling my bike for $40.")
	r.seesNo("Please add a price")
	r.click("", "Comment as guest")
	r.seesPublished("for $40")

	r.choose("for $40", "Edit")
	r.write("Edit", "Selling my old bike.")
	r.sees("Please add a price")
	page.dress(1280, "light")
	page.picture("draft-notes-widget-edit")
	r.click("for $40", "Send anyway")
	r.sees("This was rejected")

	r.eval(failingCheck + `&& !(checks = 0)`)
	r.write("Write a comment", "Selling a lamp.")
	r.until(`checks > 0`)
	r.eval(`!(window.stub = null)`)
	r.click("", "Comment")
	r.sees("Please add a price")

	r.eval(failingCheck)
	r.write("Write a comment", "Selling a book.")
	r.click("", "Comment")
	r.until(`article("Selling a book.")`)
}
