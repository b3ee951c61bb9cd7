package query

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"ticketing/domain"
)

func TestRankedSearch(t *testing.T) {
	for _, segment := range []int{3, 1 << 20} {
		p := openEmpty(t, WithSegment(segment))
		n := 0
		write := func(title, body string) {
			n++
			c := content(1, 1, domain.Approved, 1)
			c.CreatedAt = began.Add(time.Duration(n) * time.Second)
			push(t, p, fromPosts, &domain.PostCreated{Post: domain.Post{ID: domain.NewID(3, c.CreatedAt, 1), Author: ann,
				Title: title, Body: body, Content: c}})
		}
		find := func(text string, order domain.SearchOrder, afterPage func()) (titles []string) {
			for pg := (domain.Page{Limit: 70}); ; afterPage() {
				page, err := p.Find(t.Context(), domain.Viewer{}, domain.SearchFilter{Text: text, Order: order}, pg)
				if err != nil {
					t.Fatal(err)
				}
				for _, hit := range page.Hits {
					titles = append(titles, hit.Post.Title)
				}
				if pg.After = page.Next; pg.After == "" {
					return titles
				}
			}
		}
		write("Commute", "An exact title.")
		write("Commuting on winter tires", "Another form.")
		for i := range 2*windowDocs + 10 {
			write(fmt.Sprint("Filler ", i), "Somewhere in this rather long text, there is one word about my commute.")
		}
		write("Often", "Commute, commute.")
		write("Newest", "Somewhere in this rather long text, there is one word about how I commuted.")

		got := find("commute", domain.SearchRelevance, func() { write("Late", "A commute.") })
		if !slices.Equal(got[:3], []string{"Commute", "Commuting on winter tires", "Often"}) {
			t.Errorf("the results begin with %q", got[:3])
		}
		if distinct := len(slices.Compact(slices.Sorted(slices.Values(got)))); len(got) != 2*windowDocs+14 ||
			distinct != len(got) {
			t.Errorf("%d results, of which %d are distinct", len(got), distinct)
		}
		for _, tc := range []struct {
			text  string
			order domain.SearchOrder
			want  int
		}{
			{"commuting", domain.SearchNewest, 1}, {`"commuting"`, domain.SearchRelevance, 1},
			{"Which tire is the best for my winter commute?", domain.SearchSimilar, 1},
			{"How to commute?", domain.SearchSimilar, 2}, {"How is it?", domain.SearchSimilar, 0},
		} {
			if got := find(tc.text, tc.order, func() {}); len(got) != tc.want {
				t.Errorf("%s finds %q, want %d", tc.text, got, tc.want)
			}
		}
	}
}
