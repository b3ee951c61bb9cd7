package legalnotices

import (
	"strings"
	"testing"
)

const post, comment = "0d8g38g89hy40b75xy2asam5ag", "06p038g88zm60p8em2bqvgmsng"

var links = map[string]location{
	"https://forum.example/posts/" + post:                                 {"posts", post},
	"forum.example/posts/" + post + "?page=2#top":                         {"posts", post},
	"/posts/" + post + "?comment=" + comment:                              {"comments", comment},
	"https://forum.example/posts/" + post + "#c-" + comment:               {"comments", comment},
	"https://forum.example/api/posts/" + post + "/comments/" + comment:    {"comments", comment},
	"https://blog.example/hello#ticketing-comment-" + comment:             {"comments", comment},
	"https://blog.example/app?ticketing-comment=" + comment + "#/a/route": {"comments", comment},
	"https://forum.example/images/" + post + "/full":                      {"images", post},
	"https://FORUM.example/u/ann":                                         {"u", "ann"},
	"https://elsewhere.example/u/ann":                                     {},
	"https://blog.example/hello":                                          {},
	"the third comment, %zz":                                              {},
}

func TestLocate(t *testing.T) {
	for link, want := range links {
		if got := locate(link, "forum.example"); got != want {
			t.Errorf("%s is %v, want %v", link, got, want)
		}
	}
}

func FuzzLocate(f *testing.F) {
	for link := range links {
		f.Add(link)
	}
	f.Fuzz(func(t *testing.T, link string) {
		if at := locate(link, "forum.example"); (at.kind == "") != (at.name == "") || strings.Contains(at.name, "/") {
			t.Errorf("%q is %v", link, at)
		}
	})
}
