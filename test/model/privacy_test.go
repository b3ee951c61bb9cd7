package model

import (
	"fmt"
	"slices"
	"strings"
)

// markersIn returns the markers in a text.
func (w *world) markersIn(text string) (found []*marker) {
	for {
		i := strings.Index(text, "zq")
		if i < 0 || len(text) < i+9 {
			return found
		}
		if m := w.markers[text[i:i+9]]; m != nil {
			found = append(found, m)
		}
		text = text[i+2:]
	}
}

func leak(p *person, m *marker, where, text string) error {
	i := strings.Index(text, m.word)
	return fmt.Errorf("%s sees %s, %s, in %s:\n%q", p.name, m.word, m.what, where,
		text[max(0, i-250):min(len(text), i+100)])
}

// checkEverAllowed fails if a text has a marker that the person was never allowed to see.
func (w *world) checkEverAllowed(p *person, where, text string) {
	for _, m := range w.markersIn(text) {
		if !m.ever[p] {
			fail("privacy", "%v", leak(p, m, where, text))
		}
	}
}

// checkResponse fetches a URL until it has only markers that the person may see.
func (w *world) checkResponse(p *person, url string) {
	w.eventually("privacy", func() error {
		r := w.get(p, url)
		text := r.Body + r.Header.Get("Location")
		w.checkEverAllowed(p, url, text)
		for _, m := range w.markersIn(text) {
			if !m.may(p) || (p.excluded && p.kind == visitor) {
				return leak(p, m, url, text)
			}
		}
		return nil
	})
}

// checkMessages reads the emails and webhook events that have arrived. They may describe an earlier step.
func (w *world) checkMessages() {
	for w.smtp.Waiting() > 0 {
		mail := w.smtp.Next()
		if i := slices.IndexFunc(w.notices, func(n *notice) bool { return n.sender.email == mail.To }); i >= 0 {
			w.checkEverAllowed(w.notices[i].sender, "an email", mail.Header.Get("Subject")+"\n"+mail.Text) // no marker at all
		}
		for _, p := range filter(w.people, func(p *person) bool { return p.email == mail.To }) {
			w.checkEverAllowed(p, "an email", mail.Header.Get("Subject")+"\n"+mail.Text)
			w.checkNoImages("an email", mail.Text)
			w.messages["email"]++
		}
	}
	w.mu.Lock()
	events := w.events
	w.events = nil
	w.mu.Unlock()
	for _, event := range events {
		w.checkEverAllowed(w.clubKey, "a webhook event", event)
		w.checkNoImages("a webhook event", event)
		w.messages["webhook event"]++
	}
}

// expect fetches a URL until it has the markers.
func (w *world) expect(p *person, url string, markers ...*marker) {
	if len(markers) == 0 {
		return
	}
	w.eventually("visibility", func() error {
		r := w.get(p, url)
		for _, m := range markers {
			if !strings.Contains(r.Body, m.word) {
				return fmt.Errorf("%s does not find %s, %s, in %s (%d)", p.name, m.word, m.what, url, r.Status)
			}
		}
		return nil
	})
}

// textFor returns the marker of the text that a person sees for a published item.
func (it *item) textFor(p *person) *marker {
	if p.is(it.author) || p.moderates(it.space) {
		return it.current.markers[0]
	}
	return it.shown.markers[0]
}

// checkVisible checks that people find what they should: the threads of their spaces, their own content, and the
// tickets that they wrote or handle.
func (w *world) checkVisible(items []*item) {
	w.checkImages(items)
	w.checkPlaceholders(items)
	for _, p := range filter(w.people, func(p *person) bool { return p.kind != apiKey && !p.deleted && !p.disabled }) {
		for _, root := range filter(items, func(it *item) bool { return it.root() == it && it.publicFor(p) }) {
			var texts []*marker
			for _, it := range filter(w.items, func(it *item) bool { return it.root() == root && it.page == "" }) {
				if it.published() && p.reads(it.space) && it.placeholder == nil {
					texts = append(texts, it.textFor(p))
				}
			}
			if root.page != "" {
				w.expect(p, "/api/embed/thread?space=blog&url="+root.page, texts...)
			}
			if p.kind != widgetUser {
				w.expect(p, "/api/feed/"+root.id+"?limit=100", texts...)
				w.expect(p, root.path(), texts...)
			}
		}
		for _, it := range filter(items, func(it *item) bool { return p.active() && it.author == p && !it.deleted }) {
			if it.current.byModerator && !p.reads(it.space) { // they get their own words instead
				continue
			}
			if it.post == nil {
				w.expect(p, "/api/users/me/posts?limit=100", it.current.markers[0])
			}
			w.expect(p, "/api/users/me/export", it.current.markers[0])
		}
		for _, t := range filter(w.tickets, func(t *ticket) bool {
			return p.active() && t.open && (t.item == nil || slices.Contains(items, t.item))
		}) {
			for writer, m := range t.texts {
				if m.may(p) && (writer == p || t.handledBy(p)) {
					w.expect(p, "/api/tickets/"+t.id, m)
				}
			}
		}
	}
}

// checkSearch checks that a search finds a word exactly for those who may see it. The query itself must not reveal it.
func (w *world) checkSearch(it *item) {
	for _, p := range filter(w.people, func(p *person) bool { return p.kind == visitor || p.active() }) {
		for _, r := range []*revision{it.current, it.shown} {
			if r == nil || len(r.markers) == 0 {
				continue
			}
			m := r.markers[0]
			w.eventually("search", func() error {
				var hits list[struct{}]
				if err := w.read(p, "/api/search?spaces=all&q="+m.word, &hits); err != nil {
					return err
				}
				should := it.public() && p.reads(it.space) && it.listedFor(p) && r == it.shown && r == it.current
				may := m.may(p) && (it.listedFor(p) || p.is(it.author))
				if found := len(hits.Items) > 0; (found && !may) || (!found && should) {
					return fmt.Errorf("%s has %d results for %s of %v", p.name, len(hits.Items), m.word, it)
				}
				return nil
			})
		}
	}
}

func (w *world) newBackup() string { return w.get(w.operator, "/api/backup").Body }

// erasedInBackup returns an error if a backup has erased content: a chosen marker, or an external item's image.
func (w *world) erasedInBackup(backup string, chosen func(*marker) bool) error {
	for _, x := range filter(w.external, func(x *externalItem) bool { return x.photo != nil }) {
		if has := strings.Contains(backup, x.photo.served()); has == x.deleted {
			return fmt.Errorf("a backup has the image of external item %s: %t; it is erased: %t", x.id, has, x.deleted)
		}
	}
	found := w.markersIn(backup)
	if len(found) == 0 {
		return fmt.Errorf("the backup has no markers at all: %.200q", backup)
	}
	for _, m := range found {
		if m.erased != nil && m.erased() && chosen(m) {
			return leak(w.operator, m, "a backup", backup)
		}
	}
	return nil
}

func (w *world) checkBackup(chosen func(*marker) bool) {
	if err := w.erasedInBackup(w.newBackup(), chosen); err != nil {
		fail("erasure", "%v", err)
	}
}
