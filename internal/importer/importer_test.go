package importer

import (
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"testing"

	"ticketing/api"
)

// read returns the rows of a sample, and lines about the rest.
func read(t *testing.T, text string, do func(io.Reader, Target) error) (rows []api.Row, rest []string) {
	t.Helper()
	fault := func(line int, err error) { rest = append(rest, fmt.Sprintf("%d: %v", line, err)) }
	err := do(strings.NewReader(text), Target{
		Row:   func(_ int, r api.Row) error { rows = append(rows, r); return nil },
		Fault: fault, Partial: fault,
		Skip: func(what string) { rest = append(rest, what) },
	})
	if err != nil {
		rest = append(rest, err.Error())
	}
	return rows, rest
}

func sample(t *testing.T, name string) string {
	t.Helper()
	b, err := os.ReadFile("testdata/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

// short says of a row what matters.
func short(r api.Row) string {
	at := ""
	if !r.CreatedAt.IsZero() {
		at = r.CreatedAt.Format(" 01-02T15")
	}
	return strings.Join(strings.Fields(fmt.Sprintf("%s %s%s by %s: %s%s%s %s in %s to %s %s", r.Type, r.Key, at, r.Author, r.Name,
		r.Title, r.Text, r.Email, r.Post, r.Parent, r.Status)), " ")
}

func TestExports(t *testing.T) {
	for _, tc := range []struct {
		file       string
		read       func(io.Reader, Target) error
		rows, rest []string
	}{
		{"disqus.xml", Disqus, []string{
			"user disqus/account/gardener by : Gardener in to",
			"post disqus/thread/100 03-01T08 by disqus/account/gardener: Tomatoes &amp; basil in to approved",
			"post disqus/thread/101 03-02T08 by disqus/account/gardener: Nobody wrote here in to approved",
			"user disqus/email/cy@people.example/Cy by : Cy cy@people.example in to",
			"comment disqus/203 03-04T10 by disqus/email/cy@people.example/Cy: <p>An answer to what is gone.</p> " +
				"in disqus/thread/100 to disqus/202 approved",
			"user disqus/account/bea by : Bea B. bea@people.example in to",
			`comment disqus/201 03-02T09 by disqus/account/bea: <p>They grow well. See <a href="https://seeds.example/" ` +
				`rel="nofollow">seeds.example</a></p><p>Bye</p> in disqus/thread/100 to approved`,
			"comment disqus/202 03-03T09 by : <p>I take that back.</p> in disqus/thread/100 to disqus/201 deleted",
			"user disqus/name/Watches by : Watches in to",
			"comment disqus/204 03-05T09 by disqus/name/Watches: <p>Cheap watches</p> in disqus/thread/100 to rejected",
		}, []string{"comments on deleted pages"}},
		{"wordpress.xml", WordPress, []string{
			"user wordpress/email/gard@garden.example/The Gardener by : The Gardener gard@garden.example in to",
			"post wordpress/garden.example/page/7 03-02T08 by wordpress/email/gard@garden.example/The Gardener: " +
				"Beans in to approved",
			"user wordpress/name/Eve by : Eve in to",
			"comment wordpress/garden.example/12 03-04T09 by wordpress/name/Eve: Mine did not. " +
				"in wordpress/garden.example/page/7 to wordpress/garden.example/11 approved",
			"user wordpress/email/dan@people.example/Dan by : Dan dan@people.example in to",
			"comment wordpress/garden.example/11 03-03T09 by wordpress/email/dan@people.example/Dan: " +
				"They came up in a week. <strong>Thanks!</strong> in wordpress/garden.example/page/7 to approved",
		}, []string{"pingbacks", "pages that are not public", "pages without comments"}},
		{"comments.csv", CSV, []string{
			"user csv/name/garden.example by : garden.example in to",
			"post csv/https://garden.example/peas by csv/name/garden.example: Peas in to approved",
			"user csv/name/Ann by : Ann in to",
			"comment csv/https://garden.example/peas/2 03-03T10 by csv/name/Ann: Yes; they do " +
				"in csv/https://garden.example/peas to csv/https://garden.example/peas/1 approved",
			"user csv/email/bob@people.example/Bob by : Bob bob@people.example in to",
			"comment csv/https://garden.example/peas/1 03-02T10 by csv/email/bob@people.example/Bob: Do peas climb? " +
				"in csv/https://garden.example/peas to held",
			"user csv/name/Spammer by : Spammer in to",
			"comment csv/https://garden.example/peas/3 03-04T10 by csv/name/Spammer: Cheap watches " +
				"in csv/https://garden.example/peas to rejected",
		}, nil},
	} {
		rows, rest := read(t, sample(t, tc.file), tc.read)
		got := make([]string, len(rows))
		for i, r := range rows {
			got[i] = short(r)
		}
		for i := range max(len(got), len(tc.rows)) {
			if g, w := at(got, i), at(tc.rows, i); g != w {
				t.Errorf("%s, row %d:\n%s, want\n%s", tc.file, i, g, w)
			}
		}
		if !slices.Equal(rest, tc.rest) {
			t.Errorf("%s: %q, want %q", tc.file, rest, tc.rest)
		}
	}
}

func at(s []string, i int) string {
	if i < len(s) {
		return s[i]
	}
	return "nothing"
}

// What cannot be read says why, and where.
func TestOtherFiles(t *testing.T) {
	disqus := sample(t, "disqus.xml")
	for _, tc := range []struct {
		name, text string
		read       func(io.Reader, Target) error
		want       string
	}{
		{"an export of the other platform", disqus, WordPress, "wrong export format: the root element is <disqus>, not <rss>"},
		{"not XML", "id,text\n1,a\n", Disqus, "wrong export format: the file has no <disqus> element; if it is CSV, " +
			"JSON Lines or another system's export, choose that format"},
		{"cut off", disqus[:len(disqus)/2], Disqus, "unexpected end of file"},
		{"XML for CSV", disqus, CSV, "this is an XML or HTML file, not CSV"},
		{"no text", "id,link\n1,a\n", CSV, "missing column text or comment; the columns are id, link"},
		{"no place", "id,text\n1,a\n", CSV, "missing column link, thread or title"},
		{"Windows-1252", "link,text\na,b\na,caf\xe9\n", CSV, "3: invalid UTF-8: this looks like Windows-1252"},
		{"a sum", "link,text,id\na,b,1\nTotal,,1\n,,1\n", CSV, "rows without a comment"},
		{"a long id", "link,text,id\na,b,1.23E+15\n", CSV, "2: the ID \"1.23E+15\" was rounded by a spreadsheet"},
		{"a stray byte", strings.Replace(disqus, "Tomatoes", "Tomat\xf6es", 1), Disqus, "9: invalid UTF-8"},
		{"an ambiguous date", "link,text,date\na,b,01/02/2024\n", CSV, "2: \"01/02/2024\" is ambiguous; write it as 2024-01-02 or 2024-02-01"},
	} {
		_, rest := read(t, tc.text, tc.read)
		if !strings.Contains(at(rest, 0), tc.want) {
			t.Errorf("%s: %q", tc.name, rest)
		}
	}
}

func TestDetectFormat(t *testing.T) {
	for text, want := range map[string]string{
		sample(t, "disqus.xml"):            "disqus",
		sample(t, "wordpress.xml"):         "wordpress",
		`{"version":1,"users":[]}`:         "remark42",
		"\n" + `{"type":"user","key":"a"}`: "jsonl",
		"title,text\nA,<disqus>\n":         "csv",
		"<html>":                           "",
	} {
		if got := DetectFormat(strings.NewReader(text)); got != want {
			t.Errorf("%.40q is taken for %q, want %q", text, got, want)
		}
	}
}
