package gateway

import goclient "ticketing/client"

func (w *world) useCategories(p *goProgram) {
	p.t.Helper()
	help, err := p.CreateCategory(p.ctx, goclient.CategoryChange{Name: new("Help")})
	p.ok(err)
	_, err = p.ChangeCategory(p.ctx, help.Slug, goclient.CategoryChange{Name: new("Support")})
	p.ok(err)
	all, err := p.Categories(p.ctx)
	p.ok(err)
	if len(all) != 1 || all[0].Slug != "help" || all[0].Name != "Support" {
		p.t.Errorf("the categories are %+v, want Support with its first slug", all)
	}

	_, err = p.FollowCategory(p.ctx, help.Slug)
	p.ok(err)
	_, err = p.UnfollowCategory(p.ctx, help.Slug)
	p.ok(err)
	p.ok(p.DeleteCategory(p.ctx, help.Slug))
}
