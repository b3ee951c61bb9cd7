package model

import (
	"fmt"
	"slices"
	"strings"
)

// adviceWord makes a rule tell the author of published content.
const adviceWord = "outdated"

// An authorLabel is a label that a moderator has set. Its name is a marker.
type authorLabel struct {
	key
	name    *marker
	author  *person
	space   string
	removed bool
}

func (l *authorLabel) inForce() bool { return !l.removed && !l.author.deleted }

func labelsPath(space string) string {
	if space == forum {
		return "/api/author-labels"
	}
	return "/api/spaces/" + space + "/author-labels"
}

// addEffectMarkers creates the markers of the rules' label and message. Moderators can read both in the rules.
func (w *world) addEffectMarkers() {
	staff := func(p *person) bool { return slices.ContainsFunc(spaces, p.moderates) }
	w.ruleLabel = w.newMarker(1<<60, "the rules' label", staff)
	w.advice = w.newMarker(1<<60+1, "the rules' message", func(p *person) bool { return staff(p) || p.advised })
}

// triggerEffects writes a post for which the rules tell its author, and which they may also hold with a label.
func (s *step) triggerEffects() {
	space := s.oneOf(spaces...)
	p := s.someone(func(p *person) bool { return p.ordinary() && s.mayWrite(p, space) })
	it := &item{space: space, author: p}
	title, text := s.create(it, s.oneOf("approved", "held"))
	p.advised = true

	s.say(p, "writes %v (%s) in %q, which gets a message", it, it.status, space)
	it.id = createdID(s.call(p, "POST", "/api/posts", object{"title": title, "body": text + " " + adviceWord,
		"space": space, "tags": []string{it.current.tag()}}))

	if it.status == "approved" {
		s.expect(p, "/api/users/me/notices?limit=100", s.advice)
	}
	if it.current.verdict == "held" {
		s.expect(s.operator, labelsPath(space)+"?user="+p.id, s.ruleLabel)
	}
}

func (s *step) labelAuthor() {
	space := s.oneOf(spaces...)
	p := s.someone(func(p *person) bool { return p.ordinary() && p.reads(space) })
	by := s.operator
	if space == club {
		by = s.moderatorOf(space, p)
	}

	l := &authorLabel{key: key(s.next()), author: p, space: space}
	l.name = s.marker("a label of "+p.name, func(reader *person) bool {
		return !p.deleted && reader != p && reader.moderates(space)
	})
	l.name.erased = func() bool { return p.deleted }
	s.labels = append(s.labels, l)

	s.say(by, "gives %s the label %s in %q", p.name, l.name.word, space)
	if space == forum && s.byPage(by) {
		s.submit(by, "/people/"+p.id, "/people/"+p.id+"/author", "label", l.name.word)
	} else {
		s.call(by, "POST", labelsPath(space), object{"user": p.id, "name": l.name.word, "days": 90})
	}
	s.expect(s.operator, "/people/"+p.id, l.name)
}

func (s *step) removeLabel() {
	l := pick(s, s.labels, (*authorLabel).inForce)
	s.say(s.operator, "removes the label %s", l.name.word)
	s.call(s.operator, "DELETE", labelsPath(l.space)+"?user="+l.author.id+"&name="+l.name.word, nil)
	l.removed = true
}

// compareLabels checks that the moderators' labels of accounts are in force exactly where the model has them.
func (w *world) compareLabels() error {
	var listed list[struct{ Name, Space, Rule, User string }]
	if err := w.read(w.operator, "/api/author-labels?limit=100", &listed); err != nil {
		return err
	}

	var got, want []string
	for _, l := range listed.Items {
		if l.Rule == "" && l.User != "" {
			got = append(got, l.Space+"/"+l.Name)
		}
	}
	for _, l := range filter(w.labels, (*authorLabel).inForce) {
		want = append(want, l.space+"/"+l.name.word)
	}

	slices.Sort(got)
	slices.Sort(want)
	if !slices.Equal(got, want) {
		return fmt.Errorf("the labels are %s, want %s", strings.Join(got, " "), strings.Join(want, " "))
	}
	return nil
}
