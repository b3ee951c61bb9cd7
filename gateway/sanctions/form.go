package sanctions

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// The values of the form's scope field. Any other is spacePrefix and a slug, which may itself be "server".
const (
	serverScope = "server"
	spacePrefix = "space:"
)

type option struct{ Value, Text string }

var durations = []option{{"1", "1 hour"}, {"24", "1 day"}, {"72", "3 days"}, {"168", "1 week"}, {"720", "30 days"},
	{"2160", "90 days"}, {"8760", "1 year"}, {"", "Until it is lifted"}}

// formView is the form for a new sanction.
type formView struct {
	draft     domain.Sanction // the author, and the ticket or space that the form was opened from
	Name      string
	Action    string
	Scopes    []option // serverScope and the main forum have no text
	Durations []option
	Hidden    int // other people's comments that removing the author's content would hide

	// What the form holds.
	Kind, Hours, Scope, Reason string
	Remove                     bool

	Spammer *spammerView // set if the form only confirms "Ban as spammer"
}

// Account returns the ID of the author, who has no account if they are external.
func (v *formView) Account() domain.ID { return v.draft.Author }

// newForm returns the form for the author that the request names: by a ticket in its path or query, by ?user=, or by
// ?space= and ?author=.
func (g *Handlers) newForm(c *edge.Call) (v *formView, err error) {
	args := c.QueryArgs()
	ticket, _ := c.UserValue("id").(string)
	query := url.Values{}
	v = &formView{Durations: durations, Kind: "mute", Hours: "24"}
	ticket = cmp.Or(ticket, string(args.Peek("ticket")))
	switch {
	case ticket != "":
		query.Set("ticket", ticket)
		err = g.authorOfTicket(c, ticket, &v.draft)
	case args.Has("user"):
		query.Set("user", string(args.Peek("user")))
		v.draft.Author, err = edge.OptionalID(query.Get("user"))
	default:
		query.Set("space", string(args.Peek("space")))
		query.Set("author", string(args.Peek("author")))
		v.draft = domain.Sanction{External: true, ExternalID: query.Get("author"), Space: query.Get("space")}
	}
	v.Action = listPath + "/new?" + query.Encode()
	v.Name = v.draft.ExternalID
	if err == nil && !v.draft.External {
		v.Name = g.NameLookup(c)(v.draft.Author)
		err = c.CheckPerson(v.draft.Author)
	}
	if err == nil {
		v.Scopes, err = scopes(c, &v.draft)
	}
	if !g.HasForum(c.Context()) && len(v.Scopes) > 1 {
		v.Scopes = slices.DeleteFunc(v.Scopes, func(o option) bool { return o.Value == spacePrefix })
	}
	if err == nil && (v.Name == "" || len(v.Scopes) == 0) {
		err = edge.NotFound()
	}
	if err == nil && args.Has("spammer") && !v.draft.External {
		err = g.confirmSpammer(c, v, query)
	}
	return v, domain.Wrap("sanctions.newForm", err)
}

func (g *Handlers) authorOfTicket(c *edge.Call, text string, s *domain.Sanction) error {
	id, err := edge.OptionalID(text)
	if err != nil {
		return err
	}
	t, err := g.Services.Tickets.Ticket(c.Context(), id)
	if err != nil {
		return err
	}
	if moderated, err := c.AccessibleSpaces(edge.Moderator); err != nil || !moderated.Has(t.Space) {
		return cmp.Or(err, domain.Errorf(domain.NotFound, "Ticket not found."))
	}
	s.Author = t.Author
	s.Space = t.Space
	s.Ticket = t.ID
	if t.Outside != nil {
		s.External = true
		s.ExternalID = t.Outside.Writer
	}
	s.Basis.Detected = (t.Kind == domain.TicketHeld && t.HoldCause() != domain.HeldForApproval) || t.Automatic
	if t.Notices > 0 {
		s.Basis.Source = domain.SourceNotice
	} else if len(t.Reporters) > 0 {
		s.Basis.Source = domain.SourceReport
	}
	return nil
}

// scopes returns where the caller can sanction an author, the default first. A ticket or an external author allows only
// one space.
func scopes(c *edge.Call, s *domain.Sanction) (all []option, err error) {
	moderated, err := c.AccessibleSpaces(edge.Moderator)
	if err != nil {
		return nil, err
	}
	spaces, err := c.Spaces()
	if err != nil {
		return nil, err
	}

	anySpace := !s.External && s.Ticket.IsZero()
	if moderated.All && len(spaces) > 0 { // without other spaces, the main forum is the entire site
		spaces = slices.Insert(spaces, 0, domain.Space{Slug: domain.FirstSpace})
	}
	for _, space := range spaces {
		if moderated.Has(space.Slug) && (anySpace || space.Slug == s.Space) {
			all = append(all, option{spacePrefix + space.Slug, space.Name})
		}
	}
	switch {
	case !moderated.All || s.External:
	case anySpace:
		all = slices.Insert(all, 0, option{Value: serverScope})
	default:
		all = append(all, option{Value: serverScope})
	}
	return all, nil
}

// NewPage shows the form for a new sanction.
func (g *Handlers) NewPage(c *edge.Call) error {
	v, err := g.newForm(c)
	if err != nil {
		return err
	}
	return g.showForm(c, http.StatusOK, v, nil)
}

func (g *Handlers) showForm(c *edge.Call, status int, v *formView, f *web.FormErrors) error {
	if v.Spammer != nil {
		return g.Render(c, status, "ban_spammer.html", web.View{Title: "Ban as spammer", Errors: f, Data: v})
	}

	moderated, err := c.AccessibleSpaces(edge.Moderator)
	if err == nil && !v.draft.External {
		var content web.ContentCount
		err = g.CountThreads(c, v.draft.Author, moderated, &content)
		v.Hidden = content.Hidden
	}
	if err != nil {
		return domain.Wrap("sanctions.showForm", err)
	}
	return g.Render(c, status, "sanction_new.html", web.View{Title: "New sanction", Errors: f, Data: v})
}

// CreateForm applies a sanction, from the form's own page or from a ticket.
func (g *Handlers) CreateForm(c *edge.Call) error {
	v, err := g.newForm(c)
	if err != nil {
		return err
	}
	f, err := c.Form()
	if err != nil {
		return err
	}
	v.Kind = f.Get("kind")
	v.Hours = f.Get("hours")
	v.Scope = cmp.Or(f.Get("scope"), v.Scopes[0].Value)
	v.Reason = web.Reason(f, "reason")
	v.Remove = f.Get("removeContent") != ""
	suggested := f.Get("suggested") != "" && !v.draft.Ticket.IsZero()
	if suggested {
		v.draft.Basis.Source = domain.SourceStrikes
	}
	policy := f.Get("policy")
	if v.Spammer != nil {
		policy = g.setSpammerBan(v)
	}
	s, err := v.sanction(c)
	if err == nil {
		s, err = g.apply(c, s, policy)
	}
	if err != nil {
		return g.RedisplayForm(c, err, func(status int, faults *web.FormErrors) error {
			return g.showForm(c, status, v, faults)
		})
	}
	if v.Spammer != nil {
		return web.RedirectWithFlash(c, v.Spammer.Back, web.SpammerBanned+"."+s.ID.String())
	}
	next := staffPath(s.ID)
	if suggested { // back to the ticket, which may not be decided yet, with the queue's filter
		next = strings.TrimSuffix("/queue/"+s.Ticket.String()+"?"+string(c.QueryArgs().QueryString()), "?")
	}
	return web.RedirectWithFlash(c, next, "sanction-applied")
}

// sanction returns what the form asks for.
func (v *formView) sanction(c *edge.Call) (s domain.Sanction, err error) {
	if !slices.ContainsFunc(v.Scopes, func(o option) bool { return o.Value == v.Scope }) {
		return s, domain.InvalidField("scope", "Choose where the sanction applies.")
	}
	s = v.draft
	s.Reason = v.Reason
	s.ServerWide = v.Scope == serverScope
	s.Space = ""
	if !s.ServerWide {
		s.Space = v.Scope[len(spacePrefix):]
	}
	if v.Remove {
		s.Removal.State = domain.ContentRemoving
	}
	if v.Hours != "" {
		hours, _ := strconv.ParseFloat(v.Hours, 64) // 0 is refused too
		s.Until, err = endAfter(c.At, hours)
	}
	kindErr := s.Kind.UnmarshalText([]byte(v.Kind))
	return s, cmp.Or(kindErr, err)
}
