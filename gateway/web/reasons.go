package web

import (
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// Reason returns the form's selected standard reason, if any, followed by the free text in field.
func Reason(f *edge.Form, field string) string {
	return strings.TrimSpace(f.Get("usual") + " " + f.Get(field))
}

// TranslatedPolicy returns the policy whose reason a text starts with in one of the site's languages, or none. The
// comment widget sends a report's reason as its reader saw it.
func (g *Web) TranslatedPolicy(space, text string) domain.PolicyRef {
	for _, p := range g.Policies(space).Policies {
		for _, e := range g.editions.all {
			if said := e.Say(p.Reason); said != p.Reason && strings.HasPrefix(text, said) {
				return p.PolicyRef
			}
		}
	}
	return domain.PolicyRef{}
}
