package contract

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

const refundScript = `// Holds content that asks for a refund.
export default function (item) {
	console.log("checking", item.text.length, "characters")
	if (/\brefund\b/i.test(item.text)) {
		return { action: "hold", labels: ["refund"], detail: "Our support team will reply." }
	}
}
`

// inEditor is a JavaScript expression for an element of a file's CodeMirror editor.
func inEditor(file, selector string) string {
	return fmt.Sprintf(`document.querySelector("#file-%s .codemirror").shadowRoot.querySelector(%s)`,
		file, quoted(selector))
}

func (b *tab) editorShows(file, selector, text string) {
	b.t.Helper()
	script := fmt.Sprintf(`%s?.textContent.includes(%s) === true`, inEditor(file, selector), quoted(text))
	wait(b.t, fmt.Sprintf("%s in the %s editor says %q", selector, file, text), func() bool { return b.is(script) })
}

// replaceFile selects all of a file with the keyboard, and pastes a text over it.
func (b *tab) replaceFile(file, text string) {
	b.t.Helper()
	b.press("#tab-" + file)
	ask[bool](b, inEditor(file, ".cm-content")+".focus(), true")
	b.run(chromedp.KeyEvent("a", chromedp.KeyModifiers(chromedp.ModifierCtrl)),
		command(input.InsertText, input.InsertTextParams{Text: text}))
	script := fmt.Sprintf(`document.getElementById("f-%s").value === %s`, file, quoted(text))
	wait(b.t, "the form has the new "+file, func() bool { return b.is(script) })
}

// signInAgain ends the session, presses a button, and signs in on the page that follows.
func (b *tab) signInAgain(button, signInPath, to string) {
	b.t.Helper()
	b.run(command(network.ClearBrowserCookies, cdp.Empty{}))
	b.goes(button, signInPath)
	b.fill("email", operatorEmail)
	b.fill("password", operatorPassword)
	b.goes("main form button", to)
}

// An operator takes a script from a template to production in the browser.
func TestScriptEditorInBrowser(t *testing.T) {
	t.Parallel()
	s := serve(t, t.TempDir())
	ada, post := thread(t, s, "ada")
	b := s.open(t)
	b.signIn(operatorEmail, operatorPassword)
	b.visit("/plugins")
	if b.is(`"CodeMirror" in window`) {
		t.Error("CodeMirror is loaded outside the editor")
	}
	b.goes("#new-script", "/plugins/scripts/new")
	b.picture("script-templates")
	b.goes(".starters a", "/plugins/scripts/edit*")
	b.fill("name", "refunds")
	b.completesScriptAPI()
	b.marksScriptErrors()

	b.replaceFile("tests", "[]")
	b.fill("text", "I want a refund!")
	b.replaceFile("script", refundScript)
	b.run(chromedp.KeyEvent(kb.Enter, chromedp.KeyModifiers(chromedp.ModifierCtrl)))
	b.shows("#output h2", "hold")
	b.shows("#output .console", "checking 16 characters")
	b.review("script-tried")
	b.press("#add-test")
	b.shows("#output h2", "1 passed")
	b.picture("script-tests")

	b.signInAgain("#run-tests", "/login?*", "/plugins/scripts/edit*") // leaves the page and comes back
	b.shows("#draft-notes", "Your draft was restored.")
	b.editorShows("script", ".cm-content", "asks for a refund")
	b.press("#tab-tests")
	b.editorShows("tests", ".cm-content", "I want a refund!")
	b.fill("name", "refunds")
	b.press("#backtest")
	b.shows("#output", "this would newly hold 0")
	b.goes("#save", "/plugins/refunds?version=*")
	b.shows("#rollout-effect", "this would newly hold 0")
	b.goes("#edit-script", "/plugins/scripts/edit?plugin=refunds")
	b.picture("script-edit")
	b.goes("#shadow", "/plugins/refunds")
	b.picture("script-shadow")
	b.goes(`.seat.shadow a[href$="/promote"]`, "/plugins/refunds/change/promote")
	b.goes("main form button", "/plugins/refunds")
	comments := "/api/posts/" + post + "/comments"
	created := ada.must(t, 201, "POST", comments, map[string]string{"text": "Where is my refund?"})
	until(t, ada, comments+"/"+created.str("id"), "held")
	b.savesWithoutJavaScript()
	b.calm()
}

// completesScriptAPI checks completion, and that Tab leaves the editor.
func (b *tab) completesScriptAPI() {
	b.t.Helper()
	b.replaceFile("script", "const rule = (item) => ")
	b.run(chromedp.KeyEvent("item.authorA"))
	b.editorShows("script", ".cm-tooltip-autocomplete [aria-selected]", "authorAge")
	b.picture("script-completion")
	b.run(chromedp.KeyEvent(kb.Escape + " + item.staffT"))
	b.editorShows("script", ".cm-completionInfo", "The tags that moderators have added")
	b.run(chromedp.KeyEvent(kb.Escape + " + findPat"))
	b.editorShows("script", ".cm-tooltip-autocomplete [aria-selected]", "findPattern")
	ask[bool](b, inEditor("script", ".cm-tooltip-autocomplete li")+
		`.dispatchEvent(new MouseEvent("mousedown", {bubbles: true}))`)
	b.editorShows("script", ".cm-line", `import { findPattern } from "ticketing"`)
	b.run(chromedp.KeyEvent(kb.Tab))
	if focus := ask[string](b, `document.activeElement.id`); focus != "f-text" {
		b.t.Errorf("Tab moved the focus to %q", focus)
	}
}

func (b *tab) marksScriptErrors() {
	b.t.Helper()
	b.replaceFile("script", strings.Replace(refundScript, "item.text.length", "item.typo.length", 1))
	b.press("#tab-config")
	b.press("#try") // selects the tab with the error
	b.shows("#problem", "Script, line 3")
	b.editorShows("script", ".cm-line:has(.cm-lintRange-error)", "item.typo.length")
	b.review("script-error")
}

// savesWithoutJavaScript changes the script in the text area. The change survives the end of the session.
func (b *tab) savesWithoutJavaScript() {
	b.t.Helper()
	b.without()
	b.visit("/plugins/scripts/edit?plugin=refunds")
	b.fill("script", strings.Replace(refundScript, `["refund"]`, `["money-back"]`, 1))
	b.fill("text", "A refund, please.")
	b.signInAgain("#save", "/plugins/scripts/save*", "/login")
	b.shows("#faults", "Your draft has been restored")
	b.goes("#try", "/plugins/scripts/edit*")
	b.shows("#output", "money-back")
	b.picture("script-plain")
	b.goes("#save", "/plugins/refunds?version=*")
	b.shows("#p-versions + ol", "v2")
}
