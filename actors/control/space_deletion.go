package control

import (
	"bytes"
	"context"
	"maps"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// tableSpaceDeletion records deleted spaces: slug → SpaceDeletion.
const tableSpaceDeletion = 'X'

// A SpaceDeletion reserves the slug of a deleted space until its data is erased.
type SpaceDeletion struct {
	Slug   string    `cbor:"1,keyasint"`
	At     time.Time `cbor:"2,keyasint"`
	Erased bool      `cbor:"3,keyasint,omitempty"`
}

// slugCommand is a command about a space that needs no other argument than its time.
type slugCommand struct {
	domain.Meta `cbor:"1,keyasint"`
	Slug        string `cbor:"2,keyasint"`
}

func (s *service) deletionHandlers() []shard.Handler {
	return []shard.Handler{shard.Command(opMarkExported, s.markExported), shard.Command(opDeleteSpace, s.deleteSpace),
		shard.Query(opSpaceDeletions, s.spaceDeletions), shard.Query(opSpaceKeys, s.spaceKeys),
		shard.Command(opEraseKeys, s.eraseKeys), shard.Command(opFinishDeletion, s.finishDeletion)}
}

func (s *service) markExported(tx *shard.Tx, c *slugCommand) (struct{}, error) {
	space, err := s.space(&tx.View, &bySlug{c.Slug})
	if err == nil && tx.At().After(space.ExportedAt) {
		space.ExportedAt = tx.At()
		tx.Put(at(tableSpace, []byte(c.Slug)), &space) // not putSpace: the moderation shards need not reload the rules
		tx.Put(at(tableSpaceMarks), nextMarks(tx))
	}
	return struct{}{}, err
}

// deleteSpace ends all access to a space. Everything that can be large is left to [Client.EraseSpace].
func (s *service) deleteSpace(tx *shard.Tx, c *domain.DeleteSpace) (struct{}, error) {
	if !c.By.Operates(domain.FirstSpace) {
		return struct{}{}, domain.Errorf(domain.Forbidden, "Only a server operator can delete a space.")
	}

	space, err := s.space(&tx.View, &bySlug{c.Slug})
	if err != nil {
		return struct{}{}, err
	}
	if space.ExportedAt.IsZero() {
		return struct{}{}, domain.Errorf(domain.Conflict, "Export the space before you delete it. "+
			"An export does not contain Moderation API items, tickets or rules. Only a backup keeps them.")
	}

	tx.Delete(at(tableSpace, []byte(c.Slug)))
	tx.Delete(at(tableSpaceRules, []byte(c.Slug)))
	dropLogos(tx, c.Slug)
	s.revokeCredentials(tx, c.Slug)
	dropRaidSettings(tx, c.Slug)
	dropPolicies(tx, c.Slug)
	dropQualityRates(tx, c.Slug)
	tx.Put(at(tableSpaceDeletion, []byte(c.Slug)), &SpaceDeletion{Slug: c.Slug, At: tx.At()})
	tx.Put(at(tableSpaceMarks), nextMarks(tx))
	return struct{}{}, nil
}

// revokeCredentials deletes a space's API keys and SSO apps.
func (s *service) revokeCredentials(tx *shard.Tx, slug string) {
	keys, _ := s.apiKeys(&tx.View, nil)
	for _, k := range keys {
		if k.Space == slug {
			tx.Delete(apiKeyKey(k.ID))
		}
	}
	apps, _ := s.apps(&tx.View, nil)
	for _, a := range apps {
		if a.Space == slug {
			tx.Delete(appKey(a.ID))
		}
	}
}

// dropRaidSettings ends a space's lockdown, and deletes its allowed texts.
func dropRaidSettings(tx *shard.Tx, slug string) {
	site := ReadSite(&tx.View)
	before := len(site.Lockdowns) + len(site.AllowedTexts)
	site.Lockdowns = slices.DeleteFunc(site.Lockdowns, func(l domain.Lockdown) bool { return l.Space == slug })
	site.AllowedTexts = slices.DeleteFunc(site.AllowedTexts, func(a domain.AllowedText) bool { return a.Space == slug })

	if len(site.Lockdowns)+len(site.AllowedTexts) < before {
		site.Moved++
		tx.Put(at(tableSite), &site)
		tx.Emit(&domain.SiteChanged{Version: site.Moved})
	}
}

func dropQualityRates(tx *shard.Tx, slug string) {
	site := ReadSite(&tx.View)
	if _, own := site.Quality.Rates(slug); own {
		delete(site.Quality.Spaces, slug)
		site.Moved++
		tx.Put(at(tableSite), &site)
		tx.Emit(&domain.SiteChanged{Version: site.Moved})
	}
}

// checkSlugErased refuses the slug of a space that is still being erased, and marks a space that reuses a slug.
func checkSlugErased(v *shard.View, space *domain.Space) error {
	var d SpaceDeletion
	if space.Recreated = v.Get(at(tableSpaceDeletion, []byte(space.Slug)), &d); space.Recreated && !d.Erased {
		return domain.Errorf(domain.Conflict,
			"A deleted space with this slug is still being erased. Try again in a few minutes.")
	}
	return nil
}

// dropDeletedSpaces removes the roles in deleted spaces whose memberships are not erased yet.
func dropDeletedSpaces(v *shard.View, roles map[string]domain.Roles) {
	maps.DeleteFunc(roles, func(slug string, _ domain.Roles) bool { return !v.Has(at(tableSpace, []byte(slug))) })
}

// spaceDeletions lists the deleted spaces that are not erased yet.
func (s *service) spaceDeletions(v *shard.View, _ *nothing) (pending []SpaceDeletion, err error) {
	v.Scan(at(tableSpaceDeletion), func(_ shard.Key, decode func(any)) bool {
		var d SpaceDeletion
		decode(&d)
		if !d.Erased {
			pending = append(pending, d)
		}
		return true
	})
	return pending, nil
}

// spaceKeys finds the next memberships, lists, rule revisions, backtests and imports of a deleted space.
func (s *service) spaceKeys(v *shard.View, q *shard.SpaceScan) (shard.FoundKeys, error) {
	return v.FindKeys(q.From, func(k shard.Key, decode func(any)) bool {
		switch k.Table() {
		case tableMembership, tableNamedList, tableRevision, tableRevisionIndex, tablePolicyVersion, tableHashList,
			tableHashVersion, tableHashPart, tableLearning, tableApplied:
			return bytes.HasPrefix(k[3:], []byte(q.Space+"\x00"))
		case tableBacktest:
			var b storedBacktest
			decode(&b)
			return b.Backtest.Space == q.Space
		case tableImport:
			var record domain.Import
			if bytes.HasPrefix(k, importKey('r')) {
				decode(&record)
			}
			return record.Space == q.Space
		}
		return false
	}), nil
}

func (s *service) eraseKeys(tx *shard.Tx, c *shard.EraseKeys) (struct{}, error) {
	for _, k := range c.Keys {
		switch k.Table() {
		case tableMembership:
			slug, user, _ := bytes.Cut(k[3:], []byte{0})
			roles := map[string]domain.Roles{}
			tx.Get(at(tableRolesOf, user), &roles)
			delete(roles, string(slug))
			tx.Put(at(tableRolesOf, user), roles)
		case tableBacktest:
			for _, table := range []byte{tableTested, tableProgress, tableLabels} {
				tx.Delete(at(table, k[3:]))
			}
		case tableImport:
			id := k[len(importKey('r')):]
			tx.Delete(importKey('p', id))
			tx.Scan(importKey('f', id), func(chunk shard.Key, _ func(any)) bool {
				tx.Delete(chunk)
				return true
			})
		}
		tx.Delete(k)
	}

	tx.Put(at(tableSpaceMarks), nextMarks(tx))
	return struct{}{}, nil
}

func (s *service) finishDeletion(tx *shard.Tx, c *slugCommand) (struct{}, error) {
	var d SpaceDeletion
	if key := at(tableSpaceDeletion, []byte(c.Slug)); tx.Get(key, &d) {
		d.Erased = true
		tx.Put(key, &d)
	}
	return struct{}{}, nil
}

// MarkExported implements domain.SpaceService.
func (d *Directory) MarkExported(ctx context.Context, slug string, at time.Time) error {
	defer d.invalidate()
	_, _, err := system.Command[struct{}](ctx, d.sys, Name, 0, opMarkExported, &slugCommand{domain.Meta{At: at}, slug})
	return err
}

// DeleteSpace implements domain.SpaceService.
func (d *Directory) DeleteSpace(ctx context.Context, c domain.DeleteSpace) error {
	defer d.invalidate()
	_, _, err := system.Command[struct{}](ctx, d.sys, Name, 0, opDeleteSpace, &c)
	return err
}

// PendingDeletions lists the deleted spaces that are not erased yet, if this node leads the control service.
func (c Client) PendingDeletions() []SpaceDeletion {
	if a := c.sys.Shard(Name, 0).Local(); a != nil && a.Leading() {
		if pending, err := a.Stale(opSpaceDeletions, &nothing{}); err == nil {
			return pending.([]SpaceDeletion)
		}
	}
	return nil
}

// EraseSpace erases what the control service still has of a deleted space, and returns the number of rows.
func (c Client) EraseSpace(ctx context.Context, slug string) (int, error) {
	return system.EraseSpace(ctx, c.sys, Name, slug, system.EraseOps{Find: opSpaceKeys, Erase: opEraseKeys})
}

// FinishDeletion releases the slug of a deleted space.
func (c Client) FinishDeletion(ctx context.Context, slug string) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, 0, opFinishDeletion, &slugCommand{Slug: slug})
	return err
}
