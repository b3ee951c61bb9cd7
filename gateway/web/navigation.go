package web

import (
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// navEntry is a section of the admin sidebar, or one of a section's tabs.
type navEntry struct {
	label string
	icon  string // SVG path data for a 16×16 view box
	// pages are route patterns. The entry links to the first one that the viewer may open, and is the current entry on
	// all of them and on the routes below them.
	pages      []string
	tabs       []navEntry // if set, the section links to its first tab that the viewer may open
	serverWide bool       // hidden while a space is selected
}

const (
	overviewPage = "/admin"
	queuePage    = "/queue"
	pluginsPage  = "/plugins"
	builderPage  = "/moderation/rules"
	spacesPage   = "/admin/spaces"
	trialPage    = "/spaces/{space}/trial"
	personIcon   = "M8 7.5a2.75 2.75 0 1 0 0-5.5 2.75 2.75 0 0 0 0 5.5zM2.5 14c.4-2.7 2.5-4 5.5-4s5.1 1.3 5.5 4z"
)

// adminSections is the sidebar. Who sees an entry follows from the route table; see [edge.Call.MayOpen].
var adminSections = []navEntry{
	{label: "Overview", pages: []string{overviewPage}, serverWide: true, icon: "M2 7l6-5 6 5v7h-4v-4H6v4H2z"},
	{label: "Queue", icon: "M2 9l2-6h8l2 6v4H2zM2 9h3.5l1 1.5h3l1-1.5H14",
		tabs: []navEntry{
			{label: "Queue", pages: []string{queuePage}},
			{label: "Investigate", pages: []string{"/moderation/investigate"}},
			{label: "Second review", pages: []string{"/quality"}},
			{label: "Lockdown", pages: []string{"/moderation/lockdown"}},
		}},
	{label: "People", pages: []string{"/people"}, icon: personIcon},
	{label: "Members", pages: []string{"/spaces/{space}/members"}, icon: personIcon},
	{label: "Sanctions", pages: []string{sanctionsPage}, icon: "M8 2a6 6 0 1 0 0 12A6 6 0 0 0 8 2zM3.8 3.8l8.4 8.4"},
	{label: "Rules", icon: "M8 1.5l5.5 2V8c0 3-2.3 5.3-5.5 6.5C4.8 13.3 2.5 11 2.5 8V3.5z",
		tabs: []navEntry{
			{label: "Rules", pages: []string{pluginsPage, "/spaces/{space}/rules", builderPage}},
			{label: "Policies", pages: []string{"/admin/policies"}},
			{label: "Lists", pages: []string{"/moderation/lists"}},
			{label: "Image lists", pages: []string{"/moderation/hash-lists"}},
			{label: "External models", pages: []string{"/moderation/models"}},
			{label: "Recall", pages: []string{"/moderation/recall"}},
		}},
	{label: "Integrations", icon: "M6 1.5v3m4-3v3M3.5 4.5h9V7a4.5 4.5 0 0 1-9 0zM8 11.5v3",
		tabs: []navEntry{
			{label: "API keys", pages: []string{"/programs"}},
			{label: "Single sign-on", pages: []string{"/admin/sso", "/programs/apps"}},
			{label: "Embed comments", pages: []string{"/admin/embed"}},
			{label: "WordPress", pages: []string{"/admin/wordpress"}},
			{label: "Webhooks", pages: []string{"/webhooks"}},
		}},
	{label: "Spaces", pages: []string{spacesPage, "/spaces"}, serverWide: true,
		icon: "M2 2h4.5v4.5H2zM9.5 2H14v4.5H9.5zM2 9.5h4.5V14H2zM9.5 9.5H14V14H9.5z"},
	{label: "Statistics", icon: "M2 14h12M4 11V8m4 3V2.5M12 11V5.5",
		tabs: []navEntry{
			{label: "Statistics", pages: []string{"/statistics"}},
			{label: "Overturned", pages: []string{"/moderation/overturned"}},
			{label: "Quality sampling", pages: []string{"/admin/quality"}},
			{label: "Review budget", pages: []string{"/admin/tuning"}},
			{label: "Trial", pages: []string{trialPage}},
		}},
	{label: "Audit log", icon: "M3.5 1.5h9v13h-9zM6 5h4M6 8h4M6 11h2",
		tabs: []navEntry{
			{label: "Audit log", pages: []string{"/admin/audit"}},
			{label: "Decisions", pages: []string{"/decisions"}},
		}},
	{label: "Cluster", pages: []string{"/cluster"}, icon: "M2 2.5h12v4H2zM2 9.5h12v4H2zM4.5 4.5H5m-.5 7H5"},
	{label: "Settings", icon: "M2 4.5h12M2 11.5h12M10.5 2.5v4m-5 3v4",
		tabs: []navEntry{
			{label: "General", pages: []string{"/site", "/spaces/{space}/settings"}},
			{label: "Checklist", pages: []string{"/spaces/{space}/checklist"}},
			{label: "Appearance", pages: []string{"/appearance"}},
			{label: "Security", pages: []string{"/admin/security"}},
			{label: "Imports", pages: []string{"/admin/imports"}},
		}},
}

// navLink is an entry that the viewer may open.
type navLink struct {
	Label, Icon, URL string
	Current          bool
	Queue            bool // shows the number of open tickets
}

// adminNav is the navigation of a page in the admin area.
type adminNav struct {
	Sections []navLink
	Tabs     []navLink   // of the current section
	Space    spaceView   // the selected space; its slug is empty if there is none
	Switch   bool        // the viewer moderates more than the selected space
	Trials   []spaceView // the spaces whose trial the page announces
	call     *edge.Call
}

// CanOpen reports whether the viewer may open the admin page with the given route pattern, in the selected space.
func (v *View) CanOpen(pattern string) bool {
	return v.Admin != nil && v.Admin.call.MayOpen(pattern, v.Admin.Space.Slug)
}

// inAdminArea reports whether a request is for a staff page, and comes from someone who moderates somewhere.
func inAdminArea(c *edge.Call, moderated edge.Reach) bool {
	return moderated.Any() && c.Route.Access >= edge.Moderator && !c.Route.PreSession
}

// selectedSpace returns the slug of the space that the admin navigation stays in, or "" for the whole server. Someone
// who moderates a single space is always in that space.
func selectedSpace(c *edge.Call, moderated edge.Reach) string {
	slug := c.Slug()
	if c.Route.Where == edge.Anywhere || c.Route.Where == edge.OfTicket { // the queue's filter, not the ticket's space
		slug = string(c.QueryArgs().Peek("space"))
	}
	switch {
	case len(moderated.Spaces) == 1:
		return moderated.Spaces[0]
	case slug == domain.FirstSpace || slug == edge.FirstSpaceName || !moderated.Has(slug):
		return ""
	}
	return slug
}

// adminNavOf builds the navigation for a request in the admin area.
func (g *Web) adminNavOf(c *edge.Call, moderated edge.Reach) *adminNav {
	nav := &adminNav{Switch: len(moderated.Spaces) != 1, call: c}
	if slug := selectedSpace(c, moderated); slug != "" && g.AnySpace() {
		if s, err := g.Services.Spaces.Space(c.Context(), slug); err == nil {
			nav.Space = spaceView{Slug: s.Slug, Name: s.Name, Public: s.Public}
		}
	}
	operator, current := c.Self().Roles.Has(domain.RoleOperator), currentPage(c.Route.Pattern)
	for _, section := range adminSections {
		link := nav.link(&section, current)
		if link.URL == "" || !operator && (link.URL == overviewPage || link.URL == spacesPage && !g.AnySpace()) {
			continue
		}
		if slices.Contains(section.pages, sanctionsPage) && !g.HasSanctions() {
			continue
		}
		nav.Sections = append(nav.Sections, link)
		if link.Current {
			nav.Tabs = nav.links(section.tabs, current)
		}
	}
	nav.Trials = trialsOn(c, current, nav.Space.Slug, moderated)
	return nav
}

// trialsOn returns the spaces in a trial that a page announces: the selected space on all of its pages, and without a
// selection every moderated space on the pages that suggest that rules are enforced.
func trialsOn(c *edge.Call, page, selected string, moderated edge.Reach) (trials []spaceView) {
	serverWide := []string{overviewPage, queuePage, pluginsPage, builderPage, spacesPage, "/site"}
	if page == trialPage || selected == "" && !slices.Contains(serverWide, page) {
		return nil
	}
	all, _ := c.Spaces() // no page fails because its navigation is incomplete
	for i := range all {
		if s := &all[i]; s.Trial && moderated.Has(s.Slug) && (selected == "" || selected == s.Slug) {
			trials = append(trials, spaceView{Slug: s.Slug, Name: s.Name})
		}
	}
	return trials
}

// links returns the entries that the viewer may open.
func (n *adminNav) links(entries []navEntry, current string) (links []navLink) {
	for i := range entries {
		if link := n.link(&entries[i], current); link.URL != "" {
			links = append(links, link)
		}
	}
	return links
}

// link resolves an entry. The URL is empty if the viewer may open none of its pages.
func (n *adminNav) link(e *navEntry, current string) navLink {
	pages := e.allPages()
	link := navLink{Label: e.label, Icon: e.icon, Current: slices.Contains(pages, current),
		Queue: pages[0] == queuePage}
	slug := n.Space.Slug
	i := slices.IndexFunc(pages, func(page string) bool { return n.call.MayOpen(page, slug) })
	switch {
	case i < 0 || e.serverWide && slug != "":
	case strings.Contains(pages[i], "{space}"):
		link.URL = strings.Replace(pages[i], "{space}", slug, 1)
	default:
		link.URL = pages[i] + InSpace(slug)
	}
	return link
}

func (e *navEntry) allPages() []string {
	pages := slices.Clone(e.pages)
	for _, tab := range e.tabs {
		pages = append(pages, tab.pages...)
	}
	return pages
}

// currentPage returns the longest navigation page that a route pattern equals or lies below.
func currentPage(pattern string) (longest string) {
	for i := range adminSections {
		for _, page := range adminSections[i].allPages() {
			if len(page) > len(longest) && strings.HasPrefix(pattern+"/", page+"/") {
				longest = page
			}
		}
	}
	return longest
}
