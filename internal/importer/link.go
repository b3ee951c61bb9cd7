package importer

import (
	"net/url"
	"regexp"
	"slices"
	"strings"
)

var (
	// ignoredParameter matches query parameters that track a visit or select a comment, and do not identify the page.
	ignoredParameter = regexp.MustCompile(`^(utm_\w*|fbclid|gclid|msclkid|mc_[ce]id|replytocom|cpage)(=|$)|^$`)
	commentPage      = regexp.MustCompile(`/comment-page-\d+$`)
)

// maxLink is far longer than a URL that servers accept. Splitting a longer one would only cost memory.
const maxLink = 64 << 10

// CanonicalLink returns the form of a link that goes into import keys, so it must not change. Package pageurl defines
// what a page is, and the server merges the threads of one page. Text that is not a web URL is returned as it is.
func CanonicalLink(link string) string {
	u, err := url.Parse(link)
	if err != nil || len(link) > maxLink || u.Host == "" || (u.Scheme != "http" && u.Scheme != "https") {
		return link
	}
	host := strings.TrimPrefix(strings.ToLower(u.Host), "www.")
	host = strings.TrimSuffix(strings.TrimSuffix(host, ":80"), ":443")
	path := commentPage.ReplaceAllString(strings.TrimRight(u.Path, "/"), "")
	query := slices.DeleteFunc(strings.Split(u.RawQuery, "&"), ignoredParameter.MatchString)
	slices.Sort(query)
	page := url.URL{Scheme: "https", Host: host, Path: path, RawQuery: strings.Join(query, "&")}
	if strings.HasPrefix(u.Fragment, "!") || strings.HasPrefix(u.Fragment, "/") { // a single-page app's route
		page.Fragment = u.Fragment
	}
	return page.String()
}
