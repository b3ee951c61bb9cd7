package tickets

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// copiesPerPage is how many copies of a raid the review page shows at a time.
const copiesPerPage = 50

// raidView is one page of a raid's copies.
type raidView struct {
	Authors int // of all copies
	Example *copyView
	Page    []copyView
	More    string // link to the next page

	Allowed  bool // a text of this raid is exempt from raid detection
	CanAllow bool // the example's text can be exempted
}

// copyView is a copy as the rules saw it.
type copyView struct {
	Subject domain.ID
	Fields  domain.PublicFields
	Author  domain.Author
	At      time.Time
	Link    string // empty for external content

	Decision domain.ID
}

// raid reads the page of copies that ?copies= selects.
func (g *Handlers) raid(c *edge.Call, t *domain.Ticket, all []domain.RaidCopy) (*raidView, error) {
	authors := map[domain.ID]bool{}
	for i := range all {
		authors[all[i].Author] = true
	}
	v := &raidView{Authors: len(authors)}
	first := min(c.QueryArgs().GetUintOrZero("copies"), len(all))
	page := all[first:min(first+copiesPerPage, len(all))]
	if next := first + len(page); next < len(all) {
		f, _, err := g.FilterOf(c)
		if err != nil {
			return nil, err
		}
		v.More = cmp.Or(f.Query(), "?") + "&copies=" + strconv.Itoa(next)
	}
	v.Page = make([]copyView, len(page))
	c.Context() // created once, before the goroutines use it
	errs := g.RunConcurrently(len(page), func(i int) (err error) {
		v.Page[i], err = g.readCopy(c, &page[i])
		return err
	})
	if v.Page = slices.DeleteFunc(v.Page, func(one copyView) bool { return one.At.IsZero() }); len(v.Page) > 0 {
		v.Example = &v.Page[0]
		v.CanAllow = canAllowText(t) && v.Example.Fields.Text != ""
	}

	v.Allowed = slices.ContainsFunc(g.Site().AllowedTextsIn(t.Space),
		func(a domain.AllowedText) bool { return a.Ticket == t.ID })
	return v, domain.Wrap("gateway.raid", errors.Join(errs...))
}

// readCopy reads a copy from the evidence of its decision. It returns the zero value if the copy was just deleted.
func (g *Handlers) readCopy(c *edge.Call, one *domain.RaidCopy) (copyView, error) {
	item, err := g.Services.Moderation.Seen(c.Context(), one.Decision)
	if domain.KindOf(err) == domain.NotFound {
		return copyView{}, nil
	}
	v := copyView{
		Subject:  one.Subject,
		Fields:   item.PublicFields(),
		Author:   item.Author,
		At:       item.At,
		Decision: one.Decision,
	}
	if one.Kind != domain.KindText {
		v.Author.Name = cmp.Or(g.nameOf(c, one.Author), v.Author.Name)
		v.Link = g.StaffLink(c.Context(), one.Kind, one.Subject, one.Post)
	} else if err == nil && !domain.Shows(v.Author.Name) {
		var kept domain.KeptText
		kept, err = g.Services.Moderation.Kept(c.Context(), one.Decision)
		v.Author.Name = kept.Text.Writer
	}
	return v, err
}

// SeparateCopyForm moves one copy of a raid to a ticket of its own.
func (g *Handlers) SeparateCopyForm(c *edge.Call) error {
	return g.handleTicketForm(c, func(m domain.Meta, f *edge.Form, id domain.ID) (domain.TicketChange, error) {
		subject, err := f.ID("copy")
		if err != nil {
			return domain.TicketChange{}, err
		}
		return g.Services.Tickets.SeparateCopy(c.Context(), m, c.Caller.Principal(), id, subject)
	}, "separated", false)
}

// raidExample returns the beginning and the images of one copy. They are empty if that cannot be read, so that lists
// still work.
func (g *Handlers) raidExample(c *edge.Call, r *domain.Raid) (excerpt string, images []domain.Image) {
	if r.Copies == 0 {
		return "", nil
	}
	item, _ := g.Services.Moderation.Seen(c.Context(), r.Example.Decision)
	return web.Excerpt(strings.TrimSpace(item.Title + " " + item.Text)), item.Images() // the copies may share any of them
}

func copiesOf(all []domain.RaidCopy, nameOf func(domain.ID) string) []api.RaidCopy {
	out := make([]api.RaidCopy, len(all))
	for i, c := range all {
		out[i] = api.RaidCopy{
			Kind:       c.Kind,
			ID:         c.Subject,
			Revision:   int(c.Rev),
			PostID:     c.Post,
			Author:     c.Author,
			AuthorName: nameOf(c.Author),
			Decision:   c.Decision,
		}
	}
	return out
}

// activeLockdowns returns the lockdowns that apply to some spaces; nil means all spaces.
func (g *Handlers) activeLockdowns(c *edge.Call, spaces []string) []domain.Lockdown {
	return slices.DeleteFunc(slices.Clone(g.Site().Lockdowns), func(l domain.Lockdown) bool {
		applies := l.Space == domain.FirstSpace || spaces == nil || slices.Contains(spaces, l.Space)
		return !applies || !c.At.Before(l.Until)
	})
}
