package query

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"ticketing/domain"
)

// withTitles returns a projection with a post for each title, oldest first.
func withTitles(t *testing.T, segment int, titles ...string) *Projection {
	p := openEmpty(t, WithSegment(segment))
	for i, title := range titles {
		c := content(1, 1, domain.Approved, 1)
		c.CreatedAt = began.Add(time.Duration(i) * time.Second)
		post := domain.Post{ID: domain.NewID(3, c.CreatedAt, 1), Author: ann, Title: title, Body: "Text.", Content: c}
		push(t, p, fromPosts, &domain.PostCreated{Post: post})
	}
	return p
}

// foundTitles reads all pages of a search.
func foundTitles(t *testing.T, p *Projection, text string, order domain.SearchOrder) (titles []string) {
	t.Helper()
	pg := domain.Page{Limit: 70}
	for {
		page, err := p.Find(t.Context(), domain.Viewer{}, domain.SearchFilter{Text: text, Order: order}, pg)
		if err != nil {
			t.Fatal(err)
		}

		for _, hit := range page.Hits {
			titles = append(titles, hit.Post.Title)
		}
		if page.Next == "" {
			return titles
		}
		pg.After = page.Next
	}
}

func TestBestTitleComesFirstAmongManyMatches(t *testing.T) {
	titles := []string{"Backup", "Nightly backup schedule"}
	for i := range windowDocs + 10 {
		titles = append(titles, fmt.Sprint("The backup fails on day ", i), fmt.Sprint("Backupninja ", i))
	}

	for _, segment := range []int{50, 1 << 20} {
		p := withTitles(t, segment, titles...)
		got := foundTitles(t, p, "backup", domain.SearchRelevance)
		if !slices.Equal(got[:2], titles[:2]) {
			t.Errorf("the results begin with %q", got[:2])
		}
		if !slices.Equal(slices.Sorted(slices.Values(got)), slices.Sorted(slices.Values(titles))) {
			t.Errorf("%d results, want each of %d titles once", len(got), len(titles))
		}

		got = foundTitles(t, p, "Scheduling a backup", domain.SearchSimilar)
		if got[0] != titles[1] || len(got) != windowDocs+12 {
			t.Errorf("%d similar topics, beginning with %q", len(got), got[0])
		}
	}
}

func TestRepeatedTitleWordCountsOnce(t *testing.T) {
	p := withTitles(t, 10, "Invite invited invites", "Invite some stuff")
	for _, query := range []string{"invite", "invite text"} {
		if got := foundTitles(t, p, query, domain.SearchRelevance); got[0] != "Invite some stuff" {
			t.Errorf("%s finds %q", query, got)
		}
	}
}

func TestSpellingsFindEachOther(t *testing.T) {
	groups := [][]string{
		{"don't panic", "don’t panic", "dont panic"}, {"can't", "cant"}, {"O'Brien", "OBrien"},
		{"rock'n'roll", "rocknroll"}, {"l'été", "lete"}, {"м'ясо", "мясо"},
		{"using", "used", "uses"}, {"try", "tried", "trying"}, {"died", "dying"},
		{"supprimée", "supprimer"}, {"installées", "installer"}, {"cambiamos", "cambiar"}, {"enviamos", "enviar"},
	}
	for _, segment := range []int{1, 7, 1 << 20} {
		p := withTitles(t, segment, slices.Concat(groups...)...)
		for _, group := range groups {
			for _, query := range group {
				if got := foundTitles(t, p, query, domain.SearchRelevance); len(got) != len(group) {
					t.Errorf("segments of %d: %s finds %q, want %q", segment, query, got, group)
				}
			}
		}

		for query, want := range map[string]int{`"dont panic"`: 3, `"don't panic"`: 3, "été": 1, "rockn": 1} {
			if got := foundTitles(t, p, query, domain.SearchNewest); len(got) != want {
				t.Errorf("segments of %d: %s finds %q, want %d", segment, query, got, want)
			}
		}
	}
}
