package importer

import (
	"io"
	"strings"
	"testing"

	"ticketing/api"
)

// readCSV returns the comments of a file, its mapping as one line, and its errors.
func readCSV(t *testing.T, file, dateOrder string,
	columns map[string]string) (comments []api.Row, mapping, errs string) {
	t.Helper()
	rows, rest := read(t, file, func(r io.Reader, to Target) error {
		to.Columns, to.DateOrder = columns, dateOrder
		to.Mapped = func(m Mapping) {
			for _, f := range m.Fields {
				if f.Column != "" {
					mapping += f.Field + "=" + f.Column + " "
				}
			}
			mapping += "ignored=" + strings.Join(m.Ignored, ",")
		}
		return CSV(r, to)
	})
	for _, r := range rows {
		if r.Type == "comment" {
			comments = append(comments, r)
		}
	}
	return comments, mapping, strings.Join(rest, "\n")
}

const homePages = "page_title,url,comment\nRoses,https://one.example,A\nRoses,https://two.example,B\n"

func TestCSVMapping(t *testing.T) {
	type chosen = map[string]string
	for _, tc := range []struct {
		name, file string
		columns    chosen
		want       string
	}{
		{"more names", "link,posted_at,in_reply_to,text,ip\n", nil,
			"text=text link=link parent=in_reply_to date=posted_at ignored=ip"},
		{"home pages", homePages, nil, "text=comment title=page_title ignored=url"},
		{"few home pages", homePages + "Beans,https://one.example/,C\n", nil,
			"text=comment title=page_title ignored=url"},
		{"home pages, chosen", homePages, chosen{"link": "URL"}, "text=comment link=url title=page_title ignored="},
		{"a site that moved", "title,url,text\nA,https://old.example/a,x\nA,https://new.example/a,y\n" +
			"B,https://new.example/b,z\n", nil, "text=text link=url title=title ignored="},
		{"WordPress table", "comment_post_ID,comment_content,comment_type\n", nil,
			"text=comment_content thread=comment_post_ID filter=comment_type ignored="},
		{"chosen column leaves its guess", "title,name,inhalt\n", chosen{"text": "inhalt", "thread": "name"},
			"text=inhalt thread=name title=title ignored="},
		{"no column", "title,text,date\n", chosen{"date": ""}, "text=text title=title ignored=date"},
		{"status keeps flags", "title,text,state,zustand,is_spam\n", chosen{"status": "zustand"},
			"text=text title=title status=zustand status=is_spam ignored=state"},
		{"flag as status", "title,text,spam\n", chosen{"status": "spam"}, "text=text title=title status=spam ignored="},
	} {
		if _, got, errs := readCSV(t, tc.file, "", tc.columns); got != tc.want || errs != "" {
			t.Errorf("%s: got %q, %s", tc.name, got, errs)
		}
	}
}

func TestCSVMappingErrors(t *testing.T) {
	for want, columns := range map[string]map[string]string{
		`unknown field "body"; the fields are text, link`:      {"body": "text"},
		`no column "txt" for the field text; the columns are `: {"text": "txt"},
		"missing column text":                                  {"text": ""},
	} {
		if _, _, errs := readCSV(t, "title,text\nA,b\n", "", columns); !strings.Contains(errs, want) {
			t.Errorf("got %q, want %q", errs, want)
		}
	}
}

// Better guesses must not make a repeated import add its comments again.
func TestCSVKeepsReleasedKeys(t *testing.T) {
	dated, _, _ := readCSV(t, "title,posted_at,text\nRoses,2021-03-04,A\n", "", nil)
	undated, _, _ := readCSV(t, "title,text\nRoses,A\n", "", nil)
	if dated[0].CreatedAt.IsZero() || dated[0].Key != undated[0].Key {
		t.Errorf("%+v, %+v", dated, undated)
	}
	if got, _, _ := readCSV(t, homePages, "", nil); got[1].Post != "csv/Roses" ||
		got[1].FormerPost != "csv/https://two.example" {
		t.Errorf("%+v", got[1])
	}
}

func TestCSVDateOrder(t *testing.T) {
	const file = "title,date,text\nA,04/05/2021,x\n"
	for order, month := range map[string]int{"dmy": 5, "mdy": 4} {
		if got, _, errs := readCSV(t, file, order, nil); len(got) != 1 || int(got[0].CreatedAt.Month()) != month {
			t.Errorf("%s: %+v, %s", order, got, errs)
		}
	}
	for order, want := range map[string]string{"mdy": `3: "25/05/2021" does not match`, "ymd": "must be dmy or mdy"} {
		if _, _, errs := readCSV(t, file+"A,25/05/2021,y\n", order, nil); !strings.Contains(errs, want) {
			t.Errorf("%s: %q", order, errs)
		}
	}
}
