package integrations_test

import (
	"context"
	"fmt"
	"html"
	"io"
	"strings"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/importer"
	"ticketing/internal/importer/upload"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// A sourceThread is a thread on another platform. It has one comment, unless text is empty.
type sourceThread struct {
	link, title, text string
	closed            bool
}

var pageFormats = []string{"csv", "disqus", "wordpress", "remark42"}

func sourceTime(thread int) time.Time { return time.Date(2020, 1, 1, thread, 0, 0, 0, time.UTC) }

// sourceFile writes threads as a platform exports them.
func sourceFile(format string, threads ...sourceThread) string {
	var pages, comments []string
	for i, t := range threads {
		link := html.EscapeString(t.link)
		date := sourceTime(i).Format(time.RFC3339)
		var page, comment string
		switch format {
		case "csv":
			comment = fmt.Sprintf("%s,%s,%s,%s,%t\n", t.link, t.title, t.text, date, t.closed)
		case "disqus":
			page = fmt.Sprintf(`<thread dsq:id="%d"><id>%s</id><link>%s</link><title>%s</title>`+
				"<isClosed>%t</isClosed></thread>\n", i, t.title, link, t.title, t.closed)
			comment = fmt.Sprintf(`<post dsq:id="%d"><message>%s</message><createdAt>%s</createdAt>`+
				`<thread dsq:id="%[1]d"/></post>`+"\n", i, t.text, date)
		case "wordpress":
			page = fmt.Sprintf("<item><post_id>%d</post_id><link>%s</link><title>%s</title><comment_status>%s"+
				"</comment_status>", i, link, t.title, map[bool]string{false: "open", true: "closed"}[t.closed])
			if t.text != "" {
				page += fmt.Sprintf("<comment><comment_id>%d</comment_id><comment_content>%s</comment_content>"+
					"<comment_approved>1</comment_approved><comment_date>%s</comment_date></comment>", i, t.text, date)
			}
			page += "</item>\n"
		case "remark42":
			page = fmt.Sprintf(`{"url":%q,"read_only":%t},`, link, t.closed)
			comment = fmt.Sprintf(`{"id":"%d","text":%q,"title":%q,"time":%q,"locator":{"url":%q}}`+"\n",
				i, t.text, t.title, date, link)
		}

		pages = append(pages, page)
		if t.text != "" {
			comments = append(comments, comment)
		}
	}
	frames := map[string]string{
		"csv":       "link,title,text,date,closed\n%s%s",
		"wordpress": "<rss>%s%s</rss>",
		"disqus":    `<disqus xmlns:dsq="x">%s%s</disqus>`,
		"remark42":  `{"version":1,"posts":[%s{}]}` + "\n%s",
	}
	return fmt.Sprintf(frames[format], strings.Join(pages, ""), strings.Join(comments, ""))
}

type rowServer func(context.Context, []client.Row) ([]client.RowResult, error)

func (send rowServer) Import(ctx context.Context, rows []client.Row) ([]client.RowResult, error) {
	return send(ctx, rows)
}

// importFile imports a file into the blog's space, or previews that.
func importFile(s *testserver.Site, format, file string, o upload.Options) upload.Summary {
	s.T.Helper()
	op := s.In("blog", s.Operator)
	var id domain.ID
	send := op.PreviewImport
	if !o.DryRun {
		id = must(op.StartImport(s.Ctx, client.NewImport{Name: "export"})).ID
		defer func() { must(op.FinishImport(s.Ctx, id)) }()
		send = func(ctx context.Context, rows []client.Row) ([]client.RowResult, error) {
			return op.ImportInto(ctx, id, rows)
		}
	}

	f, _ := importer.FormatNamed(format)
	o.Read = f.Read
	o.Pages = f.Pages
	o.TempDir = s.T.TempDir()
	o.Open = func(_ string, read func(io.Reader) error) error { return read(strings.NewReader(file)) }
	o.Progress = func(int) (func(int), func()) { return func(int) {}, func() {} }
	summary := must(upload.Files(s.Ctx, rowServer(send), []string{"export"}, &o))
	assert.Equal(s.T, format+": faults", summary.Faults, nil)

	summary.Import = id
	return summary
}

// previewAndImport checks that the dry run and the import both have the wanted outcome.
func previewAndImport(s *testserver.Site, format, file string, o upload.Options, want string) (summary upload.Summary) {
	s.T.Helper()
	for _, o.DryRun = range []bool{true, false} {
		summary = importFile(s, format, file, o)
		outcome := fmt.Sprintf("merged %d, locked %d", summary.Merged, summary.Locked)
		for _, t := range summary.UnshownThreads {
			outcome += fmt.Sprintf(", %s %s", t.Reason, t.Link)
		}
		assert.Equal(s.T, fmt.Sprintf("%s, dry run %t", format, o.DryRun), outcome, want)
	}
	return summary
}

func undoImport(s *testserver.Site, id domain.ID) {
	s.T.Helper()
	must(s.Operator.UndoImport(s.Ctx, id))
	awaitUndo(s, id)
}

func awaitUndo(s *testserver.Site, id domain.ID) (undone domain.Import) {
	s.T.Helper()
	s.Until("the import is undone", func() bool {
		undone = must(s.Operator.ImportByID(s.Ctx, id))
		return undone.State == domain.ImportUndone
	})
	return undone
}

func wantCommentCount(s *testserver.Site, page client.EmbedPage, want int) {
	s.T.Helper()
	counts := must(s.Client("", "blog").EmbedCounts(s.Ctx, page))
	assert.Equal(s.T, fmt.Sprintf("the count of %+v", page), int(counts[0]), want)
}
