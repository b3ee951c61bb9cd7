package main

import (
	"net/http"
	"time"

	"ticketing/internal/released"
)

// format5Questions are the routes that show what format5 has stored, beyond posts, comments and tickets.
var format5Questions = []string{"/api/site", "/api/spaces", "/api/spaces/game", "/api/spaces/game/members",
	"/api/tickets?space=game", "/api/decisions?space=game&limit=100", "/api/keys", "/api/apps", "/api/webhooks",
	"/api/users?limit=100"}

// format5 stores one of each type that came with cluster format 5.
func (t *town) format5(operator, mo, ada, bob *released.Person) {
	t.do(operator, http.MethodPatch, "/api/site", object{"rules": "Be kind to each other."})
	t.post(operator, "/api/apps", object{"name": "Garden Club"})
	t.post(operator, "/api/webhooks", object{"url": "https://example.org/hooks", "enabled": false})
	t.post(operator, "/api/spaces", object{"slug": "game", "name": "A game"})
	t.post(operator, "/api/spaces/game/members", object{"email": ada.Email})
	t.post(operator, "/api/keys", object{"name": "Game server", "space": "game", "scopes": []string{"judge"}})
	for id, text := range map[string]string{"1": "Good game!", "2": "Free skins at bit.ly/abc", "3": advertising} {
		t.post(operator, "/api/spaces/game/judge", object{"id": id, "text": text, "keep": true,
			"author": object{"id": "player-" + id}})
	}
	t.markdown(ada)
	t.spellings(operator, bob)
	removed := t.write(ada, "approved", object{"post": t.ids["post"][0], "text": "This one goes too far."})
	t.change(mo, http.MethodDelete, removed, nil)
	t.person("sue")
	t.post(mo, "/api/users/"+t.ids["user"][len(t.ids["user"])-1]+"/suspend",
		object{"until": time.Now().AddDate(0, 0, 30), "reason": "Insults."})
}

// markdown stores a formatted post and comment.
func (t *town) markdown(author *released.Person) {
	t.write(author, "approved", object{"title": "Formatted", "format": "markdown",
		"body": "Some **bold** words.\n\n- one\n- two\n\n> A [link](https://example.org/page)."})
	t.write(author, "approved", object{"post": t.ids["post"][0], "format": "markdown", "text": "In `code` and *italics*."})
}

// spellings stores decisions that depend on how letters are folded, so that a replay with another folding differs.
func (t *town) spellings(operator, author *released.Person) {
	t.post(operator, "/api/rules/blocklist/lists", object{"list": "spellings", "new": true, "action": "hold",
		"mode": "add", "entries": []string{"sinir", "șmecher", "کثیف", "grumble"}})
	for _, c := range [][2]string{{"held", "sınır kapısı"}, {"approved", "Un şmecher."}, {"approved", "تو كثيف هستي"},
		{"approved", "A grumble™ a day."}} {
		t.write(author, c[0], object{"post": t.ids["post"][1], "text": c[1]})
	}
}
