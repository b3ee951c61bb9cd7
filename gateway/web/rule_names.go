package web

import (
	"strings"

	"ticketing/domain"
	"ticketing/internal/pages/schemaform"
)

var ruleTitles = map[string]string{
	"blocklist":           "Built-in blocklist",
	domain.ConditionsRule: "Rule builder",
	domain.ImageRule:      "Blocked images",
	domain.LearnedRule:    "Learned policies",
	"links":               "Suspicious links",
	personalInfoRule:      "Personal information",
	"repeat":              "Near-duplicates",
	"spam":                "Spam filter",
	"toxicity":            "Toxicity",
	"velocity":            "Rate limits",
}

// RuleTitle returns the name that all pages use for a rule. It also takes the ID of a space's rule, such as chess/spam.
func RuleTitle(rule string) string {
	name := rule[strings.IndexByte(rule, '/')+1:]
	if title, builtin := ruleTitles[name]; builtin {
		return title
	}
	return schemaform.Humanize(name)
}

// qualifiedRuleTitle also names the label of an ID such as toxicity:threat. Given a page, it names the site of an ID
// such as chess/spam, which tells that rule from the server's and from those of other sites.
func qualifiedRuleTitle(say func(string) string, rule string, page ...*View) string {
	rule, label, labeled := strings.Cut(rule, ":")
	title := say(RuleTitle(rule))
	if labeled {
		title += ": " + label
	}
	if space, _, own := strings.Cut(rule, "/"); own && len(page) > 0 {
		return title + " (" + page[0].SiteName(space) + ")"
	}
	return title
}
