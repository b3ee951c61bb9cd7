package cluster

import (
	"context"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/net/html"

	"ticketing/client"
	"ticketing/test/testutil/browser"
)

// openEveryPage follows all links as each kind of reader, and measures the first page of each shape.
func (s *largeSite) openEveryPage(b *testing.B, into costs) {
	topic := "/posts/" + s.longTopic.String()
	public := []string{topic, topic + "/feed.atom", "/u/" + s.regular.Handle, "/", "/?category=subject-1", "/feed.atom",
		"/sitemap.xml", "/search?q=the", "/search?q=zebra", "/search?q=the&sort=relevance"}
	staff := []string{"/people/" + s.regular.ID.String(), "/admin", "/people?q=reader", "/decisions?q=the"}

	s.followLinks(b, into, "visitor", "", public)
	s.followLinks(b, into, "member", regularEmail, public)
	s.followLinks(b, into, "moderator", moderatorEmail, slices.Concat(public, staff))
	s.followLinks(b, into, "owner", operatorEmail, slices.Concat(public, staff, s.apiReads(b)))
}

func (s *largeSite) followLinks(b *testing.B, into costs, role, email string, queue []string) {
	reader := openBrowser(b, s.node, email)
	reader.DisableRedirects()

	for ; len(queue) > 0; queue = queue[1:] {
		link, err := url.Parse(queue[0])
		if err != nil {
			b.Fatal(err)
		}
		name := role + " " + shapeOf(link)
		if _, seen := into[name]; seen {
			continue
		}

		var page browser.Response
		into[name] = s.measure(b, name, func(context.Context) error {
			page = reader.Get(queue[0])
			if page.Status >= http.StatusInternalServerError && page.Status != http.StatusNotImplemented {
				return fmt.Errorf("status %d: %.300s", page.Status, page.Text())
			}
			return nil
		}).withBytes(len(page.Body))
		queue = append(queue, linksOf(link, page)...)
	}
}

var (
	// varyingPart matches the parts of a path that name one of many similar things.
	varyingPart = regexp.MustCompile(`[0-9a-z]{26}[^/]*|subject-\d+|(^/(u|assets|avatars|docs|appeals)/|^/sitemap-).+`)
	// fixedChoice matches the values of a query that select a view, unlike an ID or a cursor.
	fixedChoice = regexp.MustCompile(`^([a-z-]{1,16}|\d{1,3})$`)
)

// shapeOf returns what a URL has in common with others that take the same work.
func shapeOf(link *url.URL) string {
	shape := varyingPart.ReplaceAllString(link.Path, "$1*")
	query := link.Query()
	for _, key := range slices.Sorted(maps.Keys(query)) {
		if value := query.Get(key); fixedChoice.MatchString(value) {
			key += "=" + value
		}
		shape += " " + key
	}
	return shape
}

// linksOf returns the local links of a page. It leaves out combinations of more than two filters.
func linksOf(base *url.URL, page browser.Response) (links []string) {
	add := func(reference string) {
		link, err := base.Parse(reference)
		if err == nil && reference != "" && link.Host == "" && link.Scheme == "" && len(link.Query()) <= 2 {
			links = append(links, link.RequestURI())
		}
	}

	add(page.Location())
	if !strings.HasPrefix(page.Header.Get("Content-Type"), "text/html") {
		return links
	}
	for tags := html.NewTokenizer(strings.NewReader(page.Body)); tags.Next() != html.ErrorToken; {
		tag := tags.Token()
		for _, a := range tag.Attr {
			if tag.Data == "a" && a.Key == "href" {
				add(a.Val)
			}
		}
	}
	return links
}

// apiReads returns a URL for each GET operation of the API, except streams and downloads of the whole site. An
// operation about something that the site does not have answers with an error, and costs nothing.
func (s *largeSite) apiReads(b *testing.B) (paths []string) {
	var description struct{ Paths map[string]map[string]any }
	openBrowser(b, s.node, "").Get("/openapi.json").Decode(&description)
	tickets, err := s.operator.Tickets(b.Context(), client.TicketFilter{}, client.Page{Limit: 1})
	if err != nil {
		b.Fatal(err)
	}

	fill := strings.NewReplacer("{post}", s.longTopic.String(), "users/{id}", "users/"+s.regular.ID.String(),
		"tickets/{id}", "tickets/"+tickets.Items[0].ID.String(), "{handle}", s.regular.Handle, "{name}", "spam",
		"{policy}", "spam", "{space}", "default")
	skipped := regexp.MustCompile(`\{|/(events|stream)$|^/api/(backup|export)$`)
	for _, path := range slices.Sorted(maps.Keys(description.Paths)) {
		if filled := fill.Replace(path); description.Paths[path]["get"] != nil && !skipped.MatchString(filled) {
			paths = append(paths, filled)
		}
	}
	return paths
}
