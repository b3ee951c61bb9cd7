package model

import (
	"fmt"
	"strings"
)

func (s *step) writeBio() {
	p := s.someone(func(p *person) bool {
		return p.ordinary() && s.mayWrite(p, forum) && !s.sanctioned(p, forum, "premoderate")
	})
	var m *marker
	m = s.marker(p.name+"'s bio", func(*person) bool { return !p.deleted && m == p.bio })
	m.erased = func() bool { return p.deleted }
	p.bio = m
	s.say(p, "changes their bio to %s", m.word)
	if s.byPage(p) {
		s.submit(p, "/account/profile", "/account/profile", "name", s.get(p, "/api/users/me").Field("name"), "bio", m.word)
	} else {
		s.call(p, "PUT", "/api/users/me/bio", object{"bio": m.word})
	}
	s.expect(p, "/api/users/me/export", m)
}

func (s *step) removeBio() {
	p := s.someone(func(p *person) bool { return p.ordinary() && p.bio != nil })
	s.say(s.operator, "removes the bio of %s", p.name)
	if s.byPage(s.operator) {
		s.submit(s.operator, "/u/"+strings.ToLower(p.name), "/people/"+p.id+"/bio")
	} else {
		s.call(s.operator, "DELETE", "/api/users/"+p.id+"/bio", nil)
	}
	p.bio = nil
}

// reviewBio submits a bio that the rules hold. A moderator decides, undoes that, and decides again.
func (s *step) reviewBio() {
	p := s.someone(func(p *person) bool { return p.ordinary() && s.mayWrite(p, forum) })
	var m *marker
	m = s.marker(p.name+"'s held bio", func(reader *person) bool {
		return !p.deleted && (m == p.bio || reader == p || reader.moderates(forum))
	})
	m.erased = func() bool { return p.deleted }
	text, before, ticket := m.word+" "+holdWord, p.bio, ""
	s.say(p, "submits the bio %s", text)
	s.call(p, "PUT", "/api/users/me/bio", object{"bio": text})
	s.eventually("the ticket of a bio", func() error {
		var open list[struct {
			ID   string `json:"id"`
			Text string `json:"text"`
		}]
		err := s.read(s.operator, "/api/tickets?state=open&limit=100", &open)
		for _, t := range open.Items {
			if ticket = t.ID; t.Text == text {
				return nil
			}
		}
		return fmt.Errorf("it is not open (%v)", err)
	})
	s.expect(s.operator, "/queue/"+ticket, m)
	for _, action := range []string{s.oneOf("approve", "reject"), "undo", s.oneOf("approve", "reject")} {
		s.say(s.operator, "chooses %s for that bio", action)
		if action == "undo" {
			s.call(s.operator, "POST", "/api/tickets/"+ticket+"/undo", nil)
		} else {
			s.call(s.operator, "POST", "/api/tickets/"+ticket+"/decide", object{"outcome": action})
		}
		if p.bio = before; action == "approve" {
			p.bio = m
		}
		s.eventually("a reviewed bio", func() error {
			me := s.get(p, "/api/users/me")
			if (me.Field("bio") == text) != (action == "approve") || (me.Field("pendingBio") == text) != (action == "undo") {
				return fmt.Errorf("after %s, the account is %s", action, me.Body)
			}
			return nil
		})
	}
}
