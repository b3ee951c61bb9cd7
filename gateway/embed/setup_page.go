package embed

import (
	"cmp"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/pages/pageurl"
)

const setupPath = "/admin/embed"

// setupView is the data of the setup page. Without a selected space, the page lists the sites of all spaces.
type setupView struct {
	Here, Typed string
	Spaces      []domain.Space // with sites; the default space has the slug "-"

	OfferGuests, PreselectGuests bool

	Selected bool
	Private  bool
	Guests   domain.GuestPolicy
	Listed   bool
	Hold     domain.HoldMode // empty if the rules cannot be read
	Snippet  string
	Sites    []siteStatus
	Refused  []visit
}

type siteStatus struct {
	Origin string
	SeenAt time.Time
	// Insecure says that browsers block the widget, because the site uses HTTPS and this server does not.
	Insecure bool
}

func setupURL(space string) string { return setupPath + "?space=" + cmp.Or(space, edge.FirstSpaceName) }

func spaceSelected(c *edge.Call) bool { return len(c.QueryArgs().Peek("space")) > 0 }

// SetupPage shows a space's sites, its snippet, and whether the widget's requests arrive.
func (g *Handlers) SetupPage(c *edge.Call) error { return g.showSetup(c, http.StatusOK, nil) }

func (g *Handlers) showSetup(c *edge.Call, status int, f *web.FormErrors) (err error) {
	v := setupView{Here: setupPath, Selected: spaceSelected(c)}
	if c.Sent != nil {
		v.Typed = c.Sent.Get("site")
	}
	if v.Selected {
		g.describeSpace(c, &v)
	} else if v.Spaces, err = g.embeddedSpaces(c); err != nil {
		return err
	}

	v.OfferGuests = len(v.Sites) == 0 && !v.Private
	v.PreselectGuests = v.OfferGuests && g.preselectsGuests(c)
	return g.Render(c, status, "embed_setup.html",
		web.View{Title: "Embed comments", Assets: []string{"embed_admin.css"}, Errors: f, Data: &v})
}

func (g *Handlers) describeSpace(c *edge.Call, v *setupView) {
	settings := g.EmbedSettings(c.Space)
	v.Private = c.Space != nil && !c.Space.Public
	v.Here, v.Guests, v.Refused = setupURL(c.Slug()), settings.Guests, g.visits.refusals(c.Slug(), settings)
	v.Listed = settings.Listed
	v.Hold, _ = g.HoldMode(c, c.Slug())
	v.Snippet = g.snippet(c.Space)
	for _, origin := range settings.Origins {
		v.Sites = append(v.Sites, siteStatus{
			Origin:   origin,
			SeenAt:   g.visits.lastAccepted(c.Slug(), origin),
			Insecure: strings.HasPrefix(origin, "https:") && strings.HasPrefix(g.Home(), "http:"),
		})
	}
}

// embeddedSpaces returns the spaces that have sites.
func (g *Handlers) embeddedSpaces(c *edge.Call) ([]domain.Space, error) {
	spaces, err := c.Spaces()
	spaces = slices.Insert(spaces, 0,
		domain.Space{Slug: edge.FirstSpaceName, Name: g.DefaultSpaceName(c.Context()), Embed: g.EmbedSettings(nil)})
	return slices.DeleteFunc(spaces, func(s domain.Space) bool { return len(s.Embed.Origins) == 0 }), err
}

// SetupForm handles all forms of the setup page.
func (g *Handlers) SetupForm(c *edge.Call) error {
	f, err := c.Form()
	if err != nil {
		return err
	}
	space := c.Slug()
	settings := g.EmbedSettings(c.Space)
	switch {
	case f.Values.Has("remove"):
		settings.Origins = slices.DeleteFunc(slices.Clone(settings.Origins),
			func(o string) bool { return o == f.Get("remove") })
		err = g.save(c, space, settings)
	case f.Values.Has("guests"):
		settings.Guests = domain.GuestPolicy(f.Get("guests"))
		err = g.save(c, space, settings)
	case f.Values.Has("listed"):
		settings.Listed = f.Get("listed") == "on"
		err = g.save(c, space, settings)
	default:
		space, err = g.addSite(c, f)
	}
	if err != nil {
		return g.RedisplayForm(c, err, func(status int, f *web.FormErrors) error { return g.showSetup(c, status, f) })
	}
	if f.Values.Has("import") {
		return g.returnToImport(c, f, space)
	}
	return web.RedirectWithFlash(c, setupURL(space), "noted")
}

// returnToImport previews an upload again in a space, after its preview has sent the operator here to add a site.
func (g *Handlers) returnToImport(c *edge.Call, f *edge.Form, space string) error {
	if !c.Caller.Principal().Operates(domain.FirstSpace) {
		return domain.Errorf(domain.Forbidden, "Only a server operator can import comments.")
	}
	id, err := f.ID("import")
	if err != nil {
		return err
	}
	im, err := g.Services.Imports.Import(c.Context(), id)
	if err == nil {
		_, err = g.Services.Imports.ChangeImport(c.Context(), domain.ChangeImport{
			Meta:    c.FreshMeta(),
			ID:      id,
			Action:  domain.ImportConfigure,
			Format:  im.Format,
			Space:   space,
			Source:  im.Source,
			Options: im.Options,
		})
	}
	if err != nil {
		return domain.Wrap("embed.returnToImport", err)
	}
	return c.SeeOther("/admin/imports/" + id.String())
}

// WidgetSeen reports whether this node has accepted a request from a site's widget since it started.
func (g *Handlers) WidgetSeen(space, origin string) bool {
	return !g.visits.lastAccepted(space, origin).IsZero()
}

// addSite allows a site's origin, and attaches its imported threads. It returns the slug of the site's space.
func (g *Handlers) addSite(c *edge.Call, f *edge.Form) (string, error) {
	site, err := parseSite("site", f.Get("site"))
	if err != nil {
		return "", err
	}
	space := domain.Space{Slug: c.Slug(), Embed: g.EmbedSettings(c.Space)}
	if !spaceSelected(c) {
		if space, err = g.spaceFor(c, site); err != nil {
			return "", err
		}
	}

	settings := withOrigin(space.Embed, site.Origin)
	if len(space.Embed.Origins) == 0 {
		guests := f.Values.Has(guestOfferField)
		if guests {
			settings.Guests = cmp.Or(settings.Guests, domain.GuestsAllowed)
		}
		auditSettings(c, space.Slug, settings)

		// The hold comes first, so that a failure cannot leave guests without review.
		if err := g.setFirstHold(c, space.Slug, guests); err != nil {
			return "", err
		}
	}

	if err := g.save(c, space.Slug, settings); err != nil {
		return "", err
	}
	if err := g.nameAfterSite(c, site); err != nil {
		return "", err
	}
	imported, err := g.importedThreads(c, space.Slug, []string{site.Origin})
	if err != nil {
		return "", err
	}
	if _, err := g.attach(c, space.Slug, imported); err != nil {
		return "", err
	}
	return space.Slug, c.FollowOwnSite(space.Slug)
}

// spaceFor returns the space that has a site already, the default space if that has imported threads of the site, or
// else a new public space.
func (g *Handlers) spaceFor(c *edge.Call, site pageurl.Page) (domain.Space, error) {
	spaces, err := c.Spaces()
	if err != nil {
		return domain.Space{}, err
	}
	spaces = slices.Insert(spaces, 0, domain.Space{Embed: g.EmbedSettings(nil)})
	for _, space := range spaces {
		if _, has := site.On(append(slices.Clone(space.Embed.Origins), space.Link)); has {
			return space, nil
		}
	}
	imported, err := g.importedThreads(c, domain.FirstSpace, []string{site.Origin})
	if err != nil || len(imported) > 0 {
		return spaces[0], err
	}
	host, name := site.Site, domain.ImportedName(site.Site)
	if isPreview(site.Origin) { // the slug outlasts the preview
		host = "comments"
		name = web.PreviewSpaceName
	}
	space := domain.Space{Slug: freeSlug(host, spaces), Name: name, Link: site.Origin, Public: true}
	space.Purpose = domain.PurposeComments
	space.StaffThreads = true
	space.InheritImageUploads = true
	c.AuditAction("space.create")
	space, err = g.Services.Spaces.CreateSpace(c.Context(),
		domain.CreateSpace{Meta: c.FreshMeta(), By: c.Caller.Principal(), Space: space})
	return space, domain.Wrap("embed.spaceFor", err)
}

// isPreview reports whether an origin is on the visitor's own machine.
func isPreview(origin string) bool {
	u, err := url.Parse(origin)
	return err == nil && (strings.HasSuffix("."+u.Hostname(), ".localhost") || net.ParseIP(u.Hostname()).IsLoopback())
}

// nameAfterSite links the selected space to its first real site, if it was created for a local preview.
func (g *Handlers) nameAfterSite(c *edge.Call, site pageurl.Page) error {
	if c.Space == nil || !isPreview(c.Space.Link) || isPreview(site.Origin) {
		return nil
	}
	to := domain.SpaceChange{Link: &site.Origin}
	if c.Space.Name == web.PreviewSpaceName {
		to.Name = new(domain.ImportedName(site.Site))
	}
	_, err := g.Services.Spaces.ChangeSpace(c.Context(),
		domain.ChangeSpace{Meta: c.FreshMeta(), By: c.Caller.Principal(), Slug: c.Slug(), To: to})
	return domain.Wrap("embed.nameAfterSite", err)
}

// freeSlug derives an unused slug from a host name.
func freeSlug(host string, taken []domain.Space) string {
	words := strings.FieldsFunc(host[:min(len(host), 50)],
		func(r rune) bool { return strings.ContainsRune("._-:[]", r) })
	base := cmp.Or(strings.Join(words, "-"), "site")
	slug := base
	for n := 2; slices.ContainsFunc(taken, func(s domain.Space) bool { return s.Slug == slug }); n++ {
		slug = fmt.Sprintf("%s-%d", base, n)
	}
	return slug
}
