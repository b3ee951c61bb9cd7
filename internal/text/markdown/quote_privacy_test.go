package markdown

import (
	"strings"
	"testing"
	"time"

	"ticketing/domain"
)

func TestWithoutAttributions(t *testing.T) {
	link := "https://example.org/posts/" + domain.NewID(1, time.Unix(1, 0), 1).String()
	quote := func(text, name string) string { return FormatQuote(domain.Markdown, text, name, link) }
	for name, source := range map[string]string{
		"one quote":           quote("Water daily.", "Alma") + "Thanks.",
		"marks in the name":   quote("Water daily.", "Alma_[the]  *best* <3 `x`"),
		"nested":              quote(quote("Water daily.", "Alma")+"Yes.", "Alma's friend"),
		"a list":              quote("- Water daily.", "Alma"),
		"a split word nearby": quote("Water daily.", "Alma") + `Th\*an\*ks.`,
		"a split name":        quote("Water daily.", "Alma*the*best"),
		"Windows line ends":   strings.ReplaceAll(quote("Water daily.", "Alma"), "\n", "\r\n"),
	} {
		text := ForRules(domain.Markdown, source)
		got := WithoutAttributions(text, source, func(_, _ domain.ID) bool { return true })
		if strings.Contains(got, "Alma") || strings.Contains(got, link) || !strings.Contains(got, "Water daily.") {
			t.Errorf("%s: got %q", name, got)
		}
		if kept := WithoutAttributions(text, source, func(_, _ domain.ID) bool { return false }); kept != text {
			t.Errorf("%s: without a source, got %q, want %q", name, kept, text)
		}
	}
}
