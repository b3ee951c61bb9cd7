package model

import (
	"fmt"
	"slices"
	"testing"

	"ticketing/test/testutil/shortrun"
)

// setPrivate changes the forum's setting, and who the model expects to be excluded.
func (w *world) setPrivate(private bool) {
	w.call(w.operator, "PATCH", "/api/site", object{"private": private})
	for _, p := range w.people {
		p.inPrivateForum = private
		p.excluded = private && !w.isMember(p)
	}
}

func (m *model) isMember(p *person) bool {
	if p.kind == apiKey || p.operator() {
		return true
	}

	banned := slices.ContainsFunc(m.sanctions, func(s *sanction) bool {
		return s.active && s.target == p && s.serverWide && s.kind == "ban"
	})
	return p.email != "" && !banned // visitors and guests have no address
}

// checkPrivateForum checks that non-members are outsiders to every space, and that a visitor finds no marker at all.
// Each of them fetches one route in share.
func (w *world) checkPrivateForum(share uint64) {
	for _, p := range filter(w.people, func(p *person) bool { return p.kind == visitor || p.active() }) {
		w.eventually("private forum", func() error {
			if r := w.get(p, "/api/topics"); (r.Status == 200) == p.excluded {
				return fmt.Errorf("%s gets %d for the topics of a private forum", p.name, r.Status)
			}
			return nil
		})
	}

	w.checkImages(w.items)
	s := &step{world: w, seed: uint64(w.requests)}
	w.crawl(w.items, func(r route, p *person) bool {
		if w.focus != nil {
			return p.excluded && r.pattern == w.focus.route
		}
		return p.excluded && s.oneIn(share)
	})
}

// Random sequences seldom end with a server-wide ban, so this one bans an author and a moderator.
func TestPrivateForumSequence(t *testing.T) {
	shortrun.Skip(t, "crawls every route")
	t.Parallel()
	f := attempt(t, func(w *world) {
		w.start(w.withEmail)
		w.populate()
		w.script = slices.Repeat([]string{"post", "follow", "comment", "quote", "report", "comment on a page"}, 2)
		for i := range len(w.script) {
			w.step(mix(uint64(i))>>40, func(*step) {})
		}

		written := filter(w.items, func(it *item) bool { return it.page == "" && it.author.serverRole == "" })
		for _, p := range filter(w.people, func(p *person) bool { return p == written[0].author || p.name == "mia" }) {
			ban := w.call(w.operator, "POST", "/api/sanctions", object{"user": p.id, "kind": "ban", "reason": "Rude."})
			w.sanctions = append(w.sanctions,
				&sanction{id: ban.Field("id"), kind: "ban", serverWide: true, target: p, by: w.operator, active: true})
		}

		w.setPrivate(true)
		w.checkPrivateForum(1)
		w.checkVisible(w.items)
	})
	if f != nil {
		t.Errorf("The check %q failed.\n\n%s", f.check, f.detail)
	}
}
