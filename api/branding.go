package api

// Branding is the appearance of the site or of a space.
type Branding struct {
	Accent string `json:"accent,omitempty"` // as #rrggbb; empty if none is set here
	Logo   *Logo  `json:"logo,omitempty"`
	// Palette is derived from Accent or, for a space without one, from the site's. It is nil if neither is set.
	Palette *Palette `json:"palette,omitempty"`

	DarkLogo *Logo `json:"darkLogo,omitempty"` // replaces Logo in dark mode
	Icon     *Logo `json:"icon,omitempty"`     // the uploaded tab icon
	HideName bool  `json:"hideName,omitzero"`  // Logo is shown instead of the name
	// Links is nil if none are set here.
	Links *[]FooterLink `json:"links,omitempty"`
}

// FooterLink is a link in the footer of every page.
type FooterLink struct {
	Label string `json:"label"`
	URL   string `json:"url"` // a web address, a mailto: address, or a path on this server
}

// Logo is an image that the server hosts.
type Logo struct {
	URL    string `json:"url"`
	Width  int    `json:"width"` // pixels
	Height int    `json:"height"`
}

// Palette holds shades of an accent color that meet WCAG AA, each as #rrggbb.
type Palette struct {
	Fill      string `json:"fill"`      // the background of white text
	LightText string `json:"lightText"` // text on a light background
	DarkText  string `json:"darkText"`  // text on a dark background
}

// BrandingChange updates the appearance, except for its images. A nil field changes nothing.
type BrandingChange struct {
	Accent   *string       `json:"accent,omitzero"` // an empty string restores the default
	HideName *bool         `json:"hideName,omitzero"`
	Links    *[]FooterLink `json:"links,omitzero"` // replaces all links
}

// RecordBranding is a [Branding] in an export. It has the content of its images.
type RecordBranding struct {
	Accent   string       `json:"accent,omitempty"`
	HideName bool         `json:"hideName,omitzero"`
	Links    []FooterLink `json:"links,omitempty"`
	Logo     []byte       `json:"logo,omitempty"`
	DarkLogo []byte       `json:"darkLogo,omitempty"`
	Icon     []byte       `json:"icon,omitempty"`
}
