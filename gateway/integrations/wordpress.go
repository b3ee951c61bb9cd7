package integrations

import (
	"fmt"
	"net/http"
	"slices"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/integrations/wordpress"
)

// wordPressSlug is the slug of the first space that the WordPress page creates. Later ones are numbered.
const wordPressSlug = "wordpress"

// wordPressScopes let the plugin get verdicts, look up and erase items, and poll for decisions.
var wordPressScopes = []string{"judge", "moderate", "events"}

// wordPressView is the data of the WordPress page.
type wordPressView struct {
	Name  string // of the site, as it was entered
	URL   string // of this server
	Key   string // the API key that was just created
	Space string // the slug of that key's space
}

// WordPressPage explains how to connect a WordPress site.
func (g *Handlers) WordPressPage(c *edge.Call) error {
	return g.showWordPress(c, http.StatusOK, wordPressView{}, nil)
}

func (g *Handlers) showWordPress(c *edge.Call, status int, v wordPressView, f *web.FormErrors) error {
	v.URL = g.Home()
	return g.Render(c, status, "wordpress.html",
		web.View{Title: "WordPress", Assets: []string{"embed_admin.css"}, Errors: f, Data: &v})
}

// WordPressPlugin responds with the plugin's archive.
func (g *Handlers) WordPressPlugin(c *edge.Call) error {
	if err := wordpress.WriteZip(c.Response.BodyWriter()); err != nil {
		return domain.Wrap("integrations.WordPressPlugin", err)
	}
	c.SetContentType("application/zip")
	c.Response.Header.Set("Content-Disposition", `attachment; filename="`+wordpress.Filename+`"`)
	return nil
}

// WordPressForm creates the plugin's API key and shows it once. Unless a space is selected, the site gets its own.
func (g *Handlers) WordPressForm(c *edge.Call) error {
	f, meta, err := web.CommandForm(c)
	if err != nil {
		return err
	}
	v := wordPressView{Name: strings.TrimSpace(f.Get("name"))}
	if v.Space, err = g.wordPressSpace(c, v.Name); err == nil {
		_, v.Key, err = g.createKey(c, meta, api.NewKey{Name: v.Name, Scopes: wordPressScopes, Space: v.Space})
	}
	if err != nil {
		return g.RedisplayForm(c, err, func(status int,
			f *web.FormErrors) error {
			return g.showWordPress(c, status, v, f)
		})
	}
	return g.showWordPress(c, http.StatusOK, v, nil)
}

// wordPressSpace returns the slug of the selected space, of the space that this page has created for a site of that
// name, or of a new private space.
func (g *Handlers) wordPressSpace(c *edge.Call, name string) (string, error) {
	if c.Space != nil {
		return c.Slug(), nil
	}
	// A name that the key cannot have must not leave a space behind.
	if err := g.account.CheckProgramName(c, name); err != nil {
		return "", err
	}

	spaces, err := c.Spaces()
	if err != nil {
		return "", err
	}
	space := domain.Space{Slug: wordPressSlug, Name: name, Purpose: domain.PurposeModeration, StaffThreads: true}
	for n := 2; ; n++ {
		i := slices.IndexFunc(spaces, func(s domain.Space) bool { return s.Slug == space.Slug })
		if i < 0 {
			break
		}
		if spaces[i].Name == name {
			return space.Slug, nil
		}
		space.Slug = fmt.Sprintf("%s-%d", wordPressSlug, n)
	}
	c.AuditAction("space.create")
	space, err = g.Services.Spaces.CreateSpace(c.Context(),
		domain.CreateSpace{Meta: c.FreshMeta(), By: c.Caller.Principal(), Space: space})
	c.AuditAction("key.create")
	return space.Slug, domain.Wrap("integrations.wordPressSpace", err)
}
