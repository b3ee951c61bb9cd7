package control

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

const tableLogo = 'G' // slug, empty for the site → storedLogo

type storedLogo struct {
	File  string `cbor:"1,keyasint"`
	Image []byte `cbor:"2,keyasint"`
}

type logoQuery struct {
	Space string `cbor:"1,keyasint"`
	File  string `cbor:"2,keyasint"`
}

func logoKey(space string) shard.Key { return at(tableLogo, []byte(space)) }

// storeLogo replaces or deletes the image of a branding change. It does nothing if c is nil.
func storeLogo(tx *shard.Tx, space string, c *domain.BrandingChange) error {
	if c == nil {
		return nil
	}
	if err := domain.NeedsFormat(tx.Format(), domain.Format6); err != nil {
		return err
	}

	switch {
	case c.Logo == nil:
	case len(c.Image) > domain.MaxLogoBytes:
		return domain.Errorf(domain.TooLarge, "A stored logo must be at most %d bytes.", domain.MaxLogoBytes)
	case c.Logo.File == "":
		tx.Delete(logoKey(space))
	default:
		tx.Put(logoKey(space), &storedLogo{c.Logo.File, c.Image})
	}
	return nil
}

func (s *service) logo(v *shard.View, q *logoQuery) ([]byte, error) {
	var stored storedLogo
	if !v.Get(logoKey(q.Space), &stored) || stored.File != q.File {
		return nil, domain.Errorf(domain.NotFound, "Logo not found.")
	}
	return stored.Image, nil
}

// LogoImage implements domain.LogoSource. The file name identifies the content, so any replica that has it can answer.
// The leader is asked only if this node's replica does not have it yet.
func (d *Directory) LogoImage(ctx context.Context, space, file string) ([]byte, error) {
	q := &logoQuery{space, file}
	if image, ok := queryLocal[[]byte](d, opLogo, q); ok {
		return image, nil
	}
	return system.Query[[]byte](ctx, d.sys, Name, 0, opLogo, q)
}
