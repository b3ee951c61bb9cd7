package importer

import (
	"fmt"
	"strings"
	"testing"

	"ticketing/test/testutil/assert"
)

const forumSample = `id,parent,title,author,date,category,status,text
1,,Hello,Ann,2024-01-01,Help,approved,Opening
2,,Hello,Ben,2024-01-02,News,approved,Another opening
3,1,,Ben,2024-01-03,,approved,Reply
4,3,,Ann,2024-01-04,,approved,Nested
5,,Hello,Cy,2023-01-01,news,approved,Early
6,,Secret,Cy,2024-01-05,,private,Hidden
7,,Secret,Cy,2024-01-06,,approved,Below a private topic
8,99,,Cy,2024-01-06,,approved,Lost
`

func TestForumCSV(t *testing.T) {
	rows, rest := read(t, forumSample, ForumCSV)
	shorten := strings.NewReplacer("forum-csv/title/", "", "csv/name/", "")
	var got []string
	for _, r := range rows {
		if r.Type != "user" {
			line := fmt.Sprintf("%s %s by %s: %s %s", r.Type, r.Key, r.Author, r.Body+r.Text, r.Parent)
			got = append(got, shorten.Replace(strings.TrimSpace(line)))
		}
	}

	assert.Equal(t, "the rows", got, []string{
		"post help/Hello by Ann: Opening",
		"post news/Hello by Ben: Another opening",
		"comment help/Hello/3 by Ben: Reply",
		"comment help/Hello/4 by Ann: Nested help/Hello/3",
		"comment news/Hello/5 by Cy: Early",
		"comment /Secret/7 by Cy: Below a private topic",
	})
	assert.Contains(t, "the reports", strings.Join(rest, "\n"), "6: this reply is older than its topic in line 3",
		"private comments", "9: the row has no thread or title")
}

func TestCSVReportsACategoryInALaterRow(t *testing.T) {
	rows, rest := read(t,
		"title,Categories,tags,text\nA,,x,1\nA,Help,y,2\nA,Help,,3\nB,Help,\"x,y\",4\nB,help,y,5\n", CSV)
	assert.Equal(t, "reports", len(rest), 1)
	assert.Contains(t, "the report", rest[0], `3: the row was imported without the category "Help" and the tags "y"`)
	assert.Equal(t, "the category of B", rows[len(rows)-3].Category, "Help")
}

func FuzzForumCSV(f *testing.F) {
	f.Add(forumSample)
	f.Fuzz(func(t *testing.T, text string) {
		DetectFormat(strings.NewReader(text))
		rows, _ := read(t, text, ForumCSV)
		for _, r := range rows {
			if r.Key == "" || (r.Type != "user" && r.Status == "") {
				t.Errorf("incomplete row: %+v", r)
			}
		}
	})
}
