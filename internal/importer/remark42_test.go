package importer

import (
	"slices"
	"strings"
	"testing"
)

// The sample was written for this test, in the form of remark42's exporter.
func TestRemark42(t *testing.T) {
	rows, rest := read(t, sample(t, "remark42.jsonl"), Remark42)
	var got []string
	for _, r := range rows {
		got = append(got, strings.NewReplacer("remark42/", "", "https://garden.example/", "").Replace(short(r)))
	}
	want := []string{
		"user account/github_a1 by : Ann ann@people.example in to",
		"comment tomatoes/c1 03-04T10 by account/github_a1: <p>Mine need <em>more</em> sun.</p> " +
			"in tomatoes to approved",
		"comment tomatoes/c2 03-04T11 by : in tomatoes to tomatoes/c1 deleted",
		"user name/garden.example by : garden.example in to",
		"post tomatoes by name/garden.example: Tomatoes & basil in to approved",
		"user account/anonymous_b2 by : Ben &amp; Co in to",
		"comment tomatoes/c3 03-04T12 by account/anonymous_b2: <p>Try the south wall.</p> in tomatoes to tomatoes/c2 " +
			"approved",
		"comment roses/c4 03-05T10 by account/github_a1: <p>First!</p> in roses to approved",
		"post roses by name/garden.example: in to approved",
	}
	if !slices.Equal(got, want) || len(rest) > 0 {
		t.Errorf("got\n%s\n%q", strings.Join(got, "\n"), rest)
	}
	if rows[0].Guest || !rows[5].Guest {
		t.Errorf("only the anonymous user is a guest: %+v, %+v", rows[0], rows[5])
	}
}

func TestRemark42Errors(t *testing.T) {
	const header = `{"version":1}` + "\n"
	for file, want := range map[string]string{
		`{"version":2}`:               "version 2 of the remark42 format is not supported",
		`{"type":"user","key":"ann"}`: "wrong export format",
		"<disqus/>":                   "this is an XML file",
		header + `{"id":"c1"}`:        "2: the comment has no id or no locator.url",
		header + `{"id":"c1","te`:     "2: invalid row",
		header + `{"id":"c1","time":"soon","locator":{"url":"https://a.example/"}}`: `2: "soon"`,
	} {
		if rows, rest := read(t, file, Remark42); len(rows) > 0 || len(rest) != 1 || !strings.Contains(rest[0], want) {
			t.Errorf("%s: got %v and %q, want %q", file, rows, rest, want)
		}
	}
}

// Whatever the file, every comment's page is handed over exactly once.
func FuzzRemark42(f *testing.F) {
	f.Add(`{"version":1}` + "\n" + `{"id":"a","title":"T","locator":{"url":"u"}}` + "\n" +
		`{"id":"b","locator":{"url":"v"}}`)
	f.Fuzz(func(t *testing.T, file string) {
		rows, rest := read(t, file, Remark42)
		pages := map[string]int{}
		for _, r := range rows {
			if r.Type == "post" {
				pages[r.Key]++
			}
		}
		for _, r := range rows {
			if r.Type == "comment" && pages[r.Post] != 1 && len(rest) == 0 {
				t.Errorf("%+v has %d pages", r, pages[r.Post])
			}
		}
	})
}
