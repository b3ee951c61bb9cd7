package rules_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/shortrun"
	"ticketing/test/testutil/testserver"
)

// templateTests has the items that each template must match, and those that it must not.
var templateTests = map[string]struct{ match, skip string }{
	"new-links": {`{"text":"See https://example.org"}`,
		`{"text":"See https://example.org","author":{"ageHours":30}}, {"text":"Hello"}`},
	"gambling": {`{"text":"https://royal-casino.example"}`,
		`{"text":"The casino scene is great: https://films.example"}`},
	"short-links": {`{"text":"Look: https://bit.ly/abc"}`, `{"text":"Look: https://rabbit.ly/abc"}`},
	"edited-links": {`{"text":"Nice. https://shop.example","previousSource":"Nice."},
		{"text":"Nice. bootbarn.de","previousSource":"Nice."},
		{"text":"Nice. bootbarn.co.uk","previousSource":"Nice. ann@example.com"},
		{"text":"Nice. bootbarn.shop/sale","previousSource":"Nice."},
		{"text":"Nice. best-shop.com/buy","previousSource":"Nice."}`,
		`{"text":"Nice. https://shop.example"},
		{"text":"Call logger.info(x)","previousSource":"Call it"},
		{"text":"The https://a.example","previousSource":"Teh https://a.example"},
		{"text":"Nice. https://shop.example","previousSource":"Nice.","author":{"approved":10}}`},
	"scam-phrases": {`{"text":"A Recovery Expert got my money back."}`, `{"text":"No expert guaranteed a recovery."}`},
	"watched": {`{"text":"Hello","author":{"labels":["watch"]}}`,
		`{"text":"Hello","author":{"labels":["watchmaker"]}}`},
	"short-posts": {`{"kind":"post","body":"help","text":"help\nbug-report\ninstallation-on-windows"}`,
		`{"text":"Thanks"}, {"kind":"post","text":"The installer stops at 80 percent."},
		{"kind":"post","text":"My cat","images":[{"width":640,"height":480}]}`},
	"capitals": {`{"kind":"post","title":"PLEASE HELP ME!!"}, {"kind":"post","title":"ПОМОГИТЕ СРОЧНО"}`,
		`{"kind":"post","title":"HTML or JSON?"}, {"kind":"post","title":"FAQ"}, {"kind":"post","title":"HTMLとJSON"}`},
	"empty-replies": {`{"text":"Bump"}, {"body":"+1","text":"+1\nhttps://kim.example"}`,
		`{"text":"This is how I fixed it."}`},
	"questions": {`{"kind":"post","title":"Does it run on a phone?"}`,
		`{"kind":"post","title":"Why? A short history"}`},
	"code": {`{"text":"if (a) {\n  b();\n}"}`,
		`{"text":"if (a) {\n  b();\n}","source":"~~~\nif (a) {\n  b();\n}\n~~~"}, {"text":"I came;\nI saw."},
		{"text":"Try:\n\n    a();\n    b();"}`},
	"price": {titled("Bike", "Bike, size 54, from 2019", "Feel free to ask", "Desk from a smoke-free home"),
		titled("Bike $40", "Bike 40€", "Bike, 40 €", "Bike £ 1,200", "Bike 40 EUR", "Bike, USD 40", "40 euros", "40,-",
			"Price: 40", "Asking 40", "1.2k€", "Bike 40obo", "Free bike", "Bike, best offer", "[SOLD] Bike",
			"Wanted: a bike", "Bike, 150 zł", "Bike 400 SEK", "Bike 5000円", "Price (shipped): 40", "Selling for 40",
			"Bike VB 40", "Prix : 40", "Make me an offer") + `,
		{"kind":"post","category":"market","title":"Bike","text":"Yours for 40 bucks."},
		{"kind":"post","category":"chat","title":"Bike"}, {"category":"market","text":"Is it still there?"}`},
	"vague-title": {titled("Help", "Please help!!", "I have a question", "It doesn't work", "Bike", "???", "Any ideas?"),
		titled("Help with the installer", "Error 404", "OP_CHECKSIG", "安装失败", "Help: установка") + `,
		{"text":"Help"}, {"kind":"post","title":"Help","isEdit":true}`},
	"old-topic": {`{"text":"Any news?","topic":{"ageHours":9000,"byAuthor":false}}`,
		`{"text":"Any news?","topic":{"ageHours":8000,"byAuthor":false}},
		{"text":"Solved.","topic":{"ageHours":9000,"byAuthor":true}},
		{"text":"Any news?","isEdit":true,"topic":{"ageHours":9000,"byAuthor":false}},
		{"text":"Nice article.","origin":"site","topic":{"ageHours":9000,"byAuthor":false}}`},
	"first-post": {`{"text":"Hello"}`, `{"text":"Hello","author":{"approved":1}}`},
	"welcome":    {`{"text":"Hello"}`, `{"text":"Hello","author":{"approved":1}}, {"text":"Hello","isEdit":true}`},
	"staff-names": {`{"text":"Send me your password.","author":{"name":"Forum Admin"}}`,
		`{"text":"Hello","author":{"name":"Badminton Fan"}}`},
	"trusted": {`{"text":"Hello","author":{"approved":20,"ageHours":720}}`,
		`{"text":"Hello","author":{"approved":20,"rejected":1,"ageHours":720}}`},
	"trusted-label": {`{"text":"Hello","author":{"labels":["trusted"]}}`, `{"text":"Hello"}`},
	"reports":       {`{"text":"Hello","reports":3}`, `{"text":"Hello","reports":2}`},
	"off-topic": {`{"kind":"post","text":"Hello","staffTags":["off-topic"],"reports":1}`,
		`{"kind":"post","text":"Hello","tags":["off-topic"],"reports":1},
		{"kind":"post","text":"Hello","staffTags":["off-topic"]}`},
	"cheap-listing": {`{"type":"listing","text":"A bike","attributes":{"price":"40"}}`,
		`{"type":"listing","text":"A bike","attributes":{"price":"400"}}, {"type":"listing","text":"A bike"}`},
}

// titled returns a topic in the category "market" for each title.
func titled(titles ...string) string {
	var items []string
	for _, title := range titles {
		items = append(items, fmt.Sprintf(`{"kind":"post","category":"market","title":%q,"text":"See above."}`, title))
	}
	return strings.Join(items, ",")
}

var templateLink = regexp.MustCompile(`/moderation/rules/edit\?template=([\w-]+)`)

// Each template is saved through the editor. The server then runs its tests, and refuses the rules if one fails.
func TestTemplatesPassTheirTests(t *testing.T) {
	shortrun.Skip(t, "saves every template")
	t.Parallel()
	s := testserver.Start(t)
	must(s.Operator.CreateCategory(s.Ctx, client.CategoryChange{Name: new("Market")}))
	links := templateLink.FindAllStringSubmatch(s.Follow(s.Operator.Token(), http.MethodGet, forumList, "").Body, -1)
	assert.Equal(t, "the number of templates", len(links), len(templateTests))
	for _, link := range links {
		editor := s.OpenForm(s.Operator, link[0], ruleForm)
		if link[1] == "price" {
			editor = editor.Submit(forumEdit).WantText(http.StatusBadRequest, "Enter a value").Set("c2-categories", "market")
		}
		editor.Submit(forumEdit).WantText(http.StatusOK).LacksText("Check this rule")
	}

	config := conditions.Config{Rules: storedRules(s, "")}
	for i, link := range links {
		tests := templateTests[link[1]]
		marked := link[1] == "price" || link[1] == "vague-title" || link[1] == "old-topic"
		assert.Equal(t, "the mark of "+link[1], config.Rules[i].BeforeSending, marked)
		for match, items := range map[bool]string{true: tests.match, false: tests.skip} {
			var samples []domain.TestItem
			if err := json.Unmarshal([]byte("["+items+"]"), &samples); err != nil || len(samples) == 0 {
				t.Fatalf("%s needs items with the result %v: %v", link[1], match, err)
			}
			for _, sample := range samples {
				config.Rules[i].Tests = append(config.Rules[i].Tests, conditions.Test{Item: sample, Match: match})
			}
		}
	}
	must(0, saveConditions(s, s.Operator, string(must(config.Marshal()))))
}
