package model

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// allContent is a condition that every item meets.
const allContent = `{"field":"kind","op":"is","value":["post","comment"]}`

var bulkRoutes = []string{"POST /api/investigations/search", "POST /api/investigations/actions"}

// investigate searches everything in a space. Like every response, the result is checked for markers.
func (s *step) investigate() {
	space := s.oneOf(spaces...)
	p := s.moderatorOf(space)
	s.say(p, "searches all content of %q", space)
	s.call(p, "POST", inSpace("/api/investigations/search", space), object{"allSpaces": s.oneIn(2),
		"when": object{"field": "kind", "op": "is", "value": []string{"post", "comment"}}})
}

func (s *step) actInBulk() {
	s.applyBulk(s.oneOf("review", "remove", "ban"), s.oneOf("all", "only", "except"))
}

// applyBulk holds or removes an author's content in one space: all of it, only one item, or all except one. The action
// "ban" is a removal with banAuthors. The model does not predict what happens to an earlier revision that readers see
// while an edit waits.
func (s *step) applyBulk(action, selection string) {
	first := s.something(func(it *item) bool {
		hasMore := slices.ContainsFunc(s.items, func(o *item) bool {
			return o != it && o.author == it.author && o.space == it.space && o.status != "rejected" && o.decidable()
		})
		return it.public() && it.author != nil && it.author.ordinary() && (selection == "all" || hasMore)
	})
	items := filter(s.items, func(it *item) bool {
		return it.author == first.author && it.space == first.space && !it.deleted && !it.orphaned()
	})
	if slices.ContainsFunc(items, func(it *item) bool { return it.shown != nil && it.shown != it.current }) {
		panic(notApplicable{})
	}
	p, bans := s.moderatorOf(first.space), action == "ban" && !s.sanctioned(first.author, first.space, "ban")
	action = strings.Replace(action, "ban", "remove", 1)
	search := object{"when": object{"field": "author.id", "op": "equals", "value": first.author.id}}
	if selection != "all" {
		search[selection] = []string{s.matchOf(p, first, search)}
		items = filter(items, func(it *item) bool { return (it == first) == (selection == "only") })
	}
	s.say(p, "applies %s to the content of %s in %q (%s %v, bans: %t)", action, first.author.name, first.space,
		selection, first, bans)
	search["action"], search["includeReviewed"], search["banAuthors"] = action, true, bans
	id := createdID(s.call(p, "POST", inSpace("/api/investigations/actions", first.space), search))
	u := newUndoable(key(s.next()), id, p)
	s.awaitField(p, bulkPath(u, first.space, ""), `"state":"done"`)
	for _, it := range items {
		switch {
		case action == "remove" && it.status != "rejected":
			s.removeInBulk(u, it)
		case it.status == "approved":
			u.change(it, state{current: it.current, status: "held", reviewEdits: it.reviewEdits, amended: it.amended,
				heldInBulk: true})
		}
	}
	if bans && selection != "except" { // sparing a result also spares its author
		u.ban = s.bannedInBulk(p, first)
	}
	s.bulks = append(s.bulks, u)
}

// matchOf returns the ID by which a bulk action selects or spares an item.
func (s *step) matchOf(p *person, it *item, search object) string {
	var found list[struct{ DecisionID, Subject string }]
	must(0, json.Unmarshal([]byte(s.call(p, "POST", inSpace("/api/investigations/search", it.space), search).Body), &found))
	for _, m := range found.Items {
		if m.Subject == it.id {
			return m.DecisionID
		}
	}
	fail("investigation", "a search by author does not find %v", it)
	return ""
}

// bannedInBulk records the ban that a bulk action has imposed on an item's author.
func (s *step) bannedInBulk(by *person, it *item) *sanction {
	n := &sanction{key: key(s.next()), kind: "ban", space: it.space, serverWide: it.space == forum, target: it.author,
		by: by, active: true}
	s.eventually("the ban of a bulk action", func() error {
		var own list[struct{ ID, Kind, State string }]
		err := s.read(n.target, "/api/users/me/sanctions", &own)
		for _, got := range own.Items {
			known := slices.ContainsFunc(s.sanctions, func(other *sanction) bool { return other.id == got.ID })
			if n.id = got.ID; got.Kind == "ban" && got.State == "active" && !known {
				return nil
			}
		}
		return fmt.Errorf("%s is not banned (%v)", n.target.name, err)
	})
	s.addSanction(n)
	return n
}

func (m *model) removeInBulk(u *undoable, it *item) {
	u.change(it, state{current: it.current, status: "rejected", reviewEdits: true, amended: it.amended, decidedBy: u.by})
	u.tickets = append(u.tickets, m.closeTickets(func(t *ticket) bool { return t.item == it })...)
}

func bulkPath(u *undoable, space, rest string) string {
	return inSpace(fmt.Sprint("/api/investigations/actions/", u.id, rest), space)
}

// undoBulk undoes an action after which nothing else has happened to its items.
func (s *step) undoBulk() {
	u := pick(s, s.bulks, func(u *undoable) bool {
		for it := range u.before {
			if !u.unchanged(it) || it.author.deleted || s.removedByBan(it) ||
				slices.ContainsFunc(s.tickets, func(t *ticket) bool { return t.open && t.item == it }) {
				return false
			}
		}
		return !u.done && (u.ban == nil || !u.ban.appealed)
	})
	for s.touched = range u.before {
		break
	}
	p := s.moderatorOf(s.touched.space)
	s.say(p, "undoes the bulk action on the content of %s", s.touched.author.name)
	s.call(p, "POST", bulkPath(u, s.touched.space, "/undo"), nil)
	s.awaitField(p, bulkPath(u, s.touched.space, ""), `"state":"undone"`)
	if u.revert(); u.ban != nil {
		u.ban.revert()
	}
}

// tryThresholds shadows and backtests a rule that would hold nearly everything, so that both store samples of the
// content. The model expects no effect on any verdict.
func (s *step) tryThresholds() {
	var rule struct {
		ETag   string // the generation in which the rule last changed
		Active string
		Config struct{ Hold map[string]int }
	}
	must(0, s.read(s.operator, "/api/rules/toxicity", &rule))
	thresholds := object{}
	for label := range rule.Config.Hold {
		thresholds["hold."+label], rule.Config.Hold[label] = 1, 1
	}
	s.say(s.operator, "backtests a strict threshold, and starts it as a shadow")
	var backtest struct{ ID string }
	must(0, json.Unmarshal([]byte(s.call(s.operator, "POST", "/api/backtests", object{"rule": "toxicity", "cpu": 1,
		"digest": rule.Active, "config": object{"hold": rule.Config.Hold}}).Body), &backtest))
	s.awaitField(s.operator, "/api/backtests/"+backtest.ID, `"state":"done"`)
	s.call(s.operator, "POST", "/api/tuning/shadows", object{"changes": []object{{"rule": "toxicity",
		"generation": must(strconv.Atoi(strings.Trim(rule.ETag, `"`))), "thresholds": thresholds}}})
}
