package web

import (
	"testing"
	"time"
)

// Staff pages are wholly English in a language that covers only member pages, so their lang attribute is right.
func TestLanguagesFallBackOnStaffPages(t *testing.T) {
	all, err := loadEditions()
	if err != nil {
		t.Fatal(err)
	}
	for _, tc := range []struct{ tag, page, want string }{
		{"es", "login.html", "es"}, {"es", "queue.html", "en"}, {"fr", "site.html", "en"},
		{"de", "queue.html", "de"}, {"de", "cluster.html", "en"},
	} {
		if got := all.forPage(all.byTag(tc.tag), tc.page).Tag; got != tc.want {
			t.Errorf("%s in %s is shown in %s, want %s", tc.page, tc.tag, got, tc.want)
		}
	}
}

func TestLanguagesFormatCountsAndTimes(t *testing.T) {
	all, err := loadEditions()
	if err != nil {
		t.Fatal(err)
	}
	now := time.Date(2026, 12, 2, 15, 4, 0, 0, time.UTC)
	for tag, want := range map[string][5]string{
		"es": {"0 respuestas", "1 respuesta", "hace 1 hora", "hace 3 días", "2 ago 2025"},
		"fr": {"0 réponse", "1 réponse", "il y a 1 heure", "il y a 3 jours", "2 août 2025"},
		"pt": {"0 respostas", "1 resposta", "há 1 hora", "há 3 dias", "2 de ago. de 2025"},
	} {
		l := all.byTag(tag).Language
		got := [5]string{countText(l, 0, "reply", "replies"), countText(l, 1, "reply", "replies"),
			agoText(l, now.Add(-time.Hour), now), agoText(l, now.AddDate(0, 0, -3), now),
			agoText(l, now.AddDate(-1, -4, 0), now)}
		if got != want {
			t.Errorf("%s: got %q, want %q", tag, got, want)
		}
	}
}
