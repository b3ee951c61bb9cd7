package rules_test

import (
	"slices"
	"strings"
	"testing"

	"ticketing/domain"
)

const thanks = "Thanks for making this free, I will try it tonight."

// formItem returns a newcomer's comment.
func formItem(name, website, text string) *domain.Item {
	item := newItem(text)
	item.Kind = domain.KindComment
	item.Author.Name = name
	if website != "" {
		item.Text += "\n" + website
		item.EnsureSignals().HasWebsite = true
	}
	return item
}

func TestSpamSignalsOfCommentForms(t *testing.T) {
	j := open(t, "spam", "")
	for _, tc := range []struct{ name, website, text, label string }{
		{"Kim", "https://forum.example.net/member.php?uid=48213", thanks, "website"},
		{"Kim", "sheds.example.com/wooden-sheds", thanks, "website"},
		{"Kim", "https://twitter.com.example.net/wooden-sheds", thanks, "website"},
		{"Kim", "https://example.net/@kim/wooden-sheds", thanks, "website"},
		{"cheap wooden sheds", "https://kim.example/", thanks, "website"},
		{"Kim", "check out my channel example.com", thanks, "promotion"},
		{"Kim", "https://kim.example/", "That answers the \nquestion.", "stray-breaks"},
		{"Kim", "", "The answer: \r\n \r\nhttps://example.org/a", "stray-breaks"},
		{"Kim", "", "The answer:\u2002\n\u2002\nhttps://example.org/a", "stray-breaks"},
		{"vHsYdQmZu", "", "kTqWzRbnLpXe", "form-test"},
		{"Kim", "", "Kim Novak", "form-test"},

		{"Kim", "", "That answers the \nquestion. \n \nGood.", ""},
		{"Kim", "", "kTqWzRbnLpXe", ""},
		{"Kim", "", "Kim agrees", ""},
		{"vHsYdQmZu", "", "Thanks", ""},
		{"vHsYdQmZu", "", "vHsYdQmZu", ""},
		{"vHsYdQmZu", "", "3d46b0ea", ""},
		{"xXDarkLordXx", "", "addEventListener", ""},
		{"McDonald", "", "XMLHttpRequest", ""},
	} {
		o := j.Judge(formItem(tc.name, tc.website, tc.text), nil).Outcomes[0]
		held := o.Action == domain.ActionHold && slices.Contains(o.Labels, tc.label)
		if o.Failure != "" || (tc.label != "" && !held) || (tc.label == "" && o.Catches()) {
			t.Errorf("%q: %v %v %s", tc, o.Action, o.Labels, o.Failure)
		}
	}
}

func TestHomePagesAndProfilesAddNoPoints(t *testing.T) {
	j := open(t, "spam", "")
	want := j.Judge(formItem("Kim", "", thanks), nil).Outcomes[0].Score
	for _, website := range []string{
		"https://kim.example/", "kim.example.com", "http://kim.example:8080/blog/", "https://пример.рф/",
		"https://twitter.com/kim_the_gardener", "https://de.linkedin.com/in/kim-novak/", "https://uni.example/~kimnovak",
		"https://social.example/@kimnovak", "https://stackoverflow.com/users/1/kim",
	} {
		if o := j.Judge(formItem("Kim", website, thanks), nil).Outcomes[0]; o.Score != want {
			t.Errorf("%s changes the score from %d to %d", website, want, o.Score)
		}
	}
}

func TestWebsiteIsALinkWhereEveryLinkIsHeld(t *testing.T) {
	for _, config := range []string{`{}`, `{"hold": 30, "points": {"link": 30, "website": 30}}`} {
		o := open(t, "spam", config).Judge(formItem("Kim", "https://kim.example/", thanks), nil).Outcomes[0]
		if !slices.Contains(o.Labels, "link") {
			t.Errorf("%s: labels %v", config, o.Labels)
		}
	}
}

func FuzzSpamReadsAnyForm(f *testing.F) {
	for _, seed := range []string{"", "\n", " \n", "http://", "a . com", "a.com/", "aB", "ａ．ｃｏｍ"} {
		f.Add(seed, seed, seed)
		f.Add(strings.Repeat(seed, 50), strings.Repeat(seed, 250), strings.Repeat(seed, 1000))
	}
	j := open(f, "spam", "")
	f.Fuzz(func(t *testing.T, name, website, text string) {
		valid := func(s string, n int) string { return strings.ToValidUTF8(s[:min(len(s), n)], "") }
		item := formItem(valid(name, 400), valid(website, 4000), valid(text, 16_000))
		if o := j.Judge(item, nil).Outcomes[0]; o.Failure != "" {
			t.Error(o.Failure)
		}
	})
}
