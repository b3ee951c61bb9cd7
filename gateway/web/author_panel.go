package web

import (
	"slices"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// maxLinkedShown is how many linked authors a moderator sees.
const maxLinkedShown = 20

// AuthorNotes returns the notes about an author in some spaces, newest first. Nobody reads those about themselves.
func (g *Web) AuthorNotes(c *edge.Call, author domain.ID, spaces edge.SpaceSet) (all []api.AuthorNote, err error) {
	if author == c.Caller.User {
		return nil, nil
	}
	notes, err := g.Services.AuthorNotes.AuthorNotes(c.Context(), author.Slot(), author)
	for _, n := range slices.Backward(notes) {
		if spaces.Has(n.Space) {
			all = append(all, g.AuthorNoteOf(c, &n))
		}
	}
	return all, domain.Wrap("gateway.AuthorNotes", err)
}

// AuthorNoteOf adds the moderator's name to a note.
func (g *Web) AuthorNoteOf(c *edge.Call, n *domain.AuthorNote) api.AuthorNote {
	return api.AuthorNote{
		ID:        n.ID,
		Space:     n.Space,
		Text:      n.Text,
		By:        n.By,
		ByName:    g.NameLookup(c)(n.By),
		CreatedAt: n.CreatedAt.UTC(),
	}
}

// AuthorLabels returns an author's labels in some spaces. Nobody reads their own.
func (g *Web) AuthorLabels(c *edge.Call, author domain.ID, spaces edge.SpaceSet) (all []api.AuthorLabel, err error) {
	if author == c.Caller.User {
		return nil, nil
	}

	filter := domain.AuthorLabelFilter{At: c.At, AllSpaces: true, Author: author}
	labels, err := domain.AllAuthorLabels(c.Context(), g.Services.AuthorLabels, filter)
	for i := range labels {
		if spaces.Has(labels[i].Space) {
			all = append(all, g.AuthorLabelOf(c, &labels[i]))
		}
	}
	return all, domain.Wrap("gateway.AuthorLabels", err)
}

// AuthorLabelOf converts a label to the API type, and adds the moderator's name.
func (g *Web) AuthorLabelOf(c *edge.Call, l *domain.AuthorLabel) api.AuthorLabel {
	out := api.AuthorLabel{
		Space:     l.Space,
		Name:      l.Name,
		By:        l.By,
		Rule:      l.Rule,
		Match:     l.Match,
		Decision:  l.Decision,
		CreatedAt: l.CreatedAt.UTC(),
		ExpiresAt: l.ExpiresAt.UTC(),
	}
	out.Author.ID = l.ExternalID
	if l.ExternalID == "" {
		out.User = l.Author
	}
	if !l.By.IsZero() {
		out.ByName = g.NameLookup(c)(l.By)
	}
	return out
}

// LinkUses returns an author's stored links, for an export of their data.
func (g *Web) LinkUses(c *edge.Call, author domain.ID) (all []api.LinkUse, err error) {
	stored, err := g.Services.AuthorLinks.AuthorLinks(c.Context(), author)
	for _, l := range stored.Links {
		all = append(all, api.LinkUse{Kind: l.Kind, LastUsedAt: l.At.UTC()})
	}
	return slices.Compact(all), domain.Wrap("gateway.LinkUses", err)
}

// LinkedAuthors returns the authors who share an author's links in a space, the banned ones first. The moderators of a
// space learn only of its own authors, and without a name of accounts that are banned from the whole site.
func (g *Web) LinkedAuthors(c *edge.Call, author domain.ID, space string) (all []api.LinkedAuthor, err error) {
	linked, err := c.LinkedAuthors(author, space)
	moderated, _ := c.AccessibleSpaces(edge.Moderator)
	for i := 0; i < len(linked) && len(all) < maxLinkedShown && err == nil; i++ {
		a := &linked[i]
		out := api.LinkedAuthor{ID: a.ID, Kinds: a.Kinds, Distinct: a.Distinct}
		if a.Ban != nil {
			out.Sanction = a.Ban.Kind.String()
		}
		switch u, unknown := g.Services.Query.User(c.Context(), a.ID); {
		case unknown != nil:
			var stored domain.AuthorLinks
			stored, err = g.Services.AuthorLinks.AuthorLinks(c.Context(), a.ID)
			out.Name = stored.ExternalID
			out.External = true
		case moderated.All || (a.Ban != nil && !a.Ban.ServerWide) || g.wroteIn(c, space, a.ID):
			out.Name, out.Unconfirmed = u.Name, a.Shares(domain.LinkMailbox) && !u.Verified && !u.Removed
		case a.Ban == nil:
			continue
		}
		all = append(all, out)
	}
	return all, domain.Wrap("gateway.LinkedAuthors", err)
}

func (g *Web) wroteIn(c *edge.Call, space string, user domain.ID) bool {
	items, _ := g.Services.Query.AuthorItemsIn(c.Context(), space, user) // after a failure, the account stays hidden
	return len(items.Recent) > 0
}

// AuthorPanel has an author's labels, notes and linked authors, on a ticket or a person's page.
type AuthorPanel struct {
	Action         string // of its forms
	Notes          []api.AuthorNote
	Banned, Others []api.LinkedAuthor
	Labels         []api.AuthorLabel
}

// AuthorPanelOf returns nil if there is no panel, or if it cannot be read. The page is still useful without it.
func (g *Web) AuthorPanelOf(c *edge.Call, author domain.ID, space, action string) *AuthorPanel {
	if author.IsZero() || author == c.Caller.User {
		return nil
	}
	spaces := edge.SpaceSet{Spaces: []string{space}}
	if moderated, _ := c.AccessibleSpaces(edge.Moderator); moderated.All {
		spaces = moderated
	}
	notes, err := g.AuthorNotes(c, author, spaces)
	if err != nil {
		return nil
	}
	labels, err := g.AuthorLabels(c, author, spaces)
	if err != nil {
		return nil
	}
	linked, err := g.LinkedAuthors(c, author, space)
	if err != nil {
		return nil
	}

	banned := 0
	for banned < len(linked) && linked[banned].Sanction != "" {
		banned++
	}
	return &AuthorPanel{
		Action: action,
		Notes:  notes,
		Banned: linked[:banned],
		Others: linked[banned:],
		Labels: labels,
	}
}
