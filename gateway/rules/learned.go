package rules

import (
	"slices"

	"ticketing/domain"
)

// Learned reports whether the plugin runs the learned models. Training generates its configuration, so no page shows
// or edits it.
func (p *pluginCard) Learned() bool { return p.Name == domain.LearnedRule }

// hasTab reports whether one of the plugin pages, such as "history", exists for this plugin.
func (p *pluginCard) hasTab(tab string) bool {
	return !p.Learned() ||
		slices.Contains([]string{"history", "cost", "logs", "change/rollback", "change/retire", "change/resume"}, tab)
}
