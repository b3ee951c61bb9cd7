package main

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/importer/upload"
	"ticketing/test/testutil/testserver"
)

// poll repeats a read until a background job or a model has made its result satisfy a condition.
func poll[T any](t *testing.T, read func() (T, error), done func(T) bool) T {
	t.Helper()
	for end, tick := time.Now().Add(2*time.Minute), time.Tick(10*time.Millisecond); ; <-tick {
		v, err := read()
		if err == nil && done(v) {
			return v
		}
		if time.Now().After(end) {
			t.Fatalf("%.600s, %v", fmt.Sprintf("%+v", v), err)
		}
	}
}

// published returns the comments that visitors see under the post with a title, in order. There must be n.
func published(t *testing.T, l *local, title string, n int) (all []client.Comment) {
	t.Helper()
	visitor := testserver.Must(client.New(l.url, client.Options{}))
	feed := testserver.Must(l.api.Feed(t.Context(), client.Page{Limit: 100})).Items // a visitor's has no pages
	i := slices.IndexFunc(feed, func(p client.Post) bool { return p.Title == title })
	for page, more := (client.Page{Limit: 100}), i >= 0; more; more = page.Cursor != "" {
		list := testserver.Must(visitor.Comments(t.Context(), feed[i].ID, page))
		all, page.Cursor = append(all, list.Items...), list.Next
	}
	if len(all) != n {
		t.Fatalf("%s shows %d comments, want %d", title, len(all), n)
	}
	return all
}

// wantComments checks the comments that a post shows, each given as "author: text".
func wantComments(t *testing.T, l *local, title string, want ...string) {
	t.Helper()
	var got []string
	for _, c := range published(t, l, title, len(want)) {
		got = append(got, c.Author.Name+": "+c.Text)
	}
	if !slices.Equal(got, want) {
		t.Errorf("%s shows %q, want %q", title, got, want)
	}
}

// openTickets returns the open tickets, of which there must be n.
func openTickets(t *testing.T, l *local, n int) []client.Ticket {
	t.Helper()
	open, err := l.api.Tickets(t.Context(), client.TicketFilter{State: domain.TicketOpen}, client.Page{})
	if err != nil || len(open.Items) != n {
		t.Fatalf("%d tickets are open, want %d: %v", len(open.Items), n, err)
	}
	return open.Items
}

// runImport imports standard input and checks the exit code.
func runImport(t *testing.T, code int, format, file string, flags ...string) upload.Summary {
	t.Helper()
	got, out, errs := command(t, file, append([]string{"import", format, "-", "--json"}, flags...)...)
	if got != code {
		t.Fatalf("exit code %d, want %d: %.600s %s", got, code, out, errs)
	}
	return decode[upload.Summary](t, out)
}

func wantNoChange(t *testing.T, s upload.Summary) {
	t.Helper()
	if s.Fresh()+s.Posts.Changed+s.Comments.Changed > 0 {
		t.Errorf("the import changed something: %+v", s)
	}
}

// The subtests share a server; each uses posts of its own.
func TestImportSafety(t *testing.T) {
	l := server(t)
	for name, test := range map[string]func(*testing.T, *local){
		"pending": testImportPending, "guests": testImportGuests, "duplicate key": testImportDuplicateKey,
		"second site": testImportSecondSite, "ties": testImportTies, "long rows": testImportLongRows,
		"former keys": testImportFormerKeys, "erasure": testImportErasure, "judge": testImportJudgeUnknownStatus,
	} {
		t.Run(name, func(t *testing.T) { test(t, l) })
	}
}

func testImportPending(t *testing.T, l *local) {
	const file = "id,title,author,status,text\n1,Queue,Ann,approved,one\n2,Queue,Bob,pending,two\n"
	runImport(t, 0, "csv", file)
	ticket := openTickets(t, l, 1)[0]
	wantComments(t, l, "Queue", "Ann: one")
	if _, err := l.api.DecideAll(t.Context(), []domain.ID{ticket.ID}, "approve", ""); err != nil {
		t.Fatal(err)
	}
	wantComments(t, l, "Queue", "Ann: one", "Bob: two")
	wantNoChange(t, runImport(t, 0, "csv", file))

	// A comment that was approved at the source in the meantime leaves the queue.
	runImport(t, 0, "csv", file+"3,Queue,Cy,pending,three\n")
	openTickets(t, l, 1)
	runImport(t, 0, "csv", file+"3,Queue,Cy,approved,three\n")
	openTickets(t, l, 0)
	wantComments(t, l, "Queue", "Ann: one", "Bob: two", "Cy: three")
}

func testImportJudgeUnknownStatus(t *testing.T, _ *local) {
	const file = `{"type":"post","key":"unknown","title":"Unknown status","status":"approved"}
{"type":"comment","key":"u1","post":"unknown","text":"For staff only.","status":"private"}`
	if s := runImport(t, exitPartly, "jsonl", file, "--judge"); s.Comments.New != 0 {
		t.Errorf("%+v", s)
	}
}

func testImportGuests(t *testing.T, l *local) {
	const head = "id,title,author,email,date,text\n"
	const file = head + "1,Guests,Dan,all@people.example,2020-01-01,one\n" +
		"2,Guests,Eve,all@people.example,2020-01-02,two\n"
	runImport(t, 0, "csv", file)
	wantNoChange(t, runImport(t, 0, "csv", file))
	runImport(t, 0, "csv", head+"3,Guests,Fay,all@people.example,2020-01-03,three\n")
	wantComments(t, l, "Guests", "Dan: one", "Eve: two", "Fay: three")
}

func testImportDuplicateKey(t *testing.T, l *local) {
	s := runImport(t, exitPartly, "csv", "id,title,author,text\n1,Twice,Ann,one\n1,Twice,Bob,two\n1,Twice,Ann,one\n")
	if len(s.Faults) != 1 || s.Faults[0].Line != 3 || !strings.Contains(s.Faults[0].Error, "line 2") {
		t.Errorf("%+v", s)
	}
	wantComments(t, l, "Twice", "Ann: one")
}

func testImportSecondSite(t *testing.T, l *local) {
	const head = "id,post_id,title,author,text\n"
	const first, second = head + "1,1,Garden,Ann,roses\n", head + "1,1,Kitchen,Bob,bread\n2,1,Kitchen,Bob,cake\n"
	runImport(t, 0, "csv", first)
	for _, files := range [][]string{{"-"}, {write(t, "first.csv", first), "-"}} {
		code, _, errs := command(t, second, append([]string{"import", "csv"}, files...)...)
		if code == 0 || !strings.Contains(errs, "--source") {
			t.Errorf("%d, %s", code, errs)
		}
	}
	runImport(t, 0, "csv", second, "--source", "kitchen")
	wantNoChange(t, runImport(t, 0, "csv", second, "--source", "kitchen"))
	wantComments(t, l, "Kitchen", "Bob: bread", "Bob: cake")
	wantComments(t, l, "Garden", "Ann: roses")
}

func testImportTies(t *testing.T, l *local) {
	for title, date := range map[string]func(int) string{
		"Same day": func(int) string { return "2020-03-01" },
		"No dates": func(int) string { return "" },
		"Some dates": func(i int) string {
			return []string{fmt.Sprintf("2020-03-01 10:%02d", i/3), "", ""}[i%3]
		},
	} {
		n := 20
		if title == "Same day" {
			n += upload.BatchRows
		}
		file, want := "id,title,author,date,text\n", []string{}
		for i := range n {
			file += fmt.Sprintf("%d,%s,Ann,%s,text %[1]d\n", i+1, title, date(i))
			want = append(want, fmt.Sprintf("Ann: text %d", i+1))
		}
		runImport(t, 0, "csv", file)
		if got := published(t, l, title, n); !slices.EqualFunc(got, want, func(c client.Comment, want string) bool {
			return "Ann: "+c.Text == want
		}) {
			t.Errorf("%s: the order changed", title)
		}
	}
}

func testImportLongRows(t *testing.T, l *local) {
	file := "id,parent,title,text\n1,,Long," + strings.Repeat("é", domain.MaxComment+5) + "\n2,1,Long,reply\n" +
		"3,,Long," + strings.Repeat("x", 9<<20) + "\n4,3,Long,reply\n"
	s := runImport(t, exitPartly, "csv", file)
	if len(s.Faults) != 2 || s.Faults[0].Line != 2 || s.Faults[1].Line != 4 || s.Alone != 0 {
		t.Errorf("%+v", s)
	}
	if c := published(t, l, "Long", 4); c[1].ParentID != c[0].ID || c[3].ParentID != c[2].ID {
		t.Error("a reply lost its parent")
	}
}

// The JSON lines are the rows that release 916abab made of the two files.
func testImportFormerKeys(t *testing.T, l *local) {
	runImport(t, 0, "jsonl", strings.NewReplacer("OK", `"status":"approved"`, "URL", "https://old.example/a").Replace(`
{"type":"user","key":"csv/name/old.example","name":"old.example"}
{"type":"user","key":"csv/email/x@old.example","name":"Gil","email":"x@old.example"}
{"type":"post","key":"csv/URL/","author":"csv/name/old.example","title":"Old","link":"URL/",OK}
{"type":"post","key":"csv/URL#c2","author":"csv/name/old.example","title":"Old 2","link":"URL#c2",OK}
{"type":"comment","key":"csv/URL//1","post":"csv/URL/","author":"csv/email/x@old.example","text":"one",OK}
{"type":"comment","key":"csv/URL#c2/2","post":"csv/URL#c2","author":"csv/email/x@old.example","text":"two",OK}
{"type":"post","key":"wordpress//page/","title":"Last","link":"URL/last",OK}
{"type":"comment","key":"wordpress//1","post":"wordpress//page/","text":"first",OK}
{"type":"comment","key":"wordpress//2","post":"wordpress//page/","text":"last",OK}`))
	const file = "id,link,title,author,email,text\n1,https://old.example/a/,Old,Gil,x@old.example,one\n" +
		"2,https://old.example/a#c2,Old 2,Hal,x@old.example,two\n"
	wantNoChange(t, runImport(t, 0, "csv", file))
	runImport(t, 0, "csv", file+"3,http://old.example/a,Old,Hal,x@old.example,three\n")
	// The two posts are one page, so they were merged.
	if all := published(t, l, "Old", 3); !slices.ContainsFunc(all,
		func(c client.Comment) bool { return c.Text == "three" && c.Author.Name == "Hal" }) {
		t.Errorf("the new comment is missing: %+v", all)
	}

	runImport(t, 0, "csv", "link,date,text\nhttps://old.example/b/,2020-01-01,one\n")
	if s := runImport(t, 0, "csv", "link,date,text\nhttp://www.old.example/b#c,2021-01-01,two\n"); s.Posts.New != 0 {
		t.Errorf("a later file spells the link differently: %+v", s)
	}

	const item = `<item><title>%s</title><link>https://old.example/a/%s</link><comment><comment_id>%d</comment_id>
<comment_content>%[2]s</comment_content><comment_approved>1</comment_approved></comment></item>`
	wxr := "<rss>" + fmt.Sprintf(item, "First", "first", 1) + fmt.Sprintf(item, "Last", "last", 2) + "</rss>"
	wantNoChange(t, runImport(t, 0, "wordpress", wxr))
}

func testImportErasure(t *testing.T, l *local) {
	const file = "id,title,author,email,text\n1,Erased,Ida,ida@people.example,one\n" +
		"2,Erased,Ida,ida@people.example,two\n3,Erased,Jo,,three\n4,Erased,Jo,,four\n"
	runImport(t, 0, "csv", file)
	c := published(t, l, "Erased", 4)
	must := func(_ any, err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	ctx, post := t.Context(), c[0].PostID
	ida := claimAccount(t, l, c[0].Author.ID)
	must(ida.DeleteComment(ctx, post, c[0].ID, "*"))
	must(nil, ida.RemoveMe(ctx, claimedPassword))
	must(l.api.EditComment(ctx, post, c[2].ID, "*", "redacted"))
	must(l.api.RemoveComment(ctx, post, c[3].ID, "*", "Personal data."))
	wantNoChange(t, runImport(t, 0, "csv", file))
	// The stored comments identify the account, even under an address that it did not have when it was deleted.
	wantNoChange(t, runImport(t, 0, "csv", strings.ReplaceAll(file, "ida@", "ida.before@")))
	wantNoChange(t, runImport(t, 0, "csv", strings.ReplaceAll(file, "two", "two (edited)")))
	c = published(t, l, "Erased", 2)
	if c[0].Author.Name != domain.RemovedName || c[0].Text != "two" || c[1].Text != "redacted" {
		t.Errorf("the remaining comments are %+v", c)
	}
}

const claimedPassword = "a long walk in the hills"

// claimAccount gives an imported account a password and signs in to it.
func claimAccount(t *testing.T, l *local, user domain.ID) *client.Client {
	t.Helper()
	link, err := l.api.PasswordLink(t.Context(), user)
	if err != nil {
		t.Fatal(err)
	}
	c, err := client.New(l.url, client.Options{})
	if err != nil {
		t.Fatal(err)
	}
	token := link.Link[strings.LastIndexAny(link.Link, "=#/")+1:]
	u, err := c.ConfirmReset(t.Context(), token, claimedPassword)
	if err == nil {
		err = c.SignIn(t.Context(), u.Email, claimedPassword)
	}
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// A later export may hold only comments that are new here. The address of the removed account then identifies them.
func TestImportKeepsErasedAuthorErased(t *testing.T) {
	l := server(t)
	const head = "id,title,author,email,date,text\n"
	runImport(t, 0, "csv", head+"1,Gone,Kim,kim@people.example,2020-01-01,one\n")
	kim := claimAccount(t, l, published(t, l, "Gone", 1)[0].Author.ID)
	if err := kim.RemoveMe(t.Context(), claimedPassword); err != nil {
		t.Fatal(err)
	}
	if s := runImport(t, 0, "csv", head+"2,Gone,Kim,kim@people.example,2020-01-02,two\n"); s.Users.New != 0 {
		t.Fatalf("%+v", s)
	}
	wantComments(t, l, "Gone", domain.RemovedName+": one", domain.RemovedName+": two")
}
