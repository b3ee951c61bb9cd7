package main

import (
	"cmp"
	"fmt"

	"ticketing/api"
	"ticketing/cmd/ticketing/display"
	"ticketing/internal/importer/upload"
)

// maxWithoutSites limits the list for a space without sites, where it would name every thread.
const maxWithoutSites = 10

var unshownReasons = map[string]string{
	api.UnshownNoLink:      "the file has no link",
	api.UnshownInvalidLink: "the link is not a full URL; complete it with --map-url /=https://SITE/",
	api.UnshownNoSites:     "the space has no sites; to embed the comments, add your site at /admin/embed",
	api.UnshownOtherSite: "the link is not on a site of this space; " +
		"import again with --map-url OLD=NEW, or add the site at /admin/embed",
	api.UnshownPageTaken: "the page has another thread; merge the threads to show both",
	api.UnshownStoredElsewhere: "an earlier import stored the comments in another thread; " +
		"link that thread to the page, or undo that import and import again",
}

// printPages says what an import did to the threads of pages, and names those that no page will show.
func (a *app) printPages(s *upload.Summary) {
	if s.Merged > 0 {
		fmt.Fprintf(a.err, "merged: %s whose page has another thread\n", plural(s.Merged, "thread"))
	}
	if s.Locked > 0 {
		fmt.Fprintf(a.err, "locked: %s closed at the source\n", plural(s.Locked, "thread"))
	}
	for _, group := range s.UnshownGroups() {
		fmt.Fprintf(a.err, "warning: no page will show %s, because %s\n", plural(len(group.Threads), "thread"),
			cmp.Or(unshownReasons[group.Reason], display.Printable(group.Reason)))
		for i, t := range group.Threads {
			if group.Reason == api.UnshownNoSites && i == maxWithoutSites {
				fmt.Fprintf(a.err, "  and %d more, which --json lists\n", len(group.Threads)-i)
				break
			}
			a.printUnshown(t)
		}
	}
	if unlisted := s.Unshown - len(s.UnshownThreads); unlisted > 0 {
		fmt.Fprintf(a.err, "warning: no page will show %s\n", plural(unlisted, "further thread"))
	}
}

func (a *app) printUnshown(t upload.UnshownThread) {
	line := fmt.Sprintf("  %s:%d:", t.File, t.Line)
	if t.Link != "" {
		line += " " + t.Link
	}
	if t.Title != "" {
		line += " “" + t.Title + "”"
	}
	if !t.Post.IsZero() {
		line += " (post " + t.Post.String() + ")"
	}
	fmt.Fprintln(a.err, display.Printable(line))
}
