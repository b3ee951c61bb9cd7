package contract

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"
)

// pick selects the option of a menu by its label.
func (b *tab) pick(id, label string) {
	b.t.Helper()
	script := fmt.Sprintf(`(menu => {
		const option = [...menu?.options ?? []].find(o => o.text === %s);
		if (!option || menu.closest(".htmx-settling")) return false;
		menu.focus();
		option.selected = true;
		for (const type of ["input", "change"]) menu.dispatchEvent(new Event(type, {bubbles: true}));
		return true;
	})(document.getElementById(%s))`, quoted(label), quoted(id))
	wait(b.t, fmt.Sprintf("#%s offers %q", id, label), func() bool { return b.is(script) })
}

// idle waits until the rule editor has shown the response to its last change.
func (b *tab) idle() {
	b.t.Helper()
	wait(b.t, "the editor is idle", func() bool { return b.is(`!document.querySelector(".htmx-request, .htmx-settling")`) })
}

func (b *tab) press(selector string) {
	b.t.Helper()
	b.idle()
	const click = `(e => { e?.focus(); e?.click(); return !!e })(document.querySelector(%s))`
	if !ask[bool](b, fmt.Sprintf(click, quoted(selector))) {
		b.fatal(fmt.Errorf("there is no %s", selector))
	}
}

// typeInto sends key presses to a field.
func (b *tab) typeInto(selector, text string) {
	b.t.Helper()
	b.idle()
	b.run(chromedp.SendKeys(chromedp.CSS(selector), text))
}

// review checks the page with axe in all views, and leaves pictures if they are wanted.
func (b *tab) review(name string) {
	b.t.Helper()
	b.idle()
	views := []view{{"dark", 390}, {"light", 1280}}
	if *images != "" {
		views = append([]view{{"light", 390}, {"dark", 1280}}, views...)
	}
	for _, v := range views {
		b.dress(v.width, v.theme)
		b.inspect(fmt.Sprintf("%s (%s, %d px)", name, v.theme, v.width))
		b.picture(fmt.Sprintf("%s-%s-%d", name, v.theme, v.width))
	}
}

// A moderator makes "hold links to casino sites from accounts under two days old" live without JSON, after seeing what
// it would have done.
func TestRuleBuilderInBrowser(t *testing.T) {
	t.Parallel()
	s := serve(t, t.TempDir())
	ada, post := thread(t, s, "ada")
	becomes := func(text, status string) {
		t.Helper()
		comments := "/api/posts/" + post + "/comments"
		until(t, ada, comments+"/"+ada.must(t, 201, "POST", comments, map[string]string{"text": text}).str("id"), status)
	}
	becomes("The best odds in town are at https://royal-casino.example/bonus", "approved")
	becomes("Does anyone know a good book about openings?", "approved")
	becomes("We toured the old ballroom: https://casino-museum.example/tours", "approved")
	id := s.signUp("mona").must(t, 200, "GET", "/api/users/me", nil).str("id")
	s.operator().must(t, 200, "POST", "/api/users/"+id+"/roles", map[string][]string{"roles": {"moderator"}})

	b := s.open(t)
	b.signIn("mona@example.org", password)
	b.visit("/moderation/rules")
	b.review("builder-empty")
	b.goes("#new-rule", "/moderation/rules/edit")
	b.pick("f-c1-field", "A link's domain")
	b.idle()
	b.pick("f-c1-op", "contains")
	b.typeInto("#f-c1-value", "casino")
	b.shows("#preview-result", "Would have matched 2 of the last 4")
	if !b.is(`document.activeElement.id === "f-c1-value"`) {
		t.Error("the preview took the focus")
	}
	b.press("#f-c0-add")
	b.pick("f-c2-field", "Account age")
	b.typeInto("#f-c2-value", "2")
	b.press("#samples .wrong input")
	b.shows("#tests", "fails")
	b.press("#f-c1-exceptions")
	b.fill("c1-except", "casino-museum") // in one step, so that no later preview is pending
	ask[bool](b, `document.activeElement.dispatchEvent(new Event("input", {bubbles: true}))`)
	b.shows("#preview-result", "Would have matched 1 of the last 4")
	b.shows("#tests", "passes")
	b.typeInto("#f-name", "Casino links from new accounts")
	b.shows("#effect", "Of the last 4 items, this would newly hold 1 and release 0.")
	b.review("builder-editor")
	b.illustrate("rule-builder", ".panel:has(#conditions, #preview-result, #f-name)")
	b.goes("#save", "/moderation/rules/edit")
	b.goes("button[value=apply]", "/moderation/rules")
	b.shows("#rules", "2 days")
	b.review("builder-rules")
	becomes("Free spins at https://lucky-casino.example", "held")
	becomes("Our club is at https://chess.example", "approved")

	operator := s.open(t)
	operator.signIn(operatorEmail, operatorPassword)
	operator.visit("/plugins")
	operator.shows(".rulecards .built", "Casino links from new accounts")
	operator.review("all-rules")

	b.goes("#rules h2 a", "/moderation/rules/edit*")
	b.keepsTypingDuringUpdate()
	b.goes(".save > a", "/moderation/rules")
	b.confirms("#rules summary", "/moderation/rules")
	becomes("The film was shot in https://old-casino.example", "approved")
	b.calm()
}

// keepsTypingDuringUpdate types while the conditions are being replaced, and checks that the text and focus survive.
func (b *tab) keepsTypingDuringUpdate() {
	b.t.Helper()
	b.idle()
	ask[bool](b, `(() => {
		document.getElementById("f-c0-mode").dispatchEvent(new Event("change", {bubbles: true}));
		const field = window.before = document.getElementById("f-c1-value");
		field.focus();
		field.value += ", poker";
		field.setSelectionRange(9, 9);
		return field.dispatchEvent(new Event("input", {bubbles: true}));
	})()`)
	wait(b.t, "the conditions are replaced", func() bool { return b.is(`!before.isConnected`) })
	const state = `(e => [e.id, e.value, e.selectionStart].join("|"))(document.activeElement)`
	if got := ask[string](b, state); got != "f-c1-value|casino, poker|9" {
		b.t.Errorf("the focused field, its text and its caret are %s", got)
	}
}
