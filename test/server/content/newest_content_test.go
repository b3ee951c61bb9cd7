package content_test

import (
	"fmt"
	"html"
	"regexp"
	"slices"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/importer/upload"
	"ticketing/test/testutil/poll"
)

const contentPath = "/moderation/investigate"

var (
	listedRemark = regexp.MustCompile(`<p class="text" dir="auto">(Remark \w+)`)
	olderLink    = regexp.MustCompile(`id="older" href="([^"#]+)`)
	listedID     = regexp.MustCompile(`name="id" value="(\w+)" aria-label="[^"]*Remark`)
)

// remarks returns the comments of a list and its older pages.
func (s *embedSite) remarks(by *client.Client, path string) (texts []string) {
	page := s.request(by, "GET", path, "")
	s.equal(path, page.Status, 200)
	for _, m := range listedRemark.FindAllStringSubmatch(page.Body, -1) {
		texts = append(texts, m[1])
	}
	if link := olderLink.FindStringSubmatch(page.Body); link != nil {
		texts = append(texts, s.remarks(by, html.UnescapeString(link[1]))...)
	}
	return texts
}

func TestStoryNewestContentAfterAnImport(t *testing.T) {
	t.Parallel()
	s := newEmbedSite(t)
	s.comment(s.member("ada"), at("/a"), "Remark new")

	want := []string{"Remark new"}
	var rows []sourceThread
	for i := range 110 { // one per hour
		rows = append(rows, sourceThread{link: blog + "/old", title: "Tomatoes", text: fmt.Sprint("Remark ", i)})
		want = slices.Insert(want, 1, rows[i].text)
	}
	imported := s.importFile("csv", exportOf("csv", rows...), upload.Options{Source: "old"})

	s.equal("all pages", s.remarks(s.operator, contentPath), want)
	s.equal("the overview", s.remarks(s.operator, "/admin")[:4], want[:4])
	s.equal("two hours", s.remarks(s.operator, contentPath+"?from=2020-01-01T03:00&to=2020-01-01T05:00"),
		"[Remark 4 Remark 3]")
	s.equal("the main forum", s.remarks(s.operator, contentPath+"?all=0"), "[]")
	s.equal("held comments", s.remarks(s.operator, contentPath+"?status=held&full=1"), "[]")
	s.contains(s.request(s.operator, "GET", contentPath, "").Body, "<bdi>Tomatoes</bdi>")

	s.undo(imported.Import)
	s.equal("after the undo", s.remarks(s.operator, contentPath), want[:1])
}

func TestUnfilteredContentIsRemovedOnlyByChoice(t *testing.T) {
	t.Parallel()
	s := newEmbedSite(t)
	s.comment(s.member("ada"), at("/a"), "Remark first")
	s.comment(s.member("bob"), at("/a"), "Remark second")

	page := s.request(s.operator, "GET", contentPath, "").Body
	_, list, _ := strings.Cut(page, `id="matches"`)
	s.equal("preselected", strings.Contains(list, " checked"), false)
	for _, filter := range []string{"all=1", "all=1&status=approved", "all=1&from=2020-01-01T00:00"} {
		s.request(s.operator, "GET", contentPath+"?confirm=remove&"+filter, "").Want(400, "Select at least one")
		s.request(s.operator, "POST", contentPath, "shown=&rest=on&bulk=remove&"+filter).Want(400, "Select at least one")
		s.request(s.operator, "POST", contentPath+"/actions", "bulk=remove&"+filter).Want(400)
	}

	id := listedID.FindStringSubmatch(page)[1]
	s.Follow(t, s.operator.Token(), "POST", contentPath, "all=1&rest=on&bulk=remove&shown="+id+"&id="+id).
		Want(200, "Items that will change: 1<")
	s.request(s.operator, "POST", contentPath+"/actions", "all=1&bulk=remove&only="+id).Want(303)
	poll.Until(t, "the action is done", func() bool {
		return must(s.Operator.BulkActions(s.ctx))[0].State == domain.RecallDone
	})
	s.shows(at("/a"), "Remark first")
}

func TestWidgetLinksToTheServer(t *testing.T) {
	t.Parallel()
	s := newEmbedSite(t)
	s.send(s.member("ada"),
		client.NewEmbedComment{EmbedPage: at("/a"), Format: domain.Markdown, Text: "Please read [the rules](/rules)."})
	s.contains(s.thread(s.visitor, at("/a")).Rows[0].HTML, `href="`+s.URL+`/rules"`)
}
