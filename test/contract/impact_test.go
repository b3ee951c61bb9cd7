package contract

import "testing"

// An owner blocks a word that is too common, sees what it would reject, narrows it, and saves it.
func TestBacktestBeforeSavingInBrowser(t *testing.T) {
	t.Parallel()
	s := serve(t, t.TempDir())
	ada, post := thread(t, s, "ada")
	comments := "/api/posts/" + post + "/comments"
	created := ada.must(t, 201, "POST", comments, map[string]string{"text": "I paid ten dollars for the seeds."})
	until(t, ada, comments+"/"+created.str("id"), "approved")

	b := s.open(t)
	b.signIn(operatorEmail, operatorPassword)
	b.visit("/plugins")
	b.fill("words", "dollars")
	b.goes("#words button", "/moderation/rules/basics")
	b.shows(".effect", "Of the last 2 items, this would newly hold 0, reject 1 and release 0.")
	b.shows(".items", "I paid ten dollars")
	b.review("backtest-question")

	b.goes("button[value=edit]", "/moderation/rules/answer")
	b.shows("#faults", "Your changes are not saved yet.")
	b.fill("words", "1,000 dollars")
	b.goes("#words button[value=only]", "/moderation/rules/basics")
	b.shows(".effect", "this would newly hold 0 and release 0.")

	b.goes("button[value=apply]", "/plugins")
	b.shows("#notice", "Saved.")
	b.shows("#f-words", "1,000 dollars")
	b.calm()
}

// An owner backtests a list that no rule uses yet, drops the entry that matches good comments, and undoes that.
func TestDroppingListEntriesInBrowser(t *testing.T) {
	t.Parallel()
	s := serve(t, t.TempDir())
	ada, post := thread(t, s, "ada")
	comments := "/api/posts/" + post + "/comments"
	for _, text := range []string{"I paid ten dollars for the seeds.", "The bonus packet was worth two dollars."} {
		created := ada.must(t, 201, "POST", comments, map[string]string{"text": text})
		until(t, ada, comments+"/"+created.str("id"), "approved")
	}

	b := s.open(t)
	b.signIn(operatorEmail, operatorPassword)
	b.visit("/moderation/lists")
	b.fill("name", "spam")
	b.fill("entries", "casino\ndollars\nbonus")
	b.goes("form[enctype] button", "/moderation/lists/spam")

	b.goes("button[value=only]", "/moderation/lists/spam")
	b.shows(".list-matches", "The list matches 2 of 3 recent published items.")
	b.shows(".list-matches mark", "dollars")
	b.review("list-backtest")

	b.goes("button[value=drop]", "/moderation/rules/answer")
	b.shows("#l-entries", "2 entries")
	b.review("list-pruned")
	b.goes("#notice button", "/moderation/lists/spam")
	b.shows("#l-entries", "3 entries")
	b.calm()
}
