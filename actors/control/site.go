package control

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// tableSite holds the site settings in a single row: → domain.Site.
const tableSite = 'S'

// ReadSite reads the site settings. A view of a node's local replica may be stale.
func ReadSite(v *shard.View) (s domain.Site) {
	v.Get(at(tableSite), &s)
	return s
}

// changeSite updates the site settings.
func (s *service) changeSite(tx *shard.Tx, c *domain.ChangeSite) (domain.Site, error) {
	site := ReadSite(&tx.View)
	if !c.Permitted() {
		return site, domain.Errorf(domain.Forbidden, "Only an operator can change the site settings.")
	}
	if err := domain.NeedsFormat(tx.Format(), c.Format()); err != nil {
		return site, err
	}
	if c.IfMatch != domain.AnyMatch && c.IfMatch != site.Moved {
		return site, domain.Errorf(domain.Precondition,
			"Someone else has changed the site settings since you opened this page.")
	}

	policies := site.Policies(domain.FirstSpace)
	before := site
	site.Categories = site.Categories.WithColors() // as readers have seen them, before the order can change
	site, err := c.Apply(site, tx.At())
	if err == nil {
		err = applyReasons(tx, policies, &site)
	}
	if err != nil {
		return site, err
	}
	if err := storeLogo(tx, domain.FirstSpace, c.Branding); err != nil {
		return site, err
	}

	site.Categories = site.Categories.WithColors() // so that a default color no longer depends on other categories
	recordRetentionChange(tx, &before, &site)
	tx.Put(at(tableSite), &site)
	tx.Emit(&domain.SiteChanged{Version: site.Moved})
	return site, nil
}

// ChangeSite updates the site settings and returns the result.
func (c Client) ChangeSite(ctx context.Context, cmd domain.ChangeSite) (domain.Site, error) {
	site, _, err := system.Command[domain.Site](ctx, c.sys, Name, 0, opChangeSite, &cmd)
	return site, domain.Wrap("control.ChangeSite", err)
}

func categories(v *shard.View, _ *struct{}) (domain.Categories, error) {
	return ReadSite(v).Categories, nil
}

// Categories reads the categories of the main forum from the leader.
func (c Client) Categories(ctx context.Context) (domain.Categories, error) {
	return system.Query[domain.Categories](ctx, c.sys, Name, 0, opCategories, &struct{}{})
}
