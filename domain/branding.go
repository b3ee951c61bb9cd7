package domain

// MaxLogoBytes limits the size of a stored logo. Larger uploads are scaled down to fit.
const MaxLogoBytes = 32 << 10

// MaxFooterLinks limits the owner's links in the footer of each page.
const MaxFooterLinks = 6

// Branding is the appearance of the site or of a space. Only the site has an Icon and Links.
type Branding struct {
	Accent string `cbor:"1,keyasint,omitempty"` // as #rrggbb; empty for the default
	Logo   Logo   `cbor:"2,keyasint,omitzero"`

	DarkLogo Logo        `cbor:"3,keyasint,omitzero"`  // replaces Logo in dark mode
	Icon     Logo        `cbor:"4,keyasint,omitzero"`  // of browser tabs; without one, it is derived from Logo
	HideName bool        `cbor:"5,keyasint,omitempty"` // Logo, if there is one, is shown instead of the name
	Links    FooterLinks `cbor:"6,keyasint,omitzero"`
}

// Logo describes a stored image. The zero value means that there is no logo.
type Logo struct {
	File   string `cbor:"1,keyasint"` // a hash of the content, with the extension .png or .jpg
	Width  int    `cbor:"2,keyasint"` // pixels
	Height int    `cbor:"3,keyasint"`
}

// A FooterLink leads from every page to an address of the owner's choice.
type FooterLink struct {
	Label string `cbor:"1,keyasint,omitempty"`
	URL   string `cbor:"2,keyasint,omitempty"`
}

// FooterLinks holds links in display order, followed by zero values.
type FooterLinks [MaxFooterLinks]FooterLink

// List returns the links without the unused entries.
func (l FooterLinks) List() []FooterLink {
	used := 0
	for used < len(l) && l[used].URL != "" {
		used++
	}
	return l[:used]
}

// BrandingChange is the part of a [ChangeSite] or [ChangeSpace] command that changes the branding. A nil field stays as
// it is, and a zero value removes the setting. The caller validates the color, the links and the images.
type BrandingChange struct {
	Accent *string `cbor:"1,keyasint,omitempty"`
	Logo   *Logo   `cbor:"2,keyasint,omitempty"`
	Image  []byte  `cbor:"3,keyasint,omitempty"` // the content of Logo

	DarkLogo *Logo        `cbor:"4,keyasint,omitempty"`
	Icon     *Logo        `cbor:"5,keyasint,omitempty"`
	HideName *bool        `cbor:"6,keyasint,omitempty"`
	Links    *FooterLinks `cbor:"7,keyasint,omitempty"`

	DarkImage []byte `cbor:"8,keyasint,omitempty"` // the content of DarkLogo
	IconImage []byte `cbor:"9,keyasint,omitempty"` // the content of Icon
}

// apply does nothing if c is nil.
func (c *BrandingChange) apply(b *Branding) {
	if c == nil {
		return
	}

	setIfPresent(&b.Accent, c.Accent)
	setIfPresent(&b.Logo, c.Logo)
	setIfPresent(&b.DarkLogo, c.DarkLogo)
	setIfPresent(&b.Icon, c.Icon)
	setIfPresent(&b.HideName, c.HideName)
	setIfPresent(&b.Links, c.Links)
}
