package audit

import (
	"cmp"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

const pagePath = "/admin/audit"

type pageView struct {
	Values  url.Values // the filters
	Entries []entryView
	Server  bool // the viewer operates the server
	Signed  api.AuditCheckpoint
}

type entryView struct {
	api.AuditEntry
	Link string // to the target's page, if it has one
	// Name is the current name of the account, API key or space that the action affected, if there is one.
	Name string
	// Ticket is the target, if it is a ticket that the viewer may read, and Excerpt is the start of its content.
	Ticket  *domain.Ticket
	Excerpt string
	Repeats int // earlier second reviews or answers by the same person that this row also stands for
}

// Shorten abbreviates a detail that is a digest.
func (entryView) Shorten(value string) string {
	const kept = len("sha256:") + 12
	if strings.HasPrefix(value, "sha256:") && new(domain.Digest).UnmarshalText([]byte(value)) == nil {
		return value[:kept] + "…"
	}
	return value
}

// Filtered reports whether a filter other than the space is set.
func (v *pageView) Filtered() bool {
	return len(v.Values) > 1 || (len(v.Values) == 1 && !v.Values.Has("space"))
}

// With returns the page's address with one filter changed, or removed if the value is empty.
func (v *pageView) With(name, value string) string {
	values := maps.Clone(v.Values)
	values.Set(name, value)
	if value == "" {
		values.Del(name)
	}
	return strings.TrimSuffix(pagePath+"?"+values.Encode(), "?")
}

// Unfiltered returns the page's address with only the space kept.
func (v *pageView) Unfiltered() string { return pagePath + web.InSpace(v.Values.Get("space")) }

// link returns the page of an entry's target, if it has one that the viewer may open and that outlasts the target.
func (v *pageView) link(target api.AuditTarget) string {
	if _, err := domain.ParseID(target.ID); err != nil {
		return ""
	}
	switch {
	case target.Type == "ticket":
		return "/queue/" + target.ID
	case target.Type == "sanction":
		return "/moderation/sanctions/" + target.ID
	case target.Type == "post" || target.Type == "thread":
		return "/posts/" + target.ID
	case v.Server && (target.Type == "user" || target.Type == "member"):
		return "/people/" + target.ID
	}
	return ""
}

// Page shows the log with its filters.
func (g *Handlers) Page(c *edge.Call) error {
	values, err := filterValues(c)
	if err != nil {
		return err
	}
	out := &pageView{Values: values, Server: c.IsOperator()}
	view := web.View{Title: "Audit log", Data: out, Assets: []string{"audit.css"}}
	c.PageSize = domain.MaxLimit // many entries can share a row
	r, err := g.search(c, values)
	if err != nil {
		return g.RedisplayForm(c, err, func(status int, f *web.FormErrors) error {
			view.Errors = f
			return g.Render(c, status, "audit.html", view)
		})
	}
	nameOf := g.NameLookup(c)
	for _, e := range r.entries {
		if n := len(out.Entries) - 1; n >= 0 && !out.Filtered() && out.Entries[n].repeatedBy(&e) {
			out.Entries[n].Repeats++
			continue
		}
		target, _ := domain.ParseID(e.Target.ID) // zero for a name
		row := entryView{AuditEntry: e, Link: out.link(e.Target), Name: nameOf(cmp.Or(e.Person, target))}
		if e.Target.Type == "space" && e.Action != domain.AuditDeleteSpace {
			row.Name = g.SpaceName(c, e.Target.ID)
		}
		if e.Target.Type == "ticket" && !target.IsZero() {
			row.Ticket, row.Excerpt = g.ticketOf(c, target)
		}
		out.Entries = append(out.Entries, row)
	}
	if out.Server && !values.Has("space") {
		out.Signed, _ = g.checkpoint(c) // without a leader, the page shows the entries but no checkpoint
	}
	web.Links(c, &view, out.With("cursor", ""), r.page, r.next)
	return g.Render(c, http.StatusOK, "audit.html", view)
}

func (e *entryView) repeatedBy(next *api.AuditEntry) bool {
	serial := e.Action == "quality.review" || (e.Action == "learning.teach" && next.Target == e.Target)
	return serial && next.Action == e.Action && next.Actor.ID == e.Actor.ID && next.Space == e.Space
}

// ticketOf looks up a ticket and its content. The log stores neither, so deleted content also disappears from this page.
func (g *Handlers) ticketOf(c *edge.Call, id domain.ID) (_ *domain.Ticket, excerpt string) {
	t, err := g.Services.Tickets.Ticket(c.Context(), id)
	if operated, _ := c.AccessibleSpaces(edge.Operator); err != nil || t.Erased || !operated.Has(t.Space) ||
		t.Author == c.Caller.User {
		return nil, "" // staff do not learn about reports against themselves
	}
	all, _ := g.Services.Moderation.Decisions(c.Context(), t.Author, t.Subject) // the row can do without the text
	if i := slices.IndexFunc(all, func(d domain.Decision) bool { return d.Rev == t.Rev }); i >= 0 {
		excerpt = g.DecisionRows(c, all[i])[0].Excerpt
	}
	return &t, excerpt
}
