package domain

import "testing"

// Stored evidence has these texts, and fingerprints of removed content are computed from them.
func TestRuleText(t *testing.T) {
	images := NewImages([]Image{{Alt: "A cat"}, {}, {Alt: "A dog"}})
	for want, f := range map[string]PublicFields{
		"\nText":                                {Title: "Title", Text: "\nText"},
		"\n\npets":                              {Tags: "pets"},
		"A cat\n\nA dog":                        {Images: images},
		"pets\n\nA cat\n\nA dog":                {Tags: "pets", Images: images},
		"Text\n\na-b, c, a b\n\nA cat\n\nA dog": {Title: "Title", Text: "Text", Tags: "a-b c", Images: images},
	} {
		var item Item
		if item.SetPublicFields(f); item.Text != want {
			t.Errorf("rules read %q, want %q", item.Text, want)
		}
		if back := item.PublicFields(); len(back.Changed(f)) > 0 {
			t.Errorf("%+v comes back as %+v", f, back)
		}
	}
}

func TestMessageQuotesEachWordOnce(t *testing.T) {
	for detail, want := range map[string]string{
		`It reads as rude: "a", "b", "a".`: `It reads as rude: "a", "b".`,
		`No "ads": "`:                      `No "ads": "`,
		`No ads.`:                          `No ads.`,
	} {
		if got := (&RuleOutcome{Detail: detail}).Message(); got != want {
			t.Errorf("%s becomes %s, want %s", detail, got, want)
		}
	}
}
