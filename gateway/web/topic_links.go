package web

import (
	"html"
	"regexp"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// topicsPath starts the path of a topic, and of a comment in it.
const topicsPath = "/posts/"

// Links beyond these limits stay URLs.
const (
	maxLinkedTopics  = 100 // that one page looks up
	maxTitlesPerText = 50
)

// TopicTitles lists the topics that a text links to, as lines of "URL title". The URL ends with the topic's ID. It is
// a string so that it can be part of a fragment's cache key.
type TopicTitles string

// of returns the title of the topic that a URL leads to, or "".
func (t TopicTitles) of(url string) string {
	if t == "" {
		return ""
	}
	if end := strings.IndexAny(url, "?#"); end >= 0 {
		url = url[:end]
	}

	_, rest, _ := strings.Cut(string(t), "\n"+url+" ")
	title, _, _ := strings.Cut(rest, "\n")
	return title
}

// bareLink matches a link without markup in its text. In sanitized HTML, every "<" starts a tag.
var bareLink = regexp.MustCompile(`<a href="([^"]+)"[^>]*>([^<]+)</a>`)

// replaceIn gives a title to each link that shows only its own URL. A link that has a text keeps it.
func (t TopicTitles) replaceIn(sanitized string) string {
	if t == "" {
		return sanitized
	}

	return bareLink.ReplaceAllStringFunc(sanitized, func(link string) string {
		match := bareLink.FindStringSubmatch(link)
		href := match[1]
		title := t.of(href)
		if title == "" || match[2] != href {
			return link
		}
		return `<a class="topic-link" href="` + href + `"><bdi>` + html.EscapeString(title) + `</bdi></a>`
	})
}

// TopicLinks finds the titles of linked topics for one request. A reader gets only the titles that they may see.
type TopicLinks struct {
	call   *edge.Call
	prefix string
	titles map[domain.ID]string // empty for a topic that the reader cannot see
}

// TopicLinks returns a finder for the texts of one page.
func (g *Web) TopicLinks(c *edge.Call) *TopicLinks {
	return &TopicLinks{call: c, prefix: g.Home() + topicsPath}
}

// TitlesIn returns the titles of the topics on this server that a text links to.
func (l *TopicLinks) TitlesIn(text string) TopicTitles {
	var titles strings.Builder
	for range maxTitlesPerText {
		_, rest, found := strings.Cut(text, l.prefix)
		if !found || len(rest) < domain.IDLen {
			break
		}
		text = rest

		typed := rest[:domain.IDLen]
		id, err := domain.ParseID(typed)
		if err != nil {
			continue
		}
		if title := l.title(id); title != "" {
			titles.WriteString("\n" + l.prefix + typed + " " + title)
		}
	}
	return TopicTitles(titles.String())
}

func (l *TopicLinks) title(id domain.ID) string {
	title, known := l.titles[id]
	if known || len(l.titles) >= maxLinkedTopics {
		return title
	}
	if l.titles == nil {
		l.titles = map[domain.ID]string{}
	}

	title = strings.Join(strings.Fields(visibleTitle(l.call, id)), " ")
	l.titles[id] = title
	return title
}

// visibleTitle returns the title of the page that a link to a post opens for the caller. It returns "" after any
// error, because the URL is as good a link.
func visibleTitle(c *edge.Call, id domain.ID) string {
	id = c.Edge.ThreadOf(id).Root
	space, known, err := c.Edge.Services.Query.SpaceOf(id)
	if err != nil || !known {
		return ""
	}
	viewer, err := c.ViewerIn(space)
	if err != nil {
		return ""
	}

	page, err := c.Edge.Services.Query.Feed(c.Context(), viewer, domain.Page{Space: space, IDs: []domain.ID{id}})
	if err != nil || len(page.Posts) == 0 || edge.IsUntitled(&page.Posts[0].Post) {
		return ""
	}
	return page.Posts[0].Post.Title
}
