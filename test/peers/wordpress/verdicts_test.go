//go:build peers

package wordpress

import (
	"fmt"
	"testing"

	"ticketing/client"
)

func TestSameVerdictAsTheTypedText(t *testing.T) {
	s := connected(t)
	for i, tc := range []struct{ name, website, text, want string }{
		{"Ada", "", `shed plans <a href="https://a.example/">https://a.example/</a> wooden sheds`, "hold"},
		{"Bo", "", `See <a title="Plans" href=https://b.example/>the plans</a>`, "hold"},
		{"Bea", "", `shed plans <a href="//b.example.com/">wooden sheds</a>`, "hold"},
		{"Ben", "", `shed plans <a href="b.example.com">wooden sheds</a>`, "hold"},
		{"Bob", "", `shed plans <a href=”https://b.example.com/”>wooden sheds</a>`, "hold"},
		{"Cy", "https://c.example/member.php?uid=48213", "The article answered my question.", "hold"},
		{"Di", "https://d.example/", "Thanks for making this free, I will try it tonight.", "allow"},
		{"Ed", "https://e.example/", "That answers the \r\nquestion.", "allow"},
		{"Eve", "https://sheds.example/wooden-sheds", "That settles the \r\nquestion.", "hold"},
		{"Flo", "", "Hi \r\n \r\nThe answer: \r\n \r\nhttps://f.example/a", "hold"},
		{"Gus", "", "Please like \r\nand subscribe", "hold"},
		{"Hal", "", "Hal Novak", "hold"},
		{"vHsYdQmZu", "", "kTqWzRbnLpXe", "hold"},
	} {
		id := fmt.Sprint("typed", i)
		typed := client.JudgedText{ID: id, Text: tc.text, Author: client.Writer{ID: id, Name: tc.name, URL: tc.website}}
		s.equal(tc.name+", as typed", must(s.op.Judge(t.Context(), space, typed)).Action, tc.want)
		s.equal(tc.name, s.stored(s.comment(tc.name, tc.text, "url", tc.website)).Action, tc.want)
	}

	pingback := s.submit("pingback", "Garden", "https://g.example/2020/05/pruning", "The second step explains why.")
	s.wantStatus("a pingback, whose address is always deep", pingback, published)
}
