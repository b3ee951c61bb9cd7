package integrations_test

import (
	"fmt"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/importer/upload"
	"ticketing/internal/pages/pageurl"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/pagevectors"
	"ticketing/test/testutil/testserver"
)

// The cases share a server, and each has pages of its own.
func TestImportedPages(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	blog := s.CreateBlog()
	ada := s.MemberIn("ada", "blog")
	run := func(name string, test func(*testserver.Site, testserver.Blog, testserver.Member)) {
		t.Run(name, func(t *testing.T) { test(s.For(t), blog.For(t), ada) })
	}

	for _, format := range pageFormats {
		t.Run(format+" links", func(t *testing.T) { showsOrNamesEveryThread(s.For(t), blog.For(t), format) })
		t.Run(format+" closed", func(t *testing.T) { keepsThreadsClosed(s.For(t), blog.For(t), ada, format) })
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

func showsOrNamesEveryThread(s *testserver.Site, blog testserver.Blog, format string) {
	dir := "/" + format
	old := "http://old.example/blog/" + format
	file := sourceFile(format,
		sourceThread{link: testserver.BlogOrigin + dir + "/a/", title: "Tomatos " + format, text: "one"},
		sourceThread{link: testserver.BlogOrigin + dir + "/a/index.html", title: "Tomatoes " + format, text: "two"},
		sourceThread{link: testserver.BlogOrigin + dir + "/a/?ref=feed&amp", text: "three"},
		sourceThread{link: dir + "/b/", text: "four"},
		sourceThread{link: old + "/a", text: "five"},
		sourceThread{link: old + "/it's?p=1&lang=de", text: "six"},
		sourceThread{link: "c.html", text: "seven"},
	)
	o := upload.Options{Source: format + " links"}
	previewAndImport(s, format, file, o,
		"merged 2, locked 0, other_site "+old+"/a, other_site "+old+"/it's?p=1&lang=de, invalid_link c.html")
	blog.WantTexts(testserver.BlogPage(dir+"/a"), "one", "two", "three")
	blog.WantTexts(testserver.BlogPage(dir+"/b"), "four")

	o.MapURL = must(pageurl.ParseMapping([]string{
		"old.example/blog=" + testserver.BlogOrigin,
		"c.html=" + testserver.BlogOrigin + dir + "/c",
	}))
	assert.Equal(s.T, "new rows", previewAndImport(s, format, file, o, "merged 1, locked 0").Comments.New, 0)
	blog.WantTexts(testserver.BlogPage(dir+"/a"), "one", "two", "three", "five")
	blog.WantTexts(testserver.BlogPage(dir+"/it%27s?lang=de&p=1"), "six")
	blog.WantTexts(testserver.BlogPage(dir+"/c"), "seven")

	previewAndImport(s, format, file, upload.Options{Source: o.Source}, "merged 0, locked 0")
}

func keepsThreadsClosed(s *testserver.Site, blog testserver.Blog, ada testserver.Member, format string) {
	dir := "/closed-" + format
	file := sourceFile(format,
		sourceThread{testserver.BlogOrigin + dir + "/a", "", "one", true},
		sourceThread{testserver.BlogOrigin + dir + "/b", "", "two", false},
		sourceThread{testserver.BlogOrigin + dir + "/c", "", "three", false},
		sourceThread{testserver.BlogOrigin + dir + "/c/?utm_source=feed", "", "four", true},
	)
	o := upload.Options{Source: dir, IgnoreClosed: true}
	first := importFile(s, format, file, o)
	assert.Equal(s.T, "locked threads", first.Locked, 0)

	o.IgnoreClosed = false
	previewAndImport(s, format, file, o, "merged 0, locked 2")
	wantClosed(s, blog, ada, testserver.BlogPage(dir+"/a"))
	wantClosed(s, blog, ada, testserver.BlogPage(dir+"/c"))
	assert.Equal(s.T, "an open thread", blog.Thread(ada, testserver.BlogPage(dir+"/b")).Closed, "")

	must(blog.Operator.UnlockPost(s.Ctx, blog.Thread(ada, testserver.BlogPage(dir+"/a")).Thread.ID))
	previewAndImport(s, format, file, o, "merged 0, locked 0")
}

func wantClosed(s *testserver.Site, blog testserver.Blog, member testserver.Member, page client.EmbedPage) {
	s.T.Helper()
	assert.Equal(s.T, page.URL+" is closed", blog.Thread(member, page).Closed != "", true)
	assert.Equal(s.T, "a comment on "+page.URL,
		testserver.StatusOf(member.CommentOnPage(s.Ctx, client.NewEmbedComment{EmbedPage: page, Text: "Hello"})), 403)
}

func keepsEmptyPagesClosed(s *testserver.Site, blog testserver.Blog, ada testserver.Member) {
	for _, format := range []string{"disqus", "wordpress"} {
		dir := "/empty-" + format
		file := sourceFile(format,
			sourceThread{testserver.BlogOrigin + dir, "Unlisted", "", true},
			sourceThread{"https://proxy.example" + dir, "", "", true},
			sourceThread{testserver.BlogOrigin + dir + "/open", "", "", false},
			sourceThread{testserver.BlogOrigin + dir + "/a?ref=x", "", "", true},
			sourceThread{testserver.BlogOrigin + dir + "/a", "", "one", false},
		)
		summary := previewAndImport(s, format, file, upload.Options{Source: dir}, "merged 0, locked 1")
		assert.Equal(s.T, "posts", summary.Posts, upload.Counts{New: 2})
		assert.Equal(s.T, "skipped", summary.Skipped, map[string]int{"pages without comments": 3})
		wantClosed(s, blog, ada, testserver.BlogPage(dir))
		blog.WantTexts(testserver.BlogPage(dir+"/a"), "one")
		assert.Equal(s.T, "a page with a closed duplicate", blog.Thread(ada, testserver.BlogPage(dir+"/a")).Closed, "")
		for _, topic := range must(blog.Visitor.Topics(s.Ctx, client.Page{Limit: 100})).Items {
			assert.Lacks(s.T, "a listed topic", testserver.JSON(topic), "Unlisted")
		}
		undoImport(s, summary.Import)
		assert.Equal(s.T, "closed after the undo", blog.Thread(ada, testserver.BlogPage(dir)).Closed, "")
	}
}

func keepsPagesOfOneLinkApart(s *testserver.Site, blog testserver.Blog, _ testserver.Member) {
	var threads []sourceThread
	for i := range pageurl.MaxTitles + 1 {
		threads = append(threads, sourceThread{
			link:  testserver.BlogOrigin + "/home",
			title: fmt.Sprint("page-", i),
			text:  fmt.Sprint(i),
		})
	}
	previewAndImport(s, "disqus", sourceFile("disqus", threads...), upload.Options{Source: "one link"},
		"merged 0, locked 0"+strings.Repeat(", page_taken "+testserver.BlogOrigin+"/home", pageurl.MaxTitles))
	blog.WantTexts(client.EmbedPage{URL: testserver.BlogOrigin + "/3", Key: "page-3"}, "3")
	must(blog.Operator.AttachImportedThreads(s.Ctx))
	blog.WantTexts(testserver.BlogPage("/home"), "0")
}

func undoKeepsMergedComments(s *testserver.Site, blog testserver.Blog, ada testserver.Member) {
	blog.Comment(ada, testserver.BlogPage("/visited"), "Before the import")
	file := sourceFile("csv",
		sourceThread{link: testserver.BlogOrigin + "/visited", text: "one"},
		sourceThread{link: testserver.BlogOrigin + "/visited/index.php", text: "two"},
		sourceThread{link: testserver.BlogOrigin + "/new", text: "three"},
		sourceThread{link: testserver.BlogOrigin + "/new/index.php", text: "four"},
	)
	first := previewAndImport(s, "csv", file, upload.Options{Source: "first"}, "merged 2, locked 0")
	blog.WantTexts(testserver.BlogPage("/visited"), "one", "two", "Before the import")
	blog.WantTexts(testserver.BlogPage("/new"), "three", "four")

	other := sourceFile("csv", sourceThread{link: testserver.BlogOrigin + "/new", text: "Another source"})
	second := previewAndImport(s, "csv", other, upload.Options{Source: "second"}, "merged 1, locked 0")
	blog.Send(ada, client.NewEmbedComment{
		EmbedPage: testserver.BlogPage("/visited"),
		Text:      "A reply to the second",
		ParentID:  blog.Thread(ada, testserver.BlogPage("/visited")).Rows[1].Comment.ID,
	})

	undoImport(s, first.Import)
	wantCommentCount(s, testserver.BlogPage("/visited"), 2)
	blog.WantTexts(testserver.BlogPage("/new"), "Another source")

	undoImport(s, second.Import)
	again := importFile(s, "csv", file, upload.Options{Source: "first"})
	wantCommentCount(s, testserver.BlogPage("/visited"), 4)
	blog.WantTexts(testserver.BlogPage("/new"), "three", "four")

	undoImport(s, again.Import)
	blog.WantTexts(testserver.BlogPage("/new"))
}

func respectsModerators(s *testserver.Site, blog testserver.Blog, ada testserver.Member) {
	o := upload.Options{Source: "moderated"}
	file := sourceFile("csv",
		sourceThread{link: testserver.BlogOrigin + "/split", text: "one"},
		sourceThread{link: testserver.BlogOrigin + "/split?ref=x", text: "two"},
		sourceThread{link: "gone.html", text: "three"},
	)
	lost := importFile(s, "csv", file, o).UnshownThreads[0].Post
	blog.WantTexts(testserver.BlogPage("/split"), "one", "two")
	must(blog.Operator.UnmergeThread(s.Ctx, blog.Thread(ada, testserver.BlogPage("/split")).Rows[1].Comment.PostID))
	must(blog.Operator.LinkPage(s.Ctx, lost, testserver.BlogPage("/found")))
	previewAndImport(s, "csv", file, o, "merged 0, locked 0, page_taken "+testserver.BlogOrigin+"/split")
	blog.WantTexts(testserver.BlogPage("/split"), "one")
}

func keepsOrderOfMergedComments(s *testserver.Site, blog testserver.Blog, _ testserver.Member) {
	file := "link,text\n"
	want := strings.Fields("a b c d e f g")
	for i, text := range want {
		file += fmt.Sprintf("%s/undated/?ref=%d,%s\n", testserver.BlogOrigin, i%3, text)
	}
	importFile(s, "csv", file, upload.Options{})
	blog.WantTexts(testserver.BlogPage("/undated"), want...)
}

func previewsAcrossBatches(s *testserver.Site, _ testserver.Blog, _ testserver.Member) {
	file := "link,id,text\n"
	for i := range upload.BatchRows {
		file += fmt.Sprintf("/long,%d,text\n", i)
	}
	file += "/long/index.html,1,text\n"
	assert.Equal(s.T, "merged threads", importFile(s, "csv", file, upload.Options{DryRun: true}).Merged, 1)
}

// repairsEscapedLinks starts with the rows that release bfddd1e7 made of the file.
func repairsEscapedLinks(s *testserver.Site, blog testserver.Blog, _ testserver.Member) {
	var rows []client.Row
	threads := []sourceThread{
		{link: testserver.BlogOrigin + "/r?p=1&lang=de", text: "one"},
		{link: testserver.BlogOrigin + "/it's-a", text: "two"},
		{link: testserver.BlogOrigin + "/it's-b", text: "three"},
	}

	for i, path := range []string{"/r?amp;lang=de&p=1", "/it&", "/it&"} {
		post := "remark42/" + testserver.BlogOrigin + path
		if i < 2 {
			link := strings.NewReplacer("&", "&amp;", "'", "&#39;").Replace(threads[i].link)
			rows = append(rows, client.Row{Type: "post", Key: post, Link: link, Status: "approved"})
		}
		rows = append(rows, client.Row{
			Type:      "comment",
			Key:       fmt.Sprint(post, "/", i),
			Post:      post,
			Text:      threads[i].text,
			Format:    "html",
			Status:    "approved",
			CreatedAt: sourceTime(i),
		})
	}

	must(blog.Operator.Import(s.Ctx, rows))
	summary := previewAndImport(s, "remark42", sourceFile("remark42", threads...), upload.Options{},
		"merged 0, locked 0, stored_elsewhere "+testserver.BlogOrigin+"/it's-b")
	assert.Equal(s.T, "new posts and comments", summary.Posts.New+summary.Comments.New, 0)
	blog.WantTexts(testserver.BlogPage("/r?p=1&lang=de"), "one")
	blog.WantTexts(testserver.BlogPage("/it's-a"), "two", "three")
}

func mapsAndLocksThroughAPI(s *testserver.Site, _ testserver.Blog, _ testserver.Member) {
	const rows = `{"type":"post","key":"1","link":"http://old.example/api","status":"approved","locked":true}
		{"type":"post","key":"2","link":"/api/index.html","status":"approved"}
		{"type":"post","key":"3","link":"/api","title":"A topic","body":"About that page.","status":"approved"}
		{"type":"post","key":"4","title":"No link","status":"approved"}`
	send := func(path string) browser.Response {
		return s.Do(s.Operator.Token(), "POST", path, rows, "Content-Type", "application/x-ndjson")
	}

	for _, path := range []string{"/api/import/preview", "/api/import"} {
		assert.Contains(s.T, path, send(path+"?space=blog&mapUrl=old.example").Body, `"field":"mapUrl"`)
		assert.Contains(s.T, path, send(path+"?space=blog&mapUrl=old.example%3Dhttps://blog.example").Body,
			`"page":"https://blog.example/api","locked":true}`, `index.html","merged":true}`,
			`"unshown":"page_taken"`, `"unshown":"no_link"`)
	}
}

func importsEverySpelling(s *testserver.Site, blog testserver.Blog, _ testserver.Member) {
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

	must(blog.Operator.SetEmbedSettings(s.Ctx, settings))
	for i, format := range pageFormats {
		summary := importFile(s, format, sourceFile(format, threads...), upload.Options{Source: "vectors"})
		assert.Equal(s.T, format+": threads without a page", summary.UnshownThreads, nil)
		for _, spellings := range pages {
			wantCommentCount(s, client.EmbedPage{URL: spellings[0]}, (i+1)*len(spellings))
		}
	}
}
