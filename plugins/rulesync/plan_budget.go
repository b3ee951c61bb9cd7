package rulesync

import (
	"context"
	"fmt"
	"path/filepath"

	"ticketing/domain"
	"ticketing/plugins/authoring"
)

// warnOfLongContent gives the warnings of ticketing plugin test for the changed rules whose modules are in the
// directory. It tries the longest content with the settings that they would run with.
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
		warnings := authoring.FieldWarnings(ctx, local.module)
		for _, warning := range append(warnings, authoring.BudgetWarnings(ctx, local.module, d)...) {
			p.Notify(fmt.Sprintf("warning: %s: %s", local.path, warning))
		}
	}
}
