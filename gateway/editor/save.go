package editor

import (
	"cmp"
	"slices"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/rules"
	"ticketing/gateway/web"
)

// SaveForm stores the script as a plugin version, and then starts a backtest or a shadow if the button asks for one.
func (g *Handlers) SaveForm(c *edge.Call) error {
	p, f, err := g.readForm(c)
	if err != nil {
		return err
	}
	if err := g.save(c, p, f); err != nil {
		return g.showError(c, p, err)
	}
	return nil
}

func (g *Handlers) save(c *edge.Call, p *page, f *edge.Form) error {
	_, resumedErr := c.Meta()
	nameErr := p.applyName() // also for a resumed form, which is shown again with the updated manifest
	if err := cmp.Or(resumedErr, nameErr); err != nil {
		return err
	}
	module, buildErr := g.Services.Scripts.Build(p.project)
	config, configErr := rules.FormConfig(f)
	if err := cmp.Or(buildErr, configErr); err != nil {
		return err
	}
	stored, err := readPlugin(c, p.Name)
	if err != nil {
		return err
	}
	do := f.Get("do")
	v, existed, err := g.store(c, p, stored, module)
	switch {
	case err != nil:
		return err
	case do == "save" && v.State == domain.VersionAdmitted, do == "save" && v.State.Runnable() && !existed:
		return rules.RedirectToVersion(c, &v, false)
	case !v.State.Runnable():
		return domain.Errorf(domain.Conflict, "The script was saved as %s, but cannot run. %s", v.Version, v.Reason)
	case do == "shadow":
		c.AuditAction("rule.change")
		return g.startShadow(c, p, stored, &domain.Candidate{Digest: v.Digest, Config: config})
	}
	return rules.RedirectToVersion(c, &v, true)
}

// store uploads a module, unless it is a usable version already. So a backtest and then a shadow of the same script
// count as one upload, and a request can be repeated.
func (g *Handlers) store(c *edge.Call, p *page, stored *plugin, module []byte) (domain.PluginVersion, bool, error) {
	v := stored.version(domain.DigestOf(module).String())
	if v == nil || v != stored.newest() {
		if err := g.checkConflict(c, p, stored); err != nil {
			return domain.PluginVersion{}, false, err
		}
	}
	if v != nil && v.State.Runnable() {
		p.Base = stored.newest().Digest.String()
		return *v, true, nil
	}
	// An upload runs the tests too, but a failure there would leave a rejected version behind. A server that requires
	// signatures runs them only once the version is signed.
	if err := g.runTests(c, p, module); err != nil && domain.KindOf(err) != domain.Forbidden {
		return domain.PluginVersion{}, false, err
	}
	if n := p.Failing(); n > 0 {
		return domain.PluginVersion{}, false, domain.Errorf(domain.Invalid, "Nothing was saved, because %s failed.",
			web.Count(n, "test", "tests"))
	}
	uploaded, existed, err := g.rules.Upload(c, p.Name, module)
	if err == nil && !existed {
		p.Base = uploaded.Digest.String()
	}
	return uploaded, existed, err
}

// checkConflict refuses to add a version on top of one that the operator has not seen. The refusal shows that version,
// so the next attempt succeeds. Versions are immutable, so a save that races with this check overwrites nothing.
func (g *Handlers) checkConflict(c *edge.Call, p *page, stored *plugin) error {
	newest := stored.newest()
	switch {
	case newest == nil || newest.Digest.String() == p.Base:
		return nil
	case p.Base == "":
		return domain.InvalidField("name", "A plugin named %s already exists. Choose another name.", p.Name)
	}
	p.Newer = &newerVersion{Version: newest.Version}
	if theirs, err := g.Services.Scripts.Source(c.Context(), newest.Digest); err == nil {
		ours := p.Files()
		p.Newer.Files = slices.DeleteFunc(filesOf(theirs), func(f file) bool { return slices.Contains(ours, f) })
	}
	p.rebase(stored)
	return domain.Errorf(domain.Precondition, "%s was saved after you opened the editor, so nothing was saved now. "+
		"Review it below, then save again to add your script as the newest version.", newest.Version)
}

// startShadow refuses once if the rule has changed since the editor was opened, because it may have a new shadow.
func (g *Handlers) startShadow(c *edge.Call, p *page, stored *plugin, shadow *domain.Candidate) error {
	seen := p.RuleVersion
	p.RuleVersion = stored.rule.Changed
	running := stored.rule.Shadow
	if running != nil && running.Digest != shadow.Digest {
		p.Shadow = running.Version
	}
	if seen != stored.rule.Changed && p.Shadow != "" {
		return domain.Errorf(domain.Precondition, "The script was saved, but %s has become the shadow since you "+
			"opened the editor. Start the shadow again to replace it.", p.Shadow)
	}
	return g.rules.StartShadow(c, &stored.rule, shadow)
}
