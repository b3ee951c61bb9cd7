package contract

import "testing"

// TestWidgetFitsHostPage uses a new browser for each case, so that the cases share no session.
func TestWidgetFitsHostPage(t *testing.T) {
	t.Parallel()
	b := startBlog(t)
	b.allowGuests("held")

	for name, part := range map[string]func(*reader){
		"language":             usesPageLanguage,
		"pre-rendered content": keepsPrerenderedContent,
		"key events":           keepsKeyEvents,
		"sign-out":             deletesDraftsOnSignOut,
		"first comment":        showsFirstCommentLive,
	} {
		t.Run(name, func(t *testing.T) { b.reader(t, newChromiumDriver(b.open(t))).step(name, part) })
	}
}

func usesPageLanguage(r *reader) {
	r.visit("/language/")
	r.eval(`widget.lang = "fr_FR"`)
	r.until(`all("section")[0].lang === "fr"`)

	const send = `(form => {
		form.querySelector("textarea").value = " ";
		form.querySelector("[autocomplete=nickname]").value = %s.repeat(10);
		form.requestSubmit();
	})(all("form")[0])`
	r.eval(send, "Camille")
	r.sees("Le nom doit comporter de 1 à 60 caractères visibles.")
	r.eval(send, "Jo")
	r.sees("Saisissez un texte.")

	r.leave(`window.open = () => null; widget.signIn()`)
	r.expect(`document.documentElement.lang === "fr" && document.querySelector("[name=password]")`)
}

func keepsPrerenderedContent(r *reader) {
	r.visit("/")
	r.expect(`(added => {
		added.setAttribute("space", "blog");
		added.append(Object.assign(document.createElement("p"), {textContent: "Pre-rendered"}));
		document.body.append(added);
		return added.firstChild.checkVisibility();
	})(document.createElement("ticketing-comments"))`)
}

func keepsKeyEvents(r *reader) {
	r.visit("/keys/")
	r.write("Write a comment", "a")

	for _, event := range []string{"keydown", "keypress", "keyup"} {
		r.eval(`addEventListener(%s, event => event.preventDefault())`, event)
		r.expect(`all("textarea")[0].dispatchEvent(
			new KeyboardEvent(%s, {key: "/", bubbles: true, composed: true, cancelable: true}))`, event)
	}
}

func deletesDraftsOnSignOut(r *reader) {
	r.visit("/drafts/")
	r.write("Write a comment", "Just passing by.")
	r.write("Your name", "Robin")
	r.click("", "Comment as guest")
	r.sees("Thanks! Others will see this")
	r.write("Write a comment", "A private thought")
	r.visit("/more-drafts/")
	r.write("Write a comment", "Another private thought")

	r.click("", "Sign out")
	r.sees("Comment as guest")
	r.expect(`all("textarea").every(field => !field.value)`)
	r.expect(`!JSON.stringify(localStorage).includes("private thought")`)
}

func showsFirstCommentLive(r *reader) {
	r.visit("/empty/")
	r.sees("No comments yet")
	r.eval(`widget.scrollIntoView()`)

	r.blog.publish(r.blog.staff, "/empty/", "", "Sow in March.")
	r.click("", "Show 1 new comment")
	r.sees("Sow in March.")
}
