package contract

import (
	"fmt"
	"testing"
)

// looksOf returns an expression for the colors and the icon of an element.
func looksOf(selector string) string {
	return fmt.Sprintf(`(e => [getComputedStyle(e).backgroundColor, getComputedStyle(e).color,
		getComputedStyle(e, "::before").maskImage])(document.querySelector(%s))`, quoted(selector))
}

func TestMeaningDoesNotDependOnTheAccent(t *testing.T) {
	t.Parallel()
	s := serve(t, t.TempDir())
	ada, post := thread(t, s, "ada")
	comments := "/api/posts/" + post + "/comments"
	held := ada.must(t, 201, "POST", comments, map[string]string{"text": "The route is at https://bit.ly/route"}).str("id")
	until(t, ada, comments+"/"+held, "held")
	ticket := fmt.Sprint("/queue/", openTicket(t, s.operator(), held)["id"])
	b := s.open(t)
	b.signIn(operatorEmail, operatorPassword)

	first := map[string][2][3]string{}
	for _, accent := range []string{"#1f63c6", "#d9480f", "#17733a"} {
		s.operator().must(t, 200, "PATCH", "/api/branding", map[string]string{"accent": accent})
		for _, page := range []string{"/queue", ticket, "/posts/" + post} {
			b.visit(page)
			approve := ask[[3]string](b, looksOf(":is(.verdict, .decide) [value=approve]"))
			reject := ask[[3]string](b, looksOf(":is(.verdict, .decide) [value=reject]"))
			for i, what := range []string{"fill", "text color", "icon"} {
				if approve[i] == reject[i] {
					t.Errorf("%s with %s: both buttons have the %s %s", page, accent, what, approve[i])
				}
			}

			looks := [2][3]string{approve, reject}
			if before, seen := first[page]; seen && before != looks {
				t.Errorf("%s: the accent %s changes the buttons from %v to %v", page, accent, before, looks)
			}
			first[page] = looks
		}
	}
	b.inspectDressed("meaning-thread")

	icons := ask[int](b, `new Set(["notice", "reason", "faults"].map(className =>
		getComputedStyle(document.body.appendChild(Object.assign(document.createElement("p"), {className})), "::before")
			.maskImage).filter(icon => icon !== "none")).size`)
	if icons != 3 {
		t.Errorf("successes, warnings and errors have %d different icons, want 3", icons)
	}
}
