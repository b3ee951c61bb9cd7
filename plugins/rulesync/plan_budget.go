package rulesync

import (
	"context"
	"fmt"
	"path/filepath"

	"ticketing/domain"
	"ticketing/plugins/authoring"
)

// warnOfLongContent tries the changed rules on the longest content, as ticketing plugin test does, but with the
// settings that they would run with. It covers the rules whose modules are in the directory.
func (p *Plan) warnOfLongContent(ctx context.Context) {
	for _, c := range p.Changes.writes(Rule) {
		s, on := c.to.(settings)
		local := p.dir.plugins[c.Name]
		if !on || local == nil || local.Digest.String() != s.Version {
			continue
		}

		d := authoring.Deployment{Config: s.Config, Limits: s.Limits, Scope: s.Scope}
		if p.server.Space == domain.FirstSpace {
			d.SettingsFile = filepath.Join(p.Dir, settingsDir, c.Name+".json")
		}
		for _, warning := range authoring.BudgetWarnings(ctx, local.module, d) {
			p.Notify(fmt.Sprintf("warning: %s: %s", local.path, warning))
		}
	}
}
