package control

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

const tableLogo = 'G' // slug, empty for the site, and one of logoSuffixes → storedLogo

// logoSuffixes tell apart the keys of the logo, the dark logo and the icon. No slug has a slash.
var logoSuffixes = [...]string{"", "/dark", "/icon"}

type storedLogo struct {
	File  string `cbor:"1,keyasint"`
	Image []byte `cbor:"2,keyasint"`
}

type logoQuery struct {
	Space string `cbor:"1,keyasint"`
	File  string `cbor:"2,keyasint"`
}

func logoKey(space, suffix string) shard.Key { return at(tableLogo, []byte(space+suffix)) }

// storeLogo replaces or deletes the images of a branding change. It does nothing if c is nil.
func storeLogo(tx *shard.Tx, space string, c *domain.BrandingChange) error {
	if c == nil {
		return nil
	}
	if max(len(c.Image), len(c.DarkImage), len(c.IconImage)) > domain.MaxLogoBytes {
		return domain.Errorf(domain.TooLarge, "A stored logo must be at most %d bytes.", domain.MaxLogoBytes)
	}

	images := [len(logoSuffixes)][]byte{c.Image, c.DarkImage, c.IconImage}
	for i, logo := range [len(logoSuffixes)]*domain.Logo{c.Logo, c.DarkLogo, c.Icon} {
		switch {
		case logo == nil:
		case logo.File == "":
			tx.Delete(logoKey(space, logoSuffixes[i]))
		default:
			tx.Put(logoKey(space, logoSuffixes[i]), &storedLogo{logo.File, images[i]})
		}
	}
	return nil
}

func dropLogos(tx *shard.Tx, space string) {
	for _, suffix := range logoSuffixes {
		tx.Delete(logoKey(space, suffix))
	}
}

func (s *service) logo(v *shard.View, q *logoQuery) ([]byte, error) {
	for _, suffix := range logoSuffixes {
		var stored storedLogo
		if v.Get(logoKey(q.Space, suffix), &stored) && stored.File == q.File {
			return stored.Image, nil
		}
	}
	return nil, domain.Errorf(domain.NotFound, "Logo not found.")
}

// LogoImage implements domain.SpaceService. The file name identifies the content, so any replica that has it can answer.
// The leader is asked only if this node's replica does not have it yet.
func (d *Directory) LogoImage(ctx context.Context, space, file string) ([]byte, error) {
	q := &logoQuery{space, file}
	if image, ok := queryLocal[[]byte](d, opLogo, q); ok {
		return image, nil
	}
	return system.Query[[]byte](ctx, d.sys, Name, 0, opLogo, q)
}
