package web

import (
	"slices"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

const sanctionsPage = "/moderation/sanctions"

// SanctionView is a sanction as pages show it.
type SanctionView struct {
	api.Sanction
	Name, ByName, LiftedByName string
	SpaceName                  string
}

var sanctionLabels = [...]string{"", "Warning", "Pre-moderation", "Mute", "Ban"}

// SanctionLabel names a kind of sanction, in English.
func SanctionLabel(k domain.SanctionKind) string { return sanctionLabels[k] }

// Label names the sanction's kind, in English.
func (s SanctionView) Label() string { return SanctionLabel(s.Kind) }

// Active reports whether the sanction is in force.
func (s SanctionView) Active() bool { return s.State == "active" }

// CanRestore reports whether the sanction has removed content that an undo would restore.
func (s SanctionView) CanRestore() bool {
	return s.Content != nil && (s.Content.State == "removing" || s.Content.State == "removed")
}

// SanctionViews adds names to sanctions.
func (g *Web) SanctionViews(c *edge.Call, all ...domain.Sanction) (views []SanctionView) {
	called := g.NameLookup(c)
	for i := range all {
		s := &all[i]
		v := SanctionView{
			Sanction:     api.SanctionOf(s, c.At),
			Name:         s.ExternalID,
			ByName:       called(s.By),
			LiftedByName: called(s.LiftedBy),
			SpaceName:    g.SpaceName(c, s.Space),
		}
		if !s.External {
			v.Name = called(s.Author)
		}
		if v.Name == "" {
			v.Name = domain.RemovedName
		}
		views = append(views, v)
	}
	return views
}

// SanctionPanel is the section about an author's sanctions on the page of a ticket or a person.
type SanctionPanel struct {
	Recent     []SanctionView // that the viewer may see
	Appealed   *SanctionView  // on the page of an appeal against it
	CanApply   bool           // as far as is known before the form is sent
	CanBan     bool           // no active ban has removed the author's content
	ServerWide bool           // a ban from here would be
	SpamPolicy string         // the ID of the policy that such a ban cites; empty if it was retired
	Content    ContentCount   // that a ban from the ticket would remove
}

const sanctionsInPanel = 5

// SanctionPanelOf returns the panel about an author, or nil if sanctions are not available. t is the ticket whose page
// shows it, or nil. The page is still useful without the panel, so an error only leaves it out.
func (g *Web) SanctionPanelOf(c *edge.Call, author domain.ID, t *domain.Ticket) *SanctionPanel {
	if author.IsZero() {
		return nil
	}
	all, err := g.Services.Sanctions.SanctionsOf(c.Context(), author)
	if err != nil {
		return nil
	}
	moderated, _ := c.AccessibleSpaces(edge.Moderator)
	p := &SanctionPanel{
		CanApply:   author != c.Caller.User,
		CanBan:     true,
		ServerWide: moderated.All && (t == nil || t.Outside == nil),
	}
	space := domain.FirstSpace
	if t != nil && !p.ServerWide {
		space = t.Space
	}
	p.SpamPolicy = g.SpamPolicy(space)
	if t != nil && t.Outside == nil {
		p.Content, _ = g.CountContent(c, author, space, p.ServerWide) // the confirmation works without the count
	}
	all = slices.DeleteFunc(all, func(s domain.Sanction) bool {
		return !moderated.All && (s.ServerWide || !moderated.Has(s.Space) || (t != nil && s.Space != t.Space))
	})
	for i := range all {
		s := &all[i]
		if t != nil && s.ID == t.Sanction {
			p.Appealed = &g.SanctionViews(c, *s)[0]
			p.CanApply = false
		}
		if t != nil && s.Active(c.At) && s.Removal.State != 0 && s.Covers(t.Space) {
			p.CanBan = false
		}
	}
	for i := range all { // an active sanction is shown however old it is
		if i < sanctionsInPanel || all[i].Active(c.At) {
			p.Recent = append(p.Recent, g.SanctionViews(c, all[i])...)
		}
	}
	return p
}

// SpamPolicy returns the ID of a space's spam policy, or "" if it is not in force there.
func (g *Web) SpamPolicy(space string) string {
	const id = "spam"
	if g.Policies(space).Find(id) == nil {
		return ""
	}
	return id
}

// sanctionNotice returns the text of a notification about a sanction.
func sanctionNotice(s *domain.Sanction) string {
	switch {
	case !s.LiftedAt.IsZero():
		return "Your sanction was lifted"
	case s.Kind == domain.SanctionWarn:
		return "You have received a warning"
	case s.Kind == domain.SanctionPremoderate:
		return "Your posts now need approval"
	case s.Kind == domain.SanctionMute:
		return "You were muted"
	}
	return "You were banned"
}
