package rules_test

import (
	"slices"
	"strings"
	"testing"

	"ticketing/domain"
)

const thanks = "Thanks for making this free, I will try it tonight."

const (
	bugReport = "The second example fails for me on Debian 12."
	flattery  = "Excellent post, very helpful and knowledgeable content, keep it up."
)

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
		{"Kim", "sheds.example.com/the-best-wooden-sheds", thanks, "website"},
		{"Kim", "https://twitter.com.example.net/the-best-wooden-sheds", thanks, "website"},
		{"Kim", "https://example.net/@kim/the-best-wooden-sheds", thanks, "website"},
		{"cheap wooden sheds", "https://kim.example/", thanks, "website"},
		{"Kim", "check out my channel example.com", thanks, "promotion"},
		{"Kim", "https://sheds.example/?p=48213&utm_source=a", bugReport, "website"},
		{"Kim", "https://sheds.example/?utm_source=a&p=48213", bugReport, "website"},
		{"Kim", "http://http://sheds.example/the-best-wooden-sheds", bugReport, "website"},
		{"Online Casino", "https://kim.example/", bugReport, "website"},
		{"Kim", "https://viagra.example/", bugReport, "website"},
		{"Viagra", "https://best-casino-bonus.example/", "Great post! I will bookmark your blog.", "website"},
		{"ทางเข้าjoker", "https://king.example/", flattery, "website"},
		{"wooden sheds", "https://kim.example/", "That answers the \nquestion.", "stray-breaks"},
		{"Kim", "https://sheds.example/wooden-sheds", "That answers the \nquestion.", "stray-breaks"},
		{"cheap wooden sheds", "https://sheds.example/wooden-sheds", bugReport, "website"},
		{"Kim", "https://kim.example/", bugReport + bugReport + " It \nis the \nsame.", "stray-breaks"},
		{"Kim", "", "Hi \r\n \r\nThe answer: \r\n \r\nhttps://example.org/a", "stray-breaks"},
		{"Kim", "", "Hi\u2002\n\u2002\nThe answer:\u2002\n\u2002\nhttps://example.org/a", "stray-breaks"},
		{"vHsYdQmZu", "", "kTqWzRbnLpXe", "form-test"},
		{"Kim", "", "Kim Novak", "form-test"},

		{"Ann", "https://kim.github.io/my-notes/", bugReport, ""},
		{"Ann", "https://social.example/users/kimberly", bugReport, ""},
		{"Ann", "https://kim.example/myblog/index.php", bugReport, ""},
		{"maria de la cruz", "https://kim.example/", thanks, ""},
		{"jan van dijk", "https://kim.example/", thanks, ""},
		{"Kim", "https://kim.example/", "The build fails. \n \nAny idea why?", ""},
		{"Kim", "https://kim.example/", "The second example fails for me when I \nrun it on Debian 12.", ""},
		{"Kim", "https://kim.example/", "The second example \nfails for me when I \nrun it on Debian 12.", ""},
		{"Kim", "", "The build fails. \n \nThe log is at https://paste.example/abc", ""},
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
		"https://vk.com/ivanpetrov", "https://weibo.com/u/123456789", "https://t.me/ivanpetrov",
		"https://habr.com/ru/users/ivan/", "https://space.bilibili.com/12345678", "https://twitter.com/#!/gardener81",
		"https://uni.example/people/ann.lee/", "https://sites.google.com/view/kimlee", "https://team.example/blogs/kim",
		"http://www.google.com/accounts/o8/id?id=AItOaw", "http://http://kim-lee.blogspot.com/",
		"https://plus.google.com/u/0/1025734953/about", "https://kim.example/?utm_source=comments",
		"https://www.facebook.com/app_scoped_user_id/10153552072041116/", "https://www.strava.com/athletes/1234567",
		"https://www.facebook.com/people/Kim-Lee/100004123456789/", "https://www.goodreads.com/user/show/1234567-kim",
		"https://steamcommunity.com/profiles/76561198012345678",
		"https://kim.example/блог", "https://kim.example/%E5%8D%9A%E5%AE%A2",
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
	for _, seed := range []string{"", "\n", " \n", "http://", "a . com", "a.com/", "aB", "a.com/%e", "a de ", "ａ．ｃｏｍ"} {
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
