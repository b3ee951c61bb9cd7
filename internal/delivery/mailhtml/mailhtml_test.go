package mailhtml

import (
	"strings"
	"testing"
)

func TestUserTextStaysText(t *testing.T) {
	const hostile = `<img src="https://tracker.example/x">`
	d := Document{Site: hostile, Accent: `red" onload="x`}
	d.Heading(hostile)
	d.Paragraphs(hostile)
	d.Quote(hostile + "\nsecond line")
	d.Action(hostile, "javascript:alert(1)")

	got := d.String()
	for _, unwanted := range []string{"<img", "javascript:", "onload"} {
		if strings.Contains(got, unwanted) {
			t.Errorf("the email has %q:\n%s", unwanted, got)
		}
	}
	if !strings.Contains(got, "&gt;<br>second line") {
		t.Errorf("the quote lost its line break:\n%s", got)
	}
}

func TestOnlyTheFirstActionIsAButton(t *testing.T) {
	d := Document{Accent: "#2c6e3f"}
	d.Action("First", "https://blog.example/1")
	d.Action("Second", "https://blog.example/2")

	got := d.String()
	if strings.Count(got, "background:#2c6e3f") != 1 || !strings.Contains(got, `href="https://blog.example/2">Second`) {
		t.Error(got)
	}
}
