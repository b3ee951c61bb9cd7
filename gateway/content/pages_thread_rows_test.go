package content

import (
	"strings"
	"testing"

	"ticketing/domain"
)

// Every branch that a row opens is closed again, before the next row at that depth or after the last row.
func TestNestBalancesBranches(t *testing.T) {
	for depths, want := range map[string]string{
		"": "", "000": "ccc", "0120": "c(c(c))c", "01211": "c(c(c)cc)", "0123": "c(c(c(c)))",
	} {
		var rows []domain.TreeRow
		for _, d := range depths {
			rows = append(rows, domain.TreeRow{Depth: int(d - '0')})
		}
		nested, open := nest(rows)
		got := ""
		for _, row := range nested {
			got += strings.Repeat(")", row.ClosedBranches) + strings.Repeat("(", min(1, row.OpensBranch)) + "c"
		}
		if got += strings.Repeat(")", open); got != want {
			t.Errorf("depths %s nest as %s, want %s", depths, got, want)
		}
	}
}

// The read model decodes a comment's mentions again for every request.
func TestCommentsWithMentionsAreCacheable(t *testing.T) {
	key := func() any {
		var row domain.TreeRow
		row.Comment.Mentions = &domain.Mentions{List: []domain.Mention{{Rev: 1}}}
		rows, _ := nest([]domain.TreeRow{row})
		return commentFragments(rows)[0].Key
	}
	if first, second := key(), key(); first == nil || first != second {
		t.Errorf("the keys differ: %+v, %+v", first, second)
	}
}
