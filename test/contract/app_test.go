package contract

import (
	"html"
	"io"
	"net/http"
	"net/http/httptest"
	"os/exec"
	"regexp"
	"strings"
	"testing"
)

// The example app lives on another origin than its server: replies reach others as they come, and those that are
// written without a connection are there once when the server is back.
func TestAppOnAnotherOrigin(t *testing.T) {
	t.Parallel()
	app := httptest.NewServer(http.FileServer(http.Dir("../../examples/app")))
	defer app.Close()
	path, err := binary()
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	command := []string{path, "serve", "--dev", "--data", dir, "--http", "127.0.0.1:" + freePort(t),
		"--cors.origins", app.URL}
	s := start(t, dir, http.DefaultClient, nil, command...)
	post := s.signUp("ann").must(t, 201, "POST", "/api/posts",
		map[string]string{"title": "Which bicycle?", "body": "For gravel."}).str("id")

	b := s.open(t)
	b.url = app.URL
	b.visit("/?server=" + escaped(s.url) + "&post=" + post)
	b.shows("#title", "Which bicycle?")
	for name, value := range map[string]string{"name": "Bob", "email": "bob@example.org",
		"password": "correct horse battery"} {
		b.fill(name, value)
	}
	click := func(selector string) {
		t.Helper()
		ask[bool](b, `document.querySelector(`+quoted(selector)+`).click() === undefined`)
	}
	click(`[value="up"]`)
	wait(t, "Bob is signed in", func() bool { return b.is(`!document.querySelector("#reply").hidden`) })
	b.fill("text", "Wide tires.")
	click("#reply button")
	b.shows("#comments li:not(.waiting)", "Bob: Wide tires.")
	s.signUp("eve").must(t, 201, "POST", "/api/posts/"+post+"/comments", map[string]string{"text": "And a bell."})
	b.shows("#comments li:not(.waiting)", "And a bell.")

	s.stop()
	b.fill("text", "Written on the train.")
	click("#reply button")
	b.shows("#notice", "kept here")
	b.shows("#comments .waiting", "Written on the train.")
	again := start(t, dir, http.DefaultClient, nil, command...)
	b.shows("#comments li:not(.waiting)", "Bob: Written on the train.")
	thread := again.client().must(t, 200, "GET", "/api/posts/"+post+"/comments", nil)
	if n := len(thread.body["items"].([]any)); n != 3 {
		t.Errorf("%d comments", n)
	}
}

var (
	shown = regexp.MustCompile(`(?s)<pre[^>]*><code>(.*?)</code></pre>`)
	taken = regexp.MustCompile(`"text":"Wide tires\.[^"]*","status":"`)
)

// The first steps in the documentation work as they stand there.
func TestFirstSteps(t *testing.T) {
	s := serve(t, t.TempDir())
	resp, err := http.Get(s.url + "/docs/start")
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	page, err := io.ReadAll(resp.Body)
	if err != nil {
		t.Fatal(err)
	}
	var script strings.Builder
	for _, step := range shown.FindAllStringSubmatch(string(page), -1) {
		text := html.UnescapeString(step[1])
		stream := strings.Contains(text, "-N")      // which has no end
		generators := strings.Contains(text, "npx") // TestGeneratedClients runs them
		if !stream && !generators {
			script.WriteString(text + "\n")
		}
	}
	if !strings.Contains(script.String(), s.url) {
		t.Fatalf("the address is missing:\n%s", script.String())
	}
	out, err := exec.Command("bash", "-euc", script.String()).CombinedOutput()
	if err != nil || !taken.Match(out) || !strings.Contains(string(out), "And a bell.") ||
		strings.Contains(string(out), "problem") {
		t.Errorf("%v\n%s\n%s", err, script.String(), out)
	}
}
