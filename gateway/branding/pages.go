package branding

import (
	"cmp"
	"maps"
	"net/http"
	"slices"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// defaultAccent is the value of --accent in components.css.
const defaultAccent = "#1f63c6"

// spareLinkRows is the number of empty rows below the footer's links.
const spareLinkRows = 2

type settingsView struct {
	Here string

	Preview     *previewView
	PreviewPath string
	Unsaved     bool // the preview shows a form that was refused

	Logo, Dark, Icon imageField
	HideName         bool
	Accent           string // the color in effect
	Custom           bool   // the color is set here
	ResetAccent      bool   // the box is checked
	Links            []linkRow
}

// MoreLinks reports whether there can be more links than the form has rows.
func (v *settingsView) MoreLinks() bool { return len(v.Links) < domain.MaxFooterLinks }

// An imageField uploads or removes one image.
type imageField struct {
	Kind        imageKind
	Name        string // of the file input
	Label, Hint string
	Errors      *web.FormErrors
	Stored      *api.Logo
	Removing    bool // the box is checked
}

type linkRow struct {
	api.FooterLink
	Number               int
	LabelField, URLField string
}

// fileField returns the name of the image's file input.
func (k imageKind) fileField() string {
	if k == mainLogo {
		return "file"
	}
	return "file-" + string(k)
}

// SettingsPage shows the appearance of the request's space, or of the site, with a preview.
func (g *Handlers) SettingsPage(c *edge.Call) error { return g.show(c, http.StatusOK, nil) }

func (g *Handlers) show(c *edge.Call, status int, faults *web.FormErrors) error {
	b := g.BrandingOf(c.Space)
	sent := cmp.Or(c.Sent, &edge.Form{})
	field := func(kind imageKind, stored domain.Logo, label, hint string) imageField {
		return imageField{
			Kind:     kind,
			Name:     kind.fileField(),
			Label:    label,
			Hint:     hint,
			Errors:   faults,
			Stored:   web.LinkToLogo(c.Space, stored),
			Removing: removes(sent, string(kind)),
		}
	}

	v := settingsView{
		Here:        settingsPath(c),
		Preview:     g.savedPreview(c.Space),
		PreviewPath: "/appearance/preview" + web.InSpace(c.Slug()),
		Logo:        field(mainLogo, b.Logo, "Image", "A transparent background looks best."),
		Dark:        field(darkLogo, b.DarkLogo, "Logo for dark mode", "Replaces the logo on dark pages."),
		Icon:        field(tabIcon, b.Icon, "Tab icon", "A square image. The default comes from the logo or the name."),
		HideName:    b.HideName,
		Accent:      cmp.Or(sent.Get("accent"), g.AccentOf(c.Space), defaultAccent),
		Custom:      b.Accent != "",
		ResetAccent: removes(sent, "accent"),
		Links:       linkRows(linksOf(&b), spareLinkRows),
	}
	if sent.Values.Has("name") {
		v.HideName = sent.Get("name") == "hidden"
	}
	if typed := linksIn(sent); typed != nil {
		v.Links = linkRows(typed, 0)
	}
	if c.Sent != nil {
		if draft, err := g.draftPreview(c, g.keptChange(c, c.Sent)); err == nil {
			v.Preview = draft
			v.Unsaved = true
		}
	}

	assets := []string{"appearance.css", "appearance.js"}
	return g.Render(c, status, "appearance.html", web.View{Title: "Appearance", Assets: assets, Errors: faults, Data: &v})
}

func (g *Handlers) inheritedAccent(c *edge.Call) string {
	if c.Space == nil {
		return defaultAccent
	}
	return cmp.Or(g.AccentOf(nil), defaultAccent)
}

func linkRows(links []api.FooterLink, spare int) []linkRow {
	rows := make([]linkRow, min(len(links)+spare, domain.MaxFooterLinks))
	for i := range rows {
		rows[i] = linkRow{Number: i + 1, LabelField: linkField(i, "label"), URLField: linkField(i, "url")}
		if i < len(links) {
			rows[i].FooterLink = links[i]
		}
	}
	return rows
}

func settingsPath(c *edge.Call) string { return "/appearance" + web.InSpace(c.Slug()) }

// SettingsForm saves the settings page. It changes nothing if any field is invalid.
func (g *Handlers) SettingsForm(c *edge.Call, f *edge.Form) error {
	change, err := g.changeIn(c, f)
	if err == nil {
		err = g.commit(c, change)
	}
	if err == nil {
		return web.RedirectWithFlash(c, settingsPath(c), "noted")
	}

	return g.RedisplayForm(c, err, func(status int, faults *web.FormErrors) error {
		if len(uploadsIn(f)) > 0 && faults.General == "" {
			faults.General = "Nothing was saved. Correct the following, and choose your images again:"
		}
		return g.show(c, status, faults)
	})
}

// settingsIn returns what a form says, except for its images. Absent fields stay as they are.
func (g *Handlers) settingsIn(c *edge.Call, f *edge.Form) (in api.BrandingChange) {
	if removes(f, "accent") || f.Get("accent") == g.inheritedAccent(c) { // a color input cannot be left empty
		in.Accent = new("")
	} else if f.Values.Has("accent") {
		in.Accent = new(f.Get("accent"))
	}
	if f.Values.Has("name") {
		in.HideName = new(f.Get("name") == "hidden")
	}
	if links := linksIn(f); links != nil {
		in.Links = &links
	}
	return in
}

// keptChange returns the valid part of a refused form. It has no uploads, because a browser forgets the chosen files.
func (g *Handlers) keptChange(c *edge.Call, f *edge.Form) *domain.BrandingChange {
	isInvalid := func(part api.BrandingChange) bool {
		_, err := parseChange(part)
		return err != nil
	}

	in := g.settingsIn(c, f)
	if isInvalid(api.BrandingChange{Accent: in.Accent}) {
		in.Accent = nil
	}
	if in.Links != nil {
		*in.Links = slices.DeleteFunc(*in.Links, func(link api.FooterLink) bool {
			return isInvalid(api.BrandingChange{Links: &[]api.FooterLink{link}})
		})
	}

	change, _ := parseChange(in) // only valid parts are left
	for _, kind := range imageKinds {
		if removes(f, string(kind)) {
			kind.set(change, domain.Logo{}, nil)
		}
	}
	return change
}

// changeIn returns the change that a form asks for.
func (g *Handlers) changeIn(c *edge.Call, f *edge.Form) (*domain.BrandingChange, error) {
	change, err := parseChange(g.settingsIn(c, f))
	if err != nil {
		return nil, err
	}

	uploads := uploadsIn(f)
	for _, kind := range imageKinds {
		if upload, chosen := uploads[kind.fileField()]; chosen {
			if err := g.addUpload(change, kind, upload); err != nil {
				return nil, inField(kind.fileField(), err)
			}
		} else if removes(f, string(kind)) {
			kind.set(change, domain.Logo{}, nil)
		}
	}
	return change, nil
}

func removes(f *edge.Form, setting string) bool { return slices.Contains(f.Values["remove"], setting) }

// uploadsIn returns the chosen files by field name.
func uploadsIn(f *edge.Form) map[string][]byte {
	uploads := map[string][]byte{}
	maps.Copy(uploads, f.MoreFiles)
	if len(f.File) > 0 || f.FileName != "" {
		uploads["file"] = f.File
	}
	return uploads
}

// linksIn returns a form's rows of links, including the blank ones.
func linksIn(f *edge.Form) (links []api.FooterLink) {
	for i := 0; i < domain.MaxFooterLinks && f.Values.Has(linkField(i, "url")); i++ {
		links = append(links, api.FooterLink{Label: f.Get(linkField(i, "label")), URL: f.Get(linkField(i, "url"))})
	}
	return links
}

// inField moves an error about an upload to its field.
func inField(name string, err error) error {
	if e, ok := web.AsError(err); ok && len(e.Fields) == 1 {
		return domain.InvalidField(name, "%s", e.Fields[0].Message)
	}
	return err
}
