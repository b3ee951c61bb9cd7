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
	pages    []string
	tabs     []navEntry // if set, the section links to its first tab that the viewer may open
	pinned   bool       // stays visible while the menu of a narrow screen is closed
	advanced bool       // listed under Advanced
	ofSite   bool       // without a selected space, the entry opens in [Web.OnlySite]
	ofForum  bool       // listed only if the server has a forum; see [edge.Edge.HasForum]
}

const (
	overviewPage = "/admin"
	queuePage    = "/queue"
	pluginsPage  = "/plugins"
	builderPage  = "/moderation/rules"
	spacesPage   = "/admin/spaces"
	presetsPage  = "/spaces/{space}/rules/presets"
	trialPage    = "/spaces/{space}/trial"
	settingsPage = "/spaces/{space}/settings"
	exportPage   = settingsPage + "/export"
	contentPage  = "/moderation/investigate"
	embedPage    = "/admin/embed"
	importsPage  = "/admin/imports"
	clusterPage  = "/cluster"
	welcomePage  = "/admin/welcome"

	// QualityPage is the path of the page about the accuracy of rules and moderators.
	QualityPage = "/moderation/quality"
	// MoreSettingsPath has the settings that a server without a forum leaves out of its general ones.
	MoreSettingsPath = "/site/more"

	pagesIcon = "M3.5 1.5h6l3 3v10h-9zM9.5 1.5v3h3M6 8h4M6 11h4"
)

var (
	peopleSection = navEntry{
		label: "People",
		icon:  icons["user"],
		pages: []string{"/people", "/spaces/{space}/members", sanctionsPage, "/invitations"},
	}
	rulesTab = navEntry{label: "Rules", pages: []string{pluginsPage, "/spaces/{space}/rules", builderPage}}
	listsTab = navEntry{label: "Lists", pages: []string{"/moderation/lists", "/moderation/hash-lists"}}
)

// adminSections is the sidebar. Who sees an entry follows from the route table; see [edge.Call.MayOpen].
var adminSections = slices.Concat([]navEntry{
	{label: "Overview", pages: []string{overviewPage}, icon: "M2 7l6-5 6 5v7h-4v-4H6v4H2z"},
	{label: "Queue", icon: icons["inbox"], pinned: true, tabs: []navEntry{
		{label: "Queue", pages: []string{queuePage}},
		{label: "Spam waves", pages: []string{"/moderation/lockdown"}},
	}},
	{label: "Content", icon: icons["search"], pinned: true, tabs: []navEntry{
		{label: "Comments", pages: []string{contentPage}},
		{label: "Decisions", pages: []string{"/decisions"}},
		{label: "Restore", pages: []string{"/moderation/recall", "/moderation/deleted-topics"}},
	}},
	{label: "Pages", icon: pagesIcon, pages: []string{edge.PagesPath}},
	peopleSection,
	{label: "Rules", icon: icons["shield"], tabs: []navEntry{
		rulesTab,
		listsTab,
		{label: "Policies", pages: []string{"/admin/policies", LearningPath}},
	}},
	{label: "Settings", icon: icons["settings"], tabs: []navEntry{
		{label: "General", pages: []string{"/site"}},
		{label: "Site details", pages: []string{settingsPage}, ofSite: true},
		{label: "Categories", pages: []string{"/admin/categories"}, ofForum: true},
		{label: "Appearance", pages: []string{"/appearance"}},
		{label: "Embed comments", pages: []string{embedPage}},
		{label: "Imports", pages: []string{importsPage}},
		{label: "Export", pages: []string{exportPage}, ofSite: true},
		{label: "Security", pages: []string{"/admin/security"}},
	}},
	{label: "More settings", advanced: true, pages: []string{MoreSettingsPath}},
}, advancedSections)

var advancedSections = []navEntry{
	{label: "Statistics", advanced: true, tabs: []navEntry{
		{label: "Statistics", pages: []string{"/statistics"}},
		{label: "Transparency report", pages: []string{"/statistics/transparency"}},
	}},
	{label: "Quality", advanced: true, pages: []string{QualityPage, "/quality", "/admin/quality", "/admin/tuning",
		trialPage}},
	{label: "Integrations", advanced: true, tabs: []navEntry{
		{label: "API keys", pages: []string{"/programs"}},
		{label: "Single sign-on", pages: []string{"/admin/sso", "/programs/apps"}},
		{label: "WordPress", pages: []string{"/admin/wordpress"}},
		{label: "Webhooks", pages: []string{"/webhooks"}},
		{label: "External models", pages: []string{"/moderation/models"}},
	}},
	{label: "Sites", advanced: true, pages: []string{spacesPage, "/spaces"}},
	{label: "Audit log", advanced: true, pages: []string{"/admin/audit"}},
	{label: "Cluster", advanced: true, pages: []string{clusterPage}},
}

// navLink is an entry that the viewer may open.
type navLink struct {
	Label, Icon, URL string
	Current, Pinned  bool
	Queue            bool // shows the number of open tickets
}

// adminNav is the navigation of a page in the admin area.
type adminNav struct {
	Sections []navLink
	Advanced []navLink
	Expanded bool        // the current section is under Advanced
	Tabs     []navLink   // of the current section
	Space    spaceView   // the selected space; its slug is empty if there is none
	Switch   bool        // the viewer has other spaces to choose from
	Trials   []spaceView // the spaces whose trial the page announces
	Website  string      // of a server for one blog

	call     *edge.Call
	spaces   []domain.Space // that the viewer moderates
	onlySite string         // see [Web.OnlySite]
	forum    bool
}

// CanOpen reports whether the viewer may open the admin page with the given route pattern, in the selected space.
func (v *View) CanOpen(pattern string) bool {
	return v.Admin != nil && v.Admin.call.MayOpen(pattern, v.Admin.Space.Slug)
}

// inAdminArea reports whether a request is for a staff page, and comes from someone who moderates somewhere.
func inAdminArea(c *edge.Call, moderated edge.SpaceSet) bool {
	return moderated.Any() && c.Route.Access >= edge.Moderator && !c.Route.PreSession
}

// selectedSpace returns the slug of the space that the admin navigation stays in, or "" for the whole server. Someone
// who moderates a single space is always in that space.
func selectedSpace(c *edge.Call, moderated edge.SpaceSet) string {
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
func (g *Web) adminNavOf(c *edge.Call, moderated edge.SpaceSet, site *siteView) *adminNav {
	spaces, _ := c.Spaces() // no page fails because its navigation is incomplete
	spaces = slices.DeleteFunc(spaces, func(s domain.Space) bool { return !moderated.Has(s.Slug) })
	slug := selectedSpace(c, moderated)
	current := currentPage(c.Route.Pattern)
	// A server for one blog or app keeps that site in a space, which its owner need not notice in everyday work.
	everyday := []string{overviewPage, queuePage, contentPage, embedPage, importsPage, LearningPath, settingsPage,
		exportPage, edge.PagesPath}
	onlySite := g.OnlySite(c)
	if onlySite != "" && (slices.Contains(everyday, current) || c.Route.Pattern == presetsPage) {
		slug = ""
	}
	nav := &adminNav{
		Switch:   len(spaces) > 1 || (moderated.All && slug != ""),
		Trials:   trialsOn(current, slug, spaces),
		call:     c,
		spaces:   spaces,
		onlySite: onlySite,
		forum:    site.Forum,
	}
	sections := adminSections
	if site.Blog {
		sections = blogSections
	}
	if site.Blog && len(spaces) == 1 {
		nav.Website = spaces[0].Link
	}
	if i := slices.IndexFunc(spaces, func(s domain.Space) bool { return s.Slug == slug }); i >= 0 {
		nav.Space = spaceView{Slug: slug, Name: spaces[i].Name, Public: spaces[i].Public}
	}
	for _, section := range sections {
		link := nav.link(&section, current)
		if link.URL == "" || (!link.Current && !g.sectionApplies(nav, section.allPages()[0], slug)) {
			continue
		}
		if section.advanced {
			nav.Advanced = append(nav.Advanced, link)
		} else {
			nav.Sections = append(nav.Sections, link)
		}
		if link.Current {
			nav.Tabs = nav.links(section.tabs, current)
			nav.Expanded = section.advanced
		}
	}
	return nav
}

// sectionApplies reports whether a section that the viewer may open has anything to show in the selected space.
func (g *Web) sectionApplies(n *adminNav, page, slug string) bool {
	c := n.call
	switch page {
	case MoreSettingsPath:
		return !n.forum
	case edge.PagesPath:
		embedded := func(s domain.Space) bool { return len(s.Embed.Origins) > 0 && (slug == "" || slug == s.Slug) }
		return g.Site().Purpose == domain.PurposeComments || slices.ContainsFunc(n.spaces, embedded) ||
			embedded(domain.Space{Embed: g.EmbedSettings(nil)})
	case overviewPage:
		return c.MayOpen("/site", slug) || c.MayOpen(settingsPage, slug)
	case spacesPage:
		return slug == "" && (g.AnySpace() || c.MayOpen("/site", slug))
	case clusterPage:
		return g.Config.Clustered
	}
	return true
}

// trialsOn returns the spaces in a trial that a page announces: the selected space on all of its pages, and without a
// selection every moderated space on the pages that suggest that rules are enforced.
func trialsOn(page, selected string, moderated []domain.Space) (trials []spaceView) {
	serverWide := []string{overviewPage, queuePage, pluginsPage, builderPage, spacesPage, "/site", settingsPage}
	if page == trialPage || (selected == "" && !slices.Contains(serverWide, page)) {
		return nil
	}
	for i := range moderated {
		if s := &moderated[i]; s.Trial && (selected == "" || selected == s.Slug) {
			trials = append(trials, spaceView{Slug: s.Slug, Name: s.Name})
		}
	}
	return trials
}

// links returns the entries that the viewer may open.
func (n *adminNav) links(entries []navEntry, current string) (links []navLink) {
	for i := range entries {
		if entries[i].ofForum && !n.forum {
			continue
		}
		if link := n.link(&entries[i], current); link.URL != "" {
			links = append(links, link)
		}
	}
	return links
}

// link resolves an entry. The URL is empty if the viewer may open none of its pages.
func (n *adminNav) link(e *navEntry, current string) navLink {
	pages := e.allPages()
	link := navLink{
		Label:   e.label,
		Icon:    e.icon,
		Current: slices.Contains(pages, current),
		Pinned:  e.pinned,
		Queue:   pages[0] == queuePage,
	}
	slug := n.Space.Slug
	if slug == "" && e.ofSite {
		slug = n.onlySite
	}
	i := slices.IndexFunc(pages, func(page string) bool { return n.call.MayOpen(page, slug) })
	switch {
	case i < 0:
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
	if pattern == welcomePage { // not part of the overview
		return ""
	}
	if pattern == "/posts/{post}/pages" {
		return edge.PagesPath
	}
	for i := range adminSections {
		for _, page := range adminSections[i].allPages() {
			if len(page) > len(longest) && strings.HasPrefix(pattern+"/", page+"/") {
				longest = page
			}
		}
	}
	return longest
}
