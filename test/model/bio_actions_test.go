package model

import "strings"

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
