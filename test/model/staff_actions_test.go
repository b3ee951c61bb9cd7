package model

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
)

func (s *step) lock() {
	it := s.thread()
	if merged := func(it *item) bool { return it.root() != it && it.post == nil && it.public() }; s.oneIn(2) &&
		slices.ContainsFunc(s.items, merged) {
		it = s.something(merged)
	}
	p, root, locked := s.moderatorOf(it.space), it.root(), s.locked(it)
	method, on := toggle(!locked)
	s.say(p, "sends %s for the lock of %v", method, it)
	if s.byPage(p) {
		s.submit(p, root.path(), root.path()+"/lock", "on", on)
	} else {
		s.call(p, method, "/api"+it.path()+"/lock", nil)
	}
	for _, post := range s.posts() {
		post.locked = post.locked && (!locked || post.root() != root) // unlocking applies to the merged posts too
	}
	root.locked = !locked
}

func (s *step) pin() {
	it := s.thread()
	p, method := s.moderatorOf(it.space), s.oneOf("PUT", "PUT", "DELETE")
	s.say(p, "sends %s for the pin of %v", method, it)
	s.call(p, method, "/api"+it.path()+"/pin", nil)
}

func (s *step) merge() {
	topic := func(it *item) bool { return it.post == nil && it.public() && it.page == "" && it.into == nil }
	target := s.something(topic)
	it := s.something(func(it *item) bool { return topic(it) && it != target && it.space == target.space })
	p := s.moderatorOf(it.space)
	s.say(p, "merges %v into %v", it, target)
	s.call(p, "PUT", "/api"+it.path()+"/merge", object{"into": target.id})
	it.into = target
	target.everRoot = true
}

func (s *step) unmerge() {
	it := s.something(func(it *item) bool { return it.into != nil && it.page == "" && it.published() && !it.empty() })
	p := s.moderatorOf(it.space)
	s.say(p, "undoes the merge of %v", it)
	s.call(p, "DELETE", "/api"+it.path()+"/merge", nil)
	it.into = nil
}

func (s *step) sanction() {
	n := &sanction{key: key(s.next()), kind: s.oneOf("warn", "premoderate", "mute", "ban", "ban"),
		space: s.oneOf(spaces...), active: true}
	n.serverWide = n.space == forum
	n.target = s.someone(func(p *person) bool { return p.ordinary() && p.reads(n.space) })
	n.by = s.moderatorOf(n.space)
	removes := n.kind == "ban" && s.oneIn(2) && !slices.ContainsFunc(s.sanctions, func(other *sanction) bool {
		return other.target == n.target && other.undo != nil && !other.undo.done
	})
	reason := s.marker("the reason for a sanction", func(p *person) bool {
		// It also becomes the reason of the content that a ban removes or rejects.
		return p.is(n.target) || p.moderates(n.space) || slices.ContainsFunc(s.items, func(it *item) bool {
			return removes && it.author == n.target && n.serverWide && p.moderates(it.space)
		})
	})
	s.say(n.by, "applies %s to %s in %q (removes content: %t)", n.kind, n.target.name, n.space, removes)
	path := "/api/spaces/" + n.space + "/sanctions"
	if n.serverWide {
		path = "/api/sanctions"
	}
	n.id = createdID(s.call(n.by, "POST", path, object{"user": n.target.id, "kind": n.kind, "reason": reason.word,
		"removeContent": removes}))
	if s.addSanction(n); removes {
		s.removeContent(n)
	}
}

func (s *step) addSanction(n *sanction) {
	for _, u := range s.uploads { // unattached uploads are in the default space
		u.discarded = u.discarded || n.kind == "ban" && n.serverWide && u.unattachedOf(n.target)
	}
	s.sanctions = append(s.sanctions, n)
	n.target.sanctions = append(n.target.sanctions, n)
}

// removeContent rejects the published and held content of a banned author.
func (s *step) removeContent(n *sanction) {
	n.undo, n.covers = newUndoable(n.key, n.id, n.by), map[*revision]bool{}
	for _, it := range s.items {
		n.covers[it.current] = it.author == n.target && (n.serverWide || it.space == n.space) && !it.deleted
		if n.covers[it.current] && !it.orphaned() && (it.shown != nil || it.status == "held") {
			n.undo.change(it, state{current: it.current, status: "rejected", reviewEdits: true, ban: n})
		}
	}
	n.undo.tickets = s.closeTickets(func(t *ticket) bool {
		return t.item != nil && t.item.author == n.target && (n.serverWide || t.space == n.space)
	})
	s.awaitField(n.by, "/api/sanctions/"+n.id, `"state":"removed"`)
}

func (s *step) awaitField(p *person, path, field string) {
	s.eventually("background job", func() error {
		if body := s.get(p, path).Body; !strings.Contains(body, field) {
			return fmt.Errorf("%s lacks %s: %s", path, field, body)
		}
		return nil
	})
}

func (n *sanction) revert() {
	if n.active = false; n.undo != nil {
		n.undo.revert()
	}
}

func (s *step) activeSanction() *sanction {
	return pick(s, s.sanctions, func(n *sanction) bool { return n.active && n.target.active() && !n.appealed })
}

func (s *step) endSanction() {
	n := s.activeSanction()
	if s.oneIn(3) {
		s.say(n.by, "lifts the %s of %s", n.kind, n.target.name)
		s.call(n.by, "DELETE", "/api/sanctions/"+n.id, nil)
		n.active = false
		return
	}
	s.say(n.by, "undoes the %s of %s", n.kind, n.target.name)
	s.call(n.by, "POST", "/api/sanctions/"+n.id+"/undo", nil)
	n.revert()
}

func (s *step) appealSanction() {
	n := s.activeSanction()
	s.say(n.target, "appeals their %s", n.kind)
	s.raise(n.target, &ticket{kind: "appeal", space: n.space, sanction: n}, func(text string) string {
		return s.call(n.target, "POST", "/api/sanctions/"+n.id+"/appeal", object{"text": text}).Field("appeal")
	})
	n.appealed = true
}

func (s *step) disable() {
	p := s.someone(func(p *person) bool { return p.ordinary() || p.disabled })
	verb := map[bool]string{false: "disable", true: "enable"}[p.disabled]
	s.say(s.operator, "%ss %s", verb, p.name)
	s.call(s.operator, "POST", "/api/users/"+p.id+"/"+verb, nil)
	if p.disabled = !p.disabled; !p.disabled {
		s.signIn(p)
		return
	}
	s.eventually("revocation", func() error {
		if status := s.get(p, "/api/users/me").Status; status != 401 {
			return fmt.Errorf("%s still gets %d", p.name, status)
		}
		return nil
	})
}

// removedByBan reports whether a ban has removed the content of an item's author, since the item was written.
func (m *model) removedByBan(it *item) bool {
	return slices.ContainsFunc(m.sanctions, func(n *sanction) bool { return n.covers[it.current] && !n.undo.done })
}

// recall switches the rules off, recalls their decisions, and switches them on again.
func (s *step) recall() {
	recalled := func(it *item) bool {
		return it.stoppedByRule && !it.deleted && !it.orphaned() && !it.author.deleted && !s.removedByBan(it)
	}
	s.something(recalled)
	if slices.ContainsFunc(s.items, func(it *item) bool { return recalled(it) && it.current.listed != "" }) {
		panic(notApplicable{}) // the model does not predict which of the two reasons remains
	}
	needsReview := func(it *item) bool {
		return it.reviewEdits || it.amended || it.afterBulk ||
			s.sanctioned(it.author, it.space, "premoderate", "mute", "ban")
	}
	if slices.ContainsFunc(s.tickets, func(t *ticket) bool {
		return t.open && t.kind == "appeal" && t.item != nil && recalled(t.item) && needsReview(t.item)
	}) {
		panic(notApplicable{}) // the appeal would take the place of the held ticket, which the model requires
	}
	s.say(s.operator, "recalls the rules")
	s.setRules(false)
	id := createdID(s.call(s.operator, "POST", "/api/recalls", object{"rule": "conditions"}))
	s.awaitField(s.operator, "/api/recalls/"+id, `"state":"done"`)
	s.setRules(true)
	u := newUndoable(key(s.next()), id, s.operator)
	for _, it := range filter(s.items, recalled) {
		next := it.approvedBy(nil)
		if needsReview(it) {
			if it.status == "held" {
				continue
			}
			next = state{current: it.current, shown: it.shown, status: "held", reviewEdits: it.reviewEdits,
				amended: it.amended, heldInBulk: it.afterBulk}
		}
		u.change(it, next)
		u.tickets = append(u.tickets, s.closeTickets(func(t *ticket) bool {
			return t.item == it && t.kind == "appeal"
		})...)
	}
	s.recalls = append(s.recalls, u)
}

func (s *step) undoRecall() {
	u := pick(s, s.recalls, func(u *undoable) bool { return !u.done })
	s.say(u.by, "undoes a recall")
	s.call(u.by, "POST", "/api/recalls/"+u.id+"/undo", nil)
	s.awaitField(u.by, "/api/recalls/"+u.id, `"state":"undone"`)
	u.tickets = filter(u.tickets, func(t *ticket) bool { return u.unchanged(t.item) })
	u.revert()
}

// importPage imports a thread with two comments for one of the blog's pages.
func (s *step) importPage() {
	page := s.oneOf(pages...)
	if slices.ContainsFunc(s.items, func(it *item) bool { return it.page == page && it.imported != nil }) {
		panic(notApplicable{})
	}
	b := &batch{key: key(s.next())}
	post := s.newPagePost(page)
	post.imported = b
	created := []*item{{}, post}
	rows := []object{{"type": "user", "key": page + "#reader", "name": "Old reader"},
		{"type": "post", "key": page, "author": page + "#reader", "title": "A page", "link": page,
			"status": "approved"}}
	for _, status := range []string{"approved", s.oneOf("approved", "held", "rejected")} {
		it := &item{space: blog, author: &person{name: "an imported author"}, post: post, imported: b}
		_, text := s.create(it, status)
		it.stoppedByRule, created = false, append(created, it)
		rows = append(rows, object{"type": "comment", "key": text, "post": page, "text": text, "status": status,
			"author": page + "#reader"})
	}
	s.say(s.operator, "imports %v and %v (%s) for %s", created[2], created[3], created[3].status, page)
	b.id = createdID(s.call(s.operator, "POST", "/api/imports?space=blog", object{"name": "blog.csv"}))
	for i, id := range s.importRows(b, rows) {
		created[i].id = id
	}
	s.call(s.operator, "POST", "/api/imports/"+b.id+"/finish", nil)
	if earlier := s.pages[page]; earlier != nil {
		earlier.into = post
	} else {
		s.pages[page] = post
	}
	s.imports = append(s.imports, b)
}

func (s *step) importRows(b *batch, rows []object) (ids []string) {
	var body strings.Builder
	for _, row := range rows {
		must(0, json.NewEncoder(&body).Encode(row))
	}
	path := "/api/import?space=blog&import=" + b.id
	r := s.accepted(s.operator, "POST", path, s.do(s.operator, "POST", path, body.String(),
		"Content-Type", "application/x-ndjson"))
	var results list[struct{ ID, Error string }]
	must(0, json.Unmarshal([]byte(r.Body), &results))
	for _, result := range results.Items {
		if ids = append(ids, result.ID); result.Error != "" {
			fail("refusal", "importing: %s", r.Body)
		}
	}
	return ids
}

func (s *step) undoImport() {
	b := pick(s, s.imports, func(b *batch) bool { return !b.undone })
	s.say(s.operator, "undoes an import")
	s.call(s.operator, "POST", "/api/imports/"+b.id+"/undo", nil)
	s.awaitField(s.operator, "/api/imports/"+b.id, `"state":"undone"`)
	b.undone = true
	post := filter(s.posts(), func(it *item) bool { return it.imported == b })[0]
	post.deleted = true
	for _, it := range filter(s.items, func(it *item) bool { return it.post == post }) {
		it.deleted = it.deleted || it.imported == b
		post.deleted = post.deleted && it.deleted
	}
	if post.deleted && s.pages[post.page] == post {
		delete(s.pages, post.page)
	}
	s.closeTickets(func(t *ticket) bool { return t.item != nil && t.item.deleted })
}

// storeExternal sends an item with its context to the club's Moderation API, and sometimes a report about it.
func (s *step) storeExternal() {
	x := &externalItem{key: key(s.next()), id: fmt.Sprint(s.seed), author: fmt.Sprint("player-", s.seed),
		partner: fmt.Sprint("partner-", s.seed)}
	erasedIf := func(what string, erased func() bool) *marker {
		m := s.marker(what, func(p *person) bool { return !erased() && p.moderates(club) })
		m.erased = erased
		m.immediate = true
		return m
	}
	erasable := func(what string) string { return erasedIf(what, func() bool { return x.deleted }).word }

	text := erasable("external content") + s.oneOf("", " "+holdWord, " "+rejectWord)
	s.say(s.clubKey, "stores %q", text)
	author := object{"id": x.author, "name": erasable("an external author's name")}
	body := object{"id": x.id, "text": text, "keep": true, "author": author}
	if !s.cluster && s.oneIn(2) {
		x.photo = &photo{motif: s.seed}
		body["images"] = []object{{"data": x.photo.file(), "alt": erasable("an external alt text")}}
	}

	// No rule may act on the context.
	context := erasedIf("an external item's context", func() bool { return x.deleted || x.partnerErased })
	attribute := erasedIf("an external item's attribute", func() bool { return x.deleted })
	body["context"] = []object{{"id": x.id, "author": object{"id": x.partner}, "text": context.word + " " + rejectWord}}
	body["attributes"] = object{"color": attribute.word}
	body["type"] = erasable("an external item's type")
	s.call(s.clubKey, "POST", "/api/spaces/club/judge", body)
	s.expect(s.clubKey, "/api/spaces/club/authors?id="+x.author, attribute)

	label := s.marker("an external author's label", func(p *person) bool { return !x.authorErased && p.moderates(club) })
	label.erased = func() bool { return x.authorErased }
	s.call(s.clubKey, "POST", labelsPath(club), object{"author": object{"id": x.author}, "name": label.word})

	if !strings.Contains(text, " ") {
		body["reporter"] = object{"id": "witness"}
		body["reason"] = erasable("an external report")
		ticket := s.call(s.clubKey, "POST", "/api/spaces/club/reports", body).Header.Get("Location")
		s.expect(s.clubKey, ticket, context, attribute)
	}
	s.external = append(s.external, x)
}

// eraseExternal deletes an item or erases its author. Sometimes it does that to the message in its context instead.
func (s *step) eraseExternal() {
	x := pick(s, s.external, func(x *externalItem) bool { return !x.authorErased })
	path := "/api/spaces/club/items?author=" + x.author + "&id=" + x.id
	erased := &x.deleted
	if !x.deleted && !x.partnerErased && s.oneIn(2) {
		erased = &x.partnerErased
		path = s.oneOf("/api/spaces/club/authors?id="+x.partner, "/api/spaces/club/items?author="+x.partner+"&id="+x.id)
	} else if x.authorErased = x.deleted || s.oneIn(2); x.authorErased {
		path = "/api/spaces/club/authors?id=" + x.author
	}
	s.say(s.clubKey, "calls DELETE %s", path)
	s.eventually("erasure", func() error {
		if r := s.call(s.clubKey, "DELETE", path, nil); r.Status != 204 {
			return fmt.Errorf("DELETE %s: %d", path, r.Status)
		}
		return nil
	})
	*erased = true
	s.checkBackup(func(m *marker) bool { return m.immediate })
}
