package api

// Branding is the logo and the accent color of the site or of a space.
type Branding struct {
	Accent string `json:"accent,omitempty"` // as #rrggbb; empty if none is set here
	Logo   *Logo  `json:"logo,omitempty"`
	// Palette is derived from Accent or, for a space without one, from the site's. It is nil if neither is set.
	Palette *Palette `json:"palette,omitempty"`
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

// BrandingChange sets the accent color. An empty string restores the default, and nil changes nothing.
type BrandingChange struct {
	Accent *string `json:"accent,omitzero"`
}
