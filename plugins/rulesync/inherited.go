package rulesync

import (
	"context"
	"path/filepath"
	"slices"

	"ticketing/domain"
)

// inherited is the content of inherited.json.
type inherited struct {
	Off []string `json:"off"` // the server-wide rules that do not run in the space
}

func inheritedKey() Key { return Key{Kind: Inherited} }

// inheritedOf returns the normal form of [domain.Space.Without].
func inheritedOf(off []string) inherited {
	return inherited{Off: append([]string{}, slices.Compact(slices.Sorted(slices.Values(off)))...)}
}

func (d *directory) readInherited() error {
	path := filepath.Join(d.path, inheritedFile)
	if !exists(path) {
		return nil
	}
	f, err := readFile(path)
	if err != nil {
		return err
	}

	var value inherited
	if err := f.decode(&value); err != nil {
		return err
	}
	if d.server.Space == domain.FirstSpace && len(value.Off) == 0 {
		return nil // a space's directory can also be applied to a whole server
	}
	if d.server.Space == domain.FirstSpace {
		return f.errorAt(nil, "only a space inherits rules; choose one with --space, or delete this file")
	}
	return d.add(inheritedKey(), f, inheritedOf(value.Off))
}

// planInherited must come before the steps that turn off the space's own rules, which an inherited one may replace.
func (p *Plan) planInherited() {
	for _, c := range p.Changes.writes(Inherited) {
		off := c.to.(inherited).Off
		p.dryRun.Without = off
		p.addStep(retirePhase, c, func(ctx context.Context) error {
			now, err := p.Client.Deployment(ctx)
			if err != nil {
				return err
			}
			if fingerprint(inheritedOf(now.Without)) != fingerprint(c.from) {
				return errJustChanged
			}
			_, err = p.Client.ChangeSpace(ctx, p.server.Space, domain.SpaceChange{Without: &off})
			return err
		})
	}
}
