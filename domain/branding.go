package domain

import "context"

// MaxLogoBytes limits the size of a stored logo. Larger uploads are scaled down to fit.
const MaxLogoBytes = 32 << 10

// Branding is the logo and the accent color of the site or of a space. It requires Format6.
type Branding struct {
	Accent string `cbor:"1,keyasint,omitempty"` // as #rrggbb; empty for the default
	Logo   Logo   `cbor:"2,keyasint,omitzero"`
}

// Logo describes a stored image. The zero value means that there is no logo.
type Logo struct {
	File   string `cbor:"1,keyasint"` // a hash of the content, with the extension .png or .jpg
	Width  int    `cbor:"2,keyasint"` // pixels
	Height int    `cbor:"3,keyasint"`
}

// BrandingChange is the part of a [ChangeSite] or [ChangeSpace] command that changes the branding. A nil field stays as
// it is, and a zero value removes the setting. The caller validates the color and the image.
type BrandingChange struct {
	Accent *string `cbor:"1,keyasint,omitempty"`
	Logo   *Logo   `cbor:"2,keyasint,omitempty"`
	Image  []byte  `cbor:"3,keyasint,omitempty"` // the content of Logo
}

// apply does nothing if c is nil.
func (c *BrandingChange) apply(b *Branding) {
	if c != nil {
		setIfPresent(&b.Accent, c.Accent)
		setIfPresent(&b.Logo, c.Logo)
	}
}

// LogoSource reads stored logos. The caller checks that the viewer can read the space.
type LogoSource interface {
	// LogoImage returns the content of a space's logo, or of the site's for FirstSpace. The error is NotFound unless
	// file names the current logo.
	LogoImage(ctx context.Context, space, file string) ([]byte, error)
}
