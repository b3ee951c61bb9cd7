package contract

import "testing"

// An operator who knows no JSON says what happens to which texts, changes it, and takes it back. A condition about all
// that newcomers write is none about their names.
func TestConditionsInBrowser(t *testing.T) {
	t.Parallel()
	const page, save = "/plugins/conditions/conditions", "#c-form + form button"
	s := serve(t, t.TempDir())
	ada, post := thread(t, s, "ada")
	becomes := func(text, status string) {
		t.Helper()
		comments := "/api/posts/" + post + "/comments"
		until(t, ada, comments+"/"+ada.must(t, 201, "POST", comments, map[string]string{"text": text}).str("id"), status)
	}
	b := s.open(t)
	b.signIn(operatorEmail, operatorPassword)
	b.visit(page)
	b.fill("label", "games")
	b.goes(save, page)
	b.shows("#faults", "This condition would match all content")
	b.fill("words", "poker")
	b.fill("domains", "nonsense")
	b.goes(save, page)
	b.shows("#e-domains", "line 1")
	b.fill("domains", "https://www.cards.example/")
	b.goes(save, page)
	b.shows("#c-all", "1 condition")
	becomes("Who plays poker?", "held")
	becomes("We meet at cards.example tonight.", "held")
	becomes("Who plays chess?", "approved")

	b.fill("label", "newcomers")
	b.fill("hours", "24")
	b.goes(save, page)
	b.shows("#c-all", "2 conditions")
	becomes("Who plays draughts?", "held")
	bob := s.signUp("bob")
	if me := bob.must(t, 200, "PATCH", "/api/users/me", map[string]string{"name": "Poker Bob"}); me.str("name") != "bob" {
		t.Errorf("his first name should pass, and this one wait: %s", me.raw)
	}

	b.visit(page + "?edit=1")
	b.goes("button[name=discard]", page)
	b.visit(page + "?edit=0")
	b.fill("words", "bridge")
	b.goes(save, page)
	b.shows("#c-all", "1 condition")
	becomes("Who plays poker today?", "approved")
	becomes("Who plays bridge?", "held")
	becomes("It is cards.example again.", "held")
}
