package importer

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"
)

func wxr(items ...string) string {
	return "<rss><channel>\n" + strings.Join(items, "\n") + "\n</channel></rss>"
}

// wxrItem is an item whose fields are given as name=value.
func wxrItem(fields string, comments ...string) string {
	return "<item>" + tags(fields) + strings.Join(comments, "") + "</item>"
}

func wxrComment(fields string) string { return "<wp:comment>" + tags(fields) + "</wp:comment>" }

func tags(fields string) (xml string) {
	for f := range strings.FieldsSeq(fields) {
		name, value, _ := strings.Cut(f, "=")
		xml += fmt.Sprintf("<wp:%s>%s</wp:%[1]s>", name, value)
	}
	return xml
}

func approvedComment(text string) string {
	return wxrComment("comment_approved=1 comment_id=" + text + " comment_content=" + text)
}

// disqusFile has a thread in line 2 and a comment in each line after it.
func disqusFile(comments ...string) string {
	file := "<disqus>\n<thread dsq:id='t'><title>T</title></thread>\n"
	for i, c := range comments {
		file += fmt.Sprintf("<post dsq:id='%d'>%s<thread dsq:id='t'/></post>\n", i, c)
	}
	return file + "</disqus>"
}

type readerCase struct {
	name string
	read func(io.Reader, Target) error
	file string
	// comments lists "text:status"; rest has a prefix of each skip and fault.
	comments string
	rest     []string
}

func (tc readerCase) check(t *testing.T) {
	t.Helper()
	rows, rest := read(t, tc.file, tc.read)
	var got []string
	for _, r := range rows {
		if r.Type == "comment" {
			got = append(got, r.Text+":"+r.Status)
		}
	}
	if strings.Join(got, " ") != tc.comments || !slices.EqualFunc(rest, tc.rest, strings.HasPrefix) {
		t.Errorf("%s:\n%q %q, want\n%q %q", tc.name, strings.Join(got, " "), rest, tc.comments, tc.rest)
	}
}

func TestOnlyPublicContentIsApproved(t *testing.T) {
	const hidden = "pages that are not public"
	for _, tc := range []readerCase{
		{"comment types and statuses", WordPress, wxr(wxrItem("post_id=1 status=publish",
			wxrComment("comment_id=1 comment_content=a comment_approved=1 comment_type=review"),
			wxrComment("comment_id=2 comment_content=b comment_approved=0"),
			wxrComment("comment_id=3 comment_content=c"),
			wxrComment("comment_id=4 comment_content=d comment_approved=1 comment_type=note"),
			wxrComment("comment_id=5 comment_content=e comment_approved=private"))),
			"a:approved b:held c:held", []string{`comments of type "note"`, `comments with status "private"`}},
		{"post types", WordPress, wxr(wxrItem("post_id=1 status=publish post_type=shop_order", approvedComment("a"))),
			"", []string{`pages of type "shop_order"`}},
		{"inherit", WordPress, wxr(
			wxrItem("post_id=1 status=inherit post_type=attachment post_parent=5", approvedComment("a")),
			wxrItem("post_id=2 status=inherit post_type=attachment post_parent=6", approvedComment("b")),
			wxrItem("post_id=3 status=inherit post_type=attachment post_parent=99", approvedComment("c")),
			wxrItem("post_id=4 status=inherit post_type=attachment post_parent=0", approvedComment("d")),
			wxrItem("post_id=7 status=inherit post_type=attachment post_parent=7", approvedComment("e")),
			wxrItem("post_id=5 status=private"), wxrItem("post_id=6 status=publish")),
			"b:approved d:approved", []string{"pages without", "pages without", hidden, hidden, hidden}},
		{"Disqus", Disqus, disqusFile("<message>a</message><isApproved>false</isApproved>"), "a:held", nil},
		{"flag columns", CSV, "title,text,is_spam,Deleted At,private\nT,a,false,,\nT,b,TRUE,,\nT,c,0,2020-01-01,\n" +
			"T,d,,,yes\nT,e,maybe,,\n", "a:approved b:rejected c:deleted", []string{"private comments", "6: "}},
		{"the strictest column wins", CSV, "title,text,status,is_approved\nT,a,ok,1\nT,b,ok,0\nT,c,ok,\nT,d,spam,1\n",
			"a:approved b:held c:held d:rejected", nil},
		{"status", CSV, "title,text,status\nT,a,approved\nT,b,\nT,c,pending\nT,d,secret\n",
			"a:approved b:held c:held", []string{"5: "}},
		{"a status column that only marks exceptions", CSV, "title,text,status\nT,a,\nT,b,spam\n",
			"a:approved b:rejected", nil},
		{"type columns", CSV, "title,text,comment_type,post_status\nT,a,,publish\nT,b,note,publish\nU,c,,draft\n",
			"a:approved", []string{`comments of type "note"`, "comments on pages that are not public"}},
	} {
		tc.check(t)
	}
}

func TestBadRowCostsThatRowOnly(t *testing.T) {
	around := func(bad string) string { return disqusFile("<message>a</message>", bad, "<message>z</message>") }
	const others = "a:approved z:approved"
	for _, tc := range []readerCase{
		{"illegal characters", Disqus, around("<message>b\x01\uffff&#8;&#xB;&#xD800;&#99999999999;&#99;</message>"),
			"a:approved bc:approved z:approved", nil},
		{"a flag", Disqus, around("<message>b</message><isSpam>no</isSpam>"), others, []string{"4: isSpam"}},
		{"a cut-off character", Disqus, around("<message>b\xe2\x80</message>"), others, []string{"4: invalid UTF-8"}},
		{"a bad byte in an unused field", Disqus, around("<message>b</message><ip>\xe2</ip>"),
			"a:approved b:approved z:approved", nil},
		{"broken XML", Disqus, around("<message>b < c</message>"), others, []string{"4: invalid XML"}},
		{"an unclosed tag", Disqus, around("<message>if a<b then</message>"), others, []string{"4: invalid XML"}},
		{"unescaped HTML", Disqus, around("<message><p>b<br></p></message>"),
			"a:approved <p>b<br></p>:approved z:approved", nil},
		{"a WordPress comment", WordPress, wxr(wxrItem("post_id=1", approvedComment("a"), "\n",
			wxrComment("comment_id=2 comment_date=never"), approvedComment("z"))), others, []string{`3: "never"`}},
		{"a page's title and time", WordPress,
			wxr(wxrItem("post_id=1 title=\xe2 post_date=never", approvedComment("a"))),
			"a:approved", []string{"2: invalid UTF-8", "2: the page was imported without its date"}},
		{"a bad byte in CSV", CSV, "title,text\nT,a\nT,b\xe2\x80\nT,z\n", others, []string{"3: invalid UTF-8"}},
		{"an unclosed quote", CSV, "title,text\nT,a\nT,\"b\nT,y\nT,\"z\"\n", "a:approved y:approved z:approved",
			[]string{"3: "}},
		{"quotes in fields", CSV, "title\ttext\nT\t12\" pot\nT\t\"So\" he said\n",
			`12" pot:approved "So" he said:approved`, nil},
		{"an empty comment column", CSV, "title,comment,body\nT,,a\nT,,z\n", others, nil},
		{"day first", CSV, "title,text,date\nT,a,04/05/2021\nT,z,13/03/2021\n", others, nil},
	} {
		tc.check(t)
	}
}

func TestPagesAndKeys(t *testing.T) {
	thread := func(id, link, title string) string {
		return fmt.Sprintf("<thread dsq:id='%s'><link>%s</link><title>%s</title></thread>"+
			"<post dsq:id='c%[1]s'><message>x</message><thread dsq:id='%[1]s'/></post>", id, link, title)
	}
	for _, tc := range []struct {
		name            string
		read            func(io.Reader, Target) error
		file            string
		posts, comments int
	}{
		{"no post ids", WordPress, wxr(wxrItem("link=https://a.example/1", approvedComment("1")),
			wxrItem("link=https://a.example/2", approvedComment("1"))), 2, 2},
		{"no comment ids", WordPress,
			wxr(wxrItem("post_id=1", wxrComment("comment_content=a"), wxrComment("comment_content=b"))), 1, 2},
		{"link spellings", CSV, "link,text\nhttps://a.example/x,a\nhttp://WWW.a.example:80/x/,b\n" +
			"https://a.example/x#comment-4,c\nhttps://a.example/x?utm_source=feed&fbclid=1,d\n", 1, 4},
		{"different pages", CSV, "link,text\nhttps://a.example/?p=1,a\nhttps://a.example/?p=2,a\n" +
			"https://a.example/#!/x,a\nhttps://a.example/X,a\nhttps://a.example/x,a\n", 5, 5},
		{"Disqus threads of one page", Disqus, "<disqus>" + thread("1", "http://a.example/x", "X") +
			thread("2", "https://a.example/x/", "X") + thread("3", "https://a.example/x", "Y") + "</disqus>", 2, 3},
	} {
		rows, rest := read(t, tc.file, tc.read)
		posts, comments := map[string]bool{}, map[string]bool{}
		for _, r := range rows {
			if r.Type == "comment" {
				posts[r.Post], comments[r.Key] = true, true
			}
		}
		if len(posts) != tc.posts || len(comments) != tc.comments || len(rest) > 0 {
			t.Errorf("%s: %v, %v, %q", tc.name, posts, comments, rest)
		}
	}
}

// No input makes a reader panic or hang, or yields a comment without a status, which the rules could publish.
func FuzzReaders(f *testing.F) {
	f.Add(disqusFile("<message>a &#8; <b</message>"))
	f.Add(wxr(wxrItem("post_id=1 status=inherit", approvedComment("a"))))
	f.Add("title,text,status\nT,\"a\nb\",0\n")
	f.Add("nick,objectId,link,url,comment\nAnn,a,,/b,[@Ben](#b): ![x](data:,)\n")
	f.Add("title,text,category,tags\nT,a,Help,\"{b;c|d}\"\n")
	f.Add("tid,mode,text\n1,2,a\n")
	f.Fuzz(func(t *testing.T, file string) {
		for _, reader := range []func(io.Reader, Target) error{Disqus, WordPress, CSV} {
			rows, _ := read(t, file, reader)
			for _, r := range rows {
				if r.Key == "" || r.Type == "comment" && r.Status == "" {
					t.Errorf("%+v", r)
				}
			}
		}
	})
}
