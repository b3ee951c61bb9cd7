package web

import (
	"cmp"
	"strings"

	"ticketing/gateway/edge"
)

// reasonLabels are the menu labels of the default reasons. Forms submit the sentence, which is stored with the ticket
// or decision and shown to the author.
var reasonLabels = map[string]string{
	"This is hurtful to somebody.":                    "Harassment or abuse",
	"This is advertising.":                            "Spam or advertising",
	"This gives away somebody's private information.": "Private information",
	"This could put somebody in danger.":              "Threats or dangerous content",
	"This is off topic here.":                         "Off topic",
	"This has been posted several times.":             "Duplicate content",
}

// reasonLabel returns the menu label of a reason. A site's own reasons are shown as written.
func reasonLabel(reason string) string { return cmp.Or(reasonLabels[reason], reason) }

// Reason is what a form says in its own words, behind the usual reason that was chosen if there is one.
func Reason(f *edge.Form, field string) string {
	return strings.TrimSpace(f.Get("usual") + " " + f.Get(field))
}
