package rules

import (
	"slices"
	"strings"
)

// activityPage is one of the pages under a plugin's Activity tab.
type activityPage struct {
	Label, URL string
	Current    bool
}

// ActivityPages returns the pages that report on the plugin, as far as the viewer may open them. The tab links to the
// first one.
func (p *pluginTop) ActivityPages() (pages []activityPage) {
	for _, label := range []string{"Agreement", "History", "Cost", "Logs"} {
		tab := strings.ToLower(label)
		if p.CanOpen("/"+tab) && (tab != "agreement" || p.HasCandidate() || p.Tab == tab) {
			pages = append(pages, activityPage{label, p.URL("/" + tab), p.Tab == tab})
		}
	}
	return pages
}

// InActivity reports whether the current page is under the Activity tab.
func (p *pluginTop) InActivity() bool {
	return slices.ContainsFunc(p.ActivityPages(), func(page activityPage) bool { return page.Current })
}
