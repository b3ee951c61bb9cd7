package content

import (
	"log/slog"
	"net/url"
	"slices"
	"strings"
	"testing"

	"golang.org/x/net/html"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// hostileText tries to leave a text node, an attribute and each part of a URL. It has no spaces, so it is also one tag.
const hostileText = `javascript:"'onfocus=x><script>x</script>&amp;&extra=1/../?more=1#end+%41{1}`

// viewsWith returns a thread and a topic list, by template, that have text in every string field.
func viewsWith(text string) map[string]any {
	author := domain.Author{Name: text, Handle: text}
	post := domain.Post{Author: author, Title: text, Body: text, Tags: domain.Tags(text)}
	post.Content = domain.Content{Reason: text, Space: text, ShownRev: 1,
		Images:    &domain.Images{List: []domain.Image{{Alt: text, Width: 9, Height: 9}}},
		Amendment: &domain.Amendment{By: author, Reason: text, Title: text, Text: text, Tags: post.Tags}}
	member := controls{SignedIn: true, CanReply: true, Mine: true, Ours: true,
		Why: &decider{Rule: text}}
	moderator := controls{SignedIn: true, Ours: true, CanBan: true, Ticket: domain.ID{1},
		Cause: web.Cause{Text: text, Rule: text, Name: text}}

	thread := &threadView{openingPost: openingPost{Post: post, controls: member},
		Thread: []threadComment{
			{More: 1, Gap: &domain.TreeGap{}, GapURL: commentsURL(post.ID, text)},
			{Comment: domain.Comment{Author: domain.Author{Name: text}}, NamesParent: true, ParentName: text},
		}}
	for _, viewer := range []controls{{}, member, moderator} {
		for _, status := range []domain.Status{domain.Approved, domain.Held, domain.Rejected} {
			comment := domain.Comment{Author: author, Text: text, Content: post.Content}
			comment.Status = status
			thread.Thread = append(thread.Thread, threadComment{Comment: comment, controls: viewer, Topic: text})

			comment.Format = domain.Markdown
			comment.ShownRev = 0
			thread.Thread = append(thread.Thread, threadComment{Comment: comment, controls: viewer})
		}
	}

	topic := domain.Topic{FeedPost: domain.FeedPost{Post: post}, Participants: []domain.Author{author}}
	topics := &topicsView{Topics: []topicRow{newTopicRow(&topic, spaceLabel{Slug: text, Name: text})}}
	return map[string]any{"post.html": thread, "feed.html": topics}
}

// outline lists a page's elements, the names of their attributes, and the decoded parts of their URLs. A part that
// equals text becomes "TEXT".
func outline(t *testing.T, page, text string) (parts []string) {
	t.Helper()
	document, err := html.Parse(strings.NewReader(page))
	if err != nil {
		t.Fatal(err)
	}

	isDelimiter := func(r rune) bool { return strings.ContainsRune("/?&=#", r) }
	for node := range document.Descendants() {
		if node.Type == html.ElementNode {
			parts = append(parts, "<"+node.Data)
		}

		for _, attribute := range node.Attr {
			parts = append(parts, attribute.Key)
			if !slices.Contains([]string{"href", "src", "formaction"}, attribute.Key) {
				continue
			}

			for _, part := range strings.FieldsFunc(attribute.Val, isDelimiter) {
				if decoded, _ := url.QueryUnescape(part); decoded == text {
					part = "TEXT"
				}
				parts = append(parts, part)
			}
		}
	}
	return parts
}

type zeroKeys struct{ edge.Keys }

func (zeroKeys) Secret() []byte { return make([]byte, 32) }

func (zeroKeys) RestoredKey(domain.DurableKey) []byte { return nil }

type settledNode struct{ edge.Health }

func (settledNode) Reevaluating() bool { return false }

func TestHostileTextChangesNeitherMarkupNorLinks(t *testing.T) {
	config := edge.Config{Dev: true}
	if err := config.Complete(); err != nil {
		t.Fatal(err)
	}
	pages, err := web.New(edge.New(config, edge.Services{}, zeroKeys{}, settledNode{}, slog.Default()))
	if err != nil {
		t.Fatal(err)
	}

	for _, language := range []string{"en", "de"} {
		for name := range viewsWith("") {
			render := func(text string) []string {
				var page strings.Builder
				if err := pages.ExecuteIn(&page, language, name, &web.View{Data: viewsWith(text)[name]}); err != nil {
					t.Fatal(err)
				}
				if !strings.Contains(html.UnescapeString(page.String()), ">"+text+"<") {
					t.Errorf("%s in %s does not show %q", name, language, text)
				}
				return outline(t, page.String(), text)
			}

			if got, want := render(hostileText), render("harmless"); !slices.Equal(got, want) {
				t.Errorf("%s in %s has the outline\n%s\nwant\n%s", name, language, got, want)
			}
		}
	}
}
