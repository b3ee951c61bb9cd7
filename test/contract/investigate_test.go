package contract

import (
	"flag"
	"fmt"
	"strings"
	"testing"
	"time"
)

var chatLines = flag.Int("chat-lines", 300, "the size of the history in TestInvestigateInBrowser")

// fillChat stores a game's chat, in which 201 lines by 40 players link to one domain. It returns one of those.
func fillChat(t *testing.T, op *client) (reported map[string]any) {
	const campaign = 201
	var batch []map[string]any
	for i := range *chatLines {
		author, text := fmt.Sprint("player-", i%5_000), fmt.Sprintf("Good game in round %d, see you at the next one", i)
		inCampaign := (i+1)*campaign / *chatLines > i*campaign / *chatLines
		if inCampaign {
			author = fmt.Sprint("seller-", i*campaign / *chatLines % 40)
			text = fmt.Sprintf("The map for level %d is on https://gold-farm.example/maps", i)
		}
		written := time.Now().Add(-72 * time.Hour / time.Duration(*chatLines) * time.Duration(*chatLines-i))
		line := map[string]any{"id": fmt.Sprint(i), "text": text, "keep": true, "createdAt": written,
			"author": map[string]string{"id": author, "name": author}}
		if batch = append(batch, line); inCampaign {
			reported = line
		}
		if len(batch) == 100 || i == *chatLines-1 {
			op.must(t, 200, "POST", "/api/spaces/game/judge/batch", map[string]any{"items": batch})
			batch = nil
		}
	}
	return reported
}

// From one reported chat line, a moderator finds the 200 others with the same domain, spares one on each of two pages,
// removes the rest and bans their authors, saves the search as a rule, and undoes the action.
func TestInvestigateInBrowser(t *testing.T) {
	t.Parallel()
	s := serveWith(t, t.TempDir(), append(operatorEnv(), "TICKETING_LIMITS=0"))
	op := s.operator()
	op.must(t, 201, "POST", "/api/spaces", map[string]string{"slug": "game", "name": "My game"})
	s.signUp("mona")
	op.must(t, 200, "POST", "/api/spaces/game/members",
		map[string]string{"email": "mona@example.org", "role": "moderator"})
	line := fillChat(t, op)
	ticket := op.must(t, 201, "POST", "/api/spaces/game/reports", map[string]any{"id": line["id"],
		"author": line["author"], "reporter": map[string]string{"id": "witness"}, "reason": "Sells gold"}).str("id")
	statuses := func() string {
		return fmt.Sprint(op.must(t, 200, "POST", "/api/investigations/search?space=game",
			map[string]string{"words": "gold-farm"}).body["statuses"])
	}
	before := statuses()
	b := s.open(t)
	b.signIn("mona@example.org", password)
	var inspecting time.Duration
	review := func(name string) {
		start := time.Now()
		b.review(name)
		inspecting += time.Since(start)
	}

	start := time.Now()
	b.visit("/queue/" + ticket)
	b.goes("#find-similar", "/moderation/investigate?*")
	b.shows("#coverage", "Searched the whole history")
	b.shows("#matched", "201 matches")
	review("investigate")
	b.goes("#facet-authors a", "/moderation/investigate?*")
	b.shows("#matched", "6 matches")
	b.press("#f-c2-remove")
	wait(t, "the condition is removed", func() bool { return b.is(`!document.getElementById("f-c2-remove")`) })
	b.goes("#search", "/moderation/investigate?*")
	b.shows("#bulk-remove", "Remove")
	if b.press("[data-select=none]"); !b.is(`!document.querySelector("#selection :checked")`) {
		t.Error("Select none left something selected")
	}
	b.press("[data-select=all]")
	b.press("#matches [name=id]")
	b.goes("#facet-domains a", "/moderation/investigate?*")
	b.shows("#bulk-remove", "Remove")
	if b.is(`document.querySelector("#matches [name=id]").checked`) {
		t.Error("a facet checked the spared result again")
	}
	b.goes("#older", "/moderation/investigate?*")
	b.shows("#bulk-remove", "Remove")
	b.press("#matches [name=id]")
	b.goes("#bulk-remove", "/moderation/investigate?*")
	b.shows("#bulk", "Items that will change: 199")
	review("investigate-remove")
	b.click("#f-ban")
	b.goes("#bulk button", "/moderation/investigate/actions/*")
	action := b.at()
	b.shows("#progress", "finished")
	b.shows("#changed", "199")
	b.shows("#banned", "38")
	review("investigate-action")
	if got := statuses(); !strings.HasPrefix(got, "[map[count:199 value:rejected]") {
		t.Errorf("after the removal, the statuses are %s", got)
	}

	b.goes("#save-as-rule", "/moderation/rules/edit?*")
	b.typeInto("#f-name", "Gold sellers")
	b.picture("investigate-rule")
	b.goes("#save", "/moderation/rules?*")
	b.shows("#rules", "gold-farm.example")
	b.visit(action)
	b.click("#bulk-undo summary")
	b.click("dialog.confirm button.danger")
	b.shows("#reverted", "199")
	b.shows("#unbanned", "38")
	took := time.Since(start) - inspecting
	t.Logf("the story took %v with %d lines", took, *chatLines)
	if got := statuses(); got != before {
		t.Errorf("after the undo, the statuses are %s, want %s", got, before)
	}
	b.calm()
}
