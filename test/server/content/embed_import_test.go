package content_test

import (
	"fmt"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/importer/upload"
	"ticketing/internal/pages/pageurl"
	"ticketing/test/testutil/pagevectors"
	"ticketing/test/testutil/widgetauth"
)

// The cases share a server, and each has pages of its own.
func TestImportedPages(t *testing.T) {
	t.Parallel()
	s := newEmbedSite(t)
	ada := s.member("ada")
	run := func(name string, test func(*embedSite, *client.Client)) {
		t.Run(name, func(t *testing.T) {
			one := *s
			one.t = t
			test(&one, ada)
		})
	}
	for _, format := range pageFormats {
		run(format+" links", func(s *embedSite, _ *client.Client) { showsOrNamesEveryThread(s, format) })
		run(format+" closed", func(s *embedSite, ada *client.Client) { keepsThreadsClosed(s, ada, format) })
	}
	run("closed without comments", keepsEmptyPagesClosed)
	run("one link for many pages", keepsPagesOfOneLinkApart)
	run("visitors and undo", undoKeepsMergedComments)
	run("moderators", respectsModerators)
	run("order without dates", keepsOrderOfMergedComments)
	run("batches", previewsAcrossBatches)
	run("remark42 escapes", repairsEscapedLinks)
	run("API", mapsAndLocksThroughAPI)
	run("vectors", importsEverySpelling) // last, because it adds sites
}

func showsOrNamesEveryThread(s *embedSite, format string) {
	dir := "/" + format
	old := "http://old.example/blog/" + format
	file := exportOf(format, sourceThread{link: blog + dir + "/a/", title: "Tomatos " + format, text: "one"},
		sourceThread{link: blog + dir + "/a/index.html", title: "Tomatoes " + format, text: "two"},
		sourceThread{link: blog + dir + "/a/?ref=feed&amp", text: "three"},
		sourceThread{link: dir + "/b/", text: "four"}, sourceThread{link: old + "/a", text: "five"},
		sourceThread{link: old + "/it's?p=1&lang=de", text: "six"}, sourceThread{link: "c.html", text: "seven"})
	o := upload.Options{Source: format + " links"}
	s.previewAndImport(format, file, o,
		"merged 2, locked 0, other_site "+old+"/a, other_site "+old+"/it's?p=1&lang=de, invalid_link c.html")
	s.shows(at(dir+"/a"), "one", "two", "three")
	s.shows(at(dir+"/b"), "four")

	o.MapURL = must(pageurl.ParseMapping([]string{"old.example/blog=" + blog, "c.html=" + blog + dir + "/c"}))
	s.equal("new rows", s.previewAndImport(format, file, o, "merged 1, locked 0").Comments.New, 0)
	s.shows(at(dir+"/a"), "one", "two", "three", "five")
	s.shows(at(dir+"/it%27s?lang=de&p=1"), "six")
	s.shows(at(dir+"/c"), "seven")
	s.previewAndImport(format, file, upload.Options{Source: o.Source}, "merged 0, locked 0")
}

func keepsThreadsClosed(s *embedSite, ada *client.Client, format string) {
	dir := "/closed-" + format
	file := exportOf(format, sourceThread{blog + dir + "/a", "", "one", true},
		sourceThread{blog + dir + "/b", "", "two", false}, sourceThread{blog + dir + "/c", "", "three", false},
		sourceThread{blog + dir + "/c/?utm_source=feed", "", "four", true})
	o := upload.Options{Source: dir, IgnoreClosed: true}
	first := s.importFile(format, file, o)
	s.equal("locked threads", first.Locked, 0)
	o.IgnoreClosed = false
	s.previewAndImport(format, file, o, "merged 0, locked 2")
	s.wantClosed(ada, at(dir+"/a"))
	s.wantClosed(ada, at(dir+"/c"))
	s.equal("an open thread", s.thread(ada, at(dir+"/b")).Closed, "")

	must(s.operator.UnlockPost(s.ctx, s.thread(ada, at(dir+"/a")).Thread.ID))
	s.previewAndImport(format, file, o, "merged 0, locked 0")
}

func (s *embedSite) wantClosed(member *client.Client, page client.EmbedPage) {
	s.t.Helper()
	s.equal(page.URL+" is closed", s.thread(member, page).Closed != "", true)
	s.equal("a comment on "+page.URL,
		statusOf(member.CommentOnPage(s.ctx, client.NewEmbedComment{EmbedPage: page, Text: "Hello"})), 403)
}

func keepsEmptyPagesClosed(s *embedSite, ada *client.Client) {
	for _, format := range []string{"disqus", "wordpress"} {
		dir := "/empty-" + format
		summary := s.previewAndImport(format, exportOf(format, sourceThread{blog + dir, "Unlisted", "", true},
			sourceThread{"https://proxy.example" + dir, "", "", true},
			sourceThread{blog + dir + "/open", "", "", false},
			sourceThread{blog + dir + "/a?ref=x", "", "", true}, sourceThread{blog + dir + "/a", "", "one", false},
		), upload.Options{Source: dir}, "merged 0, locked 1")
		s.equal("posts", []any{summary.Posts, summary.Skipped}, "[{2 0 0} map[pages without comments:3]]")
		s.wantClosed(ada, at(dir))
		s.shows(at(dir+"/a"), "one")
		s.equal("a page with a closed duplicate", s.thread(ada, at(dir+"/a")).Closed, "")
		for _, topic := range must(s.visitor.Topics(s.ctx, client.Page{Limit: 100})).Items {
			s.equal("an empty page is listed", strings.Contains(fmt.Sprint(topic), "Unlisted"), false)
		}
		s.undo(summary.Import)
		s.equal("closed after the undo", s.thread(ada, at(dir)).Closed, "")
	}
}

func keepsPagesOfOneLinkApart(s *embedSite, _ *client.Client) {
	var threads []sourceThread
	for i := range pageurl.MaxTitles + 1 {
		threads = append(threads, sourceThread{blog + "/home", fmt.Sprint("page-", i), fmt.Sprint(i), false})
	}
	s.previewAndImport("disqus", exportOf("disqus", threads...), upload.Options{Source: "one link"},
		"merged 0, locked 0"+strings.Repeat(", page_taken "+blog+"/home", pageurl.MaxTitles))
	s.shows(client.EmbedPage{URL: blog + "/3", Key: "page-3"}, "3")
	must(s.operator.AttachImportedThreads(s.ctx))
	s.shows(at("/home"), "0")
}

func undoKeepsMergedComments(s *embedSite, ada *client.Client) {
	s.comment(ada, at("/visited"), "Before the import")
	file := exportOf("csv", sourceThread{link: blog + "/visited", text: "one"},
		sourceThread{link: blog + "/visited/index.php", text: "two"}, sourceThread{link: blog + "/new", text: "three"},
		sourceThread{link: blog + "/new/index.php", text: "four"})
	first := s.previewAndImport("csv", file, upload.Options{Source: "first"}, "merged 2, locked 0")
	s.shows(at("/visited"), "one", "two", "Before the import")
	s.shows(at("/new"), "three", "four")
	second := s.previewAndImport("csv", exportOf("csv", sourceThread{link: blog + "/new", text: "Another source"}),
		upload.Options{Source: "second"}, "merged 1, locked 0")
	s.send(ada, client.NewEmbedComment{EmbedPage: at("/visited"), Text: "A reply to the second",
		ParentID: s.thread(ada, at("/visited")).Rows[1].Comment.ID})

	s.undo(first.Import)
	s.wantCount(at("/visited"), 2)
	s.shows(at("/new"), "Another source")
	s.undo(second.Import)
	again := s.importFile("csv", file, upload.Options{Source: "first"})
	s.wantCount(at("/visited"), 4)
	s.shows(at("/new"), "three", "four")
	s.undo(again.Import)
	s.shows(at("/new"))
}

func respectsModerators(s *embedSite, ada *client.Client) {
	o := upload.Options{Source: "moderated"}
	file := exportOf("csv", sourceThread{link: blog + "/split", text: "one"},
		sourceThread{link: blog + "/split?ref=x", text: "two"}, sourceThread{link: "gone.html", text: "three"})
	lost := s.importFile("csv", file, o).UnshownThreads[0].Post
	s.shows(at("/split"), "one", "two")
	must(s.operator.UnmergeThread(s.ctx, s.thread(ada, at("/split")).Rows[1].Comment.PostID))
	must(s.operator.LinkPage(s.ctx, lost, at("/found")))
	s.previewAndImport("csv", file, o, "merged 0, locked 0, page_taken "+blog+"/split")
	s.shows(at("/split"), "one")
}

func keepsOrderOfMergedComments(s *embedSite, _ *client.Client) {
	file, want := "link,text\n", strings.Fields("a b c d e f g")
	for i, text := range want {
		file += fmt.Sprintf("%s/undated/?ref=%d,%s\n", blog, i%3, text)
	}
	s.importFile("csv", file, upload.Options{})
	s.shows(at("/undated"), want...)
}

func previewsAcrossBatches(s *embedSite, _ *client.Client) {
	file := "link,id,text\n"
	for i := range upload.BatchRows {
		file += fmt.Sprintf("/long,%d,text\n", i)
	}
	file += "/long/index.html,1,text\n"
	s.equal("merged threads", s.importFile("csv", file, upload.Options{DryRun: true}).Merged, 1)
}

// repairsEscapedLinks starts with the rows that release bfddd1e7 made of the file.
func repairsEscapedLinks(s *embedSite, _ *client.Client) {
	var rows []client.Row
	threads := []sourceThread{{link: blog + "/r?p=1&lang=de", text: "one"}, {link: blog + "/it's-a", text: "two"},
		{link: blog + "/it's-b", text: "three"}}
	for i, page := range []string{blog + "/r?amp;lang=de&p=1", blog + "/it&", blog + "/it&"} {
		post := "remark42/" + page
		if i < 2 {
			link := strings.NewReplacer("&", "&amp;", "'", "&#39;").Replace(threads[i].link)
			rows = append(rows, client.Row{Type: "post", Key: post, Link: link, Status: "approved"})
		}
		rows = append(rows, client.Row{Type: "comment", Key: fmt.Sprint(post, "/", i), Post: post,
			Text: threads[i].text, Format: "html", Status: "approved", CreatedAt: sourceTime(i)})
	}
	must(s.operator.Import(s.ctx, rows))
	summary := s.previewAndImport("remark42", exportOf("remark42", threads...), upload.Options{},
		"merged 0, locked 0, stored_elsewhere "+blog+"/it's-b")
	s.equal("new posts and comments", summary.Posts.New+summary.Comments.New, 0)
	s.shows(at("/r?p=1&lang=de"), "one")
	s.shows(at("/it's-a"), "two", "three")
}

func mapsAndLocksThroughAPI(s *embedSite, _ *client.Client) {
	const rows = `{"type":"post","key":"1","link":"http://old.example/api","status":"approved","locked":true}
		{"type":"post","key":"2","link":"/api/index.html","status":"approved"}
		{"type":"post","key":"3","link":"/api","title":"A topic","body":"About that page.","status":"approved"}
		{"type":"post","key":"4","title":"No link","status":"approved"}`
	send := func(path string) widgetauth.Response {
		return s.request(s.operator, "POST", path, rows, "Content-Type", "application/x-ndjson")
	}
	for _, path := range []string{"/api/import/preview", "/api/import"} {
		s.contains(send(path+"?space=blog&mapUrl=old.example").Body, `"field":"mapUrl"`)
		s.contains(send(path+"?space=blog&mapUrl=old.example%3Dhttps://blog.example").Body,
			`"page":"https://blog.example/api","locked":true}`, `index.html","merged":true}`,
			`"unshown":"page_taken"`, `"unshown":"no_link"`)
	}
}

func importsEverySpelling(s *embedSite, _ *client.Client) {
	var threads []sourceThread
	var settings domain.EmbedSettings
	pages := pagevectors.Spellings()
	delete(pages, "blog.example/a%2Fb") // import keys, which cannot change, do not tell it from /a/b
	for _, spellings := range pages {
		if origin := must(pageurl.Parse(spellings[0])).Origin; !settings.Allows(origin) {
			settings.Origins = append(settings.Origins, origin)
		}
		for _, link := range spellings {
			threads = append(threads, sourceThread{link: link, text: "text"})
		}
	}
	must(s.operator.SetEmbedSettings(s.ctx, settings))
	for i, format := range pageFormats {
		summary := s.importFile(format, exportOf(format, threads...), upload.Options{Source: "vectors"})
		s.equal(format+": threads without a page", summary.UnshownThreads, "[]")
		for _, spellings := range pages {
			s.wantCount(client.EmbedPage{URL: spellings[0]}, (i+1)*len(spellings))
		}
	}
}
