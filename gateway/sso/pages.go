package sso

import (
	"cmp"
	"net/http"
	"slices"
	"strings"
	"unicode"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

const (
	listPath = "/admin/sso"
	// blankRows is how many role mappings an operator can add with one save.
	blankRows = 2
)

// A preset describes a type of provider in the admin area.
type preset struct{ Type, Title, IssuerHint, GroupsHint string }

var presets = []preset{
	{domain.OIDCTypeGeneric, "OpenID Connect", "The URL in front of /.well-known/openid-configuration.",
		"Groups are read from the ID token, or else from the userinfo endpoint."},
	{domain.OIDCTypeKeycloak, "Keycloak", "The realm’s URL, such as https://keycloak.example.org/realms/staff.",
		"Add a Group Membership mapper to the client. With full paths, a group’s name starts with a slash."},
	{domain.OIDCTypeGoogle, "Google", "Keep this value.", "Google sends no groups. Only * matches."},
	{domain.OIDCTypeEntra, "Microsoft Entra ID", "https://login.microsoftonline.com/TENANT-ID/v2.0. For several " +
		"tenants, use organizations as the ID and list the tenants below.",
		"Use the object IDs of groups, or set the claim to roles and use the values of app roles."},
	{domain.OIDCTypeGitHub, "GitHub", "Keep this value, or enter the URL of your GitHub Enterprise host.",
		"A group is an organization, such as acme, or a team, such as acme/moderators. Names can pass to " +
			"others, so prefer the IDs that Test shows, such as id:12 or id:12/34."},
}

// ListPage shows the providers, and whether password sign-in is on.
func (g *Handlers) ListPage(c *edge.Call) error { return g.showList(c, http.StatusOK, nil) }

func (g *Handlers) showList(c *edge.Call, status int, faults *web.FormErrors) error {
	return g.Render(c, status, "sso.html", web.View{
		Title:  "Single sign-on",
		Errors: faults,
		Data: struct {
			api.OIDCSettings
			Presets              []preset
			PasswordsOffByConfig bool
		}{g.settings(c), presets, g.Config.OIDC.PasswordsOff},
	})
}

// PasswordsForm turns password sign-in on or off.
func (g *Handlers) PasswordsForm(c *edge.Call, f *edge.Form) error {
	if err := g.setPasswordSignIn(c, new(f.Get("on") != "")); err != nil {
		return g.RedisplayForm(c, err, func(status int, f *web.FormErrors) error { return g.showList(c, status, f) })
	}
	return web.RedirectWithFlash(c, listPath, "edited")
}

// editor is the data of sso_edit.html.
type editor struct {
	api.OIDCProvider
	Preset preset
	Saved  bool
	// RetypeSecret is set if the operator typed a secret that was not saved. No page repeats it.
	RetypeSecret bool
	Spaces       []string
	Here         string
}

// Words returns a list as the text of its field.
func (e *editor) Words(list []string) string { return strings.Join(list, " ") }

// Rows returns the role mappings, followed by blank ones.
func (e *editor) Rows() []domain.OIDCRoleMapping {
	return append(slices.Clone(e.Roles), make([]domain.OIDCRoleMapping, blankRows)...)
}

// openEditor starts from the provider that ?name= selects, or from the preset of ?type=.
func (g *Handlers) openEditor(c *edge.Call) (*editor, error) {
	name, nameErr := c.Query("name")
	kind, kindErr := c.Query("type")
	if err := cmp.Or(nameErr, kindErr); err != nil {
		return nil, err
	}
	p := &edge.OIDCProvider{OIDCProvider: domain.OIDCProvider{Type: kind}, Stored: true}
	p.Complete()
	if name != "" {
		if p = g.OIDCProvider(name); p == nil {
			return nil, errNoProvider
		}
	}
	i := slices.IndexFunc(presets, func(preset preset) bool { return preset.Type == p.Type })
	if i < 0 {
		return nil, edge.NotFound()
	}
	return &editor{
		OIDCProvider: g.describe(c, p),
		Preset:       presets[i],
		Saved:        name != "",
		Here:         string(c.RequestURI()),
	}, nil
}

func (g *Handlers) showEditor(c *edge.Call, status int, e *editor, faults *web.FormErrors) error {
	spaces, err := c.Spaces()
	if err != nil {
		return err
	}
	for i := range spaces {
		e.Spaces = append(e.Spaces, spaces[i].Slug)
	}
	for _, m := range e.Roles { // its space may not exist
		e.Spaces = append(e.Spaces, m.Space)
	}
	slices.Sort(e.Spaces)
	e.Spaces = slices.DeleteFunc(slices.Compact(e.Spaces), func(slug string) bool { return slug == "" })
	return g.Render(c, status, "sso_edit.html",
		web.View{Title: "Identity provider", Errors: faults, Assets: []string{"sso.css", "sso.js"}, Data: e})
}

// EditorPage shows a provider, or the preset for a new one.
func (g *Handlers) EditorPage(c *edge.Call) error {
	e, err := g.openEditor(c)
	if err != nil {
		return err
	}
	return g.showEditor(c, http.StatusOK, e, nil)
}

// read replaces the provider's settings with the form's, whose fields have the JSON names.
func (e *editor) read(f *edge.Form) api.NewOIDCProvider {
	words := func(field string) []string {
		return strings.FieldsFunc(f.Get(field), func(r rune) bool { return r == ',' || unicode.IsSpace(r) })
	}
	p := domain.OIDCProvider{
		Name:          e.Name,
		Type:          e.Type,
		Label:         f.Get("label"),
		Issuer:        f.Get("issuer"),
		ClientID:      f.Get("clientId"),
		Scopes:        words("scopes"),
		GroupsClaim:   f.Get("groupsClaim"),
		EmailDomains:  words("emailDomains"),
		TrustEmail:    f.Get("trustEmail") != "",
		TrustedAMR:    words("trustedAmr"),
		TrustedACR:    words("trustedAcr"),
		Tenants:       words("tenants"),
		DisableSignUp: f.Get("signup") == "",
		Disabled:      f.Get("enabled") == "",
	}
	if !e.Saved {
		p.Name = cmp.Or(strings.TrimSpace(f.Get("name")), e.Name)
	}
	groups := f.Values["group"]
	spaces := f.Values["groupSpace"]
	roles := f.Values["groupRole"]
	for i := range min(len(groups), len(spaces), len(roles)) {
		if group := strings.TrimSpace(groups[i]); group != "" {
			p.Roles = append(p.Roles, domain.OIDCRoleMapping{Group: group, Space: spaces[i], Role: roles[i]})
		}
	}
	in := api.NewOIDCProvider{OIDCProvider: p}
	secret := f.Get("secret")
	if secret != "" || f.Get("removeSecret") != "" {
		in.ClientSecret = &secret
	}
	e.OIDCProvider.OIDCProvider = p
	e.RetypeSecret = secret != ""
	return in
}

// SaveForm creates or changes a provider.
func (g *Handlers) SaveForm(c *edge.Call) error {
	e, err := g.openEditor(c)
	if err != nil {
		return err
	}
	f, err := c.Form()
	if err != nil {
		return err
	}
	switch in := e.read(f); {
	case !e.Saved && g.OIDCProvider(in.Name) != nil:
		err = domain.CodeTaken.Field("name", "Another provider has this name.")
	default:
		_, err = g.save(c, in)
	}
	if err != nil {
		return g.RedisplayForm(c, err, func(status int,
			f *web.FormErrors) error {
			return g.showEditor(c, status, e, f)
		})
	}
	return web.RedirectWithFlash(c, listPath+"/edit?name="+e.Name, "edited")
}

// DeleteForm removes a provider.
func (g *Handlers) DeleteForm(c *edge.Call) error {
	if err := g.remove(c); err != nil {
		return err
	}
	return web.RedirectWithFlash(c, listPath, "deleted")
}
